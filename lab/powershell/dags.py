# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A database availability group: which copy becomes active, and the steps of a move.

Choice of the copy: the vendor's pages "Active Manager" and "Switchovers and failovers" [V]. Texts of errors: quoted in
public reports [V where they are whole]. Duration of a move: some seconds to half a minute [R].
"""

import math
from collections.abc import Callable, Collection, Generator, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Protocol

from .copies import ACTIVATED, REPLICATION, STORE, WRITTEN, Copy, Database, index, is_indexed, status
from .error_records import Problem
lazy from .organization import Organization, Server

#: Queue lengths from which on Active Manager prefers other copies [V].
MOST_TO_COPY = 10
MOST_TO_REPLAY = 50
#: Logs that may be missing after a server has failed, by the value of -MountDialOverride. "None" is the server's own
#: setting, by default GoodAvailability, which a failover uses, too [V, the reference of Move-ActiveMailboxDatabase].
MOST_LOST = {"None": 6, "Lossless": 0, "GoodAvailability": 6, "BestAvailability": 12, "BestEffort": math.inf}
#: Seconds to dismount and to mount a database in a move, besides the replay of the remaining logs.
DISMOUNTS = 5.0
MOUNTS = 7.0
#: Seconds until the other members notice that a member has failed.
NOTICED = 10.0
HOURLY = 3600.0
#: Moves of a database within an hour after which the next one is refused [V, an error of Exchange 2019 in Microsoft
#: Q&A 1146818]. Exchange 2013 has no switch to skip that check, so it lacks the check, too [I].
MOST_MOVES = 3
SAME_SITE = "IntrasiteOnly"
BLOCKED = "Blocked"

Course = Generator[float, None, str]
"""Work that takes time.

It yields the seconds until its next step, and returns the server on which the database is active.
"""


class Cluster(Protocol):
    """The Windows failover cluster below an availability group, as far as the group needs it."""

    @property
    def core_owner(self) -> str:
        """Owner of the core cluster group, which is the primary active manager, or an empty text if there is none."""

    def state(self, member: str) -> str:
        """Return ``up``, ``paused``, ``down`` or ``joining``."""

    def has_quorum(self) -> bool:
        """Return whether the cluster has quorum, without which no database can be mounted."""


class Plain:
    """A stand-in for a failover cluster: all members vote, and the first one that is up manages the group."""

    def __init__(self, dag: Dag) -> None:
        self._dag = dag

    @property
    def core_owner(self) -> str:
        """The first member that is up."""
        return next((name for name in self._dag.members if self.state(name) == "up"), "")

    def state(self, member: str) -> str:
        """Return ``up`` if the member's replication service runs, otherwise ``down``."""
        return "up" if self._dag.server(member).runs(REPLICATION) else "down"

    def has_quorum(self) -> bool:
        """Return whether more than half of the members are up, or half of them if there is a witness."""
        there = sum(self.state(name) == "up" for name in self._dag.members)
        return 2 * there + int(self._dag.witness is not None) > len(self._dag.members)


@dataclass
class Dag:
    """A group of servers that hold copies of each other's databases."""

    name: str
    organization: Organization
    members: list[str]
    """Names of servers of ``organization``."""
    witness: str | None = None
    moves_home_every: float | None = HOURLY
    """Seconds between two rounds in which databases move to their preferred copy, or None for never."""
    read_at_start: dict[str, float | None] | None = None
    """Member -> ``moves_home_every`` at the start of its Replication service, or None if a change counts at once.

    Which of the two Exchange does is unsure [U]: collaborationpro.com restarts the service after a change, and
    Microsoft's pages do not say.
    """
    index_seconds: float = 0.0
    """Seconds from the start of a server with Exchange 2013 or 2016 until its content indexes are complete [R]."""
    retry_seconds: float = 30.0
    """Seconds from the end of a member's block until a refused failover is tried again [U]."""
    loses_open_log: bool = False
    """True if a member that dies takes a log with it that no copy queue counts, so that no move from it is lossless.

    No source decides that [U]: the reference of Move-ActiveMailboxDatabase asks for all logs, and Microsoft's
    "Datacenter switchovers" uses the plain cmdlet after the loss of a site.
    """
    validations: int = 0
    """How often Set-DatabaseAvailabilityGroup has validated the quorum model and checked the witness [V]."""
    cluster: Cluster = field(init=False)
    trouble: Callable[[str], str] = lambda database: ""
    """Callback before each move. It returns what goes wrong: ``fail``, ``suppressed`` or nothing."""
    on_unblock: Callable[[], object] = lambda: None
    """Callback after the activation policy of a member has ceased to be ``Blocked``."""
    tell: Callable[[str, Database, str], object] = lambda kind, database, cause: None
    """Callback for ``database_away``, ``database_moved`` and ``database_back``.

    Its last argument is the cause: command, failover or home.
    """

    def __post_init__(self) -> None:
        """Use a stand-in until the caller sets a cluster."""
        self.cluster = Plain(self)

    def interval_of(self, member: str) -> float | None:
        """Return the seconds between two rounds of moves home while a member is the primary active manager."""
        return self.moves_home_every if self.read_at_start is None else self.read_at_start.get(member)

    @property
    def databases(self) -> list[Database]:
        """Databases of the members, including those without copies."""
        return [database for database in self.organization.databases if database.group == self.name]

    def server(self, name: str) -> Server:
        """Return a member by its name. Raises KeyError if there is none."""
        found = self.organization.find(name)
        if found is None:
            raise KeyError(name)
        return found

    def locates_databases(self) -> bool:
        """Return whether clients find their databases: before Exchange 2013 CU7, not if all members are blocked [V]."""
        servers = map(self.server, self.members)
        return any(each.activation_policy != BLOCKED or each.version >= (15, 0, 1044, 0) for each in servers)

    def active_on(self, member: str) -> list[Database]:
        """Return the databases that are active on a member."""
        return [database for database in self.databases if database.server.lower() == member.lower()]

    def pass_time(self, seconds: float) -> None:
        """Advance the databases and the queues of their copies by some seconds."""
        for database in self.databases:
            written = bool(database.mounted)
            source = self.server(database.server)
            database.logs += WRITTEN * seconds if written else 0.0
            for copy in database.copies:
                copy.indexing = max(0.0, copy.indexing - seconds)
                if copy.server == database.server:
                    continue
                there = self.server(copy.server)
                fetches = copy.lasting == "Healthy" and there.runs(REPLICATION) and source.runs(REPLICATION)
                copy.pass_time(seconds, written=written, fetches=fetches, replays=there.runs(STORE))

    # -- which copy may become active

    def objection(self, database: Database, copy: Copy, *, named: bool, skip: Collection[str] = ()) -> str:
        """Return why a copy cannot become active, or an empty text if it can.

        ``named``: the target server was given, which lifts the checks that only prevent an automatic choice [V].
        ``skip``: parameters of Move-ActiveMailboxDatabase that leave out a check, and the value of its
        -MountDialOverride.
        """
        server = self.server(copy.server)
        state = status(database, copy, self.organization.find)
        full = f"{database.name}' on server '{server.name.upper()}"
        if state == "ServiceDown":
            return (
                f"The Microsoft Exchange Replication service may not be running on server"
                f" {self.organization.fqdn(server)}. Specific RPC error message: Error 0x6ba (The RPC server is"
                " unavailable) from cli_RpcsGetCopyStatusWithHealthState"
            )

        everything = "SkipAllChecks" in skip
        if state not in ACTIVATED and not (state == "Failed" and (everything or "SkipHealthChecks" in skip)):
            return f"Database copy '{full}' is in the following state: '{state}'."
        if server.max_active is not None and len(self.active_on(server.name)) >= server.max_active:
            return f"Server '{server.name.upper()}' has reached its maximum of {server.max_active} active databases."

        most = server.max_preferred
        ignored = everything or "SkipMaximumActiveDatabasesChecks" in skip
        if most is not None and not ignored and len(self.active_on(server.name)) >= most:
            return f"Server '{server.name.upper()}' has reached its preferred maximum of {most} active databases."

        lag = everything or "SkipLagChecks" in skip
        if named and not lag and (copy.copy_queue >= MOST_TO_COPY or copy.replay_queue >= MOST_TO_REPLAY):
            return (
                f"Database copy '{full}' has a copy queue length of {int(copy.copy_queue)} logs and a replay queue"
                f" length of {int(copy.replay_queue)} logs, which is outside the configured criteria."
            )
        if named and not is_indexed(copy, server) and not everything and "SkipClientExperienceChecks" not in skip:
            # [V, the check; a public report, its text]
            found = index(copy, server)
            return f"Database copy '{full}' has content index catalog files in the following state: '{found}'."

        dial = next((name for name in MOST_LOST if name in skip), "None")
        lacking = int(copy.copy_queue) + int(self.loses_open_log)
        if not self.server(database.server).runs(REPLICATION) and lacking > MOST_LOST[dial]:
            return f"Database copy '{full}' lacks {lacking} logs that cannot be copied."
        others = [each for each in database.copies if each is not copy and self.serves(database, each)]
        if server.move_now and others:
            return f"Activation is disabled on server '{server.name.upper()}' while another healthy copy exists."
        return "" if named else self._obstacle(database, copy, server)

    def serves(self, database: Database, copy: Copy) -> bool:
        """Return whether a copy is active or could be activated."""
        return status(database, copy, self.organization.find) in (*ACTIVATED, "Mounted")

    def _obstacle(self, database: Database, copy: Copy, server: Server) -> str:
        """Return why a copy is not chosen automatically, or an empty text. It can still be the given target."""
        if copy.activation_suspended:
            return f"Database copy '{database.name}' on server '{server.name.upper()}' is suspended for activation."
        policy = server.activation_policy
        site = self.server(database.server).site
        if server.name in database.failed:
            return f"Database '{database.name}' could not be mounted on server '{server.name.upper()}'."
        if policy == BLOCKED or (policy == SAME_SITE and server.site != site):
            return f"The auto activation policy of server '{server.name.upper()}' is '{policy}'."
        if server.state("HighAvailability") != "Active" or self.cluster.state(server.name) != "up":
            return f"Server '{server.name.upper()}' is in maintenance."
        return ""

    def choice(self, database: Database, skip: Collection[str] = ()) -> Copy:
        """Return the copy that Active Manager chooses if no target is given. Raises Problem if there is none.

        Short queues count first, then a complete index, then the order of preference, because no data may be lost [V].
        """
        objections = []
        fit = []
        for copy in database.copies:
            if copy.server != database.server:
                reason = self.objection(database, copy, named=False, skip=skip)
                if reason:
                    objections.append(f"{copy.server.upper()}:\n{reason}")
                else:
                    fit.append(copy)
        if not fit:
            reasons = "\n\n".join(objections) or "There is only one copy of this mailbox database."
            raise self.failure(
                database,
                "An error occurred while trying to select a database copy for possible activation. Error: The database"
                f" '{database.name}' was not mounted because errors occurred either while validating database copies"
                " for possible activation, or while attempting to activate another copy. Detailed"
                f" error(s):\n{reasons}",
            )

        def rank(copy: Copy) -> tuple[bool, bool, bool, int]:
            late = copy.replay_queue >= MOST_TO_REPLAY, copy.copy_queue >= MOST_TO_COPY
            return *late, not is_indexed(copy, self.server(copy.server)), copy.preference

        return min(fit, key=rank)

    def failure(self, database: Database, reason: str, kind: str = "AmDbActionWrapperException") -> Problem:
        """Return an error of Active Manager."""
        where = self.organization.fqdn(self.server(database.server))
        text = (
            "An Active Manager operation failed. Error: The database action failed. Error:"
            f" {reason} [Database: {database.name}, Server: {where}]"
        )
        return Problem(kind, text, 7)

    # -- moves

    def moving(
        self, database: Database, target: str = "", skip: Collection[str] = (), cause: str = "command"
    ) -> Course:
        """Make another copy active. If that raises Problem, the database stays as it is."""
        if not self.cluster.has_quorum() or not self.cluster.core_owner:
            raise Problem(
                "InvalidOperationException",
                "To perform this operation, the server must be a member of a database availability group, and the"
                " database availability group must have quorum.",
                7,
            )
        if database.moving:
            raise self.failure(database, "Another operation on this database is in progress.")

        copy = self._copy_on(database, target, skip) if target else self.choice(database, skip)
        self._end_seeding(database, skip)
        befalls = self.trouble(database.name)
        is_over_limit = cause == "command" and self._has_moved_too_often(database)
        skips_limit = "SkipMoveSuppressionChecks" in skip or "SkipAllChecks" in skip
        database.is_suppressed = is_over_limit and not skips_limit
        if (is_over_limit or befalls == "suppressed") and not skips_limit:
            raise self.failure(
                database,
                f"The move of database '{database.name}' was suppressed because it has been moved too often recently.",
                "AmDbMoveMoveSuppressedException" if is_over_limit else "AmDbMoveMoveSuppressedBlackoutException",
            )

        if befalls == "fail":
            raise self._not_mounted(database, copy)
        source = database.server
        yield from self._carry(database, copy, cause)
        while database.server in database.failed:
            following = self._following(database, source, named=bool(target), skip=skip)
            if following is None:
                break
            yield from self._carry(database, following, cause)

        if copy.server in database.failed and (target or database.server in {source, *database.failed}):
            raise self._not_mounted(database, copy)
        if cause != "failover":
            database.moved_at.append(self.organization.now)
        return database.server

    def _has_moved_too_often(self, database: Database) -> bool:
        if self.server(database.server).version < (15, 1, 0, 0):
            return False
        ages = [(self.organization.now - moment).total_seconds() for moment in database.moved_at]
        return sum(age < HOURLY for age in ages) >= MOST_MOVES

    def _end_seeding(self, database: Database, skip: Collection[str]) -> None:
        """Refuse to move a source of seeding, or cancel the seeding if that check is skipped [V; text and state: I]."""
        seeded = [copy for copy in database.copies if copy.lasting == "Seeding"] if database.mounted else []
        if seeded and not {"SkipActiveCopyChecks", "SkipAllChecks"} & set(skip):
            raise self.failure(database, f"The active copy of database '{database.name}' is a seeding source.")
        for copy in seeded:
            copy.lasting = "FailedAndSuspended"

    def _not_mounted(self, database: Database, copy: Copy) -> Problem:
        return self.failure(
            database,
            "An error occurred while trying to validate the specified database copy for possible activation."
            f" Error: Database copy '{database.name}' on server '{copy.server.upper()}' could not be mounted.",
        )

    def _following(self, database: Database, source: str, *, named: bool, skip: Collection[str]) -> Copy | None:
        """Return the copy to try after a failed mount: another one [V], or the one that was active before [I]."""
        if not named:
            with suppress(Problem):
                return self.choice(database, skip)
        return database.copy_on(source) if source not in database.failed and self.holds(self.server(source)) else None

    def _copy_on(self, database: Database, target: str, skip: Collection[str]) -> Copy:
        copy = database.copy_on(target)
        if copy is None:
            raise self.failure(database, f"There is no copy of database '{database.name}' on server '{target}'.")
        if copy.server == database.server and database.mounted:
            raise self.failure(database, f"Database '{database.name}' is already active on server '{target.upper()}'.")
        if reason := self.objection(database, copy, named=True, skip=skip):
            text = "An error occurred while trying to validate the specified database copy for possible activation."
            raise self.failure(database, f"{text} Error: {reason}")
        return copy

    def _carry(self, database: Database, copy: Copy, cause: str) -> Generator[float]:
        """Dismount a database, replay the remaining logs, and mount it. Its users have no access meanwhile."""
        before = database.server
        database.moving = "Dismounting"
        database.failed.discard(copy.server)
        try:
            if database.mounted:
                database.mounted = False
                self.tell("database_away", database, cause)
                yield DISMOUNTS

            yield copy.last_logs()
            copy.copy_queue = copy.replay_queue = 0.0
            database.server = copy.server
            database.moving = "Mounting"
            left = database.copy_on(before)
            if left is not None:
                left.copy_queue = left.replay_queue = 0.0

            self.tell("database_moved", database, cause)
            yield MOUNTS
        finally:
            database.moving = ""

        self.mount(database, cause)

    def leaving(self, member: str, cause: str = "command") -> Iterator[float]:
        """Move all databases that can be moved away from a member, one after another."""
        for database in self.active_on(member):
            with suppress(Problem):
                yield from self.moving(database, cause=cause)

    def going_home(self) -> Iterator[float]:
        """Move databases to their preferred copy, where that can be activated."""
        for database in list(self.away_from_home()):
            home = database.home
            if (
                database.mounted
                and home.replay_queue < MOST_TO_REPLAY
                and not self.objection(database, home, named=False)
            ):
                with suppress(Problem):
                    yield from self.moving(database, home.server, cause="home")

    def mount(self, database: Database, cause: str) -> None:
        """Mount a database on the server where it is active, if possible."""
        server = self.server(database.server)
        barred = database.mounted or database.dismounted or server.name in database.failed
        if not barred and server.runs(REPLICATION) and self.holds(server) and self.organization.mount(database):
            self.tell("database_back", database, cause)

    def holds(self, server: Server) -> bool:
        """Return whether a member can mount databases: its store runs, and it belongs to the cluster's majority."""
        return server.runs(STORE) and self.cluster.has_quorum() and self.cluster.state(server.name) in ("up", "paused")

    def dismount(self, database: Database, cause: str) -> None:
        """Mark a database as dismounted because its server or store has stopped."""
        if database.mounted:
            database.mounted = False
            self.tell("database_away", database, cause)

    def away_from_home(self) -> Iterator[Database]:
        """Return the databases that are not active on their preferred server."""
        return (each for each in self.databases if each.home.server != each.server)
