#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action adc_info, which runs on the control node."""

DOCUMENTATION = r"""
---
module: adc_info
short_description: Check whether Active Directory Connector is installed and its map files are customized
version_added: 1.0.0
description:
  - Detects Active Directory Connector (ADC) by its service, reads its version, and compares its map files with the
    original ones.
  - The module changes nothing. An Exchange service pack does not upgrade the connector, even on the same server.
options:
  updates:
    description:
      - Keys of the updates in this run. The last service pack that includes a connector sets the expected version.
    type: list
    elements: str
    default: []
  shipped_maps:
    description:
      - Hashes (SHA-256, SHA-1 or MD5) of the original C(local.map) and C(remote.map) from the product and its service
        packs. The collection does not include them, so compute them from your installation media.
      - A map file with any other hash counts as customized.
      - By default C(mailops_exchange_connector_shipped_maps), if that is set.
    type: list
    elements: str
    default: []
  maps:
    description:
      - Customized map files for the new version, as paths on the host or on a share. This module only checks whether
        they are specified.
      - By default C(mailops_exchange_connector_maps), if that is set.
    type: dict
    suboptions:
      local:
        description:
          - The new C(local.map).
        type: str
      remote:
        description:
          - The new C(remote.map).
        type: str
  leave:
    description:
      - Only the collection's roles need this option.
      - Whether to leave the connector unchanged. The change record then lists its upgrade as a follow-up task.
    type: bool
    aliases: [leave_unchanged]
    default: false
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.reach
  - mailops.exchange.update.CATALOGUE
seealso:
  - module: mailops.exchange.adc_schema_maps
  - module: mailops.exchange.adc_upgrade
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read the connector
  mailops.exchange.adc_info:
    updates:
      - exchange2003-sp2
  register: found
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.COMMAND
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: Active Directory Connector is not installed.
connector:
  description:
    - The connector, or null if it is not installed. C(update) is the key of the service pack in this run that upgrades
      it, or null.
  returned: success
  type: dict
  contains:
    installed:
      description: Whether the connector is installed. This is always true.
      type: bool
      returned: always
    version:
      description: Version of C(adc.exe), or null if it cannot be read.
      type: str
      returned: always
    program:
      description: Path of C(adc.exe).
      type: str
      returned: always
    folder:
      description: Folder that contains the connector and its map files.
      type: str
      returned: always
    state:
      description: State of the connector's service.
      type: str
      returned: always
    maps:
      description: Status of the C(local) and C(remote) map files, each V(shipped), V(custom) or V(unknown).
      type: dict
      returned: always
    custom_maps:
      description: Whether a map file is customized, or null if unknown.
      type: bool
      returned: always
    maps_given:
      description: Whether a new file is specified for each map file that is not the original.
      type: bool
      returned: always
    due:
      description: Whether the connector's Setup still has to run, or was started but did not finish.
      type: bool
      returned: always
    begun:
      description: Whether a run has started the upgrade but has not yet compared the schema maps.
      type: bool
      returned: always
  sample:
    installed: true
    version: 6.5.7226.0
    program: C:\Program Files\MSADC\adc.exe
    folder: C:\Program Files\MSADC
    state: running
    maps:
      local: custom
      remote: shipped
    custom_maps: true
    maps_given: false
    update: exchange2003-sp2
    due: true
    begun: false
due:
  description: Follow-up tasks for the change record.
  returned: when the connector needs an upgrade but is left unchanged
  type: list
  elements: str
  sample:
    - "mbx1: Active Directory Connector 6.5.7226.0 was left as it is."
exit_code:
  sample: 1051
output:
  sample: "[SC] ControlService FAILED 1051:"
"""
