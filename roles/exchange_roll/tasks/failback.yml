---
# Moves databases or cluster groups back to their preferred servers. Normally the last server of a DAG or cluster does
# this right after its update. The playbook start_run imports this file for a failback that an earlier run has not made,
# and finish_run for a failback that had to wait.
# The failback is 'open' on one member of each such DAG or cluster. `failback_waits` is the reason to wait, or empty.
# Parameters, only if run/end_other.yml runs this for another server: exchange_roll_subject (that server),
# exchange_roll_impossible_steps (the steps that cannot be run for it).

- name: Report that the failback is postponed
  ansible.builtin.debug:
    msg: "{{ exchange_roll_due_at_end.failback_waits }}"
  when: exchange_roll_state.failback == 'open' and exchange_roll_due_at_end.failback_waits | length > 0

- name: Fail back
  ansible.builtin.include_tasks: failback_steps.yml
  vars:
    exchange_roll_last_try: true # This run does not retry a failure.
  when: exchange_roll_state.failback == 'open' and not exchange_roll_due_at_end.failback_waits
