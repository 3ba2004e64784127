#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action cluster_service, which runs on the control node."""

DOCUMENTATION = r"""
---
module: cluster_service
short_description: Start or stop the Cluster service of a node
version_added: 1.0.0
description:
  - Starts or stops the Cluster service on the host, and waits until the service has stopped or the cluster reports the
    node as up. Most tasks need only O(state).
  - The module moves no group, so first empty the node with M(mailops.exchange.cluster_group). While the service is
    stopped, no virtual server can fail over to this node.
options:
  state:
    description:
      - The desired state of the service.
    type: str
    required: true
    choices:
      - started
      - stopped
  updates:
    description:
      - Keys of updates that may be in progress. The service is not started while a job for one of them is running,
        regardless of its program name.
    type: list
    elements: str
    default: []
  timeout:
    description:
      - Seconds to wait for the service and the cluster.
      - By default C(mailops_exchange_service_timeout).
    type: int
    default: 600
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
  - mailops.exchange.update.CATALOGUE
notes:
  - The module does not stop the service while the node owns a virtual server or the quorum group, while another node is
    unavailable, or while an installer is running. If a task reaches several nodes of one cluster, only the first stops.
  - Before the stop, the module waits up to five minutes for a pending virtual server that may fail over to this node.
  - A Majority Node Set of two nodes without a file share witness loses its majority, and its mail, while one node is
    stopped. The module does not check that.
  - The module does not start the service while an update is being installed on the node.
  - A paused node stays paused when its service is started. The module warns of that.
seealso:
  - module: mailops.exchange.cluster_group
  - module: mailops.exchange.cluster_info
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# On a node that owns no group.
- name: Stop the Cluster service
  mailops.exchange.cluster_service:
    state: stopped

- name: Start the Cluster service
  mailops.exchange.cluster_service:
    state: started

# On the active node.
- name: Move the quorum group and the virtual server to the other node
  mailops.exchange.cluster_group:
    name: "{{ item }}"
    node: N2
  loop:
    - Cluster Group
    - EVS1
  register: moved
  loop_control:
    break_when: moved is failed

- name: Stop the Cluster service
  mailops.exchange.cluster_service:
    state: stopped

- name: Start the Cluster service
  mailops.exchange.cluster_service:
    state: started
    timeout: 900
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
  sample: The Cluster service is stopped.
before:
  description: The service before the task.
  returned: success
  type: dict
  sample:
    state: running
after:
  description: The service after the task. In check mode, this is the predicted state.
  returned: success
  type: dict
  sample:
    state: stopped
events:
  description: Virtual server events, from which the change record calculates downtime.
  returned: when there were events
  type: list
  elements: dict
  contains:
    virtual_server:
      description: Cluster group of the virtual server.
      type: str
      returned: always
    event:
      description: Type of event, which is V(offline), V(online) or V(moved).
      type: str
      returned: always
    at:
      description: Time of the event in seconds since 1970, by the session's clock.
      type: float
      returned: always
  sample:
    - virtual_server: EVS1
      event: offline
      at: 1795381462.5
"""
