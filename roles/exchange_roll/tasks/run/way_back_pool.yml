# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# The last part of way_back.yml, and all of it for a server that a run has kept out of its pool.
# Parameters: exchange_roll_return.

- name: Check that clients can reach the server, unless an administrator has asked for its return
  ansible.builtin.include_tasks: run/pool_check.yml
  when: not exchange_roll_operator_ends_maintenance

- name: Put the server back into its load balancer's pool
  when: exchange_roll_operator_ends_maintenance or not exchange_roll_pool_check.kept_out | default(false)
  vars:
    exchange_roll_steps:
      - >-
        {{ exchange_roll_return_step
        | combine({'step': 'join_rotation', 'object': exchange_roll_load_balanced, 'before': {'rotation': 'out'}}) }}
  block:
    - name: Run the site's own step join_rotation
      ansible.builtin.include_tasks: run/way_back_step.yml
      when: exchange_roll_return.custom_steps

    - name: Put the server back into its load balancer's pool
      ansible.builtin.include_role:
        name: "mailops.exchange.{{ exchange_roll_return.pool_role | default('exchange_roll') }}"
        tasks_from: "{{ exchange_roll_return.pool_tasks | default('steps/join_rotation') }}"
        rolespec_validate: false
      when: not exchange_roll_way.join_rotation | default(false)
