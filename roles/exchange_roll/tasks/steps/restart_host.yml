# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Restarts the server if that is required. install.yml includes this file after an installer, and run/way_back.yml
# before it returns a server to service.
# A step with `update` follows the installer of that update, whose result is exchange_roll_installed.
# A step without `update` is for a restart that was already pending.
# Parameters: exchange_roll_step (from the plan).

- name: Restart the server if setup asked for it, and wait until it is back
  mailops.exchange.host_restart:
    reason: "{{ exchange_roll_step.get('update') or exchange_roll_step.reason }}"
    # `restart_due` means that an earlier installer of this run has asked for a restart.
    required: >-
      {{ (exchange_roll_state.restart_due or exchange_roll_installed.restart_required | default(false))
         if exchange_roll_step.get('update')
         else exchange_roll_step.before.restart_pending }}
    # A server that has restarted since this time is not restarted again.
    boot_time: >-
      {{ exchange_roll_installed.boot_time | default(omit)
         if exchange_roll_step.get('update')
         else exchange_roll_step.before.boot_time | default(omit, true) }}
    step: "{{ exchange_roll_step }}"
  register: exchange_roll_restarted
  # A restart during the installation of Windows updates also counts as this step's change, so that the run matches its
  # plan. The exception is a restart that the plan lists only as "if needed" (`unpredictable`).
  changed_when: >-
    exchange_roll_restarted is changed
    or ('update' in exchange_roll_step
        and not exchange_roll_step.get('unpredictable')
        and exchange_roll_installed.after.restarts | default(0) > 0)
