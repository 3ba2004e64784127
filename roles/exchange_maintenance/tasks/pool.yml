# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Takes the server out of its load balancer's pool or puts it back, as exchange_maintenance_wanted says: out or in.
# exchange_maintenance_rotation says what controls the pool: Windows Network Load Balancing (NLB), or custom tasks
# (`hook`). Custom tasks report the server's state in mailops_exchange_rotation_state.

- name: Ask the load balancer for the state of the server
  ansible.builtin.include_role:
    name: mailops.exchange.load_balancing
    tasks_from: look
    rolespec_validate: false
  when: exchange_maintenance_rotation == 'hook'

# With `hook`, the `state` in this result is empty. The next task fills it in from the custom tasks' answer.
- name: Read the server's pool membership, and with NLB also its state
  mailops.exchange.nlb_info:
    set: "{{ exchange_maintenance_pool }}"
    method: "{{ exchange_maintenance_rotation }}"
  register: exchange_maintenance_balancing

- name: Record the state of the server in its pool
  ansible.builtin.set_fact:
    # The pool membership, with the current state
    exchange_maintenance_place_in_pool: >-
      {{ exchange_maintenance_balancing.rotation
         | combine({'state': exchange_maintenance_balancing.rotation.state or mailops_exchange_rotation_state}) }}
    # The state before the maintenance, set only once. After a failure, a server that was `out` before stays out.
    exchange_maintenance_pool_found: >-
      {{ exchange_maintenance_pool_found
         or exchange_maintenance_balancing.rotation.state
         or mailops_exchange_rotation_state }}

- name: Take the server out of the pool or put it back, unless it is in that state already
  ansible.builtin.include_role:
    name: mailops.exchange.load_balancing
    tasks_from: "{{ 'leave' if exchange_maintenance_wanted == 'out' else 'join' }}"
    rolespec_validate: false
  vars:
    load_balancing_found: "{{ exchange_maintenance_place_in_pool }}"
    # The role expects a step of an update's plan. Maintenance has no plan, so the step is built here.
    load_balancing_steps: >-
      {{ [{'object': exchange_maintenance_pool, 'before': {'rotation': exchange_maintenance_place_in_pool.state}}] }}
    load_balancing_check_mode: false # Check mode skips this task.
  when: exchange_maintenance_place_in_pool.state != exchange_maintenance_wanted and not ansible_check_mode
