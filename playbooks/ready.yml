---
# Answers "are we ready?" before the maintenance window: runs the preflight checks, makes the plan, and lists what is
# still to download or to confirm. Fails unless everything is ready. It only reads.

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

- name: Check the settings
  hosts: &servers >-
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
        exchange_roll_asks_if_ready: true

- name: Read the domain controllers
  hosts: >-
    {{ groups[mailops_exchange_controllers | default(none) | mailops.exchange.setting('controllers')] | default([])
       if mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
          | mailops.exchange.with_servers(groups)
       else [] }}
  strategy: ansible.builtin.linear
  <<: &read_only
    <<: *fixed
    check_mode: true
    ignore_unreachable: true # The preflight checks report such hosts.
  tasks:
    - name: Read the domain controller
      ansible.builtin.import_role:
        name: mailops.exchange.preflight
        tasks_from: controller
        rolespec_validate: false

- name: Read the servers, run the preflight checks and make the plan
  hosts: *servers
  strategy: ansible.builtin.linear
  <<: *read_only
  tasks:
    - name: Read the server, and run the preflight checks
      ansible.builtin.import_role:
        name: mailops.exchange.preflight
        rolespec_validate: false
      vars:
        preflight_only_judges: true
        preflight_asks_if_ready: true

    - name: Make the plan, and tell whether everything is ready
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: ready
        rolespec_validate: false

# A custom task can end the play above without a failure.
- name: Check that the playbook has reached its end
  hosts: *servers
  strategy: ansible.builtin.linear
  <<: *fixed
  tasks:
    - name: Check that no custom task has ended a play
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: run/cut_short
        rolespec_validate: false
