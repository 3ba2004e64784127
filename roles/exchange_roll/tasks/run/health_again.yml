# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Repeats the health check at the end of the run, because Windows has restarted since. cleanup.yml and run/clear.yml
# include this file.

# If another run has restarted the server, the health check would start services there, and replace its state file.
- name: Check that this run still has the lock
  mailops.exchange.server_lock:
    reach_timeout: 0 # The server has just responded.
  register: exchange_roll_lock
  failed_when: exchange_roll_lock.details.taken_over | default(false) # The health check reports other problems.
  when: inventory_hostname in exchange_roll_run.locked

- name: Check the health again
  ansible.builtin.include_tasks: health_after.yml
  vars:
    exchange_roll_checks_left: [] # The server has passed its other checks.
