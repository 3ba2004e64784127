# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The only task that needs the collection ansible.windows. The files that include it evaluate its result.

# 0x80240016: another installation is in progress [V, the module's table of errors], such as that of a killed run.
- name: Call Windows Update
  ansible.windows.win_updates:
    state: "{{ update_tasks_windows_arguments.state }}"
    category_names: "{{ update_tasks_windows_arguments.category_names }}"
    accept_list: "{{ update_tasks_windows_arguments.accept_list or omit }}"
    reject_list: "{{ update_tasks_windows_arguments.reject_list }}"
    reboot: false
  register: update_tasks_windows
  until: "'0x80240016' not in update_tasks_windows | string or update_tasks_windows.reboot_required | default(false)"
  retries: 60
  delay: "{{ update_tasks_windows_pause }}"
  ignore_errors: true # The caller evaluates the result.
  ignore_unreachable: true
