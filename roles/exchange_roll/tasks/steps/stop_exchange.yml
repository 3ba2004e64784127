# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Parameters: exchange_roll_steps.

- name: Save which Exchange services run, and stop them for an unattended service pack (Q235978)
  mailops.exchange.exchange_services:
    state: "{{ 'noted' if item.by_hand is defined and 'install_update' not in exchange_roll_step_tasks else 'stopped' }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
