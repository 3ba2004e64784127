# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Takes the server out of maintenance mode, and puts it back into its load balancer's pool, with the same tasks as an
# update. Runs at the end of the maintenance, or after its failure (exchange_maintenance_failure).

- name: Take the way back
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: run/way_back
    rolespec_validate: false
  vars:
    exchange_roll_shell: "{{ exchange_maintenance_shell }}"
    exchange_maintenance_wanted: in # for pool.yml
    exchange_roll_return:
      occasion: "{{ 'maintenance_failed' if exchange_maintenance_failure else exchange_maintenance_state }}"
      tell_only: [] # A database or copy that does not recover is an error, not a warning.
      # After a failure, it returns to the pool only if this maintenance has taken it out.
      joins_pool: >-
        {{ exchange_maintenance_left_pool
           if exchange_maintenance_failure
           else exchange_maintenance_in_pool }}
      pool_role: exchange_maintenance
      pool_tasks: pool
      # Custom tasks that replace steps run only if an update has left the server out of service, to undo their work.
      custom_steps: >-
        {{ exchange_maintenance_state == 'left'
           and inventory_hostname in exchange_maintenance_seen | mailops.exchange.left_by_run }}
