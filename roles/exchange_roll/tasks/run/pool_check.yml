# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Checks client access before a server joins its pool. A load balancer without health probes would send users to a
# server whose web clients the update has broken.
# steps/join_rotation.yml, custom_step.yml and run/way_back_pool.yml include this file.
# Parameters: exchange_roll_return (not set in a planned step; see run/way_back.yml).

- name: Check that clients can reach the server before it joins its pool
  mailops.exchange.pool_check:
    members: >-
      {{ groups[exchange_roll_group]
         | mailops.exchange.pool_members(hostvars, inventory_hostname, exchange_roll_load_balanced) }}
    # A failed check fails the task in a planned step, and with maintenance=restarted. After a failure or an
    # interruption, the run has another problem to report, so the result only says `kept_out`.
    refuse: "{{ not exchange_roll_on_way_back or exchange_roll_return.occasion == 'restarted' }}"
  register: exchange_roll_pool_check
  when: not exchange_roll_check_mode
