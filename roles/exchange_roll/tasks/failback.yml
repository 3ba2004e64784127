---
# Moves databases or cluster groups back to their preferred servers, if that is still pending (the state 'open').
# One member of each DAG or cluster does this, normally right after the last member's update. This file catches up:
# the playbook start_run imports it for an earlier run's failback, and finish_run for a failback that had to wait.
# Parameters, which run/end_other.yml sets when it acts for another server, and exchange_roll_due_at_end reads:
#   exchange_roll_subject           that server
#   exchange_roll_impossible_steps  the steps that cannot be delegated to it

- name: Report that the failback is postponed
  ansible.builtin.debug:
    msg: "{{ exchange_roll_due_at_end.failback_waits }}" # The reason to wait
  when: exchange_roll_state.failback == 'open' and exchange_roll_due_at_end.failback_waits | length > 0

- name: Fail back
  ansible.builtin.include_tasks: failback_steps.yml
  vars:
    exchange_roll_last_try: true # This run does not retry a failure.
  when: exchange_roll_state.failback == 'open' and not exchange_roll_due_at_end.failback_waits
