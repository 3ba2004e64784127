# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Finds out whether another run has taken over a member of a DAG that this run leaves unfinished. If so,
# run/end_resume.yml leaves the DAG's automatic failback paused for that run. run/incomplete.yml runs both files.
# Parameters: exchange_roll_subject (the member: this server, or one to which run/end_other.yml delegates).

- name: Check the lock on a member of an unfinished DAG
  when: exchange_roll_due_at_end.unfinished_dag | length > 0 and exchange_roll_subject in exchange_roll_run.locked
  block:
    - name: Check that this run still has the lock
      mailops.exchange.server_lock:
        reach_timeout: 0
      register: exchange_roll_result
      ignore_errors: true # If the server is unreachable, no other run can take it over.

    # With delegation, `register` sets its variable on this server. A fact goes to the member.
    - name: Record the result for that member
      ansible.builtin.set_fact:
        exchange_roll_lock: "{{ exchange_roll_result }}"
