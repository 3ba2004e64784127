# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Stops the services of Exchange 5.5 before its service pack.
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan).

- name: Save which Exchange services run, and stop them for an unattended service pack (Q235978)
  mailops.exchange.exchange_services:
    # An operator who runs Setup by hand also stops the services. The module then only saves their state ('noted').
    state: "{{ 'noted' if exchange_roll_operator_runs_setup else 'stopped' }}"
    step: "{{ item }}"
  vars:
    # The plan has a manual Setup, and no custom tasks replace the installation.
    exchange_roll_operator_runs_setup: >-
      {{ item.by_hand is defined and 'install_update' not in exchange_roll_step_tasks }}
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
