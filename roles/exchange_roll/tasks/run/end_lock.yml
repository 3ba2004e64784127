# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Finds out whether another run has taken over a member of a DAG that this run leaves unfinished. The DAG's automatic
# failback then has to stay paused for the other run. run/incomplete.yml runs this file before run/end_resume.yml.
# Parameters: exchange_roll_subject (the member: this server, or one to which run/end_other.yml delegates).

- name: Check the lock on a member of an unfinished DAG
  vars:
    exchange_roll_member_dag_is_unfinished: "{{ exchange_roll_due_at_end.unfinished_dag | length > 0 }}"
    exchange_roll_has_locked_member: "{{ exchange_roll_subject in exchange_roll_run.locked }}"
  when: exchange_roll_member_dag_is_unfinished and exchange_roll_has_locked_member
  block:
    - name: Check that this run still has the lock
      mailops.exchange.server_lock:
        reach_timeout: 0 # Do not wait for an unreachable server.
      register: exchange_roll_result
      ignore_errors: true # If the server is unreachable, no other run can take it over.

    # Under delegation, `register` stores a result on the delegating server. set_fact stores it on the delegate.
    - name: Record the result for that member
      ansible.builtin.set_fact:
        exchange_roll_lock: "{{ exchange_roll_result }}"
