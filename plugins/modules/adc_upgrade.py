#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action adc_upgrade, which runs on the control node."""

DOCUMENTATION = r"""
---
module: adc_upgrade
short_description: Upgrade Active Directory Connector from a service pack, exactly once
version_added: 1.0.0
description:
  - Upgrades Active Directory Connector with the Setup in the C(ADC\I386) folder of an Exchange 2000 or 2003 service
    pack, and waits for the new version of C(adc.exe). The module does not update Exchange.
  - This Setup has no known unattended mode, so an operator runs it unless you specify a command line.
options:
  updates:
    description:
      - Keys of the updates in this run. The last service pack that includes this type of connector is used.
      - Required with O(state=upgraded).
    type: list
    elements: str
    default: []
  state:
    description:
      - V(staged) copies the customized map files to the host, so that a failure occurs before anything is stopped.
      - V(upgraded) upgrades the connector.
      - V(cleared) removes the upgrade files from the host. Use it after comparing the schema maps.
    type: str
    choices:
      - staged
      - upgraded
      - cleared
    default: upgraded
  method:
    description:
      - V(command) runs O(command) as O(account). V(operator) calls an operator. V(auto) uses the command if there is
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
      - Custom command line that runs Setup unattended. C({folder}) is replaced with the Setup folder.
      - Double any other brace. C(%) is literal, so C(%SystemRoot%) is not expanded.
      - By default C(mailops_exchange_connector_command).
    type: str
  shipped_maps:
    description:
      - Hashes (SHA-256, SHA-1 or MD5) of the original C(local.map) and C(remote.map) from the product and its service
        packs. The collection does not include them, so compute them from your installation media.
      - A map file with any other hash counts as customized.
      - By default C(mailops_exchange_connector_shipped_maps).
    type: list
    elements: str
    default: []
  maps_stated:
    description:
      - Whether a signed confirmation accepts the default maps of the new version, even though the current map files are
        or may be customized.
    type: bool
    aliases: [maps_confirmed]
    default: false
  maps:
    description:
      - Customized map files for the new version, as paths on the host, on a share that O(share_user) can read, or on
        the control node.
      - If the connector has customized map files, you must specify customized files for the new version, or the task
        fails. They are copied to the Setup folder first.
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
      - Setup folder on the host. By default C(mailops_exchange_connector_source), or else C(ADC\I386) in the extracted
        service pack.
    type: str
  verify:
    description:
      - How the package is verified before it is extracted. See M(mailops.exchange.update_package).
      - By default C(mailops_exchange_verify_package), if that is set.
    type: str
    choices:
      - hash
      - size
  share_user:
    description:
      - Account that can read the share that holds O(maps).
      - By default C(mailops_exchange_share_user). If that is not set and the host cannot read the share itself, the
        connection account is used.
    type: str
  share_password:
    description:
      - Password of O(share_user).
      - By default C(mailops_exchange_share_password).
    type: str
  account:
    description:
      - Account that runs Setup. It must be an Exchange Full Administrator and a local administrator.
      - By default C(mailops_exchange_setup_user), or else the connection account, whose password can be entered at the
        prompt (C(-k)).
    type: str
  password:
    description:
      - Password of O(account).
      - By default C(mailops_exchange_setup_password).
    type: str
  timeout:
    description:
      - Seconds to wait for Setup or for the operator.
      - By default C(mailops_exchange_install_timeout).
    type: int
    default: 7200
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.call
  - mailops.exchange.step
  - mailops.exchange.update.CATALOGUE
notes:
  - Setup may replace the schema maps in Active Directory. Export them first, with M(mailops.exchange.adc_schema_maps).
  - An operator confirms the success, by deleting the file that the prompt names. The task does not wait for that, but
    M(mailops.exchange.exchange_info) with C(expect) fails until then.
  - After an interruption, a rerun picks up the Setup that was already started.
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
# With an operator.
- name: Have an operator upgrade the connector
  mailops.exchange.adc_upgrade:
    updates:
      - exchange2003-sp2
    method: operator

# With your own command line and customized maps.
- name: Copy the service pack, which contains the connector
  mailops.exchange.update_package:
    update: exchange2003-sp2

- name: Upgrade the connector
  mailops.exchange.adc_upgrade:
    updates:
      - exchange2003-sp2
    command: '"{folder}\setup.exe" /our-answers'
    maps:
      local: '\\dc1\updates\adc\local.map'
      remote: '\\dc1\updates\adc\remote.map'
    account: CONTOSO\exsetup
    password: "{{ vault_setup_password }}"

- name: Remove the job and its state file
  mailops.exchange.adc_upgrade:
    state: cleared
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.call
  - mailops.exchange.results.COMMAND
  - mailops.exchange.results.PROGRESS
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: Active Directory Connector is 6.5.7638.0.
before:
  description: Whether the upgrade was needed before the task.
  returned: success
  type: dict
  sample:
    due: true
after:
  description: Whether the upgrade is still needed. In check mode, this is a prediction.
  returned: success
  type: dict
  sample:
    due: false
connector:
  description: The connector after the task. See M(mailops.exchange.adc_info).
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
  description: Whether Setup requires a restart. The module does not restart the host, but lists the restart as a
    follow-up task.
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
  description: Follow-up tasks for the change record.
  returned: when Setup requires a restart
  type: list
  elements: str
  sample:
    - "mbx1: Setup for Active Directory Connector requested a restart. Restart the server when convenient."
exit_code:
  description: Exit code of Setup, or of a command that failed.
  returned: with O(state=upgraded), and when a command fails
  type: int
  sample: 0
output:
  sample: Access is denied.
progress:
  sample:
    - "waiting for service SNMP to stop: 30 s of at most 5 min"
"""
