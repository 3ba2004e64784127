#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action cluster_info, which runs on the control node."""

DOCUMENTATION = r"""
---
module: cluster_info
short_description: Read the nodes, groups and resources of a Microsoft cluster
version_added: 1.0.0
description:
  - Reads the nodes, groups and resources of the host's cluster, using C(cluster.exe) and the registry. The module
    changes nothing.
options:
  settle:
    description:
      - Seconds to wait until no group or resource is pending and no node is joining. V(0) returns the current state
        immediately.
    type: int
    default: 0
  expect:
    description:
      - Expected state of a group.
      - The task fails if the group is not in this state.
    type: dict
    suboptions:
      group:
        description:
          - Name of the group.
        type: str
        required: true
      owner:
        description:
          - Node that must own the group.
        type: str
      state:
        description:
          - State that the group must be in.
        type: str
        choices:
          - online
          - partially_online
          - offline
          - failed
      version:
        description:
          - Expected Exchange version of the node that owns the group. The task must run on that node. This stands for
            the version of an Exchange 5.5 group, which no directory shows.
        type: dict
        suboptions:
          service_pack:
            description:
              - Expected service pack.
            type: int
            required: true
          build:
            description:
              - Expected minimum build, as V(2653), V(2653.23) or V(5.5.2653.23). The revision (23) is not compared.
            type: raw
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.reach
  - mailops.exchange.step
notes:
  - States in other languages are recognized from the structure of the output. An unrecognized word is reported as
    V(unknown), never guessed.
seealso:
  - module: mailops.exchange.cluster_group
  - module: mailops.exchange.exchange_info
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read the cluster
  mailops.exchange.cluster_info:
  register: cluster

- name: Move a virtual server
  mailops.exchange.cluster_group:
    name: EVS1
    node: N2

- name: Check that it is online on that node
  mailops.exchange.cluster_info:
    settle: 600
    expect:
      group: EVS1
      owner: N2
      state: online
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: The Cluster service is running.
cluster:
  description:
    - The cluster as seen from the host. If its Cluster service is not running, all values except C(service) are empty.
  returned: when the cluster was read
  type: dict
  contains:
    service:
      description: State of the host's Cluster service, or V(absent) if it is not installed.
      type: str
      returned: always
    name:
      description: Name of the cluster.
      type: str
      returned: always
    quorum_resource:
      description: Name of the quorum resource.
      type: str
      returned: always
    witness_share:
      description: The file share witness of a Majority Node Set (C(MNSFileShare)).
      type: str
      returned: if the quorum resource has one
    language_known:
      description:
        - Whether the language of C(cluster.exe) is known. In an unknown language, only V(online) and V(up) are
          recognized, because the cluster itself reports them.
      type: bool
      returned: always
    nodes:
      description: Name of each node with its C(id) and C(state).
      type: dict
      returned: always
    groups:
      description:
        - Name of each group with C(owner), C(state), C(preferred_owners), C(possible_owners) (of all of its
          resources), C(virtual_server), C(quorum) and C(network_name).
        - For a virtual server, C(hold) is its System Attendant (C(resource)) and that resource's C(possible_owners),
          which can restrict the virtual server to certain nodes. It is null for other groups.
        - C(failback) shows whether the group fails back to a preferred owner when that node rejoins the cluster.
      type: dict
      returned: always
    resources:
      description:
        - Name of each resource with C(group), C(owner), C(state), C(type), C(possible_owners) and C(depends_on).
      type: dict
      returned: always
  sample:
    service: running
    name: mail
    quorum_resource: "Disk Q:"
    language_known: true
    nodes:
      N1:
        id: 1
        state: up
    groups:
      EVS1:
        owner: N1
        state: online
        preferred_owners:
          - N1
        possible_owners:
          - N1
          - N2
        virtual_server: true
        quorum: false
        network_name: EVS1
        hold:
          resource: Exchange System Attendant (EVS1)
          possible_owners:
            - N1
            - N2
        failback: false
    resources:
      EVS1 Name:
        group: EVS1
        owner: N1
        state: online
        type: Network Name
        possible_owners:
          - N1
          - N2
        depends_on:
          - EVS1 IP Address
before:
  description: The predicted state of the group before O(step), in check mode.
  returned: in check mode with O(step)
  type: dict
  sample:
    owner: N2
    state: online
after:
  description: The predicted state of the group after O(step), in check mode.
  returned: in check mode with O(step)
  type: dict
  sample:
    owner: N2
    state: online
"""
