#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action nlb_node, which runs on the control node."""

DOCUMENTATION = r"""
---
module: nlb_node
short_description: Take a front-end server out of its load-balanced pool, or put it back
version_added: 1.0.0
description:
  - Drains a front-end server out of its Network Load Balancing pool, or puts it back. Connections that remain after
    O(timeout) are closed.
  - The module does not check that another member still accepts clients. A drained host stays out, even after a restart,
    until O(state=in).
options:
  state:
    description:
      - Whether the host must be in the rotation or out of it.
      - With O(state=out), the host immediately stops accepting new connections (C(wlbs drainstop)). Existing
        connections have O(timeout) seconds to drain before they are closed (C(wlbs stop)). The module then suspends the
        host and sets the C(ClusterModeOnStart) registry value to 0, so that neither a remote command nor a restart
        returns it to the rotation. The original value is saved on the host first.
      - With O(state=in), the module restores the saved value, resumes and starts the host, and waits until the cluster
        has converged.
    type: str
    required: true
    choices:
      - in
      - out
  method:
    description:
      - Only the collection's roles need this option.
      - Whether to use Network Load Balancing on the host, or the result of custom tasks that have already run.
      - With O(method=hook), custom tasks control the load balancer, and the module sends nothing to the host. It only
        checks the result of those tasks and reports the step.
    type: str
    choices:
      - nlb
      - hook
    default: nlb
  found:
    description:
      - Only the collection's roles need this option.
      - State of the host before the custom tasks ran, with O(method=hook).
    type: str
    aliases: [previous_state]
    choices:
      - in
      - out
      - draining
      - unknown
  said:
    description:
      - Only the collection's roles need this option.
      - Current state of the host as reported by the custom tasks, with O(method=hook).
    type: str
    aliases: [reported_state]
  timeout:
    description:
      - Seconds to wait for client connections to drain, or for the cluster to converge.
      - By default C(mailops_exchange_drain_timeout), if that is set and O(state=out).
      - By default C(mailops_exchange_join_timeout), if that is set and O(state=in).
    type: int
    default: 600
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
notes:
  - The module reads the state after each command, and fails if it is ambiguous.
seealso:
  - module: mailops.exchange.nlb_info
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Take the server out of the rotation
  mailops.exchange.nlb_node:
    state: out

- name: Put the server back into the rotation, and allow five minutes for that
  mailops.exchange.nlb_node:
    state: in
    timeout: 300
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
  sample: The server is out of the rotation.
before:
  description: State of the host before the task.
  returned: success
  type: dict
  sample:
    rotation: in
after:
  description: State of the host after the task. In check mode, this is the predicted state.
  returned: success
  type: dict
  sample:
    rotation: out
forced:
  description: Whether connections were still open at the timeout and had to be closed.
  returned: when Network Load Balancing took the host out of the rotation
  type: bool
  sample: false
seconds:
  description: Duration in seconds, by the session's clock.
  returned: when Network Load Balancing was read
  type: int
  sample: 185
"""
