# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Progress messages while an installer runs."""

from ...formats import run_clock
from ...hosts.session import Session
from ...hosts.wait import REPORT_SECONDS, ProgressReporter
from ...wording.durations import format_wait


class InstallerProgress(ProgressReporter):
    """Reports how long an installer has been running, and when it should end, or has to."""

    def __init__(self, session: Session, minutes: float, limit: float, *, starts_now: bool = True) -> None:
        """Start the wait, which takes at most ``limit`` seconds. ``minutes``: usual duration of the installer.

        ``starts_now``: it is starting now, and was not started by an earlier run.
        """
        super().__init__("the installer", limit, session.clock, session.progress, quiet_seconds=REPORT_SECONDS)
        self._usual_seconds = minutes * 60 if starts_now else 0.0

    def _describe(self, elapsed: float, has_responded: bool) -> str:
        if not has_responded:
            return ""
        running_time = format_wait(elapsed // 60 * 60)
        expected_end = f"the run waits until {self._clock_time(self._timeout)} at the latest"
        if elapsed < self._usual_seconds:
            expected_end = f"it should finish at about {self._clock_time(self._usual_seconds)}"
        elif self._usual_seconds:
            running_time += f" (usually {format_wait(self._usual_seconds)})"
        else:
            running_time += " since this run started waiting"
        return f"{self._what} has been running for {running_time}; {expected_end}"

    def _clock_time(self, seconds: float) -> str:
        return f"{run_clock.at(self.start + seconds):%H:%M}"
