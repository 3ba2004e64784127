#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action backup_due, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: backup_due
short_description: "Internal: Record that a full backup is due after a service pack, and check whether it was taken"
version_added: 1.0.0
description:
  - After a service pack, earlier backups can no longer be restored to the server, so all databases need a new full
    backup. The module records this on the host, in C(mailops\roll\backup-due.json), and checks the host's event log for
    that backup.
  - All times are by the host's clock.
options:
  state:
    description:
      - V(begun) records that the installation of O(update) is starting, so that the backup is not forgotten if the run
        is interrupted.
      - V(noted) records that O(update) has just been installed, if the host has it.
      - V(due) checks whether the backup was taken, and lists it as a follow-up task if not.
      - V(seen) works like V(due), and also removes the state file if the backup was taken.
    type: str
    required: true
    choices:
      - begun
      - noted
      - due
      - seen
  update:
    description:
      - Key of the service pack. Required with O(state=begun) and O(state=noted).
    type: str
  databases:
    description:
      - The server's database files, if known. Defaults to those with a full backup in the event log within the last 31
        days.
    type: list
    elements: str
    default: []
  elsewhere:
    description:
      - Backups from the event logs of the other cluster nodes, each in the format of RV(backup.newest). A virtual
        server is backed up on its current node.
    type: list
    elements: dict
    default: []
  statements:
    description:
      - Signed confirmations, as in O(mailops.exchange.preflight#module:statements). If the event log cannot show the
        backup, a confirmation for C(backup_databases) is accepted instead, provided that it is clearly later than the
        service pack.
      - A date without a time means the start of that day. A time without a time zone is treated as 14 hours earlier.
    type: raw
    default: []
  cluster:
    description:
      - Name of the host's cluster. A confirmation can name the cluster instead of the host.
    type: str
  optimizer_ran:
    description:
      - Whether the Exchange 5.5 Performance Optimizer has run on another node of the cluster since the service pack.
        Until it has, it is a follow-up task on each node, because it must be run manually in a cluster.
    type: bool
    default: false
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.reach
  - mailops.exchange.step
  - mailops.exchange.update.CATALOGUE
seealso:
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Record that the service pack was installed
  mailops.exchange.backup_due:
    state: noted
    update: exchange2003-sp2

- name: Check whether the backup was taken
  mailops.exchange.backup_due:
    state: due
"""

RETURN = r"""
---
optimizer:
  description: On an Exchange 5.5 cluster node, the service pack (C(update)) that requires the Performance Optimizer,
    and whether it C(ran) on this node since. Null on other hosts.
  returned: with O(state=due) and O(state=seen)
  type: dict
  sample:
    update: exchange55-sp4
    ran: false
statement:
  description: The confirmation that was accepted instead of the backup, with who, when and what, or null.
  returned: with O(state=due) and O(state=seen)
  type: dict
  sample:
    who: A. Rossi
    when: "2026-11-23 06:30+01:00"
    what: Snapshot of all LUNs by the storage, job 4712, mounted and checked.
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: No backup is due.
backup:
  description: The saved state and the backups found, or null without a state file. C(update) is the key of the service
    pack.
  returned: with O(state=due) and O(state=seen)
  type: dict
  contains:
    noted:
      description: Whether the installation was recorded. This is false if an interrupted run only started it.
      type: bool
      returned: always
    installed_at:
      description: When the backup became due, in ISO 8601, or null if the installation did not succeed.
      type: str
      returned: always
    databases:
      description: The database files that need a backup.
      type: list
      elements: str
      returned: always
    newest:
      description: Each database file that was backed up since the service pack, with the time in seconds since 1970.
      type: dict
      returned: always
    missing:
      description: The database files that have not been backed up since the service pack.
      type: list
      elements: str
      returned: always
    due:
      description: Whether the backup is due.
      type: bool
      returned: always
    problem:
      description: Why the event log cannot be read, or null.
      type: str
      returned: always
  sample:
    update: exchange2003-sp2
    noted: true
    installed_at: "2026-11-22T21:24:11+00:00"
    databases:
      - C:\Program Files\Exchsrvr\mdbdata\priv1.edb
    newest: {}
    missing:
      - C:\Program Files\Exchsrvr\mdbdata\priv1.edb
    due: true
    problem: null
due:
  description: Follow-up tasks for the change record.
  returned: with O(state=due) and O(state=seen), if the backup was not taken
  type: list
  elements: str
  sample:
    - "mbx1: full backup due of all Exchange databases."
before:
  description: The service pack for which a backup was recorded as due.
  returned: when something is changed
  type: dict
  sample:
    backup_due: null
after:
  description: The state after the task. In check mode, this is the predicted state.
  returned: when something is changed
  type: dict
  sample:
    backup_due: exchange2003-sp2
exit_code:
  description: Exit code of the command that failed.
  returned: when a command fails
  type: int
  sample: 1051
output:
  description: Output of the failed command.
  returned: when a command fails
  type: str
  sample: "[SC] ControlService FAILED 1051:"
progress:
  description: Progress messages up to the failure.
  returned: on failure, if a change had already started
  type: list
  elements: str
  sample:
    - "waiting for service SNMP to stop: 30 s of at most 5 min"
step:
  description: Keys of O(step) for the change record.
  returned: when O(step) is specified
  type: dict
  sample:
    index: 4
    host: mbx1
    cluster: null
    step: note_backup_due
    object: mbx1
    phase: update
    unpredictable: false
    reason: Backups from before the service pack can no longer be restored.
"""
