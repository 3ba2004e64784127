# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restarts that Windows makes by itself after a restart by the run, for instance to finish an update.

They can happen at any time until the end of the run, and make the running task fail. Then the run waits for the host
and repeats the task. Each task reads the state before it acts, so only what the restart has undone is done again.

Therefore the control node saves each start of Windows since a run has restarted the host, one line for each. If no run
has restarted a host recently, losing it is a failure like any other.
"""

import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ...files import limits
from ...files.atomic_files import write
from ...formats.windows_start import WindowsStart
from ...hosts.boot_times import boot_epoch, has_boot_time_changed
from ...hosts.errors import HostError, Unreachable, Unreadable, WaitTimeout
from ...hosts.own_events import own_events
from ...hosts.restart import NODE_LOST_SECONDS, RESTART_SECONDS, SETTLE_SECONDS, SHUTDOWN_SECONDS, settle
from ...hosts.session import Session
from ...hosts.timeouts import at_least
from ...rolling.data_format import Step, Turn, handles_group_of_55
from ...run.pool_return import POOL_ROLES
from ..folders import own_folder
from .reachability import file_name_of, read_when_reachable

MAX_RESTARTS = 5
"""Maximum of restarts to wait for. If Windows restarts more often, something is wrong."""
_RESTART_PERIOD_SECONDS = 7200.0
"""Seconds after a start in which Windows may restart again."""
_SHUTDOWN_SOURCE = "User32"
_SHUTDOWN_EVENT = 1074
"""Event of a shutdown that a program has requested. It is logged before anything is stopped [V, its message]."""
_PAUSE = 10.0


def remember_restart(address: str, boot_time: str) -> None:
    """Save when Windows started after a restart by the run. If that cannot be written, the run continues without it."""
    _write_boot_times(address, [boot_time])


def forget_restart(address: str) -> None:
    """Remove the file, so that no task waits for this host again."""
    with suppress(OSError):
        _path(address).unlink(missing_ok=True)


def has_restarted(address: str, boot_time: str) -> bool:
    """Return whether Windows has restarted by itself since a run restarted the host. ``boot_time``: the current one."""
    boot_times = _read_boot_times(address)
    return bool(boot_times) and (len(boot_times) > 1 or has_boot_time_changed(boot_times[0], boot_time))


def last_start(address: str) -> dict[str, str]:
    """Return ``boot_time`` for the result of a task that has waited for a restart. This asks no host."""
    boot_times = _read_boot_times(address)
    return {"boot_time": boot_times[-1]} if boot_times else {}


def may_restart_again() -> bool:
    """Return whether a run has restarted any host recently, which may then restart again."""
    with suppress(OSError):
        return any(time.time() - file.stat().st_mtime < _RESTART_PERIOD_SECONDS for file in _folder().iterdir())
    return False


def seconds_to_come_back(step: Step, turn: Turn | None, set_failure: str, reach_seconds_left: float) -> float:
    """Return for how long a failed task waits for a host that the run has restarted. ``turn``: that of the host.

    The wait is short only if it keeps another server from serving. Elsewhere, it would only stop slow servers.
    """
    if _keeps_mail_offline(step) or _keeps_pool_waiting(turn, set_failure):
        return at_least(reach_seconds_left, NODE_LOST_SECONDS)
    return RESTART_SECONDS


def wait_after_restart(session: Session, address: str, seconds: float = RESTART_SECONDS) -> bool:
    """Return whether Windows has restarted by itself since its last known start, or is about to. Wait until it is back.

    Raises Unreachable if the host does not come back in so many seconds, and WaitTimeout if it restarts too often.
    """
    boot_times = _read_boot_times(address)
    if not boot_times:
        return False

    started = session.clock.now()
    while True:
        try:
            boot_time = read_when_reachable(session, lambda: _boot_time(session), seconds, starting=True)
        except Unreachable:
            # Do not wait for the host a second time.
            forget_restart(address)
            raise
        if has_boot_time_changed(boot_times[-1], boot_time):
            break
        if session.clock.now() - started > SHUTDOWN_SECONDS or not _shutdown_pending(session, boot_time):
            return False
        session.clock.sleep(_PAUSE)

    if len(boot_times) > MAX_RESTARTS:
        forget_restart(address)
        raise WaitTimeout(
            f"Windows has restarted on its own {len(boot_times)} times since the run restarted it",
            remedy=f"check which program requests it: event {_SHUTDOWN_EVENT} from {_SHUTDOWN_SOURCE} "
            "in the System log",
        )

    _write_boot_times(address, [*boot_times, boot_time])
    session.progress("Windows has restarted again on its own; repeating the affected steps")
    with suppress(WaitTimeout):
        settle(session, SETTLE_SECONDS)
    return True


def starts_in(result: Mapping[str, Any]) -> Iterator[tuple[WindowsStart, bool]]:
    """Yield each start of Windows that the result of a task has, and whether the task caused it."""
    for key in ("exchange", "", "before", "after"):
        part = result.get(key) if key else result
        if isinstance(part, Mapping) and part.get("boot_time"):
            with suppress(Unreadable, ValueError):
                uptime = part.get("uptime")
                start = WindowsStart(boot_epoch(str(part["boot_time"])), uptime if isinstance(uptime, int) else None)
                yield start, key == "after"


def _keeps_mail_offline(step: Step) -> bool:
    """Return whether a virtual server is offline in a step, and the rescue can bring it online on its previous node."""
    if step["step"] == "move_group":
        # A move that empties a node takes an online group.
        return step["phase"] == "bring_over" or handles_group_of_55(step)
    return step["step"] in ("take_offline", "upgrade_virtual_server")


def _keeps_pool_waiting(turn: Turn | None, set_failure: str) -> bool:
    """Return whether other front-ends have left their pool with this one, and may return without it."""
    if turn is None or turn["role"] not in POOL_ROLES:
        return False
    return set_failure == "serve_with_updated" and len(turn["mates"]) > 1


def _boot_time(session: Session) -> str:
    try:
        return session.boot_time()
    except Unreadable as error:
        # The service that returns it starts later than the logon.
        raise Unreachable(error.message, remedy=error.remedy) from error


def _shutdown_pending(session: Session, boot_time: str) -> bool:
    """Return whether a program has requested a shutdown since Windows started."""
    try:
        since = boot_epoch(boot_time)
        requests = session.events("System", source=_SHUTDOWN_SOURCE, ids=[_SHUTDOWN_EVENT], since=since)
        return bool(own_events(session, requests))
    except Unreachable:
        return True
    except HostError:
        return False


def _folder() -> Path:
    return own_folder() / "restarted-hosts"


def _path(address: str) -> Path:
    return _folder() / file_name_of(address)


def _read_boot_times(address: str) -> list[str]:
    path = _path(address)
    with suppress(OSError, UnicodeDecodeError, Unreadable):
        if abs(time.time() - path.stat().st_mtime) < _RESTART_PERIOD_SECONDS:
            boot_times = limits.read(path).decode().split()
            return [boot_time for boot_time in boot_times if boot_epoch(boot_time)]
    return []


def _write_boot_times(address: str, starts: list[str]) -> None:
    path = _path(address)
    with suppress(OSError):
        path.parent.mkdir(parents=True, exist_ok=True)
        write(path, "\n".join([*starts, ""]))
