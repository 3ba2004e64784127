#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action exchange_addon, which runs on the control node."""

DOCUMENTATION = r"""
---
module: exchange_addon
short_description: Upgrade Exchange 5.5 Mailbox Manager or InterOrg Replication from a service pack
version_added: 1.0.0
description:
  - Upgrades Mailbox Manager or InterOrg Replication, which an Exchange 5.5 service pack does not upgrade.
  - Nothing changes if the component is not installed or is not older than the service pack.
options:
  name:
    description:
      - The component to upgrade.
    type: str
    required: true
    choices:
      - mailbox_manager
      - interorg_replication
  updates:
    description:
      - Keys of the updates in this run. The last Exchange 5.5 service pack in the list is used.
    type: list
    elements: str
    required: true
  method:
    description:
      - How to upgrade Mailbox Manager. V(command) runs O(command) as O(account). V(operator) calls an operator. V(auto)
        uses the command if there is one.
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
      - By default C(mailops_exchange_addon_commands.mailbox_manager), if that is set and O(name=mailbox_manager).
    type: str
  source:
    description:
      - Root folder of the extracted service pack on the host, which contains C(ENG). By default
        C(mailops_exchange_addon_source), or else the folder of the extracted update. If that is missing, the staged
        package is extracted with C(extract) of your catalogue file.
      - Without any of these, the task changes nothing, warns, and returns RV(due).
      - The new versions are in the C(ENG\Server\Support) folder of the service pack's CD, or of its support files
        (C(SP4_55SS1.exe)).
    type: str
  verify:
    description:
      - How the package is verified before it is extracted. See M(mailops.exchange.update_package).
      - By default C(mailops_exchange_verify_package), if that is set.
    type: str
    choices:
      - hash
      - size
  account:
    description:
      - Local administrator account that runs Setup or extracts the package.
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
  service_timeout:
    description:
      - Seconds to wait for a service to stop or start.
      - By default C(mailops_exchange_service_timeout).
    type: int
    default: 600
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.call
  - mailops.exchange.step
  - mailops.exchange.update.CATALOGUE
notes:
  - Mailbox Manager Setup has no known unattended mode, so an operator runs it unless you specify a command line. The
    program's file version shows only that Setup has run.
  - An operator confirms the success, by deleting the file that the prompt names. The task does not wait for that, but
    M(mailops.exchange.exchange_info) with C(expect) fails until then.
  - For InterOrg Replication, the module stops the service, copies its two files, and starts it again.
  - After an interruption, a rerun picks up the Setup that was already started.
seealso:
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.rpc
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Copy the package, from which extract of your catalogue file unpacks the add-ons
  mailops.exchange.update_package:
    update: exchange55-sp4

- name: Have an operator upgrade Mailbox Manager
  mailops.exchange.exchange_addon:
    name: mailbox_manager
    updates:
      - exchange55-sp4

- name: Copy the new InterOrg Replication files
  mailops.exchange.exchange_addon:
    name: interorg_replication
    updates:
      - exchange55-sp4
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
  sample: mbx1 has Mailbox Manager 5.5.2653.23.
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
addon:
  description: The component after the task, or null if it is not installed.
  returned: when the host was read
  type: dict
  sample:
    version: 5.5.2653.23
    due: false
due:
  description: Follow-up tasks for the change record.
  returned: when the new files of the component were not supplied
  type: list
  elements: str
  sample:
    - "mbx1: upgrade Mailbox Manager to Exchange 5.5 Service Pack 4."
  version_added: 1.8.0
method:
  description: The method that was used.
  returned: when the host was read
  type: str
  sample: operator
problems:
  description: Problems, each with its remedy.
  returned: when the host was read
  type: list
  elements: dict
  sample: []
exit_code:
  description: Exit code of Setup, or of a command that failed.
  returned: when the host was read, and when a command fails
  type: int
  sample: 0
output:
  sample: Access is denied.
progress:
  sample:
    - "waiting for service MSExchangeDS to stop: 30 s of at most 30 min"
"""
