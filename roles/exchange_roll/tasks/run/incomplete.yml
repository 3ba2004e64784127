# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Ends a run that has left a part of its plan undone: the state files stay for the rerun, and each unfinished DAG gets
# back its automatic failback, which the run has paused. final_status.yml and cleanup.yml include this file.

- name: Report that all state files stay in place, because the run is not complete
  ansible.builtin.debug:
    msg: "{{ exchange_roll_due_at_end.incomplete }}"
  run_once: true

# end_each.yml runs each of the two files for this server, and for any server on whose behalf it ends the run.
- name: Resume the DAG's automatic failback until the rerun
  ansible.builtin.include_tasks: run/end_each.yml
  loop:
    - run/end_lock.yml # Checks that no other run has taken over the member.
    - run/end_resume.yml # Resumes the failback.
  loop_control:
    loop_var: exchange_roll_part
  vars:
    exchange_roll_plan_lists_dag_members: "{{ exchange_roll_current.members | length > 0 }}"
  when: exchange_roll_plan_lists_dag_members and not exchange_roll_check_mode

# `failback_paused` is a message. It is empty unless the failback is still paused after the task above.
- name: Report that no member could resume the automatic failback
  ansible.builtin.debug:
    msg: "{{ exchange_roll_due_at_end.failback_paused }}"
  vars:
    follow_up_task: true # The change record lists this message as a follow-up task.
  when: exchange_roll_due_at_end.failback_paused | length > 0
