#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action carry_out, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: carry_out
short_description: "Internal: Carry out several modules on a server with one logon"
version_added: 1.0.0
description:
  - Each task of Ansible has a new logon, and with Exchange 2013 and later also a new remote shell, which takes seconds.
    The items of a loop over this module share both.
  - On hosts with Ansible's winrm, psrp or ssh each item has its own.
  - End the loop with the first item that fails (C(break_when)), as consecutive tasks do.
  - The module and its options may differ between items. Each result is that of the item's module.
options:
  module:
    description:
      - The module, without the name of the collection.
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
      - Its options.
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
- name: Check the health of the server, and take it out of service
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
  description: The result, in a sentence. All other values are those of the module.
  returned: always
  type: str
  sample: ex1 is out of service.
"""
