#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action adc_info, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: adc_info
short_description: Read whether a host has Active Directory Connector, and whether its map files are customised
version_added: 1.0.0
description:
  - Finds Active Directory Connector by its service, reads the version of its program, and compares its map files with
    those that were shipped.
  - A service pack of Exchange does not upgrade the connector, not even on the same server.
options:
  updates:
    description:
      - Keys of the updates of the run. The last service pack among them with a connector defines the expected version.
    type: list
    elements: str
    default: []
  shipped_maps:
    description:
      - Hashes (SHA-256, SHA-1 or MD5) of C(local.map) and C(remote.map) from the product and its service packs. The
        collection does not have them, so take them from your own media.
      - A map file with any other hash counts as customised.
    type: list
    elements: str
    default: []
  maps:
    description:
      - Customised new map files, as paths on the host or on a share. This module only checks whether they are given.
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
      - Whether the connector stays as it is. It is then listed as due in the change record.
    type: bool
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
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: Active Directory Connector is not installed.
connector:
  description:
    - The connector; null if there is none. C(update) is the key of the service pack of the run that upgrades it, or
      null.
  returned: success
  type: dict
  contains:
    installed:
      description: Always true.
      type: bool
      returned: always
    version:
      description: Version of C(adc.exe); null where it cannot be read.
      type: str
      returned: always
    program:
      description: Path of C(adc.exe).
      type: str
      returned: always
    folder:
      description: Its folder, which has the map files.
      type: str
      returned: always
    state:
      description: State of its service.
      type: str
      returned: always
    maps:
      description: For C(local) and C(remote) V(shipped), V(custom) or V(unknown).
      type: dict
      returned: always
    custom_maps:
      description: Whether a map file is customised; null if unknown.
      type: bool
      returned: always
    maps_given:
      description: Whether a new file is given for each that is not as shipped.
      type: bool
      returned: always
    due:
      description: Whether its setup must still run, or was started and not completed.
      type: bool
      returned: always
    begun:
      description: Whether a run has started the upgrade, and has not compared the schema maps yet.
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
  description: Work that is still due, for the change record.
  returned: if the connector should be upgraded, but is left as it is
  type: list
  elements: str
  sample:
    - "mbx1: Active Directory Connector 6.5.7226.0 was left as it is."
exit_code:
  description: Exit code of the command that failed.
  returned: on failure of a command
  type: int
  sample: 1051
output:
  description: Output of that command.
  returned: on failure of a command
  type: str
  sample: "[SC] ControlService FAILED 1051:"
"""
