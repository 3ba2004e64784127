#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action backup_due, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: backup_due
short_description: "Internal: Note that a full backup is due after a service pack, and check whether it was made"
version_added: 1.0.0
description:
  - After a service pack, earlier backups can no longer be restored to the server, so a new full backup of all databases
    is due. The module notes this on the host, in C(mailops\roll\backup-due.json), and reads from the host's event log
    whether the backup has been made since.
  - Times are those of the host's clock.
options:
  state:
    description:
      - V(begun) notes that the installation of O(update) begins, so that the backup is not forgotten if the run is
        interrupted.
      - V(noted) notes that O(update) has just been installed, if it is on the host.
      - V(due) checks whether the backup was made, and lists it as due if not.
      - V(seen) does the same, and removes the note if the backup was made.
    type: str
    required: true
    choices:
      - begun
      - noted
      - due
      - seen
  update:
    description:
      - Key of the service pack. Needed with O(state=begun) and O(state=noted).
    type: str
  databases:
    description:
      - Files of the server's databases, if they are known. By default those with a full backup in the event log of the
        last 31 days.
    type: list
    elements: str
    default: []
  elsewhere:
    description:
      - Backups in the event logs of other nodes of the same cluster, each as RV(backup.newest). A virtual server is
        backed up on its current node.
    type: list
    elements: dict
    default: []
  statements:
    description:
      - Signed statements, as O(mailops.exchange.preflight#module:statements). One on C(backup_databases) that is
        certainly later than the service pack replaces the backup if the event log cannot show it.
      - A date without a time means its first second. A time without a zone counts as 14 hours earlier.
    type: raw
    default: []
  cluster:
    description:
      - Name of the host's cluster. A statement may name it instead of the host.
    type: str
  optimizer_ran:
    description:
      - Whether the Performance Optimizer of Exchange 5.5 was run on another node of the same cluster since the service
        pack. Until then it is listed as due on each node, because it has to be run by hand there.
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
- name: Note that the service pack was installed
  mailops.exchange.backup_due:
    state: noted
    update: exchange2003-sp2

- name: Check whether the backup has been made
  mailops.exchange.backup_due:
    state: due
"""

RETURN = r"""
---
optimizer:
  description: On a cluster node with Exchange 5.5 the service pack (C(update)) after which the Performance Optimizer is
    due, and whether it C(ran) on this node since; else null.
  returned: with O(state=due) and O(state=seen)
  type: dict
  sample:
    update: exchange55-sp4
    ran: false
statement:
  description: Statement that replaces the backup, with who, when and what; or null.
  returned: with O(state=due) and O(state=seen)
  type: dict
  sample:
    who: A. Rossi
    when: "2026-11-23 06:30+01:00"
    what: Snapshot of all LUNs by the storage, job 4712, mounted and checked.
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: No backup is due.
backup:
  description: The note and the backups found; null without a note. C(update) is the key of the service pack.
  returned: with O(state=due) and O(state=seen)
  type: dict
  contains:
    noted:
      description: Whether its installation was noted; false if an interrupted run has only begun it.
      type: bool
      returned: always
    installed_at:
      description: Time since which the backup is due, ISO 8601; null if the installation did not succeed.
      type: str
      returned: always
    databases:
      description: Files of the databases that need a backup.
      type: list
      elements: str
      returned: always
    newest:
      description: File of each database that was backed up since, with the time, in seconds since 1970.
      type: dict
      returned: always
    missing:
      description: Files of the databases that have not been backed up since.
      type: list
      elements: str
      returned: always
    due:
      description: Whether the backup is due.
      type: bool
      returned: always
    problem:
      description: Reason why the event log cannot be read, or null.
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
  description: Work that is still due, for the change record.
  returned: with O(state=due) and O(state=seen), where the backup was not made
  type: list
  elements: str
  sample:
    - "mbx1: full backup due of all Exchange databases."
before:
  description: The service pack whose backup was noted as due.
  returned: when something is changed
  type: dict
  sample:
    backup_due: null
after:
  description: The same after the task; in check mode, the expected one.
  returned: when something is changed
  type: dict
  sample:
    backup_due: exchange2003-sp2
exit_code:
  description: Exit code of the command that failed.
  returned: on failure of a command
  type: int
  sample: 1051
output:
  description: Output of that command.
  returned: on failure of a command
  type: str
  sample: "[SC] ControlService FAILED 1051:"
progress:
  description: Progress messages of the task until it failed.
  returned: on failure after a change had begun
  type: list
  elements: str
  sample:
    - "waiting for service SNMP to stop: 30 s of at most 5 min"
step:
  description: Keys of O(step) for the change record.
  returned: when O(step) was given
  type: dict
  sample:
    index: 4
    host: mbx1
    cluster: null
    step: note_backup_due
    object: mbx1
    phase: update
    unpredictable: false
    reason: Backups from before the service pack cannot be restored any more.
"""
