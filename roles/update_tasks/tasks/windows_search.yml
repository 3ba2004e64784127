# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The check of the built-in update windows-updates. check_one.yml runs it while the server's facts are read.

- name: Search for Windows updates
  ansible.builtin.import_tasks: windows.yml
  vars:
    update_tasks_windows_goal: searched
    update_tasks_windows_step: {} # The search runs before there is a plan.
