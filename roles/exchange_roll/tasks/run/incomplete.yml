# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# What follows a run that has started, and is not complete.

- name: Leave all state files in place, because the run is not complete
  ansible.builtin.debug:
    msg: "{{ exchange_roll_due_at_end.incomplete }}"
  run_once: true

- name: Resume the DAG's automatic failback until the rerun
  when: exchange_roll_progress.held | length > 0 and not exchange_roll_check_mode
  block:
    - name: Check that this run still has the lock
      mailops.exchange.server_lock:
      register: exchange_roll_lock
      ignore_errors: true # If the server is unreachable, no other run can take it over.
      when: inventory_hostname in exchange_roll_run.locked

    # The next run pauses it again. After a kill nothing would resume it until then. If another run has the lock, it
    # needs the pause now.
    - name: Resume the automatic failback if it was paused, and unblock a member whose switchovers have stopped
      mailops.exchange.dag_hold:
        state: released
        dag: "{{ exchange_roll_progress.held }}"
        keep_note: true
      register: exchange_roll_resumed
      ignore_errors: true # Each member tries it, and one that cannot still has to report its status.
      when: not exchange_roll_progress.taken_over

    - name: Report that no member could resume it
      ansible.builtin.debug:
        msg: "{{ exchange_roll_due_at_end.failback_paused }}"
      vars:
        follow_up_task: true
      when: exchange_roll_resumed is failed and exchange_roll_due_at_end.failback_paused | length > 0
