# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Saves the tuning of an Exchange 5.5 server next to the change record.
# prepare.yml includes this file before the update.
# Parameters: exchange_roll_steps (from the plan).

- name: Save the values that the Performance Optimizer of Exchange 5.5 overwrites
  mailops.exchange.performance_optimizer:
    state: saved
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
