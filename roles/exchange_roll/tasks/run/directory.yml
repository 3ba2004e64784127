# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Prepares Active Directory for a cumulative update, unless the maintenance window has ended. prepare.yml includes this
# file on the one server that prepares Active Directory for the whole organization.

- name: Set the flag directory_left, which leaves the preparation for the next maintenance window
  ansible.builtin.set_fact:
    exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('directory_left') }}"
  when: exchange_roll_window_closed

- name: Prepare Active Directory
  ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}" # steps/prepare_directory.yml, or custom tasks
  when: not exchange_roll_state.directory_left # The window was still open in the previous task.
