#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action adc_schema_maps, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: adc_schema_maps
short_description: Export the schema maps of Active Directory Connector, and compare them afterwards
version_added: 1.0.0
description:
  - Reads the attributes C(msExchServer1SchemaMap) and C(msExchServer2SchemaMap) of the default policy of Active
    Directory Connector by LDAP from the control node, and writes them to C(connector-maps-HOST.json). C(ldapmodify) can
    restore them from the C(.ldif) file next to it.
  - Or compares them with that export, and lists differences and the command that restores them as due in the change
    record. Sources disagree on whether the connector's setup replaces the maps.
  - The export of an earlier upgrade is renamed after the time at which it was written.
requirements:
  - sansldap and pyspnego on the control node
options:
  state:
    description:
      - V(exported) writes the maps to files, V(compared) compares them with these files.
    type: str
    required: true
    choices:
      - exported
      - compared
  host:
    description:
      - The host with the connector, for the names of the files.
    type: str
    required: true
  folder:
    description:
      - Folder of the files on the control node. By default next to the change record.
    type: path
  begun:
    description:
      - Whether the setup of the connector was already started. An existing export is then kept, because the maps may
        have changed since.
    type: bool
    default: false
  directory:
    description:
      - The directory.
      - By default C(mailops_exchange_directory).
    type: dict
    required: true
    suboptions:
      uri:
        description:
          - Address of a domain controller, see M(mailops.exchange.directory_info).
        type: str
      user:
        description:
          - Account that reads the directory.
        type: str
      password:
        description:
          - Password of the user.
        type: str
      ca_file:
        description:
          - Certificates to trust instead of those of the control node.
        type: path
      validate_certs:
        description:
          - Whether the certificate of the domain controller is checked.
        type: bool
        default: true
      tls_minimum:
        description:
          - Lowest version of TLS.
        type: str
        choices:
          - "1.0"
          - "1.1"
          - "1.2"
          - "1.3"
        default: "1.2"
      timeout:
        description:
          - Seconds for each operation.
        type: int
        default: 30
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
  - mailops.exchange.step
seealso:
  - module: mailops.exchange.adc_upgrade
  - module: mailops.exchange.directory_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Export the schema maps
  mailops.exchange.adc_schema_maps:
    state: exported
    host: mbx1
    folder: ./mailops-exchange-record
    directory:
      uri: ldap://dc1.contoso.example
      user: reader@contoso.example
      password: "{{ vault_reader_password }}"
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: The schema maps are as they were before the upgrade.
files:
  description: The export, and the file that restores it.
  returned: success
  type: list
  elements: str
  sample:
    - /srv/record/connector-maps-mbx1.json
    - /srv/record/connector-maps-mbx1.ldif
attributes:
  description: Size of each attribute in bytes.
  returned: with O(state=exported)
  type: dict
  sample:
    msExchServer1SchemaMap: 40112
    msExchServer2SchemaMap: 39874
differences:
  description: Differences by attribute, with the first missing and new lines.
  returned: with O(state=compared)
  type: list
  elements: dict
  contains:
    attribute:
      description: Its name.
      type: str
      returned: always
    removed:
      description: Missing lines.
      type: list
      elements: str
      returned: always
    added:
      description: New lines.
      type: list
      elements: str
      returned: always
  sample: []
due:
  description: Work that is still due, for the change record.
  returned: where something differs, or was exported too late
  type: list
  elements: str
  sample:
    - "mbx1: the schema maps of Active Directory Connector differ from those before its upgrade."
before:
  description: Whether the maps were exported, or compared.
  returned: success
  type: dict
  sample:
    exported: false
after:
  description: The same after the task; in check mode, the expected one.
  returned: success
  type: dict
  sample:
    exported: true
step:
  description: Keys of O(step) for the change record.
  returned: when O(step) was given
  type: dict
  sample:
    index: 4
    host: mbx1
    cluster: null
    step: export_schema_maps
    object: mbx1
    phase: prepare
    unpredictable: false
    reason: They can be put back by it.
"""
