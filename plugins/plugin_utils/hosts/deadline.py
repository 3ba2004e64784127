# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A time limit that several waits share."""

from .session import Session
from .timeouts import with_seconds
from .wait import ProgressReporter


class Deadline:
    """The end of a time limit, by the session's clock."""

    def __init__(self, session: Session, seconds: float) -> None:
        """Start the time limit now."""
        self._clock = session.clock
        self._progress = session.progress
        self.seconds = seconds
        self.at = session.clock.now() + seconds

    def reporter(self, what: str, *, quiet_seconds: float = 60.0) -> ProgressReporter:
        """Return the reporter for a wait of ``seconds`` that began with this limit, so that messages name all of it."""
        reporter = ProgressReporter(what, self.seconds, self._clock, self._progress, quiet_seconds=quiet_seconds)
        reporter.start = self.at - self.seconds
        return reporter

    @property
    def remaining_seconds(self) -> float:
        """Remaining seconds, at least 0."""
        return with_seconds(self.seconds, max(self.at - self._clock.now(), 0.0))
