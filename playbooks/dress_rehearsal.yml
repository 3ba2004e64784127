---
# Rehearses the update on a model of the servers. It reads them as mailops.exchange.preflight does, builds the model
# in the lab, and installs the same updates there. The real servers are not changed.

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

- name: Read the domain controllers
  hosts: >-
    {{ groups[mailops_exchange_controllers | default(none) | mailops.exchange.setting('controllers')] | default([])
       if mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
          | mailops.exchange.with_servers(groups)
       else [] }}
  strategy: ansible.builtin.linear
  <<: *fixed
  check_mode: true
  ignore_unreachable: true
  tasks:
    - name: Read the domain controller
      ansible.builtin.import_role:
        name: mailops.exchange.preflight
        tasks_from: controller
        rolespec_validate: false

# Unreachable servers stay in this play. The preflight checks report them.
- name: Read the servers, run the preflight checks and make the plan
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  <<: *fixed
  check_mode: true
  ignore_unreachable: true
  tasks:
    - name: Read each server
      ansible.builtin.import_role:
        name: mailops.exchange.preflight
        tasks_from: look
        rolespec_validate: false

    - name: Run the preflight checks
      ansible.builtin.import_role:
        name: mailops.exchange.preflight
        tasks_from: judge
        rolespec_validate: false
      vars:
        # Failed checks do not stop a rehearsal. Its report lists them.
        preflight_only_judges: true
        preflight_show_problems: false
        # Nothing is created on a server, not even for a moment.
        preflight_setup_trial: false

    # This comes before the plan. If no plan is possible, the estate helps to find out why.
    - name: Write a model of the servers
      ansible.builtin.import_role:
        name: mailops.exchange.dress_rehearsal
        tasks_from: estate
        rolespec_validate: false

    - name: Make the plan
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: plan
        rolespec_validate: false
      vars:
        # The playbook plan has usually just shown it.
        exchange_roll_plan_known: true

    - name: Rehearse the update on the model
      ansible.builtin.import_role:
        name: mailops.exchange.dress_rehearsal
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
