# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a run waits for an installation, unless the site or the task has chosen a timeout."""

from contextlib import AbstractContextManager, nullcontext

from ...formats.update import Update
from ...hosts.long_waits import longer_once
from ...hosts.session import Session
from ...hosts.timeouts import at_least, is_default
from ...updates.kinds import kind_of
from ...updates.task_updates import WINDOWS_UPDATES

SLOW_INSTALLATION_SECONDS = 4 * 3600.0
"""For a cumulative update, for which Microsoft estimates 180 minutes, and for Windows Update."""


def setup_timeout(session: Session, update: Update, method: str, timeout: float) -> AbstractContextManager[float]:
    """Return a context with the seconds for an update's installer. An operator gets the usual ``timeout``."""
    if kind_of(update).is_cumulative_update and method == "command":
        return _slow_installation(session, update["id"], timeout)
    return nullcontext(timeout)


def windows_update_timeout(session: Session, timeout: float) -> AbstractContextManager[float]:
    """Return a context with the seconds for Windows Update to install. Searches and downloads get ``timeout``."""
    return _slow_installation(session, WINDOWS_UPDATES, timeout)


def _slow_installation(session: Session, update: str, timeout: float) -> AbstractContextManager[float]:
    longer = at_least(timeout, SLOW_INSTALLATION_SECONDS) if is_default(timeout) else timeout
    return longer_once(session, f"the installation of {update}", usual=timeout, longer=longer)
