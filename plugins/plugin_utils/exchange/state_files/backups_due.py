# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state file that says that a full backup is due after a service pack, until the event log shows one.

After a service pack, earlier backups can no longer be restored to the server. Therefore a new full backup of all
databases is due as soon as the server is done (KB 328839, G5). The state file ``backup-due.json`` says since when. All
times are those of the host's own clock, like those of its event log.

It is written before the installation (``begin``) and completed after it (``complete``), so that the backup is not
forgotten if a run is interrupted in between. On a cluster of Exchange 2000 or 2003 the databases are not upgraded with
the node, but when a virtual server first comes online on it. The state file is completed at the end of the node's
update in which that happens. If that fails, the state file stays incomplete until a later run gets to that point.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any, TypeGuard

from ...formats.host import BackupDue
from ...formats.results import FollowUp
from ...formats.state_files import SavedBackupDue
from ...hosts.errors import HostError, Unreachable, Unreadable
from ...hosts.models import Event
from ...hosts.session import Session
from ...wording.follow_up_tasks import backup_task
from .json_files import path_of, read_json, remove_json, write_json

STATE_FILE = "backup-due.json"
LOOKBACK = 31 * 86400.0
"""Seconds of the event log that are searched for databases when the state file is written."""

_LATEST_TIME = 1e11
"""Time later than that of any server, in epoch seconds."""

ReadEvents = Callable[[float], Sequence[Event]]
"""Returns the events about backups since a time, in epoch seconds of the host's clock. May raise HostError."""
FindNewestBackups = Callable[[Sequence[Event], float], Mapping[str, Mapping[str, Any]]]
"""Returns, from events and the host's time, lower-case database -> ``file`` and ``time`` of its last full backup."""


def read_state_file(session: Session) -> SavedBackupDue | None:
    """Return the state file, or None if there is none. Raises Unreadable if it is not valid."""
    state_file = read_json(session, STATE_FILE)
    if state_file is None:
        return None
    if not _is_state_file(state_file):
        raise Unreadable(
            f"{path_of(session, STATE_FILE)} of {session.host} does not say since when a backup is due",
            remedy="Check the file on the server. Make a full backup of all databases, then delete the file",
        )
    return state_file


def _is_state_file(content: Any) -> TypeGuard[SavedBackupDue]:
    """Return whether the state file is complete. Other users may have changed that of an earlier release."""
    if not isinstance(content, dict) or "installed_at" not in content or not isinstance(content.get("databases"), list):
        return False
    texts = [content.get("update"), *content["databases"]]
    times = [content.get("begun_at")]
    if content.get("installed_at") is not None:
        times.append(content["installed_at"])
    return (
        all(isinstance(text, str) and text.isprintable() for text in texts)
        and all(isinstance(moment, int | float) and abs(moment) < _LATEST_TIME for moment in times)
        and (content.get("earlier") is None or _is_state_file(content["earlier"]))
    )


def begin(session: Session, update: str) -> bool:
    """Save that an installation begins, after which a backup will be due. Return False if that is saved already."""
    state_file = read_state_file(session)
    if state_file is not None and state_file["update"] == update:
        return False
    earlier = state_file.get("earlier") if state_file and state_file["installed_at"] is None else state_file
    content = SavedBackupDue(
        update=update, begun_at=session.local_time(), installed_at=None, databases=[], earlier=earlier
    )
    write_json(session, STATE_FILE, content)
    return True


def complete(
    session: Session, update: str, databases: Iterable[str], newest: FindNewestBackups, events: ReadEvents
) -> bool:
    """Save that the service pack has just been installed. Return False if that is saved already.

    ``databases``: files of the server's databases if they are known. Otherwise the state file contains those with a
    backup in the event log, because the same ones have to appear there again.
    """
    state_file = read_state_file(session)
    if state_file is not None and state_file["update"] == update and state_file["installed_at"] is not None:
        return False
    now = session.local_time()
    files = {file.casefold(): file for file in databases}
    if not files:
        try:
            files = {key: str(entry["file"]) for key, entry in newest(events(now - LOOKBACK), now).items()}
        except Unreachable:
            raise
        except HostError as error:
            session.progress(f"the databases are unknown: {error.message}")
    begun_at = state_file["begun_at"] if state_file is not None and state_file["update"] == update else now
    content = SavedBackupDue(
        update=update, begun_at=begun_at, installed_at=now, databases=sorted(files.values()), earlier=None
    )
    write_json(session, STATE_FILE, content)
    return True


def observe(
    session: Session,
    installed: Callable[[str], bool],
    newest: FindNewestBackups,
    events: ReadEvents,
    elsewhere: Iterable[Mapping[str, float]] = (),
) -> BackupDue | None:
    """Return whether a backup is due, or None if nothing is saved. Changes nothing.

    ``installed``: returns whether a service pack is on the host, for one whose installation was only begun.
    ``elsewhere``: what other nodes of the cluster have seen, each like ``newest`` in the result, because a virtual
    server is backed up on its current node.
    """
    state_file = read_state_file(session)
    if state_file is None:
        return None

    is_completed = state_file["installed_at"] is not None
    result: BackupDue = {"update": state_file["update"], "noted": is_completed}
    if not is_completed and not installed(state_file["update"]):
        # The installation did not happen, so an earlier service pack counts as before.
        if (earlier := state_file.get("earlier")) is None:
            empty: BackupDue = {"installed_at": None, "databases": [], "newest": {}, "missing": []}
            return {**result, **empty, "due": False, "problem": None}
        state_file = earlier
        result["update"] = state_file["update"]
        result["noted"] = True

    since = float(state_file["installed_at"] if state_file["installed_at"] is not None else state_file["begun_at"])
    backup_times: dict[str, float] = {}
    problem = None
    try:
        now = session.local_time()
        backups = newest(events(since), now)
        backup_times = {str(entry["file"]): float(entry["time"]) for entry in backups.values()}
    except Unreachable:
        raise
    except HostError as error:
        problem = error.message

    own_backup_times = dict(backup_times)
    for times_of_other_node in elsewhere:
        for file, moment in times_of_other_node.items():
            backup_times[file] = max(float(moment), backup_times.get(file, 0.0))

    backed_up_since = {file.casefold() for file, moment in backup_times.items() if moment > since}
    missing = [file for file in state_file["databases"] if file.casefold() not in backed_up_since]
    return {
        **result,
        "installed_at": iso(since),
        "databases": list(state_file["databases"]),
        "newest": own_backup_times,
        "missing": missing,
        "due": bool(missing) or not backed_up_since,
        "problem": problem,
    }


def forget(session: Session) -> None:
    """Remove the state file, because the backup exists."""
    remove_json(session, STATE_FILE)


def describe_due_backup(host: str, backup: BackupDue, title: str, *, is_exchange_55: bool = False) -> FollowUp:
    """Return the task for the due backup. ``title``: of the service pack."""
    # The article is less sure of 5.5 (G5).
    consequence = "may no longer be usable" if is_exchange_55 else "can no longer be restored to this server"
    when = datetime.fromisoformat(str(backup["installed_at"])).strftime("%d %B %Y, %H:%M UTC").lstrip("0")
    text = f"{title} was installed on {when}; earlier backups {consequence}."
    if is_exchange_55:
        return backup_task(host, f"{text} No event proves that backup, so confirm it afterwards (backup_databases).")
    if backup["missing"]:
        text += f" Not backed up since then: {', '.join(backup['missing'])}."
    if backup["problem"]:
        text += f" It is unknown whether one was made: {backup['problem']}."
    return backup_task(host, text)


def iso(epoch: float) -> str:
    """Return epoch seconds as ISO 8601, UTC."""
    return datetime.fromtimestamp(epoch, UTC).isoformat(timespec="seconds")
