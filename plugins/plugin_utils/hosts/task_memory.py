# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a task knows beyond one wait and one attempt: how long its host is silent, and which jobs it has started."""

from collections.abc import Callable
from dataclasses import dataclass, field

lazy from .jobs import JobState


@dataclass
class Silence:
    """The time for which the waits of a task have had no response."""

    since: float | None = None
    """When the host has last responded, or None while it does."""
    watch: Callable[[], None] = lambda: None
    """Called after each check without a response. It may raise an error to end the wait."""

    def seconds(self, now: float) -> float:
        """Return for how long the host has been silent."""
        return 0.0 if self.since is None else now - self.since


@dataclass
class OwnJobs:
    """The jobs that a task has started or waited for: folder -> how it has ended, or None if that was not seen."""

    current: dict[str, JobState | None] = field(default_factory=dict)
    earlier: dict[str, JobState | None] = field(default_factory=dict)
    """Those of the attempts that have lost the host. The repetition starts none of them again."""

    def begin_repetition(self) -> None:
        """Count the jobs so far as those of an earlier attempt."""
        self.earlier |= self.current
        self.current = {}
