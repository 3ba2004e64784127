# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Windows updates that are installed, but take effect only at the next restart.

Windows lists and dates such an update at once, and raises its build at the restart [V, one recording on Windows 11:
arkenoi/qubes-win-idd-driver]. So only the marks of a pending restart show that it still runs the old code.
"""

from collections.abc import Iterable

from ..formats.host import Exchange, HostFacts
from ..formats.update import Update, unknown_update
from .levels import WINDOWS
from .saved_progress import saved_progress
from .task_updates import PENDING_RESTART, WINDOWS_UPDATES
from .windows_calls import WINDOWS_UPDATE_RESTART_REASON

SERVICING_RESTART_REASON = "parts of Windows are to be replaced at the next start"
UPDATE_RESTART_REASONS = frozenset({SERVICING_RESTART_REASON, WINDOWS_UPDATE_RESTART_REASON})
"""The reasons for a pending restart that Windows updates leave."""


def may_wait_for_restart(updates: Iterable[Update], exchange: Exchange) -> bool:
    """Return whether a run asks for Windows updates that somebody may have installed on a server."""
    return any(
        update["id"] == WINDOWS_UPDATES
        or (update["product"] == WINDOWS and update["result"].get("hotfix") in exchange["hotfixes"])
        for update in updates
    )


def needs_restart_first(facts: HostFacts) -> bool:
    """Return whether a run has to add a restart. An installation that a run has begun has its own."""
    if not facts.get("windows_restart"):
        return False
    progress = saved_progress(facts)
    return not (progress.restart_pending or progress.installing)


def restart_entry() -> Update:
    """Return the restart as an update, so that preflight checks and plan treat it like ``pending-restart``."""
    return {**unknown_update(PENDING_RESTART), "title": "Pending restart", "kind": "restart", "product": WINDOWS}
