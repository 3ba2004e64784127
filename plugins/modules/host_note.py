#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action host_note, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: host_note
short_description: "Internal: Note on a host which node owns which cluster group before an update"
version_added: 1.0.0
description:
  - Writes, or removes, a small file on the host (C(C:\Windows\mailops\roll\owners.json)) with the owners of the cluster
    groups, and the possible owners and the offline resources of the virtual servers, as they are before the first
    change.
  - At the end, groups and possible owners are restored from it, even if the run was interrupted and continued from
    elsewhere.
  - The first note has the original state. A different note is never overwritten, but reported.
options:
  state:
    description:
      - Whether the note must exist.
    type: str
    choices:
      - present
      - absent
    default: present
  owners:
    description:
      - Name of each group with the node that owns it. Needed with O(state=present).
    type: dict
  possible_owners:
    description:
      - Group of each virtual server with the nodes that may own the resource that holds it on updated nodes.
    type: dict
    default: {}
  offline:
    description:
      - Group of a virtual server with its offline resources, such as unused protocols.
      - M(mailops.exchange.cluster_resource) leaves them offline, and the virtual server counts as online without them.
    type: dict
    default: {}
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
seealso:
  - module: mailops.exchange.cluster_info
  - module: mailops.exchange.exchange_info
  - module: mailops.exchange.rolling_plan
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Note the owners
  mailops.exchange.host_note:
    owners:
      Cluster Group: N1
      EVS1: N1
    possible_owners:
      EVS1:
        - N1
        - N2

- name: Remove the note after the update
  mailops.exchange.host_note:
    state: absent
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: "Noted: Cluster Group on N1, EVS1 on N1, EVS1 possible on N1 and N2."
before:
  description: The note before the task; C(owners) is null without one.
  returned: success
  type: dict
  sample:
    owners: null
after:
  description: The note after the task; in check mode, the expected one.
  returned: success
  type: dict
  sample:
    owners:
      Cluster Group: N1
      EVS1: N1
    possible_owners:
      EVS1:
        - N1
        - N2
exit_code:
  description: Exit code of the command that failed.
  returned: on failure of a command
  type: int
  sample: 5015
output:
  description: Output of that command.
  returned: on failure of a command
  type: str
  sample: System error 5015 has occurred.
progress:
  description: Progress messages of the task until it failed.
  returned: on failure after a change had begun
  type: list
  elements: str
  sample:
    - "waiting for the group EVS1 to be online: 30 s of at most 15 min"
step:
  description: Keys of O(step) for the change record.
  returned: when O(step) was given
  type: dict
  sample:
    index: 4
    host: n2
    cluster: mail
    step: move_group
    object: EVS1
    phase: free
    unpredictable: false
    reason: A node is updated only while it owns no group.
"""
