# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Checks the version and the services of a server after its update.
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the modules themselves.
# Parameters: exchange_roll_step (from the plan).

# Only up to Exchange 2003. Later versions have a maintenance mode, and leaving it starts the services.
- name: Start the Exchange services that ran before, and did not come back
  mailops.exchange.service_start:
  when: not exchange_roll_has_maintenance_mode and not exchange_roll_check_mode

# Since Exchange 2013, the build number proves the update, so the module needs no list of updates to look for.
- name: Check that the server has the update and its services run
  mailops.exchange.exchange_info:
    updates: "{{ omit if exchange_roll_has_maintenance_mode else exchange_roll_updates }}"
    step: "{{ exchange_roll_step }}"
  register: exchange_roll_verified
