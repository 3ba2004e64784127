---
# Says which update each file in a package folder is, and verifies its signature. Needs no inventory, and contacts no server.
#   ansible-playbook mailops.exchange.packages [-e package_sources=FOLDER,CATALOGUE_FILE]

- name: Identify the packages
  hosts: "{{ 'localhost' | mailops.exchange.without_limit }}"
  connection: local
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  vars:
    # The inventory may set a connection to Windows for all hosts.
    ansible_connection: local
  tasks:
    - name: Identify the packages, and verify their signatures
      mailops.exchange.package_report:
        sources: "{{ package_sources | default('packages', true) }}"
