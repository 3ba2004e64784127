# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An operator's hook: no new connections for this front-end; those that are left have the drain deadline to end by
# themselves.

- name: Take the front-end out of the pool
  ansible.builtin.uri:
    url: "{{ lab_balancer }}/sets/{{ load_balancing_pool | urlencode | replace('/', '%2F') }}/members/{{ inventory_hostname }}"
    method: PUT
    body_format: json
    body: {state: out}
  delegate_to: localhost

- name: Wait until its connections have ended
  ansible.builtin.uri:
    url: "{{ lab_balancer }}/sets/{{ load_balancing_pool | urlencode | replace('/', '%2F') }}/members/{{ inventory_hostname }}"
    return_content: true
  register: lab_balancer_answer
  until: lab_balancer_answer.json.state == 'out'
  retries: "{{ ((load_balancing_drain_timeout | float) / 15) | round(0, 'ceil') | int }}"
  # At speed 0 the lab's time does not wait for anybody.
  delay: "{{ 15 / (mailops_exchange_time_scale | default(1) | float or 1000) }}"
  failed_when: false # The next task ends the connections that are left.
  delegate_to: localhost

- name: End what is left
  ansible.builtin.uri:
    url: "{{ lab_balancer }}/sets/{{ load_balancing_pool | urlencode | replace('/', '%2F') }}/members/{{ inventory_hostname }}"
    method: PUT
    body_format: json
    body: {state: out, force: true}
  when: lab_balancer_answer.json.state != 'out'
  delegate_to: localhost
