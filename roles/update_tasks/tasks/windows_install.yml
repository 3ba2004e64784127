# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the Windows updates
  ansible.builtin.include_tasks: "{{ update_tasks_windows_client }}"
  vars:
    update_tasks_windows_state: installed

# Some updates are offered only when others have taken effect. So the last round is one that finds nothing.
- name: Report what was installed, and what has to follow
  ansible.builtin.set_fact:
    update_tasks_articles: "{{ update_tasks_windows_found | selectattr('installed') | list }}"
    update_tasks_restart: "{{ update_tasks_windows.reboot_required | default(false) }}"
    update_tasks_again: "{{ update_tasks_windows_found | length > 0 or update_tasks_windows.reboot_required | default(false) }}"
    update_tasks_problem: "{{ '' if update_tasks_windows_waits else update_tasks_windows_problem }}"
