# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.

- name: Take the way back
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: run/way_back
    rolespec_validate: false
  vars:
    exchange_roll_shell: "{{ exchange_maintenance_shell }}"
    exchange_maintenance_wanted: in
    exchange_roll_return:
      occasion: "{{ 'maintenance_failed' if exchange_maintenance_failure else exchange_maintenance_state }}"
      tell_only: []
      joins_pool: "{{ exchange_maintenance_left_pool if exchange_maintenance_failure else exchange_maintenance_in_pool }}"
      pool_role: exchange_maintenance
      pool_tasks: pool
      # They undo what the site's steps have done in an update. This playbook runs none of those.
      custom_steps: >-
        {{ exchange_maintenance_state == 'left' and inventory_hostname in exchange_maintenance_seen | mailops.exchange.left_by_run }}
