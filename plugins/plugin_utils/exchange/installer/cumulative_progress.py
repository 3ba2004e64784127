# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Progress of a running setup of Exchange 2013 or later, from its log."""

from ...hosts.errors import CommandFailed, Unreadable
from ...hosts.session import Session
from ...updates.setup_log import COMPONENT_PHRASE, FIRST_LINE_PHRASE, LOG_PATH, read_setup_log

_POLL_SECONDS = 60.0
"""Seconds between two checks, because the log of an hour's work is long."""


class SetupProgress:
    """Reports each role that setup gets to, once."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self._next_poll_at = session.clock.now() + _POLL_SECONDS
        self._last_reported_step = ""

    def poll(self) -> None:
        """Report where setup is, if it has got further. If its log cannot be read just now, that is no error."""
        now = self._session.clock.now()
        if now < self._next_poll_at:
            return
        self._next_poll_at = now + _POLL_SECONDS
        try:
            _total, lines = self._session.search_lines(LOG_PATH, [FIRST_LINE_PHRASE, COMPONENT_PHRASE])
        except (CommandFailed, Unreadable) as error:
            self._session.trace(f"the Setup log could not be read: {error}")
            return
        run = read_setup_log(text for _number, text in lines)
        if run is None or run.result != "unfinished":
            return
        step = run.role or run.at
        if step and step != self._last_reported_step:
            self._last_reported_step = step
            self._session.progress(f"current Setup step: {step}")
