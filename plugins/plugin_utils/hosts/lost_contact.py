# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reports a host that does not respond during a wait, and ends the wait if it keeps refusing the logon."""

from collections.abc import Callable

from ..formats import run_clock
from .errors import LOGON_REFUSED, ConnectionLost, NotTried, Unreachable
lazy from .session import Session

CONNECTION_ERRORS = (Unreachable, ConnectionLost)
"""The errors of a host that does not respond, before or during a call."""
FIRST_REPORT_SECONDS = 300.0
"""Seconds without a response after which this is reported."""
REPORT_INTERVAL_SECONDS = 900.0
"""Seconds between two reports."""
REFUSED_LOGONS = 3
"""Refused logons in a row after which a wait ends, because the password may have been changed."""


class LostContact:
    """Time since the last response. ``notify``: receives each report, to page somebody."""

    def __init__(self, session: Session, timeout: float, notify: Callable[[str], None] | None) -> None:
        """Begin a wait of ``timeout`` seconds, while the host responds."""
        self._session = session
        self._timeout = timeout
        self._notify = notify
        self._refused_logons: list[Unreachable] = []
        self._responded_at = session.clock.now()
        self._silent_since: float | None = None
        self._next_report = FIRST_REPORT_SECONDS

    def record_response(self) -> None:
        """Remember that the host has responded."""
        self._end_silence()
        self._refused_logons = []
        self._silent_since = None
        self._next_report = FIRST_REPORT_SECONDS

    def record_error(self, error: Exception) -> None:
        """Record the error of a check, and drop the connection. A starting host refuses logons, so pause after these.

        Raises the error if no further logon is useful.
        """
        if not isinstance(error, CONNECTION_ERRORS):
            self._end_silence()
            return

        session = self._session
        session.reconnect()
        if is_silence(error):
            silence = session.caller.silence
            silence.since = self._responded_at if silence.since is None else silence.since
            silence.watch()
        else:
            self._end_silence()
        if isinstance(error, NotTried):
            # The error of the host itself says more.
            raise (self._refused_logons or [error])[-1]

        if self._silent_since is None:
            self._silent_since = session.clock.now()
        if session.clock.now() - self._silent_since >= self._next_report:
            self._next_report += REPORT_INTERVAL_SECONDS
            message = f"no response since {run_clock.at(self._silent_since):%H:%M}: {error.message}"
            session.progress(message)
            if self._notify is not None:
                self._notify(message)

        if isinstance(error, Unreachable) and error.why == LOGON_REFUSED:
            self._refused_logons.append(error)
            if len(self._refused_logons) == REFUSED_LOGONS:
                raise error
            session.clock.sleep(
                min(session.poll_interval * 5 ** len(self._refused_logons), self._timeout / REFUSED_LOGONS)
            )

    def _end_silence(self) -> None:
        self._responded_at = self._session.clock.now()
        self._session.caller.silence.since = None


def is_silence(error: Exception) -> bool:
    """Return whether an error means that a host did not respond, and not that its name or a logon has failed."""
    return isinstance(error, ConnectionLost) or (isinstance(error, Unreachable) and not error.why)
