---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: with_servers
  short_description: "Internal: Refuses a run that would have no Exchange server"
  version_added: 1.1.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Ansible skips a play without hosts, and ends with exit code 0. The playbooks of this collection pass the C(hosts) of
      their plays on the servers through this filter, which fails if the inventory or C(--limit) leaves none.
    - If a playbook with other plays imports them, it warns instead, and returns no hosts.
    - C(--list-hosts), C(--list-tasks), C(--list-tags) and C(--syntax-check) always work.
  positional: _input, groups
  options:
    _input:
      description: The group or pattern of the Exchange servers.
      type: str
      required: true
    groups:
      description: The groups of the inventory.
      type: dict
      required: true

EXAMPLES: |
  - name: Check the settings
    hosts: "{{ 'exchange_servers' | mailops.exchange.with_servers(groups) }}"

RETURN:
  _value:
    description: The same group or pattern, or an empty list.
    type: raw
