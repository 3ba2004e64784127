# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Parameters: exchange_roll_step.

# A restart without an update was left by an earlier run.
- name: Restart the server if setup asked for it, and wait until it is back
  mailops.exchange.host_restart:
    reason: "{{ exchange_roll_step.get('update') or exchange_roll_step.reason }}"
    required: >-
      {{ exchange_roll_state.restart_due or exchange_roll_installed.restart_required | default(false)
      if exchange_roll_step.get('update') else exchange_roll_step.before.restart_pending }}
    boot_time: >-
      {{ exchange_roll_installed.boot_time | default(omit)
      if exchange_roll_step.get('update') else exchange_roll_step.before.boot_time | default(omit, true) }}
    step: "{{ exchange_roll_step }}"
  register: exchange_roll_restarted
  # Windows updates may have had the planned restart between two of their rounds.
  changed_when: >-
    exchange_roll_restarted is changed
    or ('update' in exchange_roll_step and not exchange_roll_step.get('unpredictable')
    and exchange_roll_installed.after.restarts | default(0) > 0)
