# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Files that the unattended Setup of a service pack leaves for the next restart.

Until the run has looked for them, the state file of ``setup_session`` says that a restart may be due.
"""

from __future__ import annotations

from ...formats.host import Exchange
from ...hosts.jobs import has_boot_time_changed
from ...hosts.session import Session
from ..servers.exchange_info import read_pending_renames
from . import setup_session
from .installer import Installer
from .outcome import restarts_for_pending_files


class PendingFiles:
    """The files that wait for a restart, before and after a job. For other updates, nothing is read."""

    def __init__(self, session: Session, installer: Installer) -> None:
        """Create the object, without reading the host."""
        self._session = session
        self._state_file = setup_session.path(installer)
        self._matters = restarts_for_pending_files(installer.update)
        self._at_start: set[tuple[str, str]] | None = None

    def save(self, before: Exchange) -> None:
        """Read them as the job starts. If no restart was pending, save that for a rerun."""
        if not self._matters:
            return
        self._at_start = read_pending_renames(self._session)
        if not before["pending_restart"]:
            self._session.write_text(self._state_file, [str(before["boot_time"])])

    def has_new_ones(self, after: Exchange) -> bool:
        """Return whether the job has added any."""
        if not self._matters:
            return False
        if self._at_start is None:
            return has_left_files(self._session.read_text(self._state_file), after)
        return bool(read_pending_renames(self._session) - self._at_start)

    def forget(self) -> None:
        """Delete the state file, because no restart is due."""
        if self._matters:
            self._session.delete(self._state_file)


def has_left_files(saved_boot_time: str | None, exchange: Exchange) -> bool:
    """Return whether the job of an earlier run has left such files. ``saved_boot_time``: the state file's text."""
    if not (saved_boot_time and saved_boot_time.strip()) or not exchange["pending_restart"]:
        return False
    return not has_boot_time_changed(saved_boot_time, str(exchange["boot_time"]))
