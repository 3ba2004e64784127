# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Put the server back into the pool
  mailops.exchange.nlb_node:
    state: in
    method: "{{ load_balancing_way }}"
    found: "{{ item.before.rotation | default('out') }}"
    said: "{{ mailops_exchange_rotation_state | default('unknown') }}"
    timeout: "{{ load_balancing_join_timeout }}"
    step: "{{ item.step is defined | ternary(item, omit) }}"
  loop: "{{ load_balancing_steps }}"
  loop_control:
    label: "{{ load_balancing_set }}"
