---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: standing_in
  short_description: "Internal: Servers, and those that cover for them during maintenance"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Returns these servers with the members of their DAGs, clusters and load balancer pools, and the other Edge
      Transport servers.
    - The other Mailbox servers of their Active Directory sites are included if otherwise none of them might remain in
      service.
    - They are sorted by computer name, so the order is the same in every run.
  positional: _input, estate
  options:
    _input:
      description: The servers.
      type: list
      elements: str
      required: true
    estate:
      description: As O(mailops.exchange.rolling_plan#module:estate).
      type: dict
      required: true

EXAMPLES: |
  - name: Show the servers that a run locks
    ansible.builtin.debug:
      msg: "{{ ['ex1'] | mailops.exchange.standing_in(estate) }}"

RETURN:
  _value:
    description: Names in the inventory.
    type: list
    elements: str
