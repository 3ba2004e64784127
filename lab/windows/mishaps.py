# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mishaps that last for a while: a network that drops, a slow restart after a crash, and a full disk.

A fault file names them at a call, and the sweep of the tests at any moment. No client waits for the end of a mishap,
because none knows of it. So that end is no awaited event, and a repeated request never lets the clock leap to it.
"""

from collections import Counter
from collections.abc import Callable

from . import installer_service
lazy from ..world import World
lazy from .host import Host

#: Simulated seconds that an attempt to reach a disconnected machine takes at speed 0, as for one that is down.
ATTEMPT_COSTS = 10.0
#: Stands for all machines: the control node itself has lost its network.
_ALL = "*"


class Mishaps:
    """The mishaps of a world. Each method needs the lock of its clock."""

    def __init__(self, world: World) -> None:
        self._world = world
        #: Name of a machine -> the number of network drops that it is in.
        self._drops: Counter[str] = Counter()

    def disconnect(self, name: str | None, minutes: float) -> None:
        """Let the control node lose a machine, or with None all machines. Their users and their cluster lose nothing.

        Each request fails at once. Real TCP would bridge some short drops, so a run has it harder here.
        """
        lost = name or _ALL
        self._drops[lost] += 1
        self._world.changed()
        self._end_after(minutes, lambda: self._drops.subtract([lost]))

    def is_disconnected(self, name: str) -> bool:
        """Return whether the network between the control node and a machine has dropped."""
        return self._drops[name] > 0 or self._drops[_ALL] > 0

    def try_to_reach(self, name: str) -> bool:
        """Return whether a request of the control node gets through to a machine. One that does not takes time."""
        with self._world.clock.lock:
            if not self.is_disconnected(name):
                return True
            self._world.clock.spend(ATTEMPT_COSTS)
            return False

    def crash(self, host: Host, minutes: float = 0.0) -> None:
        """Crash a machine that is up. ``minutes``: by which its restart takes longer, as for a check of its disks."""
        if not host.up:
            return
        host.crash(comes_back=not minutes)
        if minutes:
            self._end_after(minutes, host.boot)

    def switch_off(self, host: Host) -> None:
        """Take the power from a machine until ``Host.boot``, also in the middle of a restart."""
        if not host.up and host._life:
            host._life.cancel()
            host.booting = False
        host.crash(comes_back=False)

    def end_installer(self, host: Host) -> None:
        """End the running installer as an administrator does, and for a security update Windows Installer's service."""
        for process in [process for process in host.processes if process.is_installer]:
            installer_service.cut_off(host)
            host.kill(process)

    def fill_disk(self, host: Host, minutes: float | None = None) -> None:
        """Keep drive C: of a machine full, for some minutes or until ``free_disk``."""
        host.files.volumes["C:"].is_full = True
        self._world.changed()
        if minutes is not None:
            self._end_after(minutes, lambda: self.free_disk(host))

    def free_disk(self, host: Host) -> None:
        """Give drive C: of a machine its free space back."""
        host.files.volumes["C:"].is_full = False
        self._world.changed()

    def _end_after(self, minutes: float, end: Callable[[], object]) -> None:
        def end_now() -> None:
            end()
            self._world.changed()

        clock = self._world.clock
        clock.at(clock.time + 60.0 * minutes, end_now, awaited=False)
