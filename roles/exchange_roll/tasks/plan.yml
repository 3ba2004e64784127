---
- name: Read Active Directory and the DAGs, unless the preflight checks have
  ansible.builtin.import_tasks: organization.yml

# Back-ends may only get the update if the front-ends have it, and the directory does not show hotfixes. For a front-end
# that cannot be read, only the directory and the operator's settings count.
- name: Read the front-ends that --limit leaves out
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates }}"
    verify: "{{ exchange_roll_verify_package }}"
    reach_timeout: "{{ exchange_roll_elsewhere_timeout }}"
  delegate_to: "{{ item }}"
  loop: "{{ exchange_roll_outside.wanted }}"
  register: exchange_roll_elsewhere
  run_once: true
  ignore_errors: true # The plan refuses what it cannot prove without them.
  ignore_unreachable: true

- name: Record what was found on them
  ansible.builtin.set_fact:
    exchange_roll_found_elsewhere: "{{ item.exchange | default({}) }}"
  delegate_to: "{{ item.item }}"
  delegate_facts: true
  loop: "{{ exchange_roll_elsewhere.results | default([]) }}"
  loop_control:
    label: "{{ item.item }}"
  run_once: true

# A new job of AWX has no files of the cancelled one.
- name: Read the approved plan that was left on the servers
  mailops.exchange.approved_plan:
  register: exchange_roll_saved_plan
  ignore_errors: true # Without the plan, only the digest counts.
  ignore_unreachable: true
  when:
    - exchange_roll_saves_plan
    - approved_plan_packed | default('', true) | length == 0
    - exchange_roll_found.exchange is defined

- name: Make the plan
  mailops.exchange.rolling_plan: &plan_options
    updates: "{{ exchange_roll_updates }}"
    estate: "{{ exchange_roll_estate }}"
    addon_commands: "{{ exchange_roll_addon_commands.keys() | list }}"
    gates: "{{ exchange_roll_gates | default([]) }}"
    approved_digest: "{{ exchange_roll_approved_plan }}"
    approved_packed: "{{ exchange_roll_known_plans }}"
    left_out: "{{ exchange_roll_absent }}"
    documents: "{{ exchange_roll_plan_documents | default(true) }}"
    whole: "{{ exchange_roll_show_plan or not (exchange_roll_applies or exchange_roll_plan_known | default(false)) }}"
    mail_test: "{{ exchange_roll_mail_test }}"
    rehearsal: "{{ dress_rehearsal | default({}, true) }}"
    rehearsed: "{{ exchange_roll_applies and not exchange_roll_rehearsal and exchange_roll_rehearsed }}"
    hooks: "{{ ([exchange_roll_hooks] + exchange_roll_all_hooks) | map('list') | flatten | unique }}"
    predict: "{{ exchange_roll_applies and ([exchange_roll_step_tasks] + exchange_roll_all_step_tasks) | select | list | length == 0 }}"
  vars: &plan_variables
    # Each server may have custom tasks of its own.
    exchange_roll_all_hooks: >-
      {{ (ansible_play_hosts_all | mailops.exchange.of_hosts(hostvars, 'mailops_exchange_hooks')).values()
      | map('mailops.exchange.setting', 'hooks') | list }}
    exchange_roll_all_step_tasks: "{{ (ansible_play_hosts_all | mailops.exchange.of_hosts(hostvars, 'mailops_exchange_step_tasks')).values() | list }}"
    # Whether the plan is carried out at once. Only then a dress rehearsal can be required.
    exchange_roll_applies: "{{ exchange_roll_begins | default(false) }}"
    # Plans that the workflow has passed on, or that a job has saved
    exchange_roll_known_plans: >-
      {{ [approved_plan_packed] if approved_plan_packed | default('', true)
      else exchange_roll_saved_plans.values() | map(attribute='packed', default='') | select | list }}
    exchange_roll_saved_plans: "{{ ansible_play_hosts_all | mailops.exchange.of_hosts(hostvars, 'exchange_roll_saved_plan', {}) }}"
  run_once: true
  register: exchange_roll_planned
  # After a failure with run_once, Ansible would run rescue and always only for the first host.
  ignore_errors: "{{ exchange_roll_applies and not exchange_roll_rehearsal and exchange_roll_interrupted }}" # The next tasks report it.

# Users without mail must not wait for a new approval.
- name: Restore mail service after an interrupted run, although this plan is not approved
  ansible.builtin.include_tasks: return_to_service.yml
  when:
    - exchange_roll_planned.differences is defined
    - exchange_roll_without_mail and exchange_roll_found.exchange.build is string

- name: Report why the plan is refused
  mailops.exchange.rolling_plan: *plan_options
  vars: *plan_variables
  run_once: true
  when: exchange_roll_planned is failed
  failed_when: true # The servers have changed since they were read, so no plan from that reading may run.

# With fewer forks, some members of a pool would wait for others while they are drained and not updated.
- name: Check that all members of a pool fit into one batch
  ansible.builtin.assert:
    that: item.value.hosts | length <= ansible_forks
    quiet: true
    fail_msg: >-
      The {{ item.value.hosts | length }} members of the pool {{ item.key }} are updated at the same time, but Ansible works on {{ ansible_forks }}
      hosts at a time. Rerun with --forks {{ item.value.hosts | length }} or more.
  loop: "{{ exchange_roll_planned.plan.sets | dict2items | rejectattr('value.wave', 'none') }}"
  loop_control:
    label: "{{ item.key }}"
  run_once: true

# The same applies to members of a DAG, and to single servers of several sites.
- name: Check that all servers that are updated at once fit into one batch
  ansible.builtin.assert:
    that: exchange_roll_largest | int <= ansible_forks
    quiet: true
    fail_msg: >-
      {{ exchange_roll_largest }} servers are updated at the same time, but Ansible works on {{ ansible_forks }} hosts at a time, so some would wait
      in maintenance mode. Rerun with --forks {{ exchange_roll_largest }} or more, or update fewer at once
      (mailops_exchange_members_at_once, mailops_exchange_sites_at_once).
  vars:
    exchange_roll_largest: "{{ exchange_roll_planned.plan.waves | map('length') | max | default(0) }}"
  when: >-
    exchange_roll_sites_at_once != '1'
    or exchange_roll_planned.plan.turns.values() | selectattr('at_once', 'defined') | length > 0
  run_once: true

# These are facts of each server, because their tasks use them often. Otherwise each use would search all servers for
# those with cmdlets.
- name: Record the plan for all servers
  ansible.builtin.set_fact:
    exchange_roll_current: "{{ exchange_roll_planned.plan }}"
    exchange_roll_shell_servers: "{{ (exchange_roll_modern | mailops.exchange.remote_shell(listed=exchange_roll_servers)).servers }}"
  run_once: true

- name: Record that the plan has predicted all steps
  ansible.builtin.set_fact:
    exchange_roll_prepared: true
    exchange_roll_turn_done: true
    exchange_roll_finish_done: true
  run_once: true
  when: exchange_roll_planned.steps is defined

- name: Record the plan for all plays
  ansible.builtin.set_fact:
    exchange_roll_plan: "{{ exchange_roll_left_to_do }}"
    exchange_roll_front_waves: "{{ exchange_roll_left_to_do.waves[: exchange_roll_left_to_do.front_waves] }}"
    exchange_roll_back_waves: "{{ exchange_roll_left_to_do.waves[exchange_roll_left_to_do.front_waves :] }}"
    exchange_roll_remaining: >-
      {{ ansible_play_hosts_all | reject('in', exchange_roll_current.set_aside | default([])) | list if exchange_roll_continues else [] }}
  vars:
    exchange_roll_left_to_do: "{{ exchange_roll_planned.plan if exchange_roll_planned.steps is undefined else {'waves': [], 'front_waves': 0} }}"
  run_once: true
  delegate_to: localhost
  delegate_facts: true
