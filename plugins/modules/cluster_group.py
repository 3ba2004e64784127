#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action cluster_group, which runs on the control node."""

DOCUMENTATION = r"""
---
module: cluster_group
short_description: Move a cluster group, or bring it online or offline
version_added: 1.0.0
description:
  - Moves a cluster group to a node, or brings it online or offline, and waits for the result. Most tasks need only
    O(name), and either O(node) or O(state).
  - A virtual server has no mail while it moves. The module refuses to move a running one to a node with an older
    service pack, where it could not start.
options:
  name:
    description:
      - Name of the group, as shown in Cluster Administrator.
    type: str
    required: true
  node:
    description:
      - Node that must own the group, by its computer name or its FQDN.
      - Specify either O(node) or O(state), but not both.
    type: str
  state:
    description:
      - V(online) brings all resources of the group online on its current node.
      - V(offline) takes all resources offline, including the IP address. To keep the resources online that Exchange
        needs to upgrade a virtual server, use M(mailops.exchange.cluster_resource).
    type: str
    choices:
      - online
      - offline
  force:
    description:
      - Whether to move a running virtual server even to a node with an older service pack.
    type: bool
    default: false
    version_added: 2.0.0
  timeout:
    description:
      - Seconds to wait for the group.
      - By default C(mailops_exchange_group_timeout).
    type: int
    default: 900
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
notes:
  - After a service pack of Exchange 2003, take the virtual server offline with M(mailops.exchange.cluster_resource)
    before you move it to an updated node, and upgrade it there with M(mailops.exchange.virtual_server). The roles for
    clusters keep this order of KB 328839.
  - The module reads the service pack of another node through the inventory host that has the node's name, or that name
    in C(ansible_host). If it cannot, it warns, and moves the group. Check mode counts the service packs that earlier
    tasks of M(mailops.exchange.update_install) would have installed.
  - From three nodes up, Exchange 2003 starts no second virtual server on a node. Choose a free node, because the module
    does not check that in your own task.
  - The module runs C(cluster.exe) on the host, which must be a node with a running Cluster service.
  - Nothing changes if the group is already on this node or in this state. The task fails if it times out, or if the
    group fails on the target node or moves back from it.
seealso:
  - module: mailops.exchange.cluster_info
  - module: mailops.exchange.cluster_resource
  - module: mailops.exchange.cluster_service
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Move a virtual server to the other node
  mailops.exchange.cluster_group:
    name: EVS1
    node: N2

- name: Take a group offline
  mailops.exchange.cluster_group:
    name: File Share
    state: offline

- name: Bring it online
  mailops.exchange.cluster_group:
    name: File Share
    state: online
    timeout: 1200
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.EVENTS
  - mailops.exchange.results.TROUBLE
  - mailops.exchange.results.COMMAND
  - mailops.exchange.results.PROGRESS
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: EVS1 is on N2 and online.
before:
  description: The group before the task.
  returned: success
  type: dict
  sample:
    owner: N1
    state: online
after:
  description: The group after the task. In check mode, this is the predicted state.
  returned: success
  type: dict
  sample:
    owner: N2
    state: online
taken:
  description: The resources that were taken offline.
  returned: with O(state=offline)
  type: list
  elements: str
  sample:
    - File Share Name
left:
  description: The resources that were already offline.
  returned: with O(state=offline)
  type: list
  elements: str
  sample: []
"""
