# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Search for Windows updates
  ansible.builtin.include_tasks: "{{ update_tasks_windows_client }}"
  vars:
    update_tasks_windows_state: searched

- name: Report what Windows Update offers
  ansible.builtin.set_fact:
    update_tasks_needed: "{{ update_tasks_windows_found | length > 0 }}"
    update_tasks_articles: "{{ update_tasks_windows_found }}"
    update_tasks_problem: "{{ update_tasks_windows_problem }}"
