# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The download of the built-in update windows-updates. round.yml runs it while the server is still in service.

- name: Download the Windows updates
  ansible.builtin.import_tasks: windows.yml
  vars:
    update_tasks_windows_goal: downloaded
    update_tasks_windows_step: "{{ update_tasks_result.next }}" # The planned step, with its KB numbers
