---
# Runs after the servers are locked, and before the first update: tries the test address, runs the site's hook
# before_run, and catches up on what earlier runs have left open. start.yml includes this through run/first_tasks.yml.
# exchange_roll_current is the plan, and exchange_roll_turn this server's part of it.

# No message is sent. A server that refuses mail now is no failure after its update.
- name: Check whether the servers accept mail for the test address
  mailops.exchange.mail_test:
    state: asked
    recipient: "{{ exchange_roll_mail_test }}"
  register: exchange_roll_mail_asked
  when:
    - exchange_roll_mail_test | length > 0
    - exchange_roll_current.changes
    - not exchange_roll_tools_only

- name: Run the hooks that an earlier run has not finished, and save those that end this one
  ansible.builtin.include_tasks: pending_hooks.yml
  when: exchange_roll_hooks | length > 0

- name: Run the custom tasks before the run
  ansible.builtin.include_tasks: hook.yml
  vars:
    exchange_roll_hook: before_run
  when:
    - "'before_run' in exchange_roll_hooks"
    - exchange_roll_current.changes
    - not exchange_roll_window_closed
  run_once: true

- name: Restore what did not recover after an earlier update
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_recovery
    tasks_from: recover_unhealthy
    rolespec_validate: false
  when:
    - exchange_roll_unhealthy_since_update
    - exchange_roll_turn.steps | length == 0 # It has no part in the plan, or only joins its pool.
    # Up to Exchange 2003, a member of a cluster or pool (`set`) that has a wave is checked in that wave instead, when
    # its virtual servers are online or it joins its pool.
    - >-
      exchange_roll_is_2013_or_later
      or inventory_hostname not in exchange_roll_current.waves | flatten
      or not (exchange_roll_turn.cluster | default('', true) or exchange_roll_turn.set | default('', true))
      or exchange_roll_checks.at_start

# The preflight checks (`gates`) have chosen the server of the run that repeats each test.
- name: Repeat the failed mail tests of servers that --limit excludes
  ansible.builtin.include_tasks: run/mail_elsewhere.yml
  loop: >-
    {{ exchange_roll_gates
       | selectattr('tested_by', 'defined')
       | selectattr('tested_by', 'eq', inventory_hostname)
       | map(attribute='host') }}
  loop_control:
    loop_var: exchange_roll_excluded_host
  when: not exchange_roll_check_mode

- name: Return an interrupted server to service, if a failed health check blocks its update
  ansible.builtin.include_tasks: run/passed_over.yml
  when: exchange_roll_due_at_start.returns

# A new job of AWX has no files of this one, so the first and the last server keep the plan. The rest of an interrupted
# plan has another digest, and does not replace the approved one.
- name: Save the approved plan for a job that continues it
  mailops.exchange.approved_plan:
    state: present
    plan: "{{ exchange_roll_current }}"
  register: exchange_roll_ignored
  ignore_errors: true # Without the plan, only a relaunch of this job can continue it.
  when:
    - exchange_roll_saves_plan
    - exchange_roll_approved_plan in [exchange_roll_current.digest, exchange_roll_current.steps_digest]
    - exchange_roll_due_at_start.keeps_plan
    - not exchange_roll_check_mode
    - not exchange_roll_window_closed
