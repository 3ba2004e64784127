# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Stands in for the call of ansible.windows.win_updates, with the same arguments and the same result.

- name: Call the lab's Windows Update
  ansible.builtin.raw: labupdate {{ update_tasks_windows_arguments.state }} {{ update_tasks_windows_arguments | to_json | b64encode }}
  vars:
    ansible_connection: mailops.exchange.winrm
    ansible_become: false
    mailops_exchange_command_timeout: 7200
  register: lab_windows_update
  changed_when: update_tasks_windows_arguments.state != 'searched'
  check_mode: false # A plan needs the search, too.
  ignore_errors: true # The next task reports the result.
  ignore_unreachable: true

- name: Report its result as the module does
  ansible.builtin.set_fact:
    update_tasks_windows: >-
      {{ lab_windows_update.stdout | from_json if lab_windows_update.rc | default(1) == 0
      else {'failed': true, 'msg': lab_windows_update.msg | default('the host has not answered')} }}
