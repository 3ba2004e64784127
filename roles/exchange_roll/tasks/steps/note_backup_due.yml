# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Saves on the server that a full backup is due after its service pack (KB 328839). Later runs remind the operator
# until the backup is made.
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan).

- name: Record that a full backup is due
  mailops.exchange.backup_due:
    state: noted
    update: "{{ item.after.backup_due }}" # The service pack
    databases: "{{ exchange_roll_databases }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
