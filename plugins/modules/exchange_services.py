#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action exchange_services, which runs on the control node."""

DOCUMENTATION = r"""
---
module: exchange_services
short_description: Stop the Exchange 5.5 services for a service pack, and restart those that were running
version_added: 1.0.0
description:
  - Stops all Exchange 5.5 services for a service pack (Q235978), or starts those that were running before. Users have
    no mail in between.
  - The task fails on a cluster node, where the Cluster service stops and starts Exchange.
options:
  state:
    description:
      - V(noted) saves the list of running services, for an operator or an installer that stops them. If the
        installer is interrupted, or hangs and is terminated, V(restored) starts the remaining services.
      - V(stopped) saves the list and stops the services. If one cannot be stopped, all are started again and the task
        fails.
      - V(restored) starts the saved services, beginning with the System Attendant, and removes the state file.
      - V(stopped) stops the optional services first, then the rest with C(net stop MSExchangeSA /yes).
    type: str
    required: true
    choices:
      - noted
      - stopped
      - restored
  timeout:
    description:
      - Seconds to wait for each service. The directory service always gets 30 minutes.
      - By default C(mailops_exchange_service_timeout).
    type: int
    default: 600
  database_timeout:
    description:
      - Seconds to wait for the Information Store with O(state=restored), if a service pack was installed since the list
        was saved. The store then upgrades its databases while it starts. It gets at least O(timeout).
      - By default C(mailops_exchange_database_timeout).
    type: int
    default: 14400
    version_added: 1.9.0
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
notes:
  - The directory service takes 10 to 15 minutes to stop. The module waits for it and then repeats the command, as
    Microsoft's KB articles describe.
  - Other services that depend on Exchange are stopped and started with it.
  - Before the first change, the module saves the list of running services on the host, in
    C(mailops\roll\exchange.json). The file stays until all of them are running again, so that a rerun can recover from
    an interruption.
seealso:
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.rpc
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Stop Exchange for the service pack
  mailops.exchange.exchange_services:
    state: stopped

- name: Start the services that were running before
  mailops.exchange.exchange_services:
    state: restored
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
  sample: "Stopped: MSExchangeMTA, MSExchangeIS, MSExchangeDS, MSExchangeSA."
before:
  description: The services before the task.
  returned: when something is changed
  type: dict
  sample:
    services:
      MSExchangeSA: running
after:
  description: The services after the task. In check mode, this is the predicted state.
  returned: when something is changed
  type: dict
  sample:
    services:
      MSExchangeSA: stopped
exit_code:
  sample: 0
output:
  sample: Access is denied.
progress:
  sample:
    - "waiting for service MSExchangeDS to stop: 30 s of at most 30 min"
"""
