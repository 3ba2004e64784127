# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An operator's hook: where does the balancer have this front-end? Also run in check mode, so it must only read.
# It leaves the answer in mailops_exchange_rotation_state: in, out or draining.

- name: Ask the balancer
  ansible.builtin.uri:
    url: "{{ lab_balancer }}/sets/{{ load_balancing_pool | urlencode | replace('/', '%2F') }}/members/{{ inventory_hostname }}"
    return_content: true
  register: lab_balancer_answer
  check_mode: false # A plan needs the answer, too.
  changed_when: false
  delegate_to: localhost

- name: Say where the front-end stands
  ansible.builtin.set_fact:
    mailops_exchange_rotation_state: "{{ lab_balancer_answer.json.state }}"
