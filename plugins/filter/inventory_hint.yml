---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: inventory_hint
  short_description: "Internal: Explains why an inventory has no server for a group"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Ansible skips an inventory file that it cannot read (saved in UTF-16, indented with tabs, invalid YAML), and
      continues with a warning. This filter points to the faulty line, or to a group with a similar name, such as an
      uppercase one.
  positional: groups
  options:
    _input:
      description: The group without a server.
      type: str
      required: true
    groups:
      description: The names of all groups.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Explain why there is no server
    ansible.builtin.fail:
      msg: "{{ 'exchange_servers' | mailops.exchange.inventory_hint(groups) }}"

RETURN:
  _value:
    description: The problem and its remedy, or empty if none was found.
    type: str
