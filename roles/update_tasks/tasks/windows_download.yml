# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Download the Windows updates
  ansible.builtin.include_tasks: "{{ update_tasks_windows_client }}"
  vars:
    update_tasks_windows_state: downloaded

# If Windows waits for a restart, only the installation can download them, after that restart.
- name: Report whether the download has failed
  ansible.builtin.set_fact:
    update_tasks_problem: "{{ '' if update_tasks_windows_waits else update_tasks_windows_problem }}"
