# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Takes the server out of its pool in Windows Network Load Balancing (the method `nlb`).
# With the method `hook`, custom tasks have already switched your load balancer, and the module only checks and
# records the result.

- name: Take the server out of the pool after its connections have drained
  mailops.exchange.nlb_node:
    state: out
    method: "{{ load_balancing_way }}"
    found: "{{ load_balancing_found.state }}" # The state before the switch
    said: "{{ mailops_exchange_rotation_state | default('unknown') }}" # The state that the custom tasks report
    timeout: "{{ load_balancing_drain_timeout }}"
    # The item is a step of the plan, except in the playbook maintenance, which has no plan.
    step: "{{ item if item.step is defined else omit }}"
  loop: "{{ load_balancing_steps }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: load_balancing_result is failed
  register: load_balancing_result
