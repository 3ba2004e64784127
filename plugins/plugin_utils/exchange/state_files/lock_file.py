# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lock: the file by which one run at a time reserves a server, from whichever control node.

It is created by a rename that fails if the name exists, so only one of several runs gets it. Its times are those of the
server's own clock, so the clocks of control nodes need not agree. While a run waits for something on the server, it
renews the file as a heartbeat. After ``HEARTBEAT_TIMEOUT`` seconds without one, the run counts as dead, or earlier if
its process is known to have ended, or its control node to have restarted.
"""

import re
import time
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, fields, replace
from typing import Any

from ...formats import run_clock
from ...formats.action_results import ErrorDetails
from ...formats.host import OtherRun
from ...hosts.errors import HostError
from ...hosts.session import Session
from ...wording.locks import describe_takeover
from ...wording.servers import Server, same_server
from .json_files import json_lines, parse_object, path_of, write_json

STATE_FILE = "run.json"
HEARTBEAT_TIMEOUT = 1200.0
"""Seconds without a heartbeat after which a run counts as dead."""
HEARTBEAT_INTERVAL = 300.0
"""Seconds between two heartbeats during a wait."""
LONG_WORK_TIMEOUT = 4 * 3600.0
"""Like ``HEARTBEAT_TIMEOUT``, for long work without a heartbeat: while a package is copied, or custom tasks run."""
LONGEST_SILENCE = 86400.0
"""The most that a lock can announce. Only Windows Update needs more than ``LONG_WORK_TIMEOUT``."""
FORGOTTEN_AFTER = 7 * 86400.0
"""Seconds without a heartbeat after which a dead run's lock is deleted, even by a run that does not need the server."""
_ATTEMPTS = 3
_TAKEOVER_PAUSE = 3.0
"""Seconds after which two runs that take over from a dead one check which of them has the lock."""
_DATE_SHOWN_AFTER = 20 * 3600.0
_NOT_IN_RUN_NAMES = re.compile(r"[^A-Za-z0-9-]")
_NOT_IN_HOST_NAMES = re.compile(r"[@~*?!&,{}\[\]]")
"""With these characters, --limit would read a file or select further hosts."""
NO_SERVER = Server("", "")


@dataclass(frozen=True)
class Run:
    """A run, as others see it. The names of the fields are keys of the lock file."""

    run: str = ""
    """Its own name."""
    user: str = ""
    """User who has started it."""
    node: str = ""
    """Control node."""
    job: str = ""
    """Number of its job in AWX."""
    process: str = ""
    """Process, by which its control node can tell whether the run is still alive."""
    template: str = ""
    """Job template of AWX from which the job was launched."""
    machine: str = ""
    """Hash of the control node's identity and the account, which a restart does not change."""
    boot: str = ""
    """Hash of this start of the control node. Locks of 1.4.0 and earlier have neither."""

    @property
    def location(self) -> str:
        """Place where the run works, in words."""
        return f"in AWX job {self.job}" if self.job else f"in a run on {self.node or 'another control node'}"


@dataclass(frozen=True)
class Lock(Run):
    """Contents of the file. All times are those of the server's clock."""

    since: float = 0.0
    """Beginning of the run's work on the server."""
    alive: float = 0.0
    """Last heartbeat."""
    ahead: float = 0.0
    """Seconds by which the server's clock is ahead of the run's."""
    out: str = ""
    """Server that is in maintenance, for which no run has to be alive, or "" if the run itself is at work."""
    computer: str = ""
    """Its computer name, since another inventory may have another name for it. Locks of 1.4.0 and earlier have none."""
    silent: float = 0.0
    """Seconds for which the run may send no heartbeat, or 0 for the usual time."""

    def is_for(self, out: Server) -> bool:
        """Return whether the lock is for the maintenance of this server."""
        return bool(self.out and out.name) and same_server(Server(self.out, self.computer), out)

    def for_maintenance_of(self, out: Server) -> Lock:
        """Return the same lock for the maintenance of this server."""
        return replace(self, out=out.name, computer=out.computer_name or "")

    @classmethod
    def read(cls, state_file: Mapping[str, Any]) -> Lock:
        """Return the contents of a file. Missing values, and those of another type, get their defaults.

        Any administrator of the server can write the file, and an operator copies ``run`` and ``out`` into a command.
        """
        values: dict[str, Any] = {}
        for field in fields(cls):
            value = state_file.get(field.name)
            if isinstance(value, str) and isinstance(field.default, str):
                values[field.name] = "".join(character for character in value if character.isprintable())[:100]
            elif isinstance(value, float) and isinstance(field.default, float) and abs(value) < 1e11:
                values[field.name] = float(value)
        lock = cls(**values)
        return replace(
            lock,
            run=_NOT_IN_RUN_NAMES.sub("-", lock.run),
            out=_NOT_IN_HOST_NAMES.sub("_", lock.out),
            silent=min(max(lock.silent, 0.0), LONGEST_SILENCE),
        )


@dataclass(frozen=True)
class ObservedLock:
    """A lock, and the server's time when it was read. ``ahead``: seconds by which its clock is ahead of ours."""

    lock: Lock
    now: float
    ahead: float

    @property
    def seconds_since_heartbeat(self) -> float:
        """Seconds since the last heartbeat."""
        return max(0.0, self.now - self.lock.alive)

    @property
    def has_timed_out(self) -> bool:
        """True if the run counts as dead."""
        return self.seconds_since_heartbeat > (self.lock.silent or HEARTBEAT_TIMEOUT)

    @property
    def is_abandoned(self) -> bool:
        """True if a run has left the lock long ago. One for a server's maintenance lasts without a run."""
        return not self.lock.out and self.seconds_since_heartbeat > FORGOTTEN_AFTER

    def plain(self) -> OtherRun:
        """Return plain values for the preflight checks and the plan.

        ``run``, ``out``, ``computer``, ``job`` and ``silent`` are the fields of the lock. ``quiet``: seconds since the
        last heartbeat. ``since``: beginning and place of the run. ``words``: a sentence on the lock.
        """
        lock = self.lock
        began = run_clock.at(max(0.0, lock.since - self.ahead))
        time_format = "%d %b %H:%M" if self.now - lock.since > _DATE_SHOWN_AFTER else "%H:%M"
        since = f"{began:{time_format}} {run_clock.zone_name(began)}"
        user = lock.user or "somebody"
        activity = f"has {lock.out} in maintenance mode" if lock.out else "is working there"
        return {
            "run": lock.run,
            "out": lock.out,
            "computer": lock.computer,
            "quiet": self.seconds_since_heartbeat,
            "silent": lock.silent,
            "job": lock.job,
            "user": user,
            "since": f"{lock.location}, since {since}",
            "words": f"{user} {activity} {lock.location}, since {since}",
        }


IsObsolete = Callable[[ObservedLock], bool]
"""Returns whether a lock is obsolete, because its run or its maintenance has ended."""


class LockLost(HostError):
    """Another run has taken over a server that this run had locked. This run must not change anything there."""

    def __init__(self, host: str, current: ObservedLock | None) -> None:
        """Create the error. ``current``: the lock that is there now."""
        who = current.plain()["words"] if current else "that run has since ended"
        super().__init__(
            f"another run took over {host}, because this one sent no heartbeat for too long: {who}",
            remedy="wait until that run has finished",
            **ErrorDetails(taken_over=True),
        )


def _read_file(session: Session) -> Lock | None:
    text = session.read_text(path_of(session, STATE_FILE))
    if text is None:
        return None
    # State files are written atomically, so an invalid one belongs to no living run.
    return Lock.read(parse_object(text) or {})


def read(session: Session) -> ObservedLock | None:
    """Return the lock on the server, or None if there is none."""
    lock = _read_file(session)
    if lock is None:
        return None
    own_time = session.clock.now()
    server_time = session.host_time()
    return ObservedLock(lock, server_time, server_time - own_time)


def acquire(
    session: Session,
    run: Run,
    is_obsolete: IsObsolete,
    out: Server = NO_SERVER,
    silent: float = 0.0,
    *,
    held: bool = False,
) -> ObservedLock | None:
    """Lock the server for ``run``. If another run has a valid lock, return that and change nothing.

    ``out``: the server for whose maintenance the lock lasts without a run. ``silent``: seconds for which the run may
    send no heartbeat. ``held``: the run has locked the server before. Raises LockLost if that lock is gone.
    """
    current = read(session)
    if held and (current is None or current.lock.run != run.run):
        raise LockLost(session.host, current)

    for unused in range(_ATTEMPTS):
        if current is not None and current.lock.run == run.run:
            renewed = replace(current.lock, alive=current.now, silent=silent)
            write_json(session, STATE_FILE, asdict(renewed.for_maintenance_of(out)))
            return None
        if current is not None and not is_obsolete(current):
            return current

        if current is not None:
            obsolete = current.plain()
            session.progress(describe_takeover("this server", obsolete["user"], obsolete["since"]))
            session.delete(path_of(session, STATE_FILE))

        if _write_new(session, run, out, silent):
            if current is None:
                return None
            session.clock.sleep(_TAKEOVER_PAUSE)
        current = read(session)

    return current if current is not None and current.lock.run != run.run else None


def _write_new(session: Session, run: Run, out: Server, silent: float) -> bool:
    own_time = session.clock.now()
    server_time = session.host_time()
    lock = Lock(
        **asdict(run), since=server_time, alive=server_time, ahead=server_time - own_time, silent=silent
    ).for_maintenance_of(out)
    path = path_of(session, STATE_FILE)
    session.make_dir(path.rpartition("\\")[0])
    return session.write_new(path, json_lines(asdict(lock)))


def update_heartbeat(session: Session, run: str, silent: float | None = None) -> float:
    """Update the heartbeat of ``run``. Return the previous ``silent``. Raises LockLost.

    ``silent``: seconds for which the run may send no further heartbeat; None leaves that unchanged.
    """
    lock = _read_file(session)
    if lock is None or lock.run != run:
        raise LockLost(session.host, read(session))
    now = session.clock.now() + lock.ahead
    silence = lock.silent if silent is None else silent
    write_json(session, STATE_FILE, asdict(replace(lock, alive=now, silent=silence)))
    return lock.silent


def lock_key(session: Session) -> str:
    """Return the key under which the control node remembers that this run has locked the server."""
    return f"{session.host} {STATE_FILE}"


def _uptime() -> float:
    """Return the seconds since the control node was started, including those during which it was suspended."""
    return time.clock_gettime(getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC))


class Heartbeat:
    """Sends a heartbeat every ``HEARTBEAT_INTERVAL`` seconds while the run waits. Its own errors are only logged.

    Raises LockLost if another run has taken over the server.
    """

    def __init__(self, session: Session, run: str) -> None:
        """Start with the current time, because the first calls of the task have sent a heartbeat."""
        self._session = session
        self._run = run
        self._sent_at = session.clock.now()
        self._sent_at_uptime = _uptime()
        self._previous_silence = 0.0

    def __call__(self, *, lasts: bool | None = None, seconds: float = 0.0) -> None:
        """Send a heartbeat if one is due. Called at each check during a wait.

        ``lasts``: True before long work without checks, and False after it. ``seconds``: the timeout of that work,
        which the lock has to outlast.
        """
        session = self._session
        now = self._session.clock.now()
        uptime = _uptime()
        # The clock stands still while a laptop sleeps.
        if max(now - self._sent_at, uptime - self._sent_at_uptime) < HEARTBEAT_INTERVAL and lasts is None:
            return

        self._sent_at = now
        self._sent_at_uptime = uptime
        had_mutated = session.mutated

        # The custom tasks for which the run may be silent can include tasks of this collection.
        silent = None
        if lasts is not None:
            silent = max(LONG_WORK_TIMEOUT, seconds + HEARTBEAT_TIMEOUT) if lasts else self._previous_silence
        try:
            previous_silence = update_heartbeat(session, self._run, silent)
            if lasts:
                self._previous_silence = previous_silence
        except LockLost:
            raise
        except HostError as error:
            session.trace(f"the heartbeat failed: {error}")

        # A heartbeat does not count as a change by the task.
        session.mutated = had_mutated


def release(session: Session, run: str, out: Server = NO_SERVER) -> bool:
    """Remove the file if it belongs to ``run``, or to the maintenance of the server ``out``."""
    lock = _read_file(session)
    if lock is None or not (lock.run == run or lock.is_for(out)):
        return False
    session.delete(path_of(session, STATE_FILE))
    return True
