---
# For maintenance of one server with Exchange 2013 or later, without an update: puts it into maintenance, restarts it,
# and returns it to service.
#   ansible-playbook mailops.exchange.maintenance --limit ex1
# With -e maintenance=entered it stays out of service until -e maintenance=left.

- name: Check that the inventory names Exchange servers
  hosts: "{{ 'localhost' | mailops.exchange.start_check(groups, mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')) }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  tasks:
    - name: Check that the inventory names Exchange servers
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: check_inventory
        rolespec_validate: false

# The other servers are asked, too, so the password would be tried on all of them. No other mistake keeps a server out
# of service.
- name: Check the settings
  hosts: "{{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts') | mailops.exchange.with_servers(groups) }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  tasks:
    - name: Check the settings
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: settings
        rolespec_validate: false
      vars:
        exchange_roll_update_needed: false
        exchange_roll_settings_of: "{{ [] if exchange_maintenance_state | default(maintenance | default('')) == 'left' else ansible_play_hosts_all }}"
        exchange_roll_accounts_of: "{{ ansible_play_hosts_all + exchange_roll_absent }}"

    - name: Check that mailops_exchange_rehearsal is not taken for check mode
      ansible.builtin.assert:
        that: ansible_check_mode or not mailops_exchange_rehearsal | default(none) | mailops.exchange.setting('rehearsal')
        quiet: true
        fail_msg: >-
          mailops_exchange_rehearsal is true, and this playbook has check mode only with --check. Nothing was changed. Add --check,
          or -e mailops_exchange_rehearsal=false to change the server.

# One after the other, until the first failure.
- name: Work on the server while others serve
  hosts: "{{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts') }}"
  serial: 1
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  tasks:
    - name: Work on the server
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_maintenance
        rolespec_validate: false
