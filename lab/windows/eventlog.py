# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The event logs of a host: their entries, and the size and retention that limit a log up to Server 2003."""

import math
from dataclasses import dataclass, field

lazy from .host import Host

KEY = "HKLM\\SYSTEM\\CurrentControlSet\\Services\\Eventlog"
#: The Retention of a log that is never overwritten [V, Windows 2000 Registry Reference].
FOREVER = 0xFFFFFFFF
#: Every entry takes this many bytes of its log. Real ones differ in length.
ENTRY_BYTES = 256
#: The size of a log is a multiple of this [V, Microsoft's page "Eventlog Key"]. Its file grows in such steps [R].
_STEP_BYTES = 64 * 1024
_FILES = {"Application": "AppEvent.Evt", "System": "SysEvent.Evt"}


@dataclass
class Event:
    """An entry of an event log. `log`: Application, System or Security; `kind`: error, warning or information.

    `time`: by the host's own clock. `strings`: the untranslated values that the source put into its message; `text`:
    the message in the host's language. `category`: the source's number for it; `record`: the entry's number in its log.
    `computer`: the cluster node from which it was copied, or empty for the host's own entry.
    """

    time: float
    log: str
    source: str
    id: int
    kind: str
    text: str
    strings: list[str] = field(default_factory=list)
    category: int = 0
    record: int = 0
    computer: str = ""


@dataclass
class LogLimit:
    """The size of a log in bytes, and the seconds for which an entry is not overwritten (0: overwrite as needed)."""

    size: int
    retention: int
    reported_at_boot: float | None = None
    """The start of Windows after which the log was last reported as full."""

    @property
    def capacity(self) -> int:
        """The number of entries that fit."""
        return self.size // ENTRY_BYTES


def limit_log(host: Host, log: str, limit: LogLimit) -> None:
    """Give a log its size and retention, with its file and its registry values [V, Microsoft's page "Eventlog Key"]."""
    host.log_limits[log] = limit
    host.registry.set(f"{KEY}\\{log}", "File", "REG_EXPAND_SZ", _path("%SystemRoot%", log))
    host.registry.set(f"{KEY}\\{log}", "MaxSize", "REG_DWORD", limit.size)
    host.registry.set(f"{KEY}\\{log}", "Retention", "REG_DWORD", limit.retention)
    host.files.write_virtual(_path(host.system_root, log), _STEP_BYTES)
    _resize_file(host, log, sum(event.log == log for event in host.events))


def append_event(host: Host, event: Event) -> None:
    """Add an entry to its log. A full log overwrites its oldest entry, or else discards the new one.

    An entry can be overwritten once it is as old as the retention [V, Microsoft's page "Eventlog Key"].
    """
    entries = [earlier for earlier in host.events if earlier.log == event.log]
    event.record = 1 + max(len(entries), entries[-1].record if entries else 0)
    limit = host.log_limits.get(event.log)
    if limit and len(entries) >= limit.capacity:
        if limit.retention and host.now - entries[0].time < limit.retention:
            _report_full(host, event.log, limit)
            return
        host.events.remove(entries[0])
    elif limit:
        _resize_file(host, event.log, len(entries) + 1)
    host.events.append(event)


def _report_full(host: Host, log: str, limit: LogLimit) -> None:
    """Log event 6000 [V, Microsoft's page on that event], once after each start of Windows [R]."""
    if limit.reported_at_boot != host.boot_time:
        limit.reported_at_boot = host.boot_time
        host.log_event("System", "EventLog", 6000, "error", f"The {log} log file is full.", [log])


def _resize_file(host: Host, log: str, entries: int) -> None:
    steps = max(1, math.ceil(entries * ENTRY_BYTES / _STEP_BYTES))
    host.files.entry(_path(host.system_root, log)).virtual_size = steps * _STEP_BYTES


def _path(system_root: str, log: str) -> str:
    return f"{system_root}\\system32\\config\\{_FILES[log]}"
