# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Resumes the automatic failback (PreferenceMoveFrequency) of a DAG that the run leaves unfinished, so that it does not
# stay paused until the rerun. The rerun pauses it again. run/incomplete.yml runs this file for each member.
# Parameters: exchange_roll_subject (the member that exchange_roll_due_at_end describes).

- name: Resume the automatic failback of an unfinished DAG
  when: exchange_roll_due_at_end.resumes_failback # The DAG is unfinished, and no other run has taken over a member.
  block:
    - name: Resume the automatic failback, and restore the member's activation policy if a run has left it blocked
      mailops.exchange.dag_hold:
        state: released
        dag: "{{ exchange_roll_due_at_end.unfinished_dag }}"
        keep_note: true # Keep the state file: the rerun needs the original database layout.
      register: exchange_roll_result
      ignore_errors: true # Another member may succeed, and this member still has to report its status.

    # `register` ignores delegation. If run/end_other.yml delegates this file, set_fact copies the result to the member.
    - name: Record the result for that member
      ansible.builtin.set_fact:
        exchange_roll_resumed: "{{ exchange_roll_result }}"
