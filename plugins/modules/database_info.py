#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action database_info, which runs on the control node."""

DOCUMENTATION = r"""
---
module: database_info
short_description: Read where databases are active and how many copies are healthy
version_added: 1.0.0
description:
  - Reads the databases of Exchange 2013 and later, both standalone and in a database availability group (DAG), using
    remote PowerShell on one Exchange server. Recovery databases are excluded. The module changes nothing.
requirements:
  - psrpcore and pypsrp on the control node, pypsrp[kerberos] for O(transport=kerberos)
options:
  only_on:
    description:
      - Computer names of servers. Only databases with a copy on one of them are returned. Defaults to all servers.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
  - mailops.exchange.shell
notes:
  - The module runs two read-only cmdlets, regardless of the number of databases.
seealso:
  - module: mailops.exchange.dag_info
  - module: mailops.exchange.organization_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read where the databases are active
  mailops.exchange.database_info:
    servers:
      - ex1.contoso.example
"""

RETURN = r"""
---
copies:
  description: The databases, by name.
  returned: success
  type: dict
  contains:
    active:
      description: The server where the database is active, or null if unknown.
      type: str
      returned: always
    mounted:
      description: Whether the database is mounted, or null if unknown.
      type: bool
      returned: always
    copies:
      description: The servers that have a copy, including the active one.
      type: list
      elements: str
      returned: always
    healthy:
      description: The servers whose copy is healthy and has short queues.
      type: list
      elements: str
      returned: always
  sample:
    DB01:
      active: EX1
      mounted: true
      copies:
        - EX1
        - EX2
      healthy:
        - EX1
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: "1 databases; down to one healthy copy: DB01."
"""
