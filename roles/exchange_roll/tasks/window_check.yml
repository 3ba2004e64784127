---
# Internal task file.
# Fails now if the update would be refused in its maintenance window, for example because the backup that the operator
# has confirmed (`stated`) will be too old by then. So nobody approves it or waits for it in vain. window.yml and the
# playbook preflight import this.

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
