#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action database_move, which runs on the control node."""

DOCUMENTATION = r"""
---
module: database_move
short_description: Switch over databases to other DAG members
version_added: 1.0.0
description:
  - Switches over databases in a database availability group (DAG) of Exchange 2013 or later, one at a time. The module
    does not put a member into maintenance mode.
  - A database is unavailable for a few seconds during its switchover.
requirements:
  - psrpcore and pypsrp on the control node, pypsrp[kerberos] for O(transport=kerberos)
options:
  moves:
    description:
      - The databases to switch over, in order. Either this option or O(steps) is required.
      - An empty list changes nothing.
      - A database that is already active on the target is not changed.
    type: list
    elements: dict
    suboptions:
      database:
        description: Name of the database.
        type: str
        required: true
      to:
        description: The member on which to activate the database.
        type: str
        required: true
  steps:
    description:
      - Only the collection's roles, and custom tasks that replace their steps, need this option.
      - The plan steps that the task performs, such as C(exchange_roll_steps) in custom tasks.
      - The change record lists each step. In check mode, the states before and after are taken from the steps.
      - Before a member's update, no database is moved while another member is down or paused, or quorum is at risk.
      - A database that was dismounted after the plan was made is not moved.
      - In a DAG with automatic failback, the member that is updated next is first blocked for activation.
    type: list
    elements: dict
  timeout:
    description:
      - Seconds to wait for each cmdlet, and for a copy to catch up.
    type: int
    default: 600
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.shell
notes:
  - Before each switchover, the module waits for the target copy to catch up. Afterward, it verifies that the database
    is mounted on the target. A failed switchover is retried after one minute. If the retry also fails, no more
    databases are moved.
seealso:
  - module: mailops.exchange.dag_info
  - module: mailops.exchange.dag_hold
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Activate two databases on EX2
  mailops.exchange.database_move:
    moves:
      - database: DB01
        to: EX2
      - database: DB02
        to: EX2
    servers:
      - ex2.contoso.example
      - ex1.contoso.example
"""

RETURN = r"""
---
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: 2 databases switched over.
before:
  description: Where each database was active before the task.
  returned: when the databases were read
  type: dict
  sample:
    DB01: EX1
after:
  description: Where each database is active after the task. In check mode, this is a prediction.
  returned: when the databases were read
  type: dict
  sample:
    DB01: EX2
due:
  description: Planned failbacks that were left out, because the target copy is suspended or Exchange suppresses moves.
  returned: success
  type: list
  elements: str
  sample: []
steps:
  description: Each switchover, with C(before), C(after), C(changed), C(started), C(ended), and details if it failed.
  returned: when the databases were read
  type: list
  elements: dict
  sample:
    - database: DB01
      before:
        active: EX1
      after:
        active: EX2
      changed: true
      started: "2026-11-22T21:04:11.250+00:00"
      ended: "2026-11-22T21:04:25.812+00:00"
progress:
  description: Progress messages of the task.
  returned: on failure, after a change
  type: list
  elements: str
  sample:
    - "ex1: DB01 was not switched over to EX2, retrying"
"""
