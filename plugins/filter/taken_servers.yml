---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: taken_servers
  short_description: "Internal: Servers that a run has to lock"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Returns the servers that a plan changes, and those that cover for them during maintenance, such as the other
      members of their DAG.
    - They are sorted by computer name, so the order is the same in every run.
  positional: _input, estate
  options:
    _input:
      description: The plan.
      type: dict
      required: true
    estate:
      description: As O(mailops.exchange.rolling_plan#module:estate).
      type: dict
      required: true

EXAMPLES: |
  - name: Show the servers that a run locks
    ansible.builtin.debug:
      msg: "{{ plan | mailops.exchange.taken_servers(estate) }}"

RETURN:
  _value:
    description: Names in the inventory.
    type: list
    elements: str
