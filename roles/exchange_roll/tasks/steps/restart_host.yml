# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Restarts the server if that is required. install.yml includes this file after an installer, and run/way_back.yml
# before it returns a server to service.
# There are two cases:
#   The step has `update`: an installer has just run, and exchange_roll_installed is its result. `restart_due` is true
#     if an earlier installer of this run has asked for a restart.
#   The step has no `update`: a restart was pending already, as after an interrupted run. `before` has the facts.
# Parameters: exchange_roll_step (from the plan).

- name: Restart the server if setup asked for it, and wait until it is back
  mailops.exchange.host_restart:
    reason: "{{ exchange_roll_step.get('update') or exchange_roll_step.reason }}"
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
  # Windows updates can restart the server while they install, so that no restart is left for this task. The task then
  # still reports the change that the plan has announced. An `unpredictable` step has announced none.
  changed_when: >-
    exchange_roll_restarted is changed
    or ('update' in exchange_roll_step
        and not exchange_roll_step.get('unpredictable')
        and exchange_roll_installed.after.restarts | default(0) > 0)
