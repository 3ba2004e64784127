#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action adc_schema_maps, which runs on the control node."""

DOCUMENTATION = r"""
---
module: adc_schema_maps
short_description: Export the Active Directory Connector schema maps, or compare them with the export
version_added: 1.0.0
description:
  - Exports the schema maps of Active Directory Connector to files on the control node, or compares them with that
    export after the connector's upgrade.
  - The module only reads Active Directory, and does not restore the maps.
requirements:
  - sansldap and pyspnego on the control node
options:
  state:
    description:
      - V(exported) writes the maps to files. V(compared) compares the maps with these files.
      - After V(compared), the change record lists the differences and the restore command as a follow-up task.
    type: str
    required: true
    choices:
      - exported
      - compared
  host:
    description:
      - The host that runs the connector. Its name is used in the file names, so spell it alike in both states.
    type: str
    required: true
  folder:
    description:
      - Folder for the files on the control node. Defaults to the folder of the change record.
      - The export is C(connector-maps-HOST.json). An export from an earlier upgrade is renamed with its timestamp.
    type: path
  begun:
    description:
      - Whether the connector's Setup has already started. If so, an existing export is kept, because the maps may have
        changed since.
    type: bool
    aliases: [setup_started]
    default: false
  directory:
    description:
      - How to connect to Active Directory.
      - By default C(mailops_exchange_directory).
    type: dict
    required: true
    suboptions:
      uri:
        description:
          - Address of a domain controller. See M(mailops.exchange.directory_info).
        type: str
      user:
        description:
          - Account that reads Active Directory.
        type: str
      password:
        description:
          - Password of the account that reads Active Directory.
        type: str
      ca_file:
        description:
          - CA certificates to trust instead of the control node's.
        type: path
      validate_certs:
        description:
          - Whether to validate the certificate of the domain controller.
        type: bool
        default: true
      tls_minimum:
        description:
          - Minimum TLS version.
        type: str
        choices:
          - "1.0"
          - "1.1"
          - "1.2"
          - "1.3"
        default: "1.2"
      timeout:
        description:
          - Timeout for each operation, in seconds.
        type: int
        default: 30
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
  - mailops.exchange.step
notes:
  - Sources disagree on whether the connector's Setup replaces the maps. You can restore them with C(ldapmodify) from
    the C(.ldif) file next to the export.
  - The maps are the attributes C(msExchServer1SchemaMap) and C(msExchServer2SchemaMap) of the default connector policy.
    They are read over LDAP from the control node.
seealso:
  - module: mailops.exchange.adc_upgrade
  - module: mailops.exchange.directory_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# With the domain controller of mailops_exchange_directory.
- name: Export the schema maps
  mailops.exchange.adc_schema_maps:
    state: exported
    host: mbx1

# Around the upgrade of the connector.
- name: Read the connector
  mailops.exchange.adc_info:
    updates:
      - exchange2003-sp2
  register: found

- name: Export the schema maps before the connector is upgraded
  mailops.exchange.adc_schema_maps:
    state: exported
    host: mbx1
    folder: ./mailops-exchange-record
    begun: "{{ found.connector.begun }}"
    directory:
      uri: ldap://dc1.contoso.example
      user: reader@contoso.example
      password: "{{ vault_reader_password }}"
  when: found.connector.due

- name: Have an operator upgrade the connector
  mailops.exchange.adc_upgrade:
    updates:
      - exchange2003-sp2
    method: operator

- name: Compare the maps afterward, with the domain controller of mailops_exchange_directory
  mailops.exchange.adc_schema_maps:
    state: compared
    host: mbx1
    folder: ./mailops-exchange-record
  when: found.connector.due

- name: Remove the state file of the upgrade
  mailops.exchange.adc_upgrade:
    state: cleared
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: The schema maps are as they were before the upgrade.
files:
  description: The export file and the restore file.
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
      description: Name of the attribute.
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
  description: Follow-up tasks for the change record.
  returned: when the maps differ, or were exported too late
  type: list
  elements: str
  sample:
    - "mbx1: the schema maps of Active Directory Connector differ from those before its upgrade."
before:
  description: Whether the maps had been exported or compared before the task.
  returned: success
  type: dict
  sample:
    exported: false
after:
  description: The state after the task. In check mode, this is the predicted state.
  returned: success
  type: dict
  sample:
    exported: true
"""
