#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action cluster_resource, which runs on the control node."""

DOCUMENTATION = r"""
---
module: cluster_resource
short_description: Take the resources of a virtual server offline, or bring them online
version_added: 1.0.0
description:
  - Takes a cluster group's resources offline, except for its address, name and disks, or brings all of them online.
    Most tasks need only O(group) and O(state).
  - Users have no mail while the resources are offline. KB 328839 requires that for the upgrade of a virtual server. The
    module does not move the group.
options:
  group:
    description:
      - Name of the group.
    type: str
    required: true
  state:
    description:
      - V(offline) takes all resources offline except the types in O(keep_types), which are brought online if necessary.
      - V(online) brings every resource online.
      - Resources go offline in dependency order. The quorum resource is never taken offline.
    type: str
    required: true
    choices:
      - online
      - offline
  keep_types:
    description:
      - Resource types that stay online with O(state=offline). Type names are in English on every server.
      - If the list includes the three default types, the System Attendant's dependencies also stay online, such as a
        third-party disk resource.
      - Programs among these dependencies still go offline, unless one of the other dependencies needs them. A program
        is a Generic Service, a Generic Application, or a third-party resource that depends on a Physical Disk.
      - With an empty list, the whole group goes offline.
    type: list
    elements: str
    default:
      - IP Address
      - Network Name
      - Physical Disk
  leave_offline:
    description:
      - Resources that stay offline with O(state=online), because they were offline before.
      - Defaults to the resources that the collection's roles have saved in the host's state file.
    type: list
    elements: str
    default: []
  timeout:
    description:
      - Seconds to wait for the resources.
      - By default C(mailops_exchange_group_timeout).
    type: int
    default: 900
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
notes:
  - The module runs C(cluster.exe) on the host, which must be a node with a running Cluster service.
  - The task fails if a resource fails or does not reach the state in time. If a resource fails to come online, those
    that do not depend on it are still started.
  - A failed resource counts as offline once it was taken offline, even if the cluster still shows it as failed.
seealso:
  - module: mailops.exchange.cluster_group
  - module: mailops.exchange.cluster_info
  - module: mailops.exchange.virtual_server
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Take a virtual server offline, except for its address, name and disks
  mailops.exchange.cluster_resource:
    group: EVS1
    state: offline

- name: Bring its resources online
  mailops.exchange.cluster_resource:
    group: EVS1
    state: online
    timeout: 1800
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
  sample: EVS1 is online.
before:
  description: The group and its resources before the task.
  returned: success
  type: dict
  sample:
    owner: N2
    state: partially_online
    resources:
      EVS1 IP Address: online
      Exchange System Attendant (EVS1): offline
after:
  description: The group and its resources after the task. In check mode, this is the predicted state.
  returned: success
  type: dict
  sample:
    owner: N2
    state: online
    resources:
      EVS1 IP Address: online
      Exchange System Attendant (EVS1): online
taken:
  description: The resources that were taken offline.
  returned: with O(state=offline)
  type: list
  elements: str
  sample:
    - Exchange System Attendant (EVS1)
left:
  description:
    - The resources that were already offline. Pass them as O(leave_offline) to bring only the others online.
  returned: with O(state=offline)
  type: list
  elements: str
  sample: []
"""
