---
# Checks the connection, the accounts and the prerequisites of each server, and reports the problems. Changes nothing.
# Begin with one server: ansible-playbook mailops.exchange.doctor --limit mbx1

- name: Check that the inventory has Exchange servers
  hosts: >-
    {{ 'localhost'
       | mailops.exchange.start_check(
           groups,
           mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts'))
       | mailops.exchange.start_recording(capture | default('')) }}
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  tasks:
    - name: Check that the inventory has Exchange servers
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: check_inventory
        rolespec_validate: false

# With -e capture=FILE, the responses of the servers are also saved, for somebody who has no such servers.
- name: Check the connection to each server
  import_playbook: "{{ 'parts/doctor_look.yml' if (capture | default('', true) | string | length == 0) else 'parts/doctor_capture.yml' }}"
