# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The progress of the updates that are task files, which no server can show by itself.

The entry stays until the whole run is complete, so that a rerun leaves out the servers that are finished.
"""

from collections.abc import Sequence

from ...formats.articles import Article, Offer
from ...formats.host import Installation
from ...formats.state_files import SavedProgress
from ...formats.states import JobPhase
from ...formats.update import Update
from ...hosts.boot_times import has_restarted_since
from ...hosts.errors import ConnectionLost, Unreachable, Unreadable, WaitTimeout
from ...hosts.session import Session
from ...updates.task_updates import BEGUN, FINISHED, PREPARED, WINDOWS_UPDATES, read_articles
from ...updates.windows_offers import read_offers
from ..maintenance import obsolete_state
from ..state_files.server_record import MAINTENANCE, TASKS, read_record, write_entries

_EXPIRY_SECONDS = 7 * 86400.0
"""Seconds for which an entry counts. A run that was given up must not keep a server from next month's updates."""
_RECENT_SECONDS = 6 * 3600.0
"""Seconds for which an entry replaces a search."""
_MAX_SAVED_UPDATES = 500
"""Most updates that fit into the state file. An entry that lacks some replaces no search."""
SERVICING_KEY = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\Interface"
_IN_PROGRESS_VALUE = "ServicingInProgress"
_WHILE_INSTALLING = 2
"""Its value while Windows installs. It is missing or 0 on an idle server, and 1 while a restart is pending [V,
ansible.windows 3.7.0, plugins/action/win_updates.py; Microsoft does not document it]. TiWorker.exe is no such sign: it
can stay for hours after its work [V, rgl/packer-plugin-windows-update#22, #91 and #147]."""
INSTALLING_MESSAGE = (
    f"Windows is still installing updates ({_IN_PROGRESS_VALUE} is {_WHILE_INSTALLING} in {SERVICING_KEY})"
)
INSTALLING_REMEDY = (
    "Wait until it has finished. If the server's Windows Update page shows no progress for hours, restart the server."
)


def observe(session: Session, update: Update) -> Installation:
    """Return the progress of an update, with the keys of an installer's job (``install.observe``).

    It also has ``state`` (how far the tasks have come), ``articles`` (the saved KB articles), ``left_out`` (offered
    updates that were left out) and ``saved`` (whether the entry is from the current maintenance, recent or old).
    Only Windows can tell what unfinished tasks have left.
    """
    entries = obsolete_state.evaluate_record(session).entries
    is_windows_updates = update["id"] == WINDOWS_UPDATES
    in_maintenance = MAINTENANCE in entries
    saved = entries.get(TASKS, {}).get(update["id"]) or {}
    age = abs(session.host_time() - (saved.get("at") or 0)) if saved else _EXPIRY_SECONDS
    is_valid = age < _EXPIRY_SECONDS and saved.get("state") in (PREPARED, BEGUN, FINISHED)
    state = saved["state"] if is_valid else "none"
    valid_entry = saved if is_valid else {}
    replaces_search = age < _RECENT_SECONDS and saved.get("left_out") is not None
    if is_windows_updates and state == FINISHED and in_maintenance and not replaces_search:
        # This server is not searched before the plan, so its tasks search again.
        state = BEGUN

    phase: JobPhase
    if is_windows_updates and in_maintenance and is_windows_installing(session):
        phase = "running"
    elif state in (BEGUN, FINISHED):
        phase = "finished"
    elif saved:
        phase = "prepared"
    else:
        phase = "none"

    if not is_valid:
        kind_of_entry = ""
    elif in_maintenance:
        kind_of_entry = "maintained"
    elif replaces_search:
        kind_of_entry = "recent"
    else:
        kind_of_entry = "old"

    return {
        "phase": phase,
        "exit_code": None,
        "restart_pending": _is_restart_pending(session, valid_entry),
        "unproven": False,
        # Outside of maintenance mode the tasks have ended, or a run has reported their failure.
        "reported": not in_maintenance,
        "state": state,
        "articles": read_articles(valid_entry.get("articles")),
        "left_out": read_offers(valid_entry.get("left_out") or ()),
        "saved": kind_of_entry,
    }


def has_asked_for_restart(session: Session) -> bool:
    """Return whether the tasks of any update have asked for a restart that has not happened, however long ago."""
    return any(_is_restart_pending(session, saved) for saved in read_record(session).get(TASKS, {}).values())


def _is_restart_pending(session: Session, saved: SavedProgress | None) -> bool:
    stamp = (saved or {}).get("restart_after")
    return bool(stamp and not has_restarted_since(session, stamp))


def is_windows_installing(session: Session) -> bool:
    """Return whether Windows goes on with a call of win_updates that has not returned its result."""
    saved = read_record(session).get(TASKS, {}).get(WINDOWS_UPDATES) or {}
    has_unanswered_call = saved.get("state") == BEGUN and not saved.get("answered")
    return has_unanswered_call and session.registry_key(SERVICING_KEY).value(_IN_PROGRESS_VALUE) == _WHILE_INSTALLING


def wait_for_windows(session: Session, seconds: float) -> None:
    """Wait until the server responds, and ``is_windows_installing`` is false. Raises WaitTimeout."""
    try:
        session.wait(
            lambda: None if is_windows_installing(session) else True,
            what="Windows to finish installing its updates",
            timeout=seconds,
            tolerate=(Unreachable, ConnectionLost, Unreadable),
        )
    except WaitTimeout as error:
        error.remedy = INSTALLING_REMEDY
        raise


def save_answer(session: Session) -> None:
    """Save that the last call of win_updates has returned its result, so that its installation is over."""
    tasks = read_record(session).get(TASKS, {})
    saved: SavedProgress = {**(tasks.get(WINDOWS_UPDATES) or {}), "answered": True}
    write_entries(session, {TASKS: {**tasks, WINDOWS_UPDATES: saved}})


def save(
    session: Session,
    key: str,
    state: str,
    articles: Sequence[Article],
    left_out: Sequence[Offer] = (),
    restart_after: str | None = None,
) -> None:
    """Save the progress of an update. ``restart_after``: the current boot stamp, if the server needs a restart."""
    saved: SavedProgress = {
        "state": state,
        "at": session.host_time(),
        "articles": list(articles[:_MAX_SAVED_UPDATES]),
        "restart_after": restart_after,
    }
    if len(articles) + len(left_out) <= _MAX_SAVED_UPDATES:
        saved["left_out"] = list(left_out)
    write_entries(session, {TASKS: {**read_record(session).get(TASKS, {}), key: saved}})


def clear(session: Session, key: str) -> None:
    """Remove the progress of an update."""
    others = {name: saved for name, saved in read_record(session).get(TASKS, {}).items() if name != key}
    write_entries(session, {TASKS: others or None})
