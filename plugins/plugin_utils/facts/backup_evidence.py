# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Proof of backups from events in the event log.

Only numbers, sources and insertion strings are used, never sentences, because those are translated. ESE, the database
engine, writes 210 (full backup begins), 211 (incremental), 212 (shadow copy), 221 (a file is complete), 222 (a file is
not), 213 (the backup succeeded), 214 (it failed), 215 (it was aborted) [V, message file of the engine].

NTBackup writes 8000 at the beginning of each set and 8001 at its end [V, Q182506], but may omit the end of a job's last
set [R, a guide for operators counts one 8001 less than sets]. Then the end of the job counts instead, also for a system
state that is saved alone: 8019, an error if anything was left out [V, Microsoft's article on that message]. That the
first string names what was saved is [R], and this name is translated.

Exchange 5.5 has no storage groups. Its directory and its information store are two programs, each with its own engine.
Their events begin with the program's name (``MSExchangeDS (294) ...`` [V, KB 311396]) and name no group.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache

from ..formats.host import DatabaseBackup, EngineBackups
from ..gates.model import read_data
from ..hosts.models import Event

ENGINE_SOURCES = ("ESE", "ESE BACKUP", "ESE97", "ESE98", "ESENT")
"""Source names of the engine on 2000 and 2003 [R], and on 5.5 (ESE97) [V, KB 311396]."""
BACKUP_SOURCES = ("NTBackup",)
FULL, INCREMENTAL, SHADOW, SUCCESS, ERROR, ABORTED = 210, 211, 212, 213, 214, 215
FILE_END, FILE_INCOMPLETE = 221, 222
BEGINNING_OF_SET, END_OF_SET, END_OF_JOB = 8000, 8001, 8019
ENGINE_IDS = (FULL, INCREMENTAL, SHADOW, SUCCESS, ERROR, ABORTED, FILE_END, FILE_INCOMPLETE)
BACKUP_IDS = (BEGINNING_OF_SET, END_OF_SET, END_OF_JOB)
RUNNING_HOURS = 24.0
"""A backup that began more hours ago than this, and has no end in the log, counts as aborted."""

# A database file: .edb (2000, 2003, and also 5.5). The .stm file next to it belongs to the same backup.
_DATABASE = re.compile(r"""([A-Za-z]:|\\\\[^\\"<>|]+)\\[^"<>|*?:\n]*?\.edb\b""", re.IGNORECASE)


@cache
def _system_state_words() -> frozenset[str]:
    return frozenset(word.casefold() for words in read_data("backup_words.yml").values() for word in words)


def databases(events: Iterable[Event], now: float) -> EngineBackups:
    """Return the backups that the engine's events prove. ``now``: the host's own time (epoch seconds)."""
    groups: dict[str, _Group] = {}
    for event in sorted(events, key=lambda each: each.time):
        if event.source.casefold() in _casefold_names(ENGINE_SOURCES):
            groups.setdefault(_group_name(event), _Group()).take(event)
    newest: dict[str, DatabaseBackup] = {}
    for name, group in groups.items():
        for key, (path, moment) in group.complete.items():
            age = max(now - moment, 0.0) / 3600
            if key not in newest or age < newest[key]["age"]:
                newest[key] = {"file": path, "group": name, "age": age, "spoiled": group.failed_at >= moment}
    running = [
        name for name, group in groups.items() if group.began is not None and now - group.began < RUNNING_HOURS * 3600
    ]
    failed = {name: max(now - group.failed_at, 0.0) / 3600 for name, group in groups.items() if group.failed_at}
    return {"databases": newest, "failed": failed, "running": sorted(running)}


def system_state(events: Iterable[Event], now: float) -> float | None:
    """Return the age in hours of the newest successful system-state backup, or None if the log proves none."""
    own = [event for event in events if event.source.casefold() in _casefold_names(BACKUP_SOURCES)]
    # In the same second, the event with the smaller number came first.
    own.sort(key=lambda event: (event.time, event.id))
    newest, last = None, False
    for event in own:
        number, good = event.id, event.type in ("information", "success")
        if number == BEGINNING_OF_SET:
            # Remember whether the set that begins here is the system state.
            last = _names_system_state(event)
            continue
        if good and (_names_system_state(event) if number == END_OF_SET else last and number == END_OF_JOB):
            newest = event.time
        last = False
    return None if newest is None else max(now - newest, 0.0) / 3600


def _names_system_state(event: Event) -> bool:
    strings = [text.strip(" '\"").casefold() for text in event.strings]
    if strings:
        return bool(set(strings) & _system_state_words())
    # An event without strings has only its sentence, in which quotation marks enclose what was saved [V, Q182506].
    quoted = re.findall(r"['\"]([^'\"]+)['\"]", event.text)
    return any(text.strip().casefold() in _system_state_words() for text in quoted)


class _Group:
    """The backups of one storage group (on 5.5: the directory or the information store), built event by event."""

    def __init__(self) -> None:
        self.complete: dict[str, tuple[str, float]] = {}
        self.failed_at = 0.0
        self.began: float | None = None
        self._files: dict[str, str] | None = None

    def take(self, event: Event) -> None:
        number, moment = event.id, event.time
        if number in (FULL, INCREMENTAL, SHADOW):
            self.began = moment
            # Only a full backup can be restored on its own.
            self._files = {} if number == FULL else None
        elif number == FILE_END and self._files is not None:
            path = _path(event)
            if path:
                self._files[path.casefold()] = path
        elif number == FILE_INCOMPLETE:
            self.failed_at = moment
            if self._files is not None:
                self._files.pop((_path(event) or "").casefold(), None)
        elif number in (ERROR, ABORTED):
            self.failed_at, self.began, self._files = moment, None, None
        elif number == SUCCESS:
            for key, path in (self._files or {}).items():
                self.complete[key] = (path, moment)
            self.began = self._files = None


def _group_name(event: Event) -> str:
    """Return the storage group: the third string on 2000 and 2003 (``First Storage Group: ``) [V, message file].

    Exchange 5.5 has no such string. There the first one is used, which names the program that runs the engine.
    """
    strings = [text.strip() for text in event.strings]
    if len(strings) > 2 and strings[2].endswith(":"):
        return strings[2].rstrip(":").strip()
    return strings[0] if strings else ""


def _path(event: Event) -> str | None:
    for text in [*event.strings, event.text]:
        found = _DATABASE.search(text)
        if found:
            return found[0]
    return None


@cache
def _casefold_names(names: tuple[str, ...]) -> frozenset[str]:
    return frozenset(name.casefold() for name in names)
