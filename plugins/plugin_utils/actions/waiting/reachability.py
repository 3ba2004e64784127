# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting for unreachable hosts, but only for those that a run has changed recently, because they may be starting.

All state comes from the live servers. But an unreachable server cannot tell whether it is restarting or never existed,
and waiting ten minutes for a misspelt name is no use. Therefore the control node saves when it began to change a host,
next to the change record and in Ansible's own folder. The marks are empty files, and decide only how long to wait for
an unreachable host.
"""

import os
import re
import stat
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import cast

from ...hosts.errors import (
    LOGON_REFUSED,
    NO_CONTROLLER,
    NO_LOGON,
    WRONG_SETTINGS,
    HostError,
    NoCredential,
    NotAnswering,
    Unreachable,
    Unreadable,
    WaitTimeout,
)
from ...hosts.session import Session
from ...hosts.timeouts import how_to_raise
from ..folders import own_folder, record_folder

RECENT_SECONDS = 4 * 3600.0
"""Seconds. A setup takes two hours at most, even if its run was killed, and may restart the host at its end."""
_PAUSE = 2.0
_SLOW = 5.0
"""Seconds. A first attempt that took longer before it failed is not repeated."""
_STARTING_HINT = "a server that is still starting also refuses a correct password, so wait a minute in that case"
_FOLDER = "changed-hosts"


def read_when_reachable[T](
    session: Session,
    read: Callable[[], T],
    seconds: float,
    *,
    starting: bool,
    accepted: Callable[[], bool] = lambda: True,
) -> T:
    """Return what ``read`` returns. If the host may be ``starting``, retry for so many seconds.

    A host that is starting first refuses connections, then logons. So a refused logon is only retried if the host was
    seen to be down, or the password is known to be right (``accepted``). Raises Unreachable with the last error. A
    Cluster service that does not respond is always waited for, because its host does respond.
    """
    last_error: list[HostError] = []

    def attempt() -> tuple[T | None, Unreachable | None]:
        try:
            return read() if starting else _read_with_one_retry(session, read), None
        except NotAnswering as error:
            last_error[:] = [error]
            raise
        except Unreachable as error:
            if not starting or error.why == WRONG_SETTINGS or isinstance(error, NoCredential):
                return None, error
            if error.why in NO_LOGON and not last_error and not _is_accepted_soon(session, accepted):
                if error.why == LOGON_REFUSED:
                    error.remedy += f"{'; ' if error.remedy else ''}{_STARTING_HINT}"
                return None, error
            last_error[:] = [error]
            raise

    try:
        answer = session.wait(
            attempt, what="the host to respond", timeout=seconds, tolerate=(NotAnswering, Unreachable)
        )
    except WaitTimeout:
        if last_error:
            last_error[0].message += how_to_raise(seconds)
            raise last_error[0] from None
        raise
    result, problem = answer
    if problem is not None:
        raise problem
    return cast("T", result)


def wait_for_controller(session: Session, error: Exception, address: str, seconds: float) -> bool:
    """Return whether a task has failed for lack of DNS or a KDC, and the host can be reached again after a wait.

    Only a host that a run has changed is waited for. If that wait times out, the run does not wait for this host again.
    """
    if not isinstance(error, Unreachable) or error.why not in NO_CONTROLLER:
        return False
    has_timed_out = f"the wait of {session.host} for DNS or a KDC has timed out"
    if not (session.mutated or was_changed_recently(address)) or session.run_facts.knows(has_timed_out):
        return False

    has_responded = wait_for_response(session, seconds)
    if not has_responded:
        session.run_facts.remember(has_timed_out)
    return has_responded


def wait_for_response(session: Session, seconds: float) -> bool:
    """Return whether the host responds to a new connection within so many seconds."""

    def probe() -> None:
        # Any answer will do.
        with suppress(Unreadable):
            session.boot_time()

    # An open connection would need neither DNS nor a ticket.
    session.reconnect()
    try:
        read_when_reachable(session, probe, seconds, starting=True)
    except Unreachable:
        return False
    return True


def _is_accepted_soon(session: Session, accepted: Callable[[], bool]) -> bool:
    """Return whether the password is accepted now or in a moment, in which the other servers of the run try it."""
    if not accepted():
        session.clock.sleep(_PAUSE)
    return accepted()


def _read_with_one_retry[T](session: Session, read: Callable[[], T]) -> T:
    """Read from a host that nobody has restarted. Retry only once, and only if it refused at once."""
    session.use_short_timeout()
    started = time.monotonic()
    try:
        return read()
    except Unreachable as error:
        if error.why or time.monotonic() - started > _SLOW:
            raise
        session.trace(f"retrying after: {error}")
    session.clock.sleep(_PAUSE)
    session.reconnect()
    return read()


def remember_change(address: str) -> None:
    """Mark a host as about to be changed. If the mark cannot be written, the run continues without it."""
    for folder in _folders():
        mark = folder / file_name_of(address)
        with suppress(OSError):
            was_marked = _is_recent(mark)
            folder.mkdir(parents=True, exist_ok=True)
            if folder.is_symlink():
                # Other users can write next to the change record. Do not delete anything in their folders.
                continue
            handle = os.open(mark, os.O_WRONLY | os.O_CREAT | os.O_NOFOLLOW | os.O_NONBLOCK, 0o666)
            try:
                os.utime(handle)
            finally:
                os.close(handle)
            # Clean up once for each host of a run, and not for each of its steps.
            for file in [] if was_marked else folder.iterdir():
                if _is_mark(file) and not _is_recent(file):
                    file.unlink(missing_ok=True)


def was_changed_recently(address: str) -> bool:
    """Return whether any run on this control node has changed the host recently."""
    return any(_is_recent(folder / file_name_of(address)) for folder in _folders())


def _folders() -> Iterator[Path]:
    """Yield Ansible's own folder and that of the change record. Only the latter outlives a container of AWX."""
    yield own_folder() / _FOLDER
    with suppress(HostError):
        record = record_folder()
        if record.is_dir():
            yield record / _FOLDER


def file_name_of(address: str) -> str:
    """Return the name of a file about a host."""
    return re.sub(r"[^\w.:%-]", "_", address.casefold())


def _is_mark(path: Path) -> bool:
    """Return whether a file is one that ``remember_change`` makes: empty, and named after a host."""
    status = path.lstat()
    return stat.S_ISREG(status.st_mode) and not status.st_size and path.name == file_name_of(path.name)


def _is_recent(path: Path) -> bool:
    try:
        return abs(time.time() - path.stat().st_mtime) < RECENT_SECONDS
    except OSError:
        return False
