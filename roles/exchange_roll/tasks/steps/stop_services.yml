# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Stops the services that would disturb the installer, with their dependent services, and saves their state.
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan).

- name: Stop antivirus and backup agents
  mailops.exchange.interfering_services:
    state: stopped
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.after.services.keys() | join(', ') }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
