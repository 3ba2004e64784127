# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The progress of the updates that are task files, which no server can show by itself.

The entry stays until the whole run is complete, so that a rerun leaves out the servers that are finished.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ...hosts.jobs import has_boot_time_changed
from ...hosts.session import Session
from ...updates.task_updates import BEGUN, FINISHED, PREPARED, read_articles
from ..maintenance import obsolete_state
from ..state_files.server_record import MAINTENANCE, TASKS, read_record, write_entries

LASTS = 7 * 86400.0
"""Seconds for which an entry counts. A run that was given up must not keep a server from next month's updates."""


def observe(session: Session, key: str) -> dict[str, Any]:
    """Return the progress of an update, with the keys of an installer's job (``install.observe``).

    Besides: ``state`` (none, prepared, begun, finished) and ``articles``.
    """
    entries = obsolete_state.judge(session).entries
    saved, maintained = (entries.get(TASKS) or {}).get(key) or {}, MAINTENANCE in entries
    counts = saved and abs(session.host_time() - (saved.get("at") or 0)) < LASTS
    state = saved["state"] if counts and saved.get("state") in (PREPARED, BEGUN, FINISHED) else "none"
    boot = saved.get("restart_after") if state == FINISHED else None
    return {
        "phase": "finished" if state in (BEGUN, FINISHED) else "prepared" if saved else "none",
        "exit_code": None,
        "restart_pending": bool(boot) and not has_boot_time_changed(str(boot), session.boot_time()),
        "unproven": False,
        # Outside of maintenance mode the tasks have ended, or a run has reported their failure.
        "reported": not maintained,
        "state": state,
        "articles": read_articles(saved.get("articles")) if counts else [],
    }


def save(
    session: Session, key: str, state: str, articles: Sequence[Mapping[str, str]], restart_after: str | None = None
) -> None:
    """Save the progress of an update. ``restart_after``: the current boot time, if the server needs a restart."""
    saved = {"state": state, "at": session.host_time(), "articles": list(articles), "restart_after": restart_after}
    write_entries(session, {TASKS: {**(read_record(session).get(TASKS) or {}), key: saved}})


def clear(session: Session, key: str) -> None:
    """Remove the progress of an update."""
    others = {name: each for name, each in (read_record(session).get(TASKS) or {}).items() if name != key}
    write_entries(session, {TASKS: others or None})
