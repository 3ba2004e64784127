# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Message numbers of PowerShell's remoting protocol: one counter for a process and all sessions in it.

The counter is a static field [V: PowerShell's source, seen in its release 7.6 too], and Exchange's sessions share the
process of IIS's application pool [V: Microsoft's page on WinRM hosted by IIS]. So the numbers that a client receives
begin anywhere, and skip those that other clients received.
"""

import random

from psrpcore import ServerRunspacePool

#: Messages to other clients, before the first one and between two of the same client; arbitrary numbers.
_BEFORE = 100_000
_BETWEEN = 40


class Numbers:
    """The counter of one process."""

    def __init__(self, server: str) -> None:
        """Seed the counter with the server's name, so that each run has the same numbers."""
        self._random = random.Random(server)
        self._last = self._random.randrange(1, _BEFORE)

    def next(self) -> int:
        """Return the number of the next message: usually the last one plus 1, sometimes a later one."""
        self._last += 1 if self._random.random() < 0.8 else self._random.randrange(2, _BETWEEN)
        return self._last


class NumberedPool(ServerRunspacePool):
    """A runspace pool that uses the counter of its process, while psrpcore would number each session separately."""

    def __init__(self, numbers: Numbers, properties: dict[str, object]) -> None:
        super().__init__(properties)
        self._numbers = numbers

    @property
    def _fragment_counter(self) -> int:
        return self._numbers.next()
