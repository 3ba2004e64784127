# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs the task file of an update once. The module update_tasks has named that file in update_tasks_result.next.
# The update's tasks report back by overwriting the facts that the first task sets. If they set update_tasks_again,
# round.yml includes itself. The module limits the number of rounds.

- name: Set the default results of the tasks
  ansible.builtin.set_fact:
    update_tasks_restart: true
    update_tasks_again: false
    update_tasks_articles: [] # KB numbers
    update_tasks_problem: ""
    update_tasks_details: {}

- name: Run the tasks of the update
  block:
    # If the server has to restart before this round, the module returns its last boot time in `restart_after`.
    - name: Restart the server before the tasks run again, and wait until it is back
      mailops.exchange.host_restart:
        reason: "{{ update_tasks_key }}"
        boot_time: "{{ update_tasks_result.next.restart_after }}"
        # Whether to wait for the services to start. Windows Update can search without them.
        settle: "{{ not update_tasks_is_windows_update }}"
      vars:
        # Only a round of Windows updates has `calls`: the calls of the module win_updates that it has to make.
        update_tasks_is_windows_update: "{{ update_tasks_result.next.calls is defined }}"
      when: update_tasks_result.next.restart_after | default('', true) | length > 0

    - name: Run the tasks of the update
      ansible.builtin.include_tasks: ../../exchange_roll/tasks/run/custom_tasks.yml
      vars:
        exchange_roll_place: update {{ update_tasks_key }} # Names these tasks in the output
        exchange_roll_files: ["{{ update_tasks_result.next.file }}"]

  rescue:
    - name: Record why the tasks failed
      ansible.builtin.set_fact:
        update_tasks_problem: "{{ update_tasks_failure }}"

# This replaces update_tasks_result. The new result has `next` only if another round is needed.
- name: Save the result of the tasks
  mailops.exchange.update_tasks:
    update: "{{ update_tasks_key }}"
    after: "{{ update_tasks_result.next }}" # Tells the module which round these results belong to.
    restart: "{{ update_tasks_restart }}"
    again: "{{ update_tasks_again }}"
    articles: "{{ update_tasks_articles }}"
    problem: "{{ update_tasks_problem }}"
    details: "{{ update_tasks_details }}"
  register: update_tasks_result

- name: Run the tasks again
  ansible.builtin.include_tasks: round.yml
  when: update_tasks_result.next is defined
