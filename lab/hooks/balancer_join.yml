# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An operator's hook: the front-end gets new connections again.

- name: Put the front-end back into the pool
  ansible.builtin.uri:
    url: "{{ lab_balancer }}/sets/{{ load_balancing_pool | urlencode | replace('/', '%2F') }}/members/{{ inventory_hostname }}"
    method: PUT
    body_format: json
    body: {state: in}
  delegate_to: localhost
