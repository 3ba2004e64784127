#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action cluster_owners, which runs on the control node."""

DOCUMENTATION = r"""
---
module: cluster_owners
short_description: Set the possible owners of a cluster resource
version_added: 1.0.0
description:
  - Sets the possible owners of a resource to exactly the specified nodes. The module moves no group.
  - A group can move only to nodes that are possible owners of all of its resources. During an update, this keeps a
    virtual server on updated nodes, even after a failover. With a single possible owner, the virtual server cannot fail
    over.
options:
  resource:
    description:
      - Name of the resource. For a virtual server, specify its System Attendant (C(hold.resource) of its group in
        M(mailops.exchange.cluster_info)).
    type: str
    required: true
  nodes:
    description:
      - The nodes that may own the resource.
      - The task fails if the list is empty, or would remove the current owner of the resource.
    type: list
    elements: str
    required: true
  timeout:
    description:
      - Seconds to wait for the change.
      - By default C(mailops_exchange_group_timeout).
    type: int
    default: 900
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
notes:
  - The module runs C(cluster.exe) on the host, which must be a node with a running Cluster service.
seealso:
  - module: mailops.exchange.cluster_group
  - module: mailops.exchange.cluster_info
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Keep the virtual server on N1, where it runs
  mailops.exchange.cluster_owners:
    resource: Exchange System Attendant (EVS1)
    nodes:
      - N1

- name: Allow both nodes again
  mailops.exchange.cluster_owners:
    resource: Exchange System Attendant (EVS1)
    nodes:
      - N1
      - N2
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
  sample: Exchange System Attendant (EVS1) can be owned by N2, N3.
before:
  description: The possible owners before the task.
  returned: success
  type: dict
  sample:
    possible_owners:
      - N1
      - N2
      - N3
after:
  description: The possible owners after the task. In check mode, this is a prediction.
  returned: success
  type: dict
  sample:
    possible_owners:
      - N2
      - N3
events:
  description: This list is always empty, because the module moves nothing.
  returned: success
  type: list
  elements: dict
  sample: []
progress:
  sample:
    - "waiting for the possible owners of Exchange System Attendant (EVS1) to change: 30 s of at most 5 min"
"""
