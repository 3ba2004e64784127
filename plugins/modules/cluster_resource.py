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
    found_without_mail:
      description: Time at which the module found the virtual server without mail.
      type: float
      returned: in the first event after that
  sample:
    - virtual_server: EVS1
      event: offline
      at: 1795381462.5
trouble:
  description:
    - The known error that caused the failure, identified from the node's event log, exit codes and program output.
  returned: on failure, if a known error was identified
  type: dict
  contains:
    id:
      description: Keyword, for example V(version_mismatch) (error c1037b44) or V(evicted_node) (event 1025).
      type: str
      returned: always
    explanation:
      description: Explanation of the problem.
      type: str
      returned: always
    remedy:
      description: Remedy.
      type: str
      returned: always
    source:
      description: Source of the explanation and the remedy, and how reliable they are.
      type: str
      returned: always
    evidence:
      description: Evidence for the diagnosis.
      type: list
      elements: str
      returned: always
  sample:
    id: evicted_node
    explanation: "Event 1025 of MSExchangeCluster: the node was evicted from the cluster and added again."
    remedy: Run Exchange setup with Reinstall on this node.
    source: KB 328839
    evidence:
      - "event 1025 of MSExchangeCluster: Failed to bring the resource online."
exit_code:
  description: Exit code of the command that failed.
  returned: when a command fails
  type: int
  sample: 5015
output:
  description: Output of the failed command.
  returned: when a command fails
  type: str
  sample: System error 5015 has occurred.
progress:
  description: Progress messages up to the failure.
  returned: on failure, if a change had already started
  type: list
  elements: str
  sample:
    - "waiting for the group EVS1 to be online: 30 s of at most 15 min"
step:
  description: Keys of O(step) for the change record.
  returned: when O(step) is specified
  type: dict
  sample:
    index: 9
    host: n2
    cluster: mail
    step: take_offline
    object: EVS1
    phase: bring_over
    unpredictable: false
    reason: EVS1 leaves N1, which is updated next.
"""
