# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Proof of backups from events in the event log.

Only numbers, sources and insertion strings are used, never sentences, because those are translated. ESE, the database
engine, writes 210 (full backup begins), 211 (incremental), 212 (shadow copy), 221 (a file is complete), 222 (a file is
not), 213 (the backup succeeded), 214 (it failed), 215 (it was aborted) [V, message file of the engine]. 226
ends a backup whose store has stopped [V, pasted events of Exchange 2003], which says nothing about earlier ones.

NTBackup writes 8000 at the beginning of each set and 8001 at its end [V, Q182506], but may omit the end of a job's last
set [R, a guide for operators counts one 8001 less than sets]. Then the end of the job counts instead, also for a system
state that is saved alone: 8019, an error if anything was left out [V, Microsoft's article on that message]. That the
first string names what was saved is [R], and this name is translated.

Exchange 5.5 logs other numbers, which prove no backup [V, Q219035].
"""

import re
from collections.abc import Iterable
from functools import cache

from ..formats.host import DatabaseBackup, EngineBackups
from ..gates.model import read_data
from ..hosts.models import Event
from ..wording.names import is_among

ENGINE_SOURCES = ("ESE", "ESE BACKUP", "ESE97", "ESE98", "ESENT")
"""Source names of the engine on 2000 and 2003 [R], and on 5.5 (ESE97). Captures have the query with all of them."""
BACKUP_SOURCES = ("NTBackup",)

FULL_BEGINS = 210
INCREMENTAL_BEGINS = 211
SHADOW_COPY_BEGINS = 212
SUCCEEDED = 213
FAILED = 214
ABORTED = 215
FILE_COMPLETE = 221
FILE_INCOMPLETE = 222
CUT_OFF = 226
_BEGINNINGS = (FULL_BEGINS, INCREMENTAL_BEGINS, SHADOW_COPY_BEGINS)
ENGINE_IDS = (*_BEGINNINGS, SUCCEEDED, FAILED, ABORTED, FILE_COMPLETE, FILE_INCOMPLETE, CUT_OFF)

BEGINNING_OF_SET = 8000
END_OF_SET = 8001
END_OF_JOB = 8019
BACKUP_IDS = (BEGINNING_OF_SET, END_OF_SET, END_OF_JOB)
RUNNING_HOURS = 24.0
"""A backup that began more hours ago than this, and has no end in the log, counts as aborted."""

# A database file: .edb. The .stm file next to it belongs to the same backup.
_DATABASE_FILE = re.compile(r"""([A-Za-z]:|\\\\[^\\"<>|]+)\\[^"<>|*?:\n]*?\.edb\b""", re.IGNORECASE)


@cache
def _system_state_words() -> frozenset[str]:
    return frozenset(word.casefold() for words in read_data("backup_words.yml").values() for word in words)


def database_backups(events: Iterable[Event], now: float) -> EngineBackups:
    """Return the backups that the engine's events prove. ``now``: the host's own time (epoch seconds).

    A backup is ``spoiled`` if its storage group has had a failed one since.
    """
    groups: dict[str, _GroupBackups] = {}
    for event in sorted(events, key=lambda event: event.time):
        if is_among(event.source, ENGINE_SOURCES):
            groups.setdefault(_group_name(event), _GroupBackups()).add_event(event)
    newest: dict[str, DatabaseBackup] = {}
    failed: dict[str, float] = {}
    running = []
    for name, group in groups.items():
        for key, (path, completed_at) in group.completed_files.items():
            age = _age_in_hours(completed_at, now)
            if key not in newest or age < newest[key]["age"]:
                newest[key] = {"file": path, "group": name, "age": age, "spoiled": group.failed_at >= completed_at}
        if group.failed_at:
            failed[name] = _age_in_hours(group.failed_at, now)
        if group.running_since is not None and now - group.running_since < RUNNING_HOURS * 3600:
            running.append(name)
    return {"databases": newest, "failed": failed, "running": sorted(running)}


def system_state_backup_age(events: Iterable[Event], now: float) -> float | None:
    """Return the age in hours of the newest successful system-state backup, or None if the log proves none."""
    ntbackup_events = [event for event in events if is_among(event.source, BACKUP_SOURCES)]
    # In the same second, the event with the smaller number came first.
    ntbackup_events.sort(key=lambda event: (event.time, event.id))
    newest_backup = None
    is_saving_system_state = False
    for event in ntbackup_events:
        if event.id == BEGINNING_OF_SET:
            is_saving_system_state = _names_system_state(event)
            continue
        ends_its_set = event.id == END_OF_SET and _names_system_state(event)
        ends_its_job = event.id == END_OF_JOB and is_saving_system_state
        if event.type in ("information", "success") and (ends_its_set or ends_its_job):
            newest_backup = event.time
        is_saving_system_state = False
    return None if newest_backup is None else _age_in_hours(newest_backup, now)


def _age_in_hours(moment: float, now: float) -> float:
    return max(now - moment, 0.0) / 3600


def _names_system_state(event: Event) -> bool:
    strings = [text.strip(" '\"").casefold() for text in event.strings]
    if strings:
        return bool(set(strings) & _system_state_words())
    # An event without strings has only its sentence, in which quotation marks enclose what was saved [V, Q182506].
    quoted = re.findall(r"['\"]([^'\"]+)['\"]", event.text)
    return any(text.strip().casefold() in _system_state_words() for text in quoted)


class _GroupBackups:
    """The backups of one storage group, built event by event."""

    def __init__(self) -> None:
        self.completed_files: dict[str, tuple[str, float]] = {}
        """Path in lower case -> the path, and the time of its last full backup."""
        self.failed_at = 0.0
        self.running_since: float | None = None
        self._copied_files: dict[str, dict[str, str]] = {}
        """Computer -> the files that its running full backup has copied so far. Two virtual servers may have storage
        groups of one name, whose backups overlap in the logs of their cluster."""

    def add_event(self, event: Event) -> None:
        copied_files = self._copied_files.get(event.computer, {})
        if event.id in _BEGINNINGS:
            self._end_backup(event.computer)
            self.running_since = event.time
            # Only a full backup can be restored on its own.
            if event.id == FULL_BEGINS:
                self._copied_files[event.computer] = {}
        elif event.id == FILE_COMPLETE:
            if path := _database_path(event):
                copied_files[path.casefold()] = path
        elif event.id == FILE_INCOMPLETE:
            self.failed_at = event.time
            copied_files.pop((_database_path(event) or "").casefold(), None)
        elif event.id in (FAILED, ABORTED):
            self.failed_at = event.time
            self._end_backup(event.computer)
        elif event.id == CUT_OFF:
            self._end_backup(event.computer)
        elif event.id == SUCCEEDED:
            for key, path in copied_files.items():
                self.completed_files[key] = (path, event.time)
            self._end_backup(event.computer)

    def _end_backup(self, computer: str) -> None:
        self.running_since = None
        self._copied_files.pop(computer, None)


def _group_name(event: Event) -> str:
    """Return the storage group: the third string on 2000 and 2003 (``First Storage Group: ``) [V, message file].

    Without such a string the first one is used, which names the program that runs the engine.
    """
    strings = [text.strip() for text in event.strings]
    if len(strings) > 2 and strings[2].endswith(":"):
        return strings[2].rstrip(":").strip()
    return strings[0] if strings else ""


def _database_path(event: Event) -> str | None:
    for text in [*event.strings, event.text]:
        match = _DATABASE_FILE.search(text)
        if match:
            return match[0]
    return None
