# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Puts a server back into its load balancer's pool outside of its plan: after a failure, after an interruption, or in
# the playbook maintenance. Client access is checked first, unless the operator ends maintenance mode (maintenance=left).
# way_back.yml, way_back_up_to_2003.yml, interrupted_server.yml and pool_return.yml in this folder include this file.
# Parameters: exchange_roll_return (its key custom_steps says whether custom tasks may replace the step).

- name: Check that clients can reach the server, unless the operator has asked for its return
  ansible.builtin.include_tasks: run/pool_check.yml
  when: not exchange_roll_operator_ends_maintenance

- name: Put the server back into its load balancer's pool
  when: exchange_roll_operator_ends_maintenance or exchange_roll_clients_can_reach_server
  vars:
    exchange_roll_clients_can_reach_server: "{{ not exchange_roll_pool_check.kept_out | default(false) }}"
    # The plan has no step for this. So one is built from a template with the host and the reason
    # (exchange_roll_return_step) and the name of the pool (exchange_roll_load_balanced).
    exchange_roll_steps:
      - >-
        {{ exchange_roll_return_step | combine({
             'step': 'join_rotation',
             'object': exchange_roll_load_balanced,
             'before': {'rotation': 'out'}}) }}
  block:
    - name: Run any custom tasks that replace the step join_rotation
      ansible.builtin.include_tasks: run/way_back_step.yml
      when: exchange_roll_return.custom_steps

    - name: Join the pool, unless the custom tasks have done so
      ansible.builtin.include_role:
        # The playbook maintenance passes its own task file: pool.yml of the role exchange_maintenance.
        name: "mailops.exchange.{{ exchange_roll_return.pool_role | default('exchange_roll') }}"
        tasks_from: "{{ exchange_roll_return.pool_tasks | default('steps/join_rotation') }}"
        rolespec_validate: false
      vars:
        # run/way_back_step.yml, above, sets this key if the custom tasks succeed.
        exchange_roll_custom_tasks_have_joined_pool: "{{ exchange_roll_way.join_rotation | default(false) }}"
      when: not exchange_roll_custom_tasks_have_joined_pool
