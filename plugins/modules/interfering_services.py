#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action interfering_services, which runs on the control node."""

DOCUMENTATION = r"""
---
module: interfering_services
short_description: Stop the services that interfere with an update, and restore their original state
version_added: 1.0.0
description:
  - Stops and disables services that would block an Exchange update, such as antivirus, backup agents, SNMP and
    monitoring, along with their dependent services. O(state=restored) restores their state and startup type.
  - Windows services, Exchange services, Microsoft Defender and cluster resources are never stopped. Mail flows
    unscanned while a mail scanner is stopped.
options:
  state:
    description:
      - V(stopped) saves the state of the services and stops them.
      - V(restored) restores the saved state and then deletes it. With Exchange 2013 and later, it first waits up to two
        hours for a running installer, and fails if that does not end.
    type: str
    required: true
    choices:
      - stopped
      - restored
  extra:
    description:
      - Names of additional services to stop, or patterns such as V(Acme*).
      - The collection has a built-in list of interfering services. This option adds to it.
      - A whole display name counts, too. A pattern matches only service names.
      - By default C(mailops_exchange_interfering_services).
    type: list
    elements: str
    aliases: [also_stop]
    default: []
  keep:
    description:
      - Names or patterns of services that are never stopped. This overrides O(extra) and the built-in list.
      - A whole display name counts, too. A pattern matches only service names.
      - By default C(mailops_exchange_keep_services).
    type: list
    elements: str
    aliases: [never_stop]
    default: []
  until_setup:
    description:
      - Names of interfering services that V(stopped) only saves, such as a mail scanner. Only up to Exchange 2003.
      - M(mailops.exchange.update_install) stops these services before its command, or when an operator begins. Its
        prompt has their C(net stop).
    type: list
    elements: str
    default: []
    version_added: 1.9.0
  timeout:
    description:
      - Seconds to wait for each service.
      - By default C(mailops_exchange_service_timeout).
    type: int
    default: 600
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
notes:
  - The stopped services are set to C(disabled), so that neither a restart nor a monitoring tool starts them.
  - Services that were not running are left unchanged. A service that cannot be stopped, such as antivirus with tamper
    protection, keeps running and is reported with the reason. The others are still stopped.
  - Before the first change, the module saves each state and startup type on the host in
    C(C:\Windows\mailops\roll\server.json), or in C(services.json) on Windows Server 2003 and earlier. The saved state
    stays until the last change, so that a rerun can recover from an interruption.
  - Up to Exchange 2003, the roles leave a mail scanner running while they wait for an operator to start Setup. Once
    Setup is running or the Information Store has stopped, they also disable the scanner's service. They do the same
    before any unattended installer.
  - Up to Exchange 2003, the roles stop the scanner before the operator's prompt if the server is a cluster node or is
    out of its pool, if another update is installed unattended before the operator's Setup, if custom tasks stop the
    services or install the update, or if the scanner depends on another service that they stop.
seealso:
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# Around an installation.
- name: Stop antivirus, backup and monitoring agents
  mailops.exchange.interfering_services:
    state: stopped

- name: Start them again
  mailops.exchange.interfering_services:
    state: restored

# Mail scanners must run again before the server accepts mail, so restore them before maintenance mode ends.
- name: Put the server into maintenance mode
  mailops.exchange.server_maintenance:
    state: entered
    servers:
      - ex2.contoso.example
      - ex1.contoso.example

- name: Stop the interfering services, including a custom one
  mailops.exchange.interfering_services:
    state: stopped
    extra:
      - AcmeMailScanner

- name: Restore the services
  mailops.exchange.interfering_services:
    state: restored

- name: Take the server out of maintenance mode
  mailops.exchange.server_maintenance:
    state: left
    servers:
      - ex2.contoso.example
      - ex1.contoso.example
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.COMMAND
  - mailops.exchange.results.PROGRESS
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: "Stopped: SNMP. SAVService (it cannot be stopped, error 5) keeps running during the update."
before:
  description: The services before the task.
  returned: when something is changed
  type: dict
  sample:
    services:
      SNMP: running
after:
  description: The services after the task. In check mode, this is the predicted state. Services that cannot be stopped
    are shown as running.
  returned: when something is changed
  type: dict
  sample:
    services:
      SNMP: stopped
exit_code:
  sample: 1051
output:
  sample: "[SC] ControlService FAILED 1051:"
progress:
  sample:
    - "waiting for service SNMP to stop: 30 s of at most 5 min"
"""
