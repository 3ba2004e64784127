# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Takes the server out of maintenance mode, and puts it back into its load balancer's pool, with the same tasks as an
# update. Runs at the end of the maintenance, or after its failure (exchange_maintenance_failure).

- name: Take the server out of maintenance mode, and put it back into its pool
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: run/way_back
    rolespec_validate: false
  vars:
    exchange_roll_shell: "{{ exchange_maintenance_shell }}" # Where Exchange cmdlets run
    exchange_maintenance_wanted: in # Tells pool.yml to put the server into the pool.
    exchange_roll_return:
      occasion: "{{ 'maintenance_failed' if exchange_maintenance_failure else exchange_maintenance_state }}"
      tell_only: [] # A database or copy that does not recover is an error, not a warning.
      # After a failure, the server rejoins its pool only if this maintenance has taken it out.
      joins_pool: >-
        {{ exchange_maintenance_left_pool
           if exchange_maintenance_failure
           else exchange_maintenance_in_pool }}
      # The role and task file that put the server back: pool.yml of this role
      pool_role: exchange_maintenance
      pool_tasks: pool
      # Whether your replacements for steps (mailops_exchange_step_tasks) run. They do only if maintenance=left
      # returns a server that an interrupted update has left out of service.
      custom_steps: >-
        {{ exchange_maintenance_state == 'left'
           and inventory_hostname in exchange_maintenance_seen | mailops.exchange.left_by_run }}
