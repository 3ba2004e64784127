# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Puts the server back into its pool in Windows Network Load Balancing (the method `nlb`).
# With the method `hook`, custom tasks have already switched your load balancer, and the module only checks and
# records the result.

- name: Put the server back into the pool
  mailops.exchange.nlb_node:
    state: in
    method: "{{ load_balancing_way }}"
    found: "{{ item.before.rotation | default('out') }}" # The state before the switch
    said: "{{ mailops_exchange_rotation_state | default('unknown') }}" # The state that the custom tasks report
    timeout: "{{ load_balancing_join_timeout }}"
    # The item is a step of the plan, except in the playbook maintenance, which has no plan.
    step: "{{ item if item.step is defined else omit }}"
  loop: "{{ load_balancing_steps }}"
  loop_control:
    label: "{{ load_balancing_set }}"
