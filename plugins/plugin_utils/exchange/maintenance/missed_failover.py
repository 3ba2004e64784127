# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Activate the databases of a member that went down while the member with their other copy was in maintenance mode.

They could not fail over then, and no source says that Exchange tries it again. Exchange chooses the copy, so it honours
every activation block. It loses no log files unless -MountDialOverride allows that [V, the reference of
Move-ActiveMailboxDatabase], which is left to a person.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...dag.dead_partner import StrandedDatabase
from ...hosts.errors import Unreadable
from ...hosts.failover import DOWN, FailoverCluster
from ...hosts.session import Session
from ...wording.servers import short
from .switchovers import MOVE_COMMENT, innermost_reason

_DISCONNECTED_STATES = ("DisconnectedAndHealthy", "DisconnectedAndResynchronizing")
"""States of a copy that has lost its active copy, and can be activated [V, Microsoft's "Active Manager"]."""


def find_stranded(session: Session, copies: Sequence[Answer]) -> list[Answer]:
    """Return the ``copies`` whose active copy is on a member that is down."""
    disconnected = [row for row in copies if row["Status"] in _DISCONNECTED_STATES]
    down_members: set[str] = set()
    if disconnected:
        with suppress(Unreadable):
            down_members = {short(name) for name, state in FailoverCluster(session).nodes().items() if state == DOWN}
    return [row for row in disconnected if short(row["ActiveDatabaseCopy"]) in down_members]


def activate(session: Session, shell: ExchangeShell, copy: Answer) -> StrandedDatabase | None:
    """Let Exchange activate the database of a stranded copy. If it refuses, return why."""
    database = str(copy["DatabaseName"])
    down_member = short(copy["ActiveDatabaseCopy"])
    session.progress(f"activating {database}, because {down_member} is down")
    try:
        shell.change("Move-ActiveMailboxDatabase", Identity=database, MoveComment=MOVE_COMMENT)
    except CmdletFailed as error:
        member = short(copy["MailboxServer"])
        return StrandedDatabase(database, down_member, member, copy["CopyQueueLength"], innermost_reason(error))
    return None
