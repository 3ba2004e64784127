---
# Reads the servers and shows what `apply` would do, in which order and why. Changes nothing. The plan is also saved
# next to the change record, as plan.md, plan.html and plan.json.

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

- name: Read the servers and make the plan
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  <<: *fixed
  check_mode: true
  ignore_unreachable: true
  tasks:
    - name: Check the settings
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: settings
        rolespec_validate: false
      vars:
        exchange_roll_begins: true

    - name: Read each server
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: facts
        rolespec_validate: false

    - name: Make the plan
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: plan
        rolespec_validate: false

    - name: Skip the approval of an AWX workflow
      ansible.builtin.fail:
        msg: >-
          Nothing to install, so there is nothing to approve. This job fails on purpose: only then AWX skips the
          approval. The verification decides how the workflow ends.
      vars:
        expected_failure: true # The callbacks report no problem.
      run_once: true
      when:
        - fail_if_current | default(false, true) | bool
        - not exchange_roll_planned.plan.changes

    # Also with a limit. The update carries out only the approved plan. After an interruption, a relaunched job compares
    # with the plan itself, because the change record of the job that made it no longer exists.
    - name: Pass the plan on to the next jobs of an AWX workflow
      ansible.builtin.set_stats:
        data:
          approved_plan: "{{ exchange_roll_planned.digest }}"
          approved_plan_packed: "{{ exchange_roll_planned.plan | mailops.exchange.packed }}"
      run_once: true
      when: awx_job_id is defined or tower_job_id is defined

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
