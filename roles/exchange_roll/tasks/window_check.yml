---
# Internal task file.
# Fails now if the update would be refused in its maintenance window, so that nobody approves it or waits for it. For
# example, the confirmed backup may be too old by then. window.yml and the playbook preflight import this.
# `stated` has the operator's confirmations, and `stated_at` their time.

- name: Check that the update can start in its maintenance window
  ansible.builtin.assert:
    that: exchange_roll_problem | length == 0
    quiet: true
    fail_msg: "{{ exchange_roll_problem }}"
  vars:
    exchange_roll_problem: >-
      {{ stated | default('', true)
         | mailops.exchange.window_problem(
             exchange_roll_run.start_after,
             exchange_roll_run.stop_after,
             mailops_exchange_backup_age | default(none) | mailops.exchange.setting('backup_age'),
             stated_at | default(0)) }}
  run_once: true
