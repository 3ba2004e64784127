# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Calls Windows Update once, and includes itself while the module windows_update_calls asks for a further call.
# update_tasks_windows_calls is that module's latest result: windows.yml registers the first, and this file the others.
# update_tasks_key is the name of the update, such as windows-updates.

# `client` is the task file that makes the call, normally win_updates.yml. It registers update_tasks_windows.
- name: Call Windows Update
  ansible.builtin.include_tasks:
    file: "{{ exchange_roll_facts.update_tasks[update_tasks_key].client }}"
    apply:
      timeout: "{{ update_tasks_windows_calls.next.timeout }}"
      ignore_errors: true # The next task evaluates the result.
      ignore_unreachable: true

- name: Evaluate the result, and wait before a failed call is repeated
  mailops.exchange.windows_update_calls:
    goal: "{{ update_tasks_windows_goal }}"
    calls: "{{ update_tasks_windows_calls.calls }}" # The progress so far
    # update_tasks_windows_results lists the names of the keys that the module needs.
    result: >-
      {{ update_tasks_windows | dict2items | selectattr('key', 'in', update_tasks_windows_results) | items2dict }}
    timed_out: "{{ update_tasks_windows is timedout }}"
    repeat: "{{ not update_tasks_optional | default(false) }}" # An optional search is tried only once.
  register: update_tasks_windows_calls

- name: Call Windows Update again
  ansible.builtin.include_tasks: windows_call.yml
  when: update_tasks_windows_calls.next is defined
