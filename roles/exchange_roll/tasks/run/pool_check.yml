# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# A load balancer without health probes would send users to a server whose web clients the update has broken.
# Parameters: exchange_roll_return.

- name: Check that clients can reach the server before it joins its pool
  mailops.exchange.pool_check:
    members: "{{ groups[exchange_roll_group] | mailops.exchange.pool_members(hostvars, inventory_hostname, exchange_roll_load_balanced) }}"
    # After a failure or an interruption, the run has another problem to report.
    refuse: "{{ not exchange_roll_on_way_back or exchange_roll_return.occasion == 'restarted' }}"
  register: exchange_roll_pool_check
  when: not exchange_roll_check_mode
