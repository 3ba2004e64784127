---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: outside
  short_description: "Internal: Inventory data for servers that are not in the run"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Returns the operator's settings for these servers, and which of them are front-ends.
    - Front-ends are updated before all other servers, so the plan needs those outside the run, too.
  positional: _input, variables, servers
  options:
    _input:
      description: The servers.
      type: list
      elements: str
      required: true
    variables:
      description: The variables of each host, as C(hostvars).
      type: dict
      required: true
    servers:
      description: The servers of the directory, as C(servers) of RV(mailops.exchange.directory_info#module:directory).
      type: dict
      required: true

EXAMPLES: |
  - name: Show the front-ends outside the run
    ansible.builtin.debug:
      msg: "{{ (groups.exchange_servers | difference(ansible_play_hosts_all) | mailops.exchange.outside(hostvars, {})).wanted }}"

RETURN:
  _value:
    description:
      - C(front_ends) and C(sets), the operator's settings by server; C(named), the front-ends in the directory;
        C(wanted), all front-ends.
    type: dict
