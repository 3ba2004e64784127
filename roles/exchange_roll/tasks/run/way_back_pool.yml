# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Puts a server back into its load balancer's pool outside of its plan: after a failure, after an interruption, or in
# the playbook maintenance. It stays out if clients cannot reach it, unless the operator has asked for maintenance=left.
# way_back.yml, way_back_up_to_2003.yml, interrupted_server.yml and pool_return.yml in this folder include this file.
# Parameters: exchange_roll_return (why and how the server returns; see run/way_back.yml).

- name: Check that clients can reach the server, unless the operator has asked for its return
  ansible.builtin.include_tasks: run/pool_check.yml
  when: not exchange_roll_operator_ends_maintenance

- name: Put the server back into its load balancer's pool
  when: exchange_roll_operator_ends_maintenance or not exchange_roll_pool_check.kept_out | default(false)
  vars:
    # No plan has this step, so it is built here, for its task file and for the change record.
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

    - name: Put the server back into its load balancer's pool
      ansible.builtin.include_role:
        # steps/join_rotation.yml of this role. Only the playbook maintenance names another: pool.yml of its own role.
        name: "mailops.exchange.{{ exchange_roll_return.pool_role | default('exchange_roll') }}"
        tasks_from: "{{ exchange_roll_return.pool_tasks | default('steps/join_rotation') }}"
        rolespec_validate: false
      when: not exchange_roll_way.join_rotation | default(false) # The custom tasks have not done it.
