# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backups: the estate's settings become entries of the event logs, and records for the referee.

NTBackup writes 8000 and 8001 for each item that it saves (8001 as an error if something could not be saved), and 8019
at the end [V, Q182506 and an encyclopedia's entry], as an error if anything was left out [V, Microsoft's article on
that message]. One 8001 may be missing [R]: the estate can ask for that. Exchange's database engine writes 210 or 211 at
the start of a full or an incremental backup, 220 and 221 for each file, 223 and 224 for the logs, 213 after a success,
214 after a failure, 222 for a file that was not read completely [V, the engine's published message file]. Name of the
source (ESE BACKUP), the numbers of the categories and the texts in other languages: [R].

The engine of Exchange 5.5 (ESE97) names no file. It writes 104 at the end [V, Q219035], or 105 after a failure [V,
Q251410]. That 102 and 103 begin a backup is [I]. The lab gives them the later engine's texts.
"""

from dataclasses import dataclass, field
from math import inf
from typing import Any

from ..tables import sentence
from ..windows.clock import Handle
from ..windows.systems import TODAY
from ..wording import wording
from .databases import SIZE, Database
from .modern_exchange import TOOLS
lazy from ..windows.host import Host
lazy from ..world import World

HOUR = 3600.0
SYSTEM_STATE = "system_state"
DATABASES = "databases"
CONTROLLERS = "controllers"
#: Age of a backup in hours if the estate gives none.
USUAL = 6.0
PROGRAM = "ntbackup.exe"
#: Seconds that a backup of databases takes, and seconds since the start of one that is still running.
_LENGTH = 900.0
_RUNNING = 600.0
_CATEGORY = 3
_DISK_ERROR = "-1022"
#: Event of the later engine -> that of Exchange 5.5, which has no others.
_ESE97 = {210: 102, 211: 103, 213: 104, 214: 105}


@dataclass
class Kept:
    """The referee's records of the backups of one item, as simulated times."""

    good: list[float] = field(default_factory=list)
    bad: list[float] = field(default_factory=list)
    incremental: list[float] = field(default_factory=list)
    """Only recorded since Exchange 2013. They count if there is a full backup."""

    def proves(self, now: float, hours: float) -> bool:
        """Return whether the newest backup succeeded and is not older than `hours`."""
        newest = max(self.good + self.incremental) if self.good else None
        return newest is not None and now - newest <= hours * HOUR and not any(moment > newest for moment in self.bad)


class Backups:
    """The backups of the estate. `begin` records those of the past; `take` makes new ones."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._book: dict[tuple[str, str], Kept] = {}
        self._run = 0.0

    def begin(self) -> None:
        """Write the events and records of all backups that the estate describes."""
        self.run_started()
        for host in self._world.machines.values():
            settings = self._settings(host)
            kind = SYSTEM_STATE if host.name in self._world.hosts or SYSTEM_STATE in settings else CONTROLLERS
            age = self._age(settings, kind, host)
            if age is not None:
                moment = self._world.clock.time - float(age) * HOUR
                if host.os in TODAY:
                    # Server 2003 was the last one with NTBackup, so another vendor's program has made this backup.
                    self._kept(host.name, SYSTEM_STATE).good.append(moment)
                else:
                    self._system_state(host, moment)

            stores = self._age(settings, DATABASES, host)
            if host.os in TODAY and host.product and stores is not None:
                # The store records it in the headers of its databases [V, LastFullBackup of Get-MailboxDatabase].
                self._kept(host.name, DATABASES).good.append(self._world.clock.time - float(stores) * HOUR)

            if host.os in TODAY and host.product and settings.get("incremental") is not None:
                moment = self._world.clock.time - float(settings["incremental"]) * HOUR
                self._kept(host.name, DATABASES).incremental.append(moment)
            self._databases_of(host, settings)

        for host in self._world.machines.values():
            host.events.sort(key=lambda event: event.time)
            for log in {event.log for event in host.events}:
                for number, event in enumerate((each for each in host.events if each.log == log), 1):
                    event.record = number
        self._take_later()

    def missing(self, host: Host, hours: float) -> list[tuple[str, str]]:
        """Return the backups that are missing before an update of the host, as (kind, text).

        Their age counts from the beginning of the run, because its gates cannot know how long it will take.
        """
        now = self._run
        found = []
        young = f"younger than {hours:g} h"
        for owner, database in self.databases(host):
            if _can_be_backed_up(host) and not self._kept(owner, database.path).proves(now, hours):
                found.append((DATABASES, f"no good backup of {database.path} of {owner} that is {young}"))
        if host.role == "mailbox" and not self._kept(host.name, DATABASES).proves(now, hours):
            found.append((DATABASES, f"no good backup of the databases of {host.name} that is {young}"))
        # A computer with only the management tools can be reinstalled in a few minutes.
        own = [] if host.role == TOOLS else [host]
        for machine in [*own, *self._world.controller_hosts.values()]:
            if not self._kept(machine.name, SYSTEM_STATE).proves(now, hours):
                what = CONTROLLERS if machine is not host else SYSTEM_STATE
                found.append((what, f"no backup of the system state of {machine.name} that is {young}"))
        return found

    def saved_at(self, machine: str) -> float | None:
        """Return when the newest good backup of the system state ended, on NT 4.0 that of registry and drive."""
        return max(self._kept(machine, SYSTEM_STATE).good, default=None)

    def databases_saved_at(self, host: Host) -> float | None:
        """Return the oldest of the last backups of an old server's databases, or None if one is missing or failed."""
        records = [self._kept(owner, database.path) for owner, database in self.databases(host)]
        if not all(kept.proves(self._run, inf) for kept in records):
            return None
        return min((max(kept.good) for kept in records), default=None)

    def exchange_saved_at(self, machine: str) -> float | None:
        """Return when the newest good backup of the databases of a modern server ended, or None."""
        return max(self._kept(machine, DATABASES).good, default=None)

    def logs_saved_at(self, machine: str) -> float | None:
        """Return when the newest incremental backup of the databases of a modern server ended, or None."""
        return max(self._kept(machine, DATABASES).incremental, default=None)

    def exchange_saving(self, machine: Host) -> bool:
        """Return whether a backup of the databases of a modern server is running."""
        return bool(self._settings(machine).get("running"))

    def run_started(self) -> None:
        """Record the start of a run of the playbooks."""
        self._run = self._world.clock.time

    def databases(self, host: Host) -> list[tuple[str, Database]]:
        """Return the databases that an update of a host affects, each with its server or virtual server."""
        if host.cluster is None:
            return [(host.name, database) for database in host.databases]
        groups = [group for group in host.cluster.groups.values() if group.virtual_server is not None]
        return [(f"{host.cluster.name}/{g.name}", database) for g in groups for database in g.databases]

    def take(self, host: Host) -> None:
        """Record a full backup that ends now: system state and databases of the host, and databases of its cluster."""
        now = self._world.clock.time
        if host.os in TODAY:
            for kind in (SYSTEM_STATE, DATABASES):
                self._kept(host.name, kind).good.append(now)
            return
        self._system_state(host, now)
        rows = [(host, host.name, host.databases)]
        if host.cluster is not None:
            for group in host.cluster.groups.values():
                if group.virtual_server is not None:
                    owner = host.cluster.nodes[group.owner].host
                    rows.append((owner, f"{host.cluster.name}/{group.name}", group.databases))
        for where, owner_name, databases in rows:
            if databases and where.up:
                self._full(where, owner_name, databases, now)
        self._world.changed()

    def cut_off(self, host: Host, hours: float) -> None:
        """Record a backup that ended so many hours ago because its store stopped [V, events in a blog post of 2011]."""
        end = self._world.clock.time - hours * HOUR
        _owner, database = self.databases(host)[0]
        self._engine(host, 210, database, end - _LENGTH)
        self._engine(host, 226, database, end)

    # -- settings of the estate

    def _settings(self, host: Host) -> dict[str, Any]:
        """Return the backup settings of a machine, which override the common ones."""
        estate = self._world.estate
        common = dict(estate.get("backups") or {})
        if host.name in self._world.hosts:
            return common | (((estate.get("hosts") or {}).get(host.name) or {}).get("backups") or {})
        common.pop(SYSTEM_STATE, None)
        return common | (((estate.get("controllers") or {}).get(host.name) or {}).get("backups") or {})

    @staticmethod
    def _age(settings: dict[str, Any], kind: str, host: Host) -> Any:
        """Return the age in hours for a machine, or None for no backup. The estate may give an age for each machine."""
        age = settings.get(kind, USUAL)
        if not isinstance(age, dict) or set(age) & set(SIZE):
            return age
        return age.get(host.name, USUAL)

    def _databases_of(self, host: Host, settings: dict[str, Any]) -> None:
        rows = [(host.name, host.databases)] if host.databases else []
        if host.cluster is not None and host.node is not None:
            for group in host.cluster.groups.values():
                if group.databases and group.owner == host.node.name:
                    rows.append((f"{host.cluster.name}/{group.name}", group.databases))

        if not rows:
            return
        now = self._world.clock.time
        age = self._age(settings, DATABASES, host)

        for owner, databases in rows:
            ages: dict[float, list[Database]] = {}
            for database in databases:
                hours = age.get(database.kind, USUAL) if isinstance(age, dict) else age
                if hours is not None:
                    ages.setdefault(float(hours), []).append(database)
            for hours, some in ages.items():
                self._full(host, owner, some, now - hours * HOUR)
            if settings.get("incremental") is not None:
                self._incremental(host, databases, now - float(settings["incremental"]) * HOUR)
            if settings.get("failed") is not None:
                self._failed(host, owner, databases, now - float(settings["failed"]) * HOUR)
            if settings.get("running"):
                self._running(host, databases, now - _RUNNING)

    def _take_later(self) -> None:
        """Let the operator take new backups some minutes after a service pack, if the estate says so.

        If the run changes the host afterwards, the operator waits again and takes another backup.
        """
        operator = self._world.estate.get("operator") or {}
        minutes = operator.get("takes_backups_after")
        if minutes is None:
            return

        delay = float(minutes) * 60 + _LENGTH
        waiting: dict[str, Handle] = {}

        def begin(host: Host) -> None:
            if host.name in waiting:
                waiting[host.name].cancel()
            waiting[host.name] = self._world.clock.after(delay, lambda: self.take(host) if host.up else None)

        def observe(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_ended" and facts["success"] and facts["package"]["kind"] == "service_pack":
                begin(facts["host"])
            elif kind == "call" and facts["changes"] and facts["host"] in waiting:
                begin(self._world.hosts[facts["host"]])

        self._world.observers.append(observe)

    # -- the events

    def _kept(self, owner: str, what: str) -> Kept:
        return self._book.setdefault((owner, what), Kept())

    def _system_state(self, host: Host, end: float) -> None:
        self._kept(host.name, SYSTEM_STATE).good.append(end)
        # NT 4.0 has no system state: the drive is saved. No event says whether the registry was saved with it (/b) [R]
        what = "C:" if host.os == "nt4" else sentence(host.language, SYSTEM_STATE)
        self._ntbackup(host, what, end - 300, end)

    def _full(self, host: Host, owner: str, databases: list[Database], end: float) -> None:
        """Write the events of a full backup for each engine.

        Exchange 5.5 has one for its stores, and one for its directory.
        """
        for some in _engines(databases):
            self._full_of(host, owner, some, end)

    def _full_of(self, host: Host, owner: str, databases: list[Database], end: float) -> None:
        start = end - _LENGTH
        step = _LENGTH / (len(databases) + 1)
        self._engine(host, 210, databases[0], start)
        for number, database in enumerate(databases):
            self._kept(owner, database.path).good.append(end)
            moment = start + number * step
            self._engine(host, 220, database, moment + 5, database.path, f"{database.megabytes} Mb")
            self._engine(host, 221, database, moment + step - 5, database.path)
        self._engine(host, 223, databases[0], end - 20, *databases[0].logs)
        self._engine(host, 224, databases[0], end - 10, *databases[0].logs)
        self._engine(host, 213, databases[0], end)
        self._ntbackup(host, self._store(databases[0]), start, end)

    def _incremental(self, host: Host, databases: list[Database], end: float) -> None:
        self._engine(host, 211, databases[0], end - 120)
        self._engine(host, 223, databases[0], end - 60, *databases[0].logs)
        self._engine(host, 224, databases[0], end - 30, *databases[0].logs)
        self._engine(host, 213, databases[0], end)
        self._ntbackup(host, self._store(databases[0]), end - 120, end, mode="incremental")

    def _failed(self, host: Host, owner: str, databases: list[Database], end: float) -> None:
        first = databases[0]
        for database in databases:
            self._kept(owner, database.path).bad.append(end)
        self._engine(host, 210, first, end - 300)
        self._engine(host, 220, first, end - 290, first.path, f"{first.megabytes} Mb")
        size = first.megabytes * 2**20
        self._engine(host, 222, first, end - 5, first.path, str(size // 3), str(size))
        self._engine(host, 214, first, end, _DISK_ERROR)
        self._ntbackup(host, self._store(first), end - 300, end, good=False)

    def _running(self, host: Host, databases: list[Database], start: float) -> None:
        first = databases[0]
        self._engine(host, 210, first, start)
        self._engine(host, 220, first, start + 5, first.path, f"{first.megabytes} Mb")
        self._ntbackup(host, self._store(first), start, None)
        if not any(process.image == PROGRAM for process in host.processes):
            host.spawn(PROGRAM, f"{self._world.prefix}\\exadmin", "batch")

    def _engine(self, host: Host, number: int, database: Database, moment: float, *about: str) -> None:
        """Log an event of the database engine: process, its ID, the storage group, and the event's own values.

        5.5 has no storage groups, and its events have no field for one [I, KB 311396].
        """
        event_id = number if database.group else _ESE97.get(number)
        if event_id is None:
            return
        service = host.services.get("MSExchangeIS")
        directory = database.kind == "directory"
        process = "MSExchangeDS" if directory else "MSExchangeIS" if not database.group else "Information Store"
        group = f"{database.group}: " if database.group else ""
        strings = [process, str(service.pid if service else 0), *([group] if group else []), *about]
        places = dict(zip(("first", "second", "third"), [*about, "", "", ""], strict=False))
        places |= {"process": process, "pid": strings[1], "group": group}
        source = "ESE BACKUP" if database.group else "ESE97"
        kind = "error" if number in (214, 222, 226) else "information"
        text = wording(host.language, f"ese.{number}", **places)
        host.log_event("Application", source, event_id, kind, text, strings, _CATEGORY, at=moment + host.clock_skew)

    def _ntbackup(
        self, host: Host, what: str, start: float, end: float | None, *, mode: str = "normal", good: bool = True
    ) -> None:
        type_name = wording(host.language, f"ntbackup.mode.{mode}")
        strings = [what, wording(host.language, "ntbackup.mode", type=type_name)]
        rows = [(8000, start, "information", strings)]
        if end is not None:
            kind = "information" if good else "error"
            if not self._settings(host).get("last_end_missing"):
                rows.append((8001, end, kind, strings))
            rows.append((8019, end + 1, kind, []))
        for number, moment, kind, about in rows:
            places = {"what": about[0], "mode": about[1]} if about else {}
            words = "ntbackup.8019.errors" if number == 8019 and not good else f"ntbackup.{number}"
            text = wording(host.language, words, **places)
            host.log_event("Application", "NTBackup", number, kind, text, about, at=moment + host.clock_skew)

    @staticmethod
    def _store(database: Database) -> str:
        """Return NTBackup's name of a storage group, or of the stores of 5.5 [R]."""
        if not database.group:
            what = "Microsoft Directory" if database.kind == "directory" else "Microsoft Information Store"
            return f"\\\\{database.server}\\{what}"
        return f"{database.server}\\Microsoft Information Store\\{database.group}"


def _can_be_backed_up(host: Host) -> bool:
    """Return whether a server's databases can have a backup. Those of a front-end with a disabled store cannot."""
    store = host.services["MSExchangeIS"]
    return not (host.role == "front_end" and store.start_type == "disabled" and store.state == "stopped")


def _engines(databases: list[Database]) -> list[list[Database]]:
    """Return the databases grouped by their engine, without empty groups."""
    directory = [database for database in databases if database.kind == "directory"]
    stores = [database for database in databases if database.kind != "directory"]
    return [some for some in (stores, directory) if some]
