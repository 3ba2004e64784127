# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Activate the databases of a member that went down while the member with their other copy was in maintenance mode.

They could not fail over then. The run asks for a move in which Exchange chooses the copy, so it honours every
activation block. That loses no log files unless -MountDialOverride allows it [V, the reference of
Move-ActiveMailboxDatabase], which is left to a person.

But once its block is cleared, Exchange may activate a copy by itself [V, Microsoft's "Datacenter switchovers"], and
lose as many log files as the server's AutoDatabaseMountDial allows. No source says how soon.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...dag.dead_partner import StrandedDatabase, describe_own_failover, stranded_remedy
from ...hosts.errors import CommandFailed, Unreadable, WaitTimeout
from ...hosts.failover import DOWN, FailoverCluster
from ...hosts.session import Session
from ...wording.servers import short
from . import dags
from .switchovers import MOVE_COMMENT, SWITCHOVER_SECONDS, Moves, innermost_reason

_DISCONNECTED_STATES = ("DisconnectedAndHealthy", "DisconnectedAndResynchronizing")
"""States of a copy that has lost its active copy, and can be activated [V, Microsoft's "Active Manager"]."""
_STRANDED_SECONDS = 600.0
"""Seconds for which users wait for a member that may be restarting. Its return loses no log, and needs no move."""
_FAILOVER_SECONDS = 45.0
"""Seconds for a failover that nothing blocks. Microsoft's "Switchovers and failovers" expects 30 for a move [V]."""
_PAUSE = 10.0
_OWN_FAILOVER_SECONDS = 120.0
"""Seconds to wait for Exchange's own failover after it has refused a lossless move."""


@dataclass
class MissedFailovers:
    """The stranded databases that have a copy on one member. Their active copy is on a member that is down."""

    session: Session
    shell: ExchangeShell
    member: str
    refused: dict[str, StrandedDatabase] = field(default_factory=dict)
    """Those that ``make`` has not got mounted."""
    follow_up_tasks: list[str] = field(default_factory=list)
    _tried: set[str] = field(default_factory=set)
    _stranded_since: float | None = None

    def read_copies(self) -> list[Answer]:
        """Return the member's copies, or none if Exchange does not report them."""
        with suppress(CmdletFailed, Unreadable):
            return dags.copies(self.shell, server=self.member)
        return []

    def find(self, copies: Sequence[Answer]) -> dict[str, Answer]:
        """Return database -> its copy, for the stranded ones among the ``copies``."""
        disconnected = [row for row in copies if row["Status"] in _DISCONNECTED_STATES]
        down_members: set[str] = set()
        if disconnected:
            with suppress(Unreadable):
                nodes = FailoverCluster(self.session).nodes()
                down_members = {short(name) for name, state in nodes.items() if state == DOWN}
        return {row["DatabaseName"]: row for row in disconnected if short(row["ActiveDatabaseCopy"]) in down_members}

    def are_overdue(self) -> bool:
        """Return whether each call has found a stranded database for longer than a restart takes."""
        return bool(self._read_stranded()) and self._stranded_seconds >= _STRANDED_SECONDS

    def find_lasting(self) -> dict[str, Answer]:
        """Return the stranded databases like ``find``, without those that fail over to a third member meanwhile."""
        while (stranded := self._read_stranded()) and self._stranded_seconds < _FAILOVER_SECONDS:
            self.session.clock.sleep(_PAUSE)
        return stranded

    @property
    def _stranded_seconds(self) -> float:
        return 0.0 if self._stranded_since is None else self.session.clock.now() - self._stranded_since

    def _read_stranded(self) -> dict[str, Answer]:
        stranded = self.find(self.read_copies())
        if not stranded:
            self._stranded_since = None
        elif self._stranded_since is None:
            self._stranded_since = self.session.clock.now()
        return stranded

    def make(self, copies: Sequence[Answer]) -> list[StrandedDatabase]:
        """Try once to activate each stranded database among the ``copies``. Return those that are still stranded."""
        stranded = self.find(copies)
        untried = [name for name in stranded if name not in self._tried]
        self._tried.update(untried)
        for name in untried:
            self._activate(stranded[name])

        if any(name in self.refused for name in untried):
            stranded = self._wait_for_own_failovers()
        for name in [name for name in self.refused if name not in stranded]:
            database = self.refused.pop(name)
            active_member = Moves(self.session, self.shell, SWITCHOVER_SECONDS).wait_for_arrival(name)
            if active_member and active_member != database.down_member:
                self.follow_up_tasks.append(describe_own_failover(name, database.down_member, active_member))
        return list(self.refused.values())

    def _activate(self, copy: Answer) -> None:
        name = str(copy["DatabaseName"])
        down_member = short(copy["ActiveDatabaseCopy"])
        self.session.progress(f"activating {name}, because {down_member} is down")
        try:
            self.shell.change("Move-ActiveMailboxDatabase", Identity=name, MoveComment=MOVE_COMMENT)
        except CmdletFailed as error:
            refusal = innermost_reason(error)
            self.refused[name] = StrandedDatabase(name, down_member, self.member, copy["CopyQueueLength"], refusal)

    def _wait_for_own_failovers(self) -> dict[str, Answer]:
        """Give Exchange some time for the databases that it has refused to move. Return those that stay stranded."""
        stranded: dict[str, Answer] = {}

        def have_failed_over() -> bool | None:
            nonlocal stranded
            stranded = self.find(dags.copies(self.shell, server=self.member))
            return None if stranded.keys() & self.refused.keys() else True

        with suppress(WaitTimeout):
            what = f"Exchange's own failover of {', '.join(self.refused)}"
            self.session.wait(have_failed_over, what=what, timeout=_OWN_FAILOVER_SECONDS, interval=_PAUSE)
        return stranded


def stranded_error(databases: Sequence[StrandedDatabase], problems: Sequence[str]) -> CommandFailed:
    """Return the error for databases that stay stranded. ``problems``: theirs, and those of the other copies."""
    names = [database.name for database in databases]
    error = CommandFailed("; ".join(problems), remedy=stranded_remedy(databases), stranded=names)
    if len(problems) == len(databases):
        error.typed_details["only_stranded"] = {database.name: database.down_member for database in databases}
    return error
