---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: of_hosts
  short_description: "Internal: One variable of several hosts"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Returns the value that a variable has on each of the hosts.
  positional: _input, variables, name, default
  options:
    _input:
      description: The hosts.
      type: list
      elements: str
      required: true
    variables:
      description: The variables of each host, as C(hostvars).
      type: dict
      required: true
    name:
      description: Name of the variable.
      type: str
      required: true
    default:
      description: The value of a host that does not have it.
      type: raw

EXAMPLES: |
  - name: Show the data of each server
    ansible.builtin.debug:
      msg: "{{ ansible_play_hosts_all | mailops.exchange.of_hosts(hostvars, 'exchange_roll_found', {}) }}"

RETURN:
  _value:
    description: The value for each host.
    type: dict
