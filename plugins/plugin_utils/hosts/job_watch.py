# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Light checks of a running job on modern Windows, and the pauses between them.

Exchange's installers stop WMI. A full check of the job then lists all scheduled tasks of the host, so most checks only
read the job's exit code and the state of WMI. An installer starts WMI again with the other services, shortly before its
end [R]. That only decides how often the job is checked, never whether it has ended.
"""

from .console import files
from .errors import Unreadable
from .session import Session

_WMI_SERVICE = "Winmgmt"
FULL_CHECK_SECONDS = 150.0
"""Seconds between two full checks, which notice a job that has ended without an exit code."""
_LONG_PAUSE = 30.0
"""Seconds between two checks while WMI is stopped."""
_SHORT_PAUSE = 5.0
"""The same once it runs again."""
_NEAR_END_SECONDS = 300.0
"""Seconds for which the end counts as near."""
_LEGACY_SETUP_SECONDS = 3600.0
"""Up to Server 2003 nothing shows the end, and users often wait for it. So pauses grow only after these seconds."""


class JobWatch:
    """One wait for a job. ``exit_file``: path of the file that gets its exit code."""

    def __init__(self, session: Session, exit_file: str) -> None:
        """Begin the wait. Its first check is a full one."""
        self._session = session
        self._exit_file = exit_file
        self._next_full_check = self._near_until = 0.0
        self._wmi_stopped = False
        self._began = session.clock.now()

    def seems_to_run(self) -> bool:
        """Return True if the job has no exit code, and no full check is due. Raises Unreachable."""
        session = self._session
        # After an error, as during a restart, the next check is a full one.
        full_at = self._next_full_check
        self._next_full_check = 0.0
        if session.clock.now() >= full_at:
            return False
        try:
            answers = session.ask([files.read_line(self._exit_file, session.token)], services=[_WMI_SERVICE])
            if files.content(self._exit_file, session.token, answers.outputs[0]) is not None:
                return False
        except Unreadable:
            return False
        stopped = _WMI_SERVICE in answers.services and answers.services[_WMI_SERVICE].state != "running"
        if self._wmi_stopped and not stopped:
            self._near_until = session.clock.now() + _NEAR_END_SECONDS
        self._wmi_stopped = stopped
        self._next_full_check = full_at
        return True

    def remember_full_check(self) -> None:
        """Record a full check. On Server 2003 and earlier every check is one."""
        if not self._session.is_legacy:
            self._next_full_check = self._session.clock.now() + FULL_CHECK_SECONDS

    def pause(self) -> float | None:
        """Return the seconds until the next check, or None for the usual pauses, which grow."""
        if self._session.is_legacy and self._session.clock.now() - self._began < _LEGACY_SETUP_SECONDS:
            return self._session.poll_interval
        if self._wmi_stopped:
            return max(self._session.poll_interval, _LONG_PAUSE)
        return min(self._session.poll_interval, _SHORT_PAUSE) if self._session.clock.now() < self._near_until else None
