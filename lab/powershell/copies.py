# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases and their copies: the state of each copy, and the length of its queues.

Names and meaning of the states: the vendor's page "Monitor database availability groups" [V]. Rates at which logs are
written, copied and replayed: [R], chosen so that a copy needs some minutes to catch up after half an hour.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime

lazy from .organization import Server

HEALTHY = "Healthy"
CRAWLING = "Crawling"
#: States in which a copy may be activated [V].
ACTIVATED = (HEALTHY, "DisconnectedAndHealthy", "DisconnectedAndResynchronizing", "SeedingSource")
REPLICATION = "MSExchangeRepl"
STORE = "MSExchangeIS"
#: Logs per second: written by a database in use, fetched by a copy, replayed there.
WRITTEN = 1.0
FETCHED = 40.0
REPLAYED = 10.0
#: Seconds for which the replication service inspects a copy after its start [V: about 15].
LOOKED_OVER = 15.0
#: Logs that passive copies lack during a burst, and seconds from one burst to the next [R].
BURST = 14
BURST_EVERY = 60.0
#: Number of the newest log at the start; an arbitrary value.
FIRST_LOG = 2_527_253


@dataclass
class Copy:
    """A copy of a database on a server."""

    server: str
    preference: int = 1
    lasting: str = HEALTHY
    activation_suspended: bool = False
    comment: str = ""
    lag: float = 0.0
    """Seconds by which the replay of logs is delayed on purpose."""
    copy_queue: float = 0.0
    replay_queue: float = 0.0
    looked_over: float = 0.0
    """Seconds until the replication service has inspected the copy."""
    indexing: float = 0.0
    """Seconds until the content index is complete again."""
    broken_index: str = ""
    """``Failed`` or ``FailedAndSuspended`` if the content index is broken, until an administrator reseeds it."""

    def pass_time(self, seconds: float, *, written: bool, fetches: bool, replays: bool) -> None:
        """Advance the queues by some seconds, in which logs are written, fetched and replayed."""
        began = min(seconds, self.looked_over)
        self.looked_over -= began
        self.copy_queue += WRITTEN * seconds if written else 0.0
        if not fetches:
            return
        moved = min(self.copy_queue, FETCHED * (seconds - began))
        self.copy_queue -= moved
        self.replay_queue += moved
        if replays:
            kept = WRITTEN * self.lag
            self.replay_queue = max(min(kept, self.replay_queue), self.replay_queue - REPLAYED * (seconds - began))

    def suspend(self, comment: str, *, activation_only: bool = False) -> None:
        """Suspend activation and, unless ``activation_only`` is set, replication.

        This is what Suspend-MailboxDatabaseCopy does.
        """
        self.comment = comment
        self.activation_suspended = True
        if not activation_only:
            self.lasting = "FailedAndSuspended" if self.lasting.startswith("Failed") else "Suspended"

    def behind(self) -> float:
        """Return the seconds until the copy has caught up, apart from its replay lag."""
        rest = max(0.0, self.copy_queue + self.replay_queue - WRITTEN * self.lag)
        return max(self.indexing, self.looked_over + rest / (REPLAYED - WRITTEN))

    def last_logs(self) -> float:
        """Return the seconds that it takes to replay all logs before a mount, including those of a replay lag."""
        return (self.copy_queue + self.replay_queue) / REPLAYED


@dataclass
class Database:
    """A mailbox database."""

    name: str
    server: str
    """Server with the active copy."""
    mounted: bool | None = True
    """None if the store does not respond."""
    size: int = 54_895_443_968
    last_full_backup: datetime | None = None
    last_incremental_backup: datetime | None = None
    backing_up: bool = False
    group: str = ""
    copies: list[Copy] = field(default_factory=list)
    moving: str = ""
    """``Dismounting`` or ``Mounting`` during a switchover or failover."""
    logs: float = FIRST_LOG
    recovery: bool = False
    """True for a recovery database, restored from a backup for an administrator: no copies, no backup, no users [V]."""
    dismounted: bool = False
    """True if an administrator has dismounted the database. Exchange does not mount it by itself."""
    failed: set[str] = field(default_factory=set)
    """Servers on which the last attempt to mount the database failed."""
    burst_seconds: float = 0.0
    """Seconds of each minute in which logs are written faster than they are copied, as during mailbox moves."""
    moved_at: list[datetime] = field(default_factory=list)
    """Times of its successful switchovers. Whether Exchange also counts failed ones, or failovers, is unknown."""
    is_suppressed: bool = False
    """True if the last request to move it was refused, because it has moved too often."""

    def __post_init__(self) -> None:
        """Treat a database without copies as its own only copy."""
        if not self.copies:
            self.copies = [Copy(self.server)]

    def copy_on(self, server: str) -> Copy | None:
        """Return the copy on a server, or None if there is none."""
        return next((copy for copy in self.copies if copy.server.lower() == server.lower()), None)

    def copy_queue(self, copy: Copy, now: datetime) -> int:
        """Return the logs that a copy still has to fetch at a moment."""
        bursts = now.timestamp() % BURST_EVERY < self.burst_seconds
        return 0 if copy.server == self.server else int(copy.copy_queue) + BURST * bursts

    @property
    def serves(self) -> bool:
        """True if users have mailboxes in the database, even while its server is down."""
        return not self.recovery and not self.dismounted

    @property
    def home(self) -> Copy:
        """The preferred copy."""
        return min(self.copies, key=lambda copy: copy.preference)


def index(copy: Copy, server: Server) -> str:
    """Return the state of a copy's content index, which is part of the database since Exchange 2019 [V]."""
    if server.version >= (15, 2, 0, 0):
        return "NotApplicable"
    return copy.broken_index or (CRAWLING if copy.indexing else HEALTHY)


def is_indexed(copy: Copy, server: Server) -> bool:
    """Return whether a copy's content index is healthy, or part of the database."""
    return index(copy, server) in (HEALTHY, "NotApplicable")


def status(database: Database, copy: Copy, find: Callable[[str], Server | None]) -> str:
    """Return the state of a copy as Get-MailboxDatabaseCopyStatus shows it."""
    server = find(copy.server)
    source = find(database.server)
    if server is None or not server.runs(REPLICATION):
        return "ServiceDown"
    if copy.server == database.server:
        return database.moving or ("Mounted" if database.mounted else "Dismounted")
    if copy.lasting != HEALTHY:
        return copy.lasting
    if copy.looked_over or not server.runs(STORE):
        return "Initializing"
    connected = source is not None and source.runs(REPLICATION)
    return HEALTHY if connected else "DisconnectedAndHealthy"
