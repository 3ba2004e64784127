#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action dag_hold, which runs on the control node."""

DOCUMENTATION = r"""
---
module: dag_hold
short_description: Suspend or resume automatic database rebalancing in a DAG
version_added: 1.0.0
description:
  - In Exchange 2016 and later, a database availability group (DAG) moves every database back to its preferred copy once
    an hour. V(held) suspends this while members are being updated, and V(released) restores the original setting.
  - The module switches over no database, and does not prevent a failover.
requirements:
  - psrpcore and pypsrp on the control node, pypsrp[kerberos] for O(transport=kerberos)
options:
  state:
    description:
      - V(held) suspends automatic rebalancing. V(released) resumes it.
      - V(saved) only saves where the databases are active.
      - If an interrupted run has blocked the member for its switchovers, every state restores its activation policy.
    type: str
    choices:
      - held
      - released
      - saved
    default: held
  dag:
    description:
      - Name of the host's DAG.
    type: str
    required: true
  databases:
    description:
      - Only the collection's roles need this option.
      - The member to save for each database, with O(state=held) or O(state=saved). Defaults to the member where the
        database is active.
      - With an empty mapping, no database is saved.
    type: dict
  moves_home_every:
    description:
      - Only the collection's roles need this option.
      - Rebalancing interval to save, in seconds, if an earlier run saved it on another member. Defaults to the current
        value with O(state=held).
    type: float
    aliases: [rebalance_interval]
  keep_note:
    description:
      - Only the collection's roles need this option.
      - Whether to keep the saved database layout on the member for a later run, with O(state=released).
    type: bool
    aliases: [keep_saved_layout]
    default: false
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.shell
  - mailops.exchange.step
notes:
  - A member's Replication service (C(MSExchangeRepl)) might read the interval only at startup, so a member that reboots
    during the pause could stay paused. After the reboot, a run therefore restarts the service with your original value.
    The member can still miss that value if it reboots again during the pause, or uses a domain controller in another
    site. In either case, restart the service yourself afterwards.
  - Before it changes the DAG, the module saves the location of each active copy and the rebalancing interval in a state
    file on the member (C(C:\Windows\mailops\roll\server.json)). A later run can read it from any control node.
  - The module uses C(Set-DatabaseAvailabilityGroup -SkipDagValidation), which leaves quorum model and witness alone.
seealso:
  - module: mailops.exchange.dag_info
  - module: mailops.exchange.database_move
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Suspend automatic rebalancing during the update
  mailops.exchange.dag_hold:
    dag: DAG1
    servers:
      - ex1.contoso.example
      - ex2.contoso.example

- name: Resume automatic rebalancing
  mailops.exchange.dag_hold:
    state: released
    dag: DAG1
    servers:
      - ex1.contoso.example
      - ex2.contoso.example
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: Automatic database rebalancing is paused in DAG1.
before:
  description: The saved database layout on the member before the task. C(databases) is null if none was saved.
  returned: when the host was read
  type: dict
  sample:
    databases: null
after:
  description: The saved database layout on the member after the task. In check mode, this is the predicted layout.
  returned: when the host was read
  type: dict
  sample:
    dag: DAG1
    databases:
      DB01: EX1
    moves_home_every: 3600.0
due:
  description: A follow-up task if the member has lost quorum since the layout was saved.
  returned: when O(state=released) with O(step) finds that
  type: list
  elements: str
  sample: []
progress:
  description: Progress messages of the task.
  returned: on failure, after a change
  type: list
  elements: str
  sample:
    - "ex1: DB01 was not switched over to EX2, retrying"
"""
