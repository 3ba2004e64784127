# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Takes the server out of its load balancer's pool or puts it back, as exchange_maintenance_wanted says: out or in.
# exchange_maintenance_rotation is the method. With `hook`, the site's custom tasks control the load balancer, and
# report the state of the server in mailops_exchange_rotation_state.

- name: Ask the load balancer for the state of the server
  ansible.builtin.include_role:
    name: mailops.exchange.load_balancing
    tasks_from: look
    rolespec_validate: false
  when: exchange_maintenance_rotation == 'hook'

# With the method `hook`, this module returns no state, and the next task uses the answer of the custom tasks.
- name: Read the state of the server in Network Load Balancing
  mailops.exchange.nlb_info:
    set: "{{ exchange_maintenance_pool }}"
    method: "{{ exchange_maintenance_rotation }}"
  register: exchange_maintenance_balancing

- name: Record the state of the server in its pool
  ansible.builtin.set_fact:
    exchange_maintenance_place_in_pool: >-
      {{ exchange_maintenance_balancing.rotation
         | combine({'state': exchange_maintenance_balancing.rotation.state or mailops_exchange_rotation_state}) }}
    # The first reading is kept, so that a failure does not return a server that was out of the pool before.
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
    load_balancing_check_mode: false
  when: exchange_maintenance_place_in_pool.state != exchange_maintenance_wanted and not ansible_check_mode
