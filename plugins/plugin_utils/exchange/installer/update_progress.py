# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The progress of the updates that are task files, which no server can show by itself.

The entry stays until the whole run is complete, so that a rerun leaves out the servers that are finished.
"""

from __future__ import annotations

from collections.abc import Sequence

from ...formats.articles import Article, Offer
from ...formats.host import Installation
from ...formats.state_files import SavedProgress
from ...formats.update import Update
from ...hosts.errors import ConnectionLost, Unreachable, Unreadable, WaitTimeout
from ...hosts.jobs import has_boot_time_changed
from ...hosts.process_names import running_on
from ...hosts.session import Session
from ...updates.task_updates import BEGUN, FINISHED, PREPARED, WINDOWS_UPDATES, read_articles
from ...updates.windows_offers import read_offers
from ..maintenance import obsolete_state
from ..servers.exchange_info import REBOOT_KEY, UPDATE_REBOOT_KEY
from ..state_files import restart_marks
from ..state_files.server_record import MAINTENANCE, TASKS, read_record, write_entries

LASTS = 7 * 86400.0
"""Seconds for which an entry counts. A run that was given up must not keep a server from next month's updates."""
_NIGHT = 6 * 3600.0
"""Seconds for which an entry replaces a search."""
_MOST = 500
"""Most updates that fit into the state file. An entry that lacks some replaces no search."""
_SERVICING = ("tiworker.exe",)
"""Program that installs updates of Windows [V, Microsoft on servicing]. It ends some minutes after its work [R]."""


def observe(session: Session, update: Update) -> Installation:
    """Return the progress of an update, with the keys of an installer's job (``install.observe``).

    Besides: ``state``, ``articles``, ``left_out`` and ``saved``, as in ``updates/task_updates.py``. Only Windows
    can tell what unfinished tasks have left.
    """
    entries, windows = obsolete_state.judge(session).entries, update["id"] == WINDOWS_UPDATES
    saved, maintained = entries.get(TASKS, {}).get(update["id"]) or {}, MAINTENANCE in entries
    age = abs(session.host_time() - (saved.get("at") or 0)) if saved else LASTS
    state = saved["state"] if age < LASTS and saved.get("state") in (PREPARED, BEGUN, FINISHED) else "none"
    counts = saved if state != "none" else {}
    recent = age < _NIGHT and saved.get("left_out") is not None
    if windows and state == FINISHED and maintained and not recent:
        # This server is not searched before the plan, so its tasks search again.
        state = BEGUN
    boot = counts.get("restart_after")
    pending = bool(boot) and not has_boot_time_changed(str(boot), session.boot_time())
    phase = "finished" if state in (BEGUN, FINISHED) else "prepared" if saved else "none"
    if state == BEGUN and maintained:
        pending = pending or (update["restart"] != "never" and _has_restart_mark(session))
        phase = "running" if windows and running_on(session, _SERVICING) else phase
    return {
        "phase": phase,
        "exit_code": None,
        "restart_pending": pending,
        "unproven": False,
        # Outside of maintenance mode the tasks have ended, or a run has reported their failure.
        "reported": not maintained,
        "state": state,
        "articles": read_articles(counts.get("articles")),
        "left_out": read_offers(counts.get("left_out") or ()),
        "saved": "" if not counts else "maintained" if maintained else "recent" if recent else "old",
    }


def _has_restart_mark(session: Session) -> bool:
    registry = session.registry_read([UPDATE_REBOOT_KEY, REBOOT_KEY])
    there = registry.key(UPDATE_REBOOT_KEY).there or registry.key(REBOOT_KEY).there
    return there and not restart_marks.read(session)


def wait_for_windows(session: Session, seconds: float) -> None:
    """Wait until the server responds, and Windows installs no update. Raises WaitTimeout."""
    try:
        session.wait(
            lambda: None if running_on(session, _SERVICING) else True,
            what="Windows to finish installing its updates",
            timeout=seconds,
            tolerate=(Unreachable, ConnectionLost, Unreadable),
        )
    except WaitTimeout as error:
        error.remedy = "Check the server's Windows Update page, and rerun. Until then it stays in maintenance mode."
        raise


def save(
    session: Session,
    key: str,
    state: str,
    articles: Sequence[Article],
    left_out: Sequence[Offer] = (),
    restart_after: str | None = None,
) -> None:
    """Save the progress of an update. ``restart_after``: the current boot time, if the server needs a restart."""
    saved: SavedProgress = {
        "state": state,
        "at": session.host_time(),
        "articles": list(articles[:_MOST]),
        "restart_after": restart_after,
    }
    if len(articles) + len(left_out) <= _MOST:
        saved["left_out"] = list(left_out)
    write_entries(session, {TASKS: {**read_record(session).get(TASKS, {}), key: saved}})


def clear(session: Session, key: str) -> None:
    """Remove the progress of an update."""
    others = {name: each for name, each in read_record(session).get(TASKS, {}).items() if name != key}
    write_entries(session, {TASKS: others or None})
