#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action carry_out, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: carry_out
short_description: "Internal: Run several modules on a server with a single logon"
version_added: 1.0.0
description:
  - Every Ansible task logs on again and, on Exchange 2013 and later, opens a new remote PowerShell session, which takes
    several seconds. The items of a loop over this module share one logon and one session.
  - On hosts that use Ansible's winrm, psrp or ssh, each item has its own logon and session.
  - Use C(break_when) to end the loop at the first failed item, as consecutive tasks would.
  - Each item can use a different module and options, and returns the result of that module.
options:
  module:
    description:
      - Name of the module, without the collection name.
    type: str
    choices:
      - database_move
      - exchange_info
      - server_check
      - server_maintenance
      - update_install
    required: true
  options:
    description:
      - Options for the module.
    type: dict
    default: {}
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
seealso:
  - module: mailops.exchange.server_check
  - module: mailops.exchange.server_maintenance
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Check the health of the server and put it into maintenance mode
  mailops.exchange.carry_out:
    module: "{{ item.module }}"
    options: "{{ item.options | default({}) | combine({'servers': ['ex1.contoso.example', 'ex2.contoso.example']}) }}"
  loop:
    - module: server_check
    - module: server_maintenance
      options:
        state: entered
  loop_control:
    label: "{{ item.module }}"
    break_when: carried_out is failed or carried_out is unreachable
  register: carried_out
"""

RETURN = r"""
---
msg:
  description: A one-sentence summary of the result. All other return values come from the module that was run.
  returned: always
  type: str
  sample: ex1 is in maintenance mode.
"""
