---
# All servers get the same result, which requires the state of all of them. Therefore it is computed once.
- name: Check whether the run is complete
  ansible.builtin.set_fact:
    exchange_roll_blocked_by: "{{ (exchange_roll_progress.unprepared + exchange_roll_progress.unfinished + exchange_roll_progress.open_finish) | unique }}"
  run_once: true

- name: Leave all state files in place, because the run is not complete
  ansible.builtin.debug:
    msg: "The state files stay on the servers, so that a rerun can continue.{{ exchange_roll_open }}{{ exchange_roll_updated }}"
  vars:
    exchange_roll_not_done: "{{ exchange_roll_blocked_by | difference(exchange_roll_progress.updated) | join(', ') }}"
    exchange_roll_open: "{{ ' Not done yet: ' ~ exchange_roll_not_done ~ '.' if exchange_roll_not_done != '' else '' }}"
    exchange_roll_unhealthy: "{{ exchange_roll_progress.updated | join(', ') }}"
    exchange_roll_updated: "{{ ' Updated, but unhealthy: ' ~ exchange_roll_unhealthy ~ '.' if exchange_roll_unhealthy != '' else '' }}"
  when: exchange_roll_blocked_by | length > 0
  run_once: true

- name: Check that this run still has the lock
  mailops.exchange.server_claim:
  register: exchange_roll_lock
  ignore_errors: true # If the server is unreachable, no other run can take it over.
  when:
    - exchange_roll_blocked_by | length > 0
    - exchange_roll_progress.held | length > 0
    - inventory_hostname in exchange_roll_locked

# The next run pauses it again. After a kill nothing would resume it until then. If another run has the lock, it needs
# the pause now.
- name: Resume the DAG's automatic failback until the rerun
  mailops.exchange.dag_hold:
    state: released
    dag: "{{ exchange_roll_progress.held }}"
    keep_note: true
  module_defaults:
    mailops.exchange.dag_hold: "{{ exchange_roll_shell }}"
  register: exchange_roll_ignored
  ignore_errors: true # Each member tries it, and one that cannot still has to report its status.
  when:
    - exchange_roll_blocked_by | length > 0
    - exchange_roll_progress.held | length > 0
    - not exchange_roll_progress.taken_over
    - not exchange_roll_rehearsal

# Also if the run has stopped elsewhere, because nothing in this DAG is left for the next run.
- name: Remove the state file of a DAG that is finished
  vars:
    exchange_roll_databases_notes: >-
      {{ exchange_roll_failback_steps | selectattr('step', 'eq', 'remove_databases_note') | selectattr('host', 'eq', inventory_hostname) | list }}
  when:
    - exchange_roll_databases_notes | length > 0
    - exchange_roll_progress.held == ''
    - exchange_roll_finish_done is undefined
  block:
    - name: Remove the state file with the original database layout
      mailops.exchange.dag_hold:
        state: released
        dag: "{{ item.object }}"
        step: "{{ item }}"
      module_defaults:
        mailops.exchange.dag_hold: "{{ exchange_roll_shell }}"
      loop: "{{ exchange_roll_databases_notes }}"
      loop_control:
        label: "{{ item.object }}"

  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_stopped: "{{ exchange_roll_failure }}"

- name: Clean up the server
  when: exchange_roll_blocked_by == []
  block:
    - name: Remove the approved plan that was left on the server
      mailops.exchange.approved_plan:
        state: absent
      when:
        - exchange_roll_saves_plan
        - not exchange_roll_rehearsal

    - name: Remove the files that the installations left behind, and check the version of the server (KB 328839)
      mailops.exchange.carry_out:
        module: "{{ 'update_install' if item is string else 'exchange_info' }}"
        options: >-
          {{ {'update': item, 'state': 'cleared'} if item is string
          else {'expect': exchange_roll_current.predicted.hosts[inventory_hostname] | combine(exchange_roll_promised)} }}
      vars:
        exchange_roll_installs: "{{ (exchange_roll_current.turns[inventory_hostname] | default({})).steps | default([]) }}"
        exchange_roll_promised: "{{ exchange_roll_installs | selectattr('step', 'eq', 'verify_host') | map(attribute='after') | list }}"
        # An installer that has ended while no run was watching is in no plan
        exchange_roll_ended: >-
          {{ exchange_roll_found.installations | default({}) | dict2items | rejectattr('value.phase', 'in', ['none', 'running'])
          | map(attribute='key') | list if exchange_roll_found.at_work.over | default(true) else [] }}
        # Even without changes, an earlier run may have stopped because of a service that still does not run
        exchange_roll_checks: "{{ exchange_roll_current.changes or (exchange_roll_down | length > 0 and exchange_roll_stopped is undefined) }}"
      # Check mode has left everything unchanged
      loop: >-
        {{ [] if exchange_roll_rehearsal
        else (exchange_roll_installs | selectattr('step', 'eq', 'install_update') | map(attribute='object') | list + exchange_roll_ended) | unique | list
        + ([{}] if exchange_roll_checks else []) }}
      loop_control:
        label: "{{ item if item is string else 'version' }}"

    - name: Check the version in the directory (KB 328839)
      mailops.exchange.directory_info:
        expect: "{{ exchange_roll_expected_servers }}"
      delegate_to: "{{ exchange_roll_domain_host if exchange_roll_domain_host not in ['', inventory_hostname] else omit }}"
      run_once: true
      vars:
        # The service pack of each server, or since Exchange 2013 its build. Virtual servers were checked at their upgrade.
        exchange_roll_expected_servers: "{{ exchange_roll_current.in_directory.values() | list | items2dict('name', 'version') }}"
      when:
        - exchange_roll_directory.uri is defined
        - exchange_roll_expected_servers | length > 0
        - not exchange_roll_rehearsal

    - name: Check whether the backup after an earlier service pack has been made
      ansible.builtin.include_tasks: backups.yml
      vars:
        exchange_roll_backup_state: seen
      when:
        - >-
          (exchange_roll_found.backup_due | default({}, true)).noted | default(false)
          or exchange_roll_found.optimizer_by_hand is mapping
        - not exchange_roll_rehearsal

    # The failover test and the final moves came after the last message.
    - name: Send a test message through the virtual servers on their current nodes
      ansible.builtin.import_tasks: mail.yml
      when: exchange_roll_cluster in exchange_roll_current.finish

  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_stopped: "{{ exchange_roll_failure }}"

# Once, on the first server.
- name: Run the custom tasks at the end
  block:
    - name: Run the custom tasks after the last wave
      ansible.builtin.include_tasks: hook.yml
      vars:
        exchange_roll_hook: after_wave
        exchange_roll_saved_on: "{{ exchange_roll_current.waves[-1][:1] + exchange_roll_pending.after_wave }}"
        exchange_roll_wave: "{{ exchange_roll_current.waves | length - 1 }}"
      run_once: true
      when:
        - "'after_wave' in exchange_roll_hooks"
        - exchange_roll_current.waves | length > 0
        - exchange_roll_progress.unfinished | length == 0

    - name: Run the custom tasks after the run
      ansible.builtin.include_tasks: hook.yml
      vars:
        exchange_roll_hook: after_run
        exchange_roll_saved_on: "{{ exchange_roll_first_server + exchange_roll_pending.after_run }}"
      run_once: true
      when:
        - "'after_run' in exchange_roll_hooks"
        - exchange_roll_current.changes or exchange_roll_pending.after_run | length > 0
        - exchange_roll_blocked_by | length == 0

  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_stopped: "{{ exchange_roll_failure }}"
