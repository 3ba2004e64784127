# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The only task that needs the collection ansible.windows. Its time limit and its repetitions are in windows_call.yml.

- name: Call Windows Update
  ansible.windows.win_updates:
    state: "{{ update_tasks_windows_arguments.state }}"
    category_names: "{{ update_tasks_windows_arguments.category_names }}"
    accept_list: "{{ update_tasks_windows_arguments.accept_list }}"
    reject_list: "{{ update_tasks_windows_arguments.reject_list }}"
    reboot: false
  vars:
    # Connect directly, like this collection's own modules. Otherwise psrp would use a proxy from the environment.
    ansible_psrp_ignore_proxy: true
  register: update_tasks_windows
