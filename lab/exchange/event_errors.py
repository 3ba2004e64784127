# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors in a host's event logs: those of every modern server, and those that the estate adds."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from ..tables import table
lazy from ..windows.host import Host

#: Seconds after which the services that start with the host write their errors.
_AT_WORK = 60.0
_HOUR = 3600.0
_DAY = 86400.0


@dataclass(frozen=True)
class _Error:
    """An error. ``before``: also logged at the last start; ``hours``: logged repeatedly at this interval."""

    log: str
    source: str
    number: int
    text: str
    before: bool = True
    hours: float = 0.0

    def write(self, host: Host, at: float | None = None) -> None:
        """Write the error to its log; ``at``: time by the host's clock, by default now."""
        host.log_event(self.log, self.source, self.number, "error", self.text, at=at)


def follow_restarts(host: Host, errors: Iterable[str], usual: Iterable[str] = ()) -> None:
    """Write errors at each start of the host, each given as source and number: ``MSExchangeTransport 1000``.

    ``errors`` appear in the log Application, from the next restart on. The ``usual`` ones belong to Windows and the log
    System, and were also logged at the last start, as were those of every modern server.
    """
    known = [_named("Application", each, before=False) for each in errors]
    known += [*(_named("System", each) for each in usual), *_of_every_server(host)]
    for moment, error in _past(host, known):
        error.write(host, moment)

    def write() -> None:
        for error in known if host.up else ():
            error.write(host)

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "up" and facts["host"] is host:
            host.world.clock.after(_AT_WORK, write)

    if known:
        host.world.observers.append(observe)


def _named(log: str, error: str, *, before: bool = True) -> _Error:
    source, _blank, number = error.rpartition(" ")
    return _Error(log, source, int(number), f"{source} has met a problem.", before)


def _of_every_server(host: Host) -> list[_Error]:
    if not host.exchange_build:
        return []
    return [
        _Error(row["log"], row["source"], row["id"], row["text"], hours=row.get("day", 0.0))
        for row in table("usual_errors")["errors"]
        if host.os in row.get("on", [host.os]) and host.os not in row.get("not_on", ())
    ]


def _past(host: Host, known: Iterable[_Error]) -> Iterable[tuple[float, _Error]]:
    """Yield the errors from before the simulation, with their times: at the last start, and at regular intervals."""
    started = host.boot_time + host.clock_skew + _AT_WORK
    for error in known:
        if error.before:
            yield started, error
        if error.hours:
            for number in range(1, int(2 * _DAY / _HOUR / error.hours) + 1):
                yield host.now - number * error.hours * _HOUR, error
