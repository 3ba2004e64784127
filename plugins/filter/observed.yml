---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: observed
  short_description: "Internal: Facts of several servers, for the preflight checks"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Returns the data that the roles have read from each server, in the form for M(mailops.exchange.preflight).
  positional: _input, variables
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

EXAMPLES: |
  - name: Run the preflight checks
    mailops.exchange.preflight:
      updates: exchange2003-sp2
      hosts: "{{ ansible_play_hosts_all | mailops.exchange.observed(hostvars) }}"

RETURN:
  _value:
    description: The facts of each host; empty for a host that was not read.
    type: dict
