# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Take the server out of the pool after its connections have drained
  mailops.exchange.nlb_node:
    state: out
    method: "{{ load_balancing_way }}"
    found: "{{ load_balancing_found.state }}"
    said: "{{ mailops_exchange_rotation_state | default('unknown') }}"
    timeout: "{{ load_balancing_drain_timeout }}"
    step: "{{ item.step is defined | ternary(item, omit) }}"
  loop: "{{ load_balancing_steps }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: load_balancing_result is failed
  register: load_balancing_result
