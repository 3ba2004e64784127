# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Lets Windows Update search, download or install (update_tasks_windows_goal), until that is done or needs a restart.
# The module windows_update_calls returns each call to make in `next`, and at the end the `report`.

- name: Choose the first call of Windows Update
  mailops.exchange.windows_update_calls:
    goal: "{{ update_tasks_windows_goal }}"
    articles: "{{ update_tasks_windows_step.step.articles | default([]) }}" # The KB numbers in the plan
    calls: "{{ update_tasks_windows_step.calls | default(omit) }}" # The progress of earlier rounds
    timeout: "{{ update_tasks_seconds | default(omit, true) }}" # For a search that is not repeated
  register: update_tasks_windows_calls

- name: Call Windows Update
  ansible.builtin.include_tasks: windows_call.yml
  when: update_tasks_windows_calls.next is defined

- name: Report the result of Windows Update
  ansible.builtin.set_fact:
    update_tasks_needed: "{{ update_tasks_windows_calls.report.articles | length > 0 }}"
    update_tasks_articles: "{{ update_tasks_windows_calls.report.articles }}"
    update_tasks_restart: "{{ update_tasks_windows_calls.report.restart }}"
    update_tasks_again: "{{ update_tasks_windows_calls.report.restart }}" # Another round follows each restart.
    update_tasks_problem: "{{ update_tasks_windows_calls.report.problem }}"
    update_tasks_details: "{{ update_tasks_windows_calls.report.details }}"
