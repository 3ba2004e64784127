#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action adc_upgrade, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: adc_upgrade
short_description: Upgrade Active Directory Connector from a service pack, exactly once
version_added: 1.0.0
description:
  - Runs the setup in the folder C(ADC\I386) of a service pack of Exchange on the host, by a job with a custom command
    line, or by calling an operator and waiting for the new version of C(adc.exe).
  - No unattended form of that setup is known, so an operator runs it unless there is a custom command line.
  - If the connector has customised map files, new customised ones must be given. They are copied to the setup's folder
    first. Without them the module refuses.
  - After an interruption, the next run finds the setup that was started, and continues it.
options:
  updates:
    description:
      - Keys of the updates of the run. The last service pack with this kind of connector is used.
      - Needed with O(state=upgraded).
    type: list
    elements: str
    default: []
  state:
    description:
      - V(staged) copies the customised map files to the host, or fails, before anything is stopped.
      - V(upgraded) upgrades the connector.
      - V(cleared) removes the files of the upgrade from the host. Use it after comparing the schema maps.
    type: str
    choices:
      - staged
      - upgraded
      - cleared
    default: upgraded
  method:
    description:
      - V(command) runs O(command) as O(account), V(operator) calls an operator, V(auto) uses the command if there is
        one.
      - By default C(mailops_exchange_connector_method).
    type: str
    choices:
      - auto
      - operator
      - command
    default: auto
  command:
    description:
      - Custom command line that runs the setup without questions. C({folder}) is replaced by its folder.
      - By default C(mailops_exchange_connector_command).
    type: str
  shipped_maps:
    description:
      - Hashes (SHA-256, SHA-1 or MD5) of C(local.map) and C(remote.map) from the product and its service packs. The
        collection does not have them, so take them from your own media.
      - A map file with any other hash counts as customised.
      - By default C(mailops_exchange_connector_shipped_maps).
    type: list
    elements: str
    default: []
  maps_stated:
    description:
      - Whether a signed statement allows the default maps of the new setup, although the current map files are, or may
        be, customised.
    type: bool
    default: false
  maps:
    description:
      - Customised new map files, as paths on the host, on a share that O(share_user) may read, or on the control node.
      - By default C(mailops_exchange_connector_maps).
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
  source:
    description:
      - Folder of the setup on the host. By default C(mailops_exchange_connector_source), without it C(ADC\I386) below
        the unpacked service pack.
    type: str
  verify:
    description:
      - How the package is verified before it is unpacked, see M(mailops.exchange.update_package).
    type: str
    choices:
      - hash
      - size
  share_user:
    description:
      - Account that may read the share with O(maps).
      - By default C(mailops_exchange_share_user), without it that of the connection if the host cannot read the share
        by itself.
    type: str
  share_password:
    description:
      - Password of O(share_user).
      - By default C(mailops_exchange_share_password).
    type: str
  account:
    description:
      - Account that runs the setup, an Exchange Full Administrator and local administrator.
      - By default C(mailops_exchange_setup_user), without it that of the connection, whose password may be typed
        (C(-k)).
    type: str
  password:
    description:
      - Password of O(account).
      - By default C(mailops_exchange_setup_password).
    type: str
  timeout:
    description:
      - Seconds to wait for the setup, or for the operator.
      - By default C(mailops_exchange_install_timeout).
    type: int
    default: 7200
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.call
  - mailops.exchange.step
  - mailops.exchange.update.CATALOGUE
seealso:
  - module: mailops.exchange.adc_info
  - module: mailops.exchange.adc_schema_maps
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Upgrade the connector by an operator
  mailops.exchange.adc_upgrade:
    updates:
      - exchange2003-sp2
    method: operator

- name: Upgrade it by a custom command, with customised maps
  mailops.exchange.adc_upgrade:
    updates:
      - exchange2003-sp2
    command: '"{folder}\setup.exe" /our-answers'
    maps:
      local: C:\maps\local.map
      remote: C:\maps\remote.map
    account: CONTOSO\exsetup
    password: "{{ vault_setup_password }}"
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: Active Directory Connector is 6.5.7638.0.
before:
  description: Whether the upgrade was due.
  returned: success
  type: dict
  sample:
    due: true
after:
  description: Whether it still is; in check mode as it would be.
  returned: success
  type: dict
  sample:
    due: false
connector:
  description: The connector after the task, see M(mailops.exchange.adc_info).
  returned: with O(state=upgraded)
  type: dict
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
method:
  description: The method that was used.
  returned: with O(state=upgraded)
  type: str
  sample: operator
restart_required:
  description: Whether the setup requires a restart. It is not done, but listed as due.
  returned: with O(state=upgraded)
  type: bool
  sample: false
problems:
  description: Problems, each with its remedy.
  returned: with O(state=upgraded)
  type: list
  elements: dict
  sample: []
due:
  description: Work that is still due, for the change record.
  returned: when the setup asked for a restart
  type: list
  elements: str
  sample:
    - "mbx1: a restart, which the setup of Active Directory Connector asked for; make it when it suits."
call:
  description: The call for an operator; null if none is needed.
  returned: with O(call=only)
  type: dict
  contains:
    computer:
      description: Computer name of the server at which the operator is needed.
      type: str
      returned: always
    task:
      description: Task of the operator, as an infinitive.
      type: str
      returned: always
    away:
      description: What users cannot use until then; empty for nothing.
      type: str
      returned: always
    steps:
      description: Steps of the task.
      type: list
      elements: str
      returned: always
    trouble:
      description: What to do if something goes wrong.
      type: list
      elements: str
      returned: always
    given:
      description: Paths and other values, by name.
      type: dict
      returned: always
    until:
      description: End of the wait.
      type: str
      returned: always
    text:
      description: The whole call, line by line, as the terminal shows it.
      type: list
      elements: str
      returned: always
    file:
      description: The file on the host with the call.
      type: str
      returned: always
  sample:
    computer: N2
    task: upgrade the virtual server EVS1
    away: There is no mail on EVS1 until this is done.
exit_code:
  description: Exit code of the setup, or of a command that failed.
  returned: with O(state=upgraded), and on failure of a command
  type: int
  sample: 0
output:
  description: Output of the failed command.
  returned: on failure of a command
  type: str
  sample: Access is denied.
progress:
  description: Progress messages of the task until it failed.
  returned: on failure after a change had begun
  type: list
  elements: str
  sample:
    - "waiting for service SNMP to stop: 30 s of at most 5 min"
step:
  description: Keys of O(step) for the change record.
  returned: when O(step) was given
  type: dict
  sample:
    index: 4
    host: mbx1
    cluster: null
    step: upgrade_connector
    object: mbx1
    phase: update
    unpredictable: false
    reason: The service pack does not touch the connector.
"""
