---
# Moves databases or cluster groups back to their preferred servers, where that is still open. Normally the last server
# of a DAG or cluster does it right after its update. The playbook start_run imports this for a failback that an earlier
# run has left, and finish_run for one that had to wait. It runs on one member of each DAG or cluster.
# Parameters, only if run/end_other.yml runs this for another server: exchange_roll_impossible_steps,
# exchange_roll_subject.

- name: Report that the failback is postponed
  ansible.builtin.debug:
    msg: "{{ exchange_roll_due_at_end.failback_waits }}"
  when: exchange_roll_state.failback == 'open' and exchange_roll_due_at_end.failback_waits | length > 0

- name: Fail back
  ansible.builtin.include_tasks: failback_steps.yml
  vars:
    exchange_roll_last_try: true
  when: exchange_roll_state.failback == 'open' and not exchange_roll_due_at_end.failback_waits
