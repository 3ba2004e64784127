#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action first_inventory, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: first_inventory
short_description: "Internal: Create an initial inventory from Active Directory"
version_added: 1.0.0
description:
  - Reads the Exchange servers in a forest from a domain controller, and creates C(inventory.yml), C(ansible.cfg),
    C(krb5.conf) and the C(packages) folder for the collection's playbooks. They are created in the folder where
    C(ansible-playbook) was started.
  - Existing files are never changed, except the C(ansible.cfg) from C(make install), and a C(krb5.conf) from an earlier
    release that names only one domain controller. If servers are missing from the inventory, the module shows the lines
    to add.
  - A server is listed under its computer name, or under its DNS name if the computer name is not a valid host name. A
    server with neither is omitted, and both RV(remarks) and the inventory say so.
  - No password is written.
options:
  controller:
    description:
      - Name of the domain controller. The connection uses port 389, where the authentication protocol encrypts all
        traffic, or TLS on port 636 if port 389 is closed. To choose one, specify an address such as
        V(ldaps://dc1.contoso.example:3269).
    type: str
    default: ''
  server:
    description:
      - Name of any Exchange server in the domain, as an alternative to O(controller). The server is asked which domain
        controller it would use. The task must connect to this server.
      - DNS must list that domain controller for the domain of O(server) or O(user). Otherwise nothing is sent to it.
    type: str
    default: ''
  trust:
    description:
      - SHA-256 fingerprint of the CA that issued the domain controller's certificate. It is needed only for TLS, if the
        control node does not trust that CA. Without it, the task fails and shows the fingerprint. With it, the
        certificate is saved as C(authority.pem).
    type: str
    default: ''
  user:
    description:
      - Account that reads Active Directory, as C(name@domain) or C(DOMAIN\name). Defaults to the connection account.
    type: str
  password:
    description:
      - Password of the account that reads Active Directory.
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
- name: Read the servers from Active Directory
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
  description: Names of the servers that are missing from the inventory.
  returned: success
  type: list
  elements: str
  sample: [EX3]
written:
  description: The files that were written, or that would be written in check mode.
  returned: success
  type: list
  elements: str
  sample: [ansible.cfg, inventory.yml, packages/]
remarks:
  description: Servers that were omitted or whose address is unknown, each with the reason and the remedy.
  returned: success
  type: list
  elements: str
  sample:
    - "Active Directory has no address for ex3. It is reached as ex3: if DNS cannot resolve that, set ansible_host."
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: The directory shows 4 Exchange servers.
"""
