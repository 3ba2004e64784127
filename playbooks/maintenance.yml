---
# For maintenance of one server with Exchange 2013 or later, without an update: puts it into maintenance mode, restarts
# it, and returns it to service.
#   ansible-playbook mailops.exchange.maintenance --limit ex1
# With -e maintenance=entered it stays in maintenance mode until -e maintenance=left.

- name: Check that the inventory has Exchange servers
  hosts: >-
    {{ 'localhost'
       | mailops.exchange.start_check(
           groups,
           mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')) }}
  strategy: ansible.builtin.linear
  <<: &fixed # A site's ansible.cfg must not change how a run behaves.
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

# The other servers are read, too, so a wrong password would be tried on all of them. No other invalid setting blocks
# maintenance=left.
- name: Check the settings
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  <<: *fixed
  tasks:
    - name: Check the settings
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: settings
        rolespec_validate: false
      vars:
        exchange_roll_begins: true
        exchange_roll_update_needed: false
        exchange_roll_settings_of: >-
          {{ []
             if exchange_maintenance_state | default(maintenance | default('')) == 'left'
             else ansible_play_hosts_all }}
        exchange_roll_accounts_of: "{{ ansible_play_hosts_all + exchange_roll_absent }}"

# One after the other, until the first failure.
- name: Perform maintenance on one server at a time
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  serial: 1
  strategy: ansible.builtin.linear
  <<: *fixed
  tasks:
    - name: Check that no custom task has ended the maintenance of the previous server
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: run/cut_short
        rolespec_validate: false

    - name: Perform maintenance on the server
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_maintenance
        rolespec_validate: false

# A custom task can end the play above without a failure.
- name: Check that the playbook has reached its end
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  <<: *fixed
  tasks:
    - name: Check that no custom task has ended a play
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: run/cut_short
        rolespec_validate: false
