# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether the playbook is busy, from the tasks that Ansible reports (`callback/lab_attendance.py`).

The lab sees a task's requests to a server, and whether the task waits or polls. It cannot see that a task is between
two requests, or that the main process is about to start the next one. At speed 0, time that others wait for must not
pass then.

The reports are in a file next to the inventory. So a report can be read as soon as the main process continues, needs no
reply, and also exists for a playbook that an operator starts against a listening lab.
"""

import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from ..world import World

ATTENDANCE = "attendance.log"
#: After its last report, the main process counts as busy for this multiple of the usual time between the end of a task
#: and the start of the next one, which shows how busy the machine is. Minimum and maximum are in real seconds.
_PATIENCE = 4.0
_SHORTEST = 0.05
_LONGEST = 3.0
#: Real seconds without a report or call after which tasks no longer count as busy: they wait for something else, or
#: were killed. Less than the 30 s after which the client of a waiting call times out.
_SILENCE = 20.0
#: Real seconds without a report or call before each look at the system's file locks, which are slow to read.
_LULL = 0.25


def _count_blocked_children(parent: str) -> int:
    """Return how many children of a process wait for a file lock. /proc/locks marks them with an arrow."""
    count = 0
    # Without an answer they count as busy.
    with suppress(OSError):
        for line in Path("/proc/locks").read_bytes().splitlines():
            if waiter := line.partition(b"->")[2].split():
                count += f"\nPPid:\t{parent}\n".encode() in Path(f"/proc/{int(waiter[3])}/status").read_bytes()
    return count


class RunningTasks:
    """The running tasks of a playbook. `clock` returns real seconds, the same as in the main process."""

    def __init__(self, folder: Path, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        path = folder / ATTENDANCE
        path.write_bytes(b"")
        self._file = path.open("rb", buffering=0)
        self._rest = b""
        self._usual = _SHORTEST
        self._told = self._heard = self._looked = -_SILENCE
        self._process = ""
        self._blocked = 0
        self._ended = False
        self._hosts: set[str] = set()
        self._tasks: set[str] = set()

    def watch(self, world: World) -> None:
        """Let the world's time pass only when no task is busy."""
        world.clock.working = self.working
        world.observers.append(self._observe)

    def _observe(self, kind: str, facts: object) -> None:
        if kind == "call":
            self._heard = self._clock()

    def clear(self) -> None:
        """Forget the tasks of a playbook that has ended, even if it did not report their end."""
        self._file.seek(0, 2)
        self._rest = b""
        self._tasks.clear()

    def working(self, waiting: int) -> int:
        """Return how many tasks are busy if `waiting` of them wait."""
        *lines, self._rest = (self._rest + self._file.read()).split(b"\n")
        for line in lines:
            self._take(line.decode())
        now = self._clock()
        if not self._tasks or now - max(self._told, self._heard) > _SILENCE:
            return 0
        patience = min(max(self._usual * _PATIENCE, _SHORTEST), _LONGEST)
        starts_more = self._hosts > self._tasks and now - self._told < patience
        busy = len(self._tasks) - waiting
        if waiting and busy > 0:
            busy -= self._count_blocked(now)
        return max(busy, 0) + starts_more

    def _count_blocked(self, now: float) -> int:
        """Return how many tasks wait for a lock of another task. That one may need time to pass before it is done."""
        if now - max(self._told, self._heard) < _LULL:
            return 0
        if now - self._looked >= _LULL:
            self._looked = now
            self._blocked = _count_blocked_children(self._process)
        return self._blocked

    def _take(self, line: str) -> None:
        """Read a line: time (real seconds), then ``play`` and a process, or ``begin`` or ``end`` and a host."""
        moment, what, subject = line.split(" ", 2)
        when = float(moment)
        if what == "play":
            self._hosts = set()
            self._tasks = set()
            self._process = subject
        elif what == "begin":
            if self._ended:
                self._usual += (when - self._told - self._usual) / 8
            self._hosts.add(subject)
            self._tasks.add(subject)
        else:
            self._tasks.discard(subject)
        self._ended = what == "end"
        self._told = when
