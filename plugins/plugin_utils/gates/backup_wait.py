# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The wait for a running backup, which often begins at the same hour as the maintenance window."""

from collections.abc import Sequence

from ..formats.checks import CheckResult, has_failed
from ..settings.window import Window
from ..updates.server_state import server_state
from .model import View

PAUSE = 180.0
"""Seconds between two readings of the servers. AWX may lose a job that reports nothing for five minutes."""
_BACKUP_RUNNING = "backup_running"
_PASS_AFTER_BACKUP = frozenset({_BACKUP_RUNNING, "backup_databases"})
"""Checks that can pass once the backup has completed."""


def backups_to_wait_for(view: View, rows: Sequence[CheckResult]) -> list[CheckResult]:
    """Return the results of the running backups, if the run can start after them. Empty if it must not wait.

    A server that an earlier run has left out of service, or without mail, never waits for a backup.
    """
    for host, facts in view.readable_hosts.items():
        if view.was_begun_earlier(host) or server_state(host, facts).is_left_by_run:
            return []
    failed = [row for row in rows if has_failed(row)]
    if any(row["id"] not in _PASS_AFTER_BACKUP for row in failed):
        return []
    return [row for row in failed if row["id"] == _BACKUP_RUNNING]


def deadline(window: Window, began: float, timeout: float) -> float | None:
    """Return until when a run that began then waits, in epoch seconds. Without a window, somebody can rerun it."""
    if not timeout or not (window.start or window.end):
        return None
    return min(max(began, window.opens) + timeout, window.closes)
