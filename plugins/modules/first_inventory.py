#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action first_inventory, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: first_inventory
short_description: "Internal: Write a first inventory from Active Directory"
version_added: 1.0.0
description:
  - Reads the Exchange servers of a forest from a domain controller, and writes the files that the playbooks of this
    collection need into the folder in which C(ansible-playbook) was started. These are C(inventory.yml),
    C(ansible.cfg), C(krb5.conf) and the folder C(packages).
  - Existing files are never changed, except the C(ansible.cfg) from C(make install), and a C(krb5.conf) from an earlier
    release, which names only one domain controller. If the inventory lacks servers, the lines to add are shown.
  - Servers are named after their computer name, or after their DNS name if the former is not valid for a host. A server
    with neither is left out. RV(remarks) and the inventory say so.
  - No password is written.
options:
  controller:
    description:
      - Name of the domain controller. The connection uses port 389, where the logon encrypts everything, or TLS on port
        636 if the former is closed. An address such as V(ldaps://dc1.contoso.example:3269) selects one of these.
    type: str
    default: ''
  server:
    description:
      - Name of any Exchange server in the domain, instead of O(controller). It returns the domain controller that it
        would use. The connection of the task must lead to this server.
      - DNS must list that controller for the domain of O(server) or O(user). Otherwise nothing is sent to it.
    type: str
    default: ''
  trust:
    description:
      - Only for TLS. SHA-256 of the authority that issued the domain controller's certificate, if this machine does not
        know it. Without it, the task fails, and the terminal shows the fingerprint. With it, the certificate is saved
        as C(authority.pem).
    type: str
    default: ''
  user:
    description:
      - Account that reads the directory, as C(name@domain) or C(DOMAIN\\name). By default the account of the
        connection.
    type: str
  password:
    description:
      - Password of the user.
    type: str
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
seealso:
  - module: mailops.exchange.directory_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read the servers from the directory
  mailops.exchange.first_inventory:
    controller: dc1.contoso.example
    user: exadmin@contoso.example
    password: "{{ vault_exadmin_password }}"
"""

RETURN = r"""
---
servers:
  description: Each server with a description.
  returned: success
  type: dict
  sample:
    EX1: Exchange 2019 CU15, site Rome
new:
  description: Names of the servers that the inventory does not have.
  returned: success
  type: list
  elements: str
  sample: [EX3]
written:
  description: The files that were written; in check mode, the expected ones.
  returned: success
  type: list
  elements: str
  sample: [ansible.cfg, inventory.yml, packages/]
remarks:
  description: Servers that were left out, or whose address is not known, each with the reason and what to do.
  returned: success
  type: list
  elements: str
  sample:
    - >-
      Active Directory has no address of ex3. It is reached as ex3: where DNS does not know that, write ansible_host.
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: The directory shows 4 Exchange servers.
"""
