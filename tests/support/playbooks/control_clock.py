# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control node's clock as templates see it in a run of this process. A wait takes no time, but advances it."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime, timedelta, tzinfo
from unittest.mock import patch


@dataclass
class ControlClock:
    """``ahead``: the seconds by which it is ahead of the machine's. A test changes them to set the clock."""

    ahead: float = 0
    waits: list[int] = field(default_factory=list)
    """The seconds of each ``wait_for`` of the latest run."""

    def now(self, zone: tzinfo | None = None) -> datetime:
        return datetime.now(zone) + timedelta(seconds=self.ahead)

    def wait(self, seconds: int | str) -> None:
        self.waits.append(int(seconds))
        self.ahead += int(seconds)

    @contextmanager
    def for_run(self) -> Iterator[None]:
        """Let a run begin at the machine's time. A test may start it within another one."""
        self.waits.clear()
        with patch.object(self, "ahead", 0):
            yield


CLOCK = ControlClock()
