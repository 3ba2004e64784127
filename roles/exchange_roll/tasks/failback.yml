---
# Fails back in a DAG or cluster, on the host that the plan names in `finish` (`by`). Normally its last server has done
# that already. This file is for those that an earlier run has left, and for those that had to wait.

- name: Run any pending failback
  when:
    - exchange_roll_finish_done is undefined
    - exchange_roll_finish_failed is undefined
  block:
    - name: Check whether the run may continue
      ansible.builtin.set_fact:
        exchange_roll_blocked_by: "{{ exchange_roll_progress.finish_waits }}"
        exchange_roll_left_out: "{{ exchange_roll_window_closed }}"

    - name: Skip, because of a failure
      ansible.builtin.debug:
        msg: >-
          The failback is postponed. Not done: {{ exchange_roll_blocked_by | join(', ') }}. Fix what failed, then rerun to continue.
      when: exchange_roll_blocked_by | length > 0

    - name: Skip, because the maintenance window has ended
      ansible.builtin.debug:
        msg: >-
          The failback is postponed: the maintenance window ended at {{ exchange_roll_stop_after }}. Rerun to continue.
      when:
        - exchange_roll_left_out
        - exchange_roll_blocked_by | length == 0

    - name: Fail back
      ansible.builtin.include_tasks: failback_steps.yml
      when: exchange_roll_blocked_by == [] and not exchange_roll_left_out
