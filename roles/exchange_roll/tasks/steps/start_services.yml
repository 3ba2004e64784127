# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Restores the services that were stopped for the update, and their start types. start_agents.yml and retry_agents.yml
# include this file, and so can custom tasks (mailops_exchange_step_tasks).
# Parameters: exchange_roll_steps (from the plan).

- name: Start antivirus and backup agents again
  mailops.exchange.interfering_services:
    state: restored
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
