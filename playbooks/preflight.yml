---
# Runs the preflight checks of an update. It only reads, and can run at any time before the maintenance window.
# Unreachable servers stay in the plays, so that the checks can report them.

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

    - name: Begin an AWX workflow
      when: awx_workflow_job_id is defined or tower_workflow_job_id is defined
      block:
        - name: Check the maintenance window
          ansible.builtin.import_role:
            name: mailops.exchange.exchange_roll
            tasks_from: window_check
            rolespec_validate: false

        # Resolved once, so that a late approval does not slide into the next window. A relaunched job is no part of the
        # workflow, and learns of it only from here.
        - name: Pass the maintenance window, the workflow and its schedule on to the next jobs
          ansible.builtin.set_stats:
            data:
              workflow_run:
                id: "{{ awx_workflow_job_id | default(tower_workflow_job_id) }}"
                schedule: "{{ awx_parent_job_schedule_name | default(tower_parent_job_schedule_name) | default('') }}"
                window:
                  start_after: "{{ exchange_roll_run.start_after }}"
                  stop_after: "{{ exchange_roll_run.stop_after }}"
                written:
                  start_after: "{{ mailops_exchange_start_after | default(none) or '' }}"
                  stop_after: "{{ mailops_exchange_stop_after | default(none) or '' }}"
            aggregate: false
          run_once: true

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

- name: Read the servers and run the preflight checks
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

    # Their age counts. Hours or days can pass until the plan is approved and its window opens.
    - name: Pass the time of the confirmations on to the next jobs of an AWX workflow
      ansible.builtin.set_stats:
        data:
          stated_at: "{{ now().timestamp() }}"
      run_once: true
      when:
        - awx_job_id is defined or tower_job_id is defined
        - stated | default('', true) | length > 0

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
