---
# The playbook doctor without -e capture=FILE: checks the servers, and saves none of their responses.

- name: Check the connection to each server
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  tasks:
    # Imported, not included: for an include, Ansible would evaluate the connection's password, and show an invalid
    # template.
    - name: Check the connection to the server
      ansible.builtin.import_role:
        name: mailops.exchange.connection_doctor
        rolespec_validate: false
