# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A computer in the estate: its Windows, its services and programs, its drives, its backups."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from ..formats.host import EngineBackups, HostFacts, PreflightFacts
from ..gates import interfering
from ..gates.concurrent_work import BACKUPS, HARMLESS_FILE_RENAMES, INSTALLERS, UNSURE_INSTALLER
from ..gates.model import preflight_facts, read_data
from ..hosts.process_names import MODERN_INSTALLERS
from .observed_servers import Written, hours

MEGABYTE = 2**20
#: Beginnings of the names of databases, and their kind in the estate.
_KINDS = {"priv": "mailbox", "pub": "public", "dir": "directory"}
SKEW = 5.0
"""Deviation in seconds up to which a clock counts as right, because requesting the time takes time, too."""
RESTARTS = {
    "parts of Windows are to be replaced at the next start": "servicing",
    "Windows Update has asked for it": "windows_update",
    "files are to be renamed at the next start": "renames",
    HARMLESS_FILE_RENAMES: "left_over",
    "an update of Windows has asked for it": "update_program",
}
"""Reasons for a pending restart (``facts/facts.py``), and their names in the estate."""
_START_TYPES = {"auto": "auto", "demand": "manual", "manual": "manual", "disabled": "disabled"}
_OF_ITSELF = frozenset({*INSTALLERS, *MODERN_INSTALLERS, UNSURE_INSTALLER, *BACKUPS})


def machine(facts: PreflightFacts) -> Written:
    """Return the parts that any computer has in the estate, from the facts for the gates."""
    written: Written = {}
    if abs(drift := facts["drift"] or 0) > SKEW:
        written["clock_skew"] = round(drift)
    if facts.get("rights") == "none":
        written["admin_rights"] = False
    volumes = (facts.get("drives") or {}).items()
    # A drive is named by its letter, a volume without a letter by its folder.
    free = {name.removesuffix(":"): int(row["free"]) // MEGABYTE for name, row in volumes if row["free"] is not None}
    if free:
        written["free_mb"] = free if list(free) != ["C"] else free["C"]
    if processes := sorted(_processes(facts), key=str.casefold):
        written["processes"] = processes
    return written


def restart(facts: PreflightFacts) -> str | None:
    """Return the reason for a pending restart. One that prevents an update takes precedence over old files."""
    marks = [RESTARTS[each] for each in facts.get("pending_restart") or [] if each in RESTARTS]
    return min(marks, key=lambda mark: mark == RESTARTS[HARMLESS_FILE_RENAMES], default=None)


def places(facts: PreflightFacts) -> Written:
    """Return the drives with the programs and the mail queue of Exchange 2013 or later, unless they are on C:."""
    written: Written = {}
    for volume, row in (facts.get("drives") or {}).items():
        letter, purposes = volume[0].upper(), row["for"]
        if "exchange" in purposes and letter != "C":
            written["exchange_drive"] = letter
        if "queue" in purposes and "exchange" not in purposes:
            moved = {"QueueDatabasePath": rf"{volume}\Queue"}
            written["site_settings"] = {r"Bin\EdgeTransport.exe.config": {"appSettings": moved}}
    return written


def _processes(facts: PreflightFacts) -> Iterator[str]:
    """Yield the programs that a gate looks for, and that do not belong to a service."""
    services = facts.get("services") or {}
    explained = set(interfering.interfering_programs(facts["processes"] or [], services))
    open_files = read_data("setup.yml")["open_files"]
    for image in facts["processes"] or []:
        name = image.casefold()
        if image in explained or name in open_files or name in _OF_ITSELF or interfering.running_monitors([image]):
            yield image


def services(host: HostFacts, *, modern: bool) -> dict[str, Any]:
    """Return the services that interfere with an update, running or not, in the form of the estate.

    They include services of Windows that do not run as setup requires, and those that depend on an interfering one,
    because they stop with it.
    """
    result: dict[str, Any] = {}
    wanted = read_data("setup.yml")["services"]
    held, needed_by = host["interfering"]["held"], host["interfering"]["needed_by"]
    for name, each in (preflight_facts(host).get("services") or {}).items():
        state = "running" if each["state"] in interfering.ACTIVE_STATES else "stopped"
        start = _START_TYPES.get(str(each["start_type"]))
        display = str(each["display_name"])
        needs = sorted(needed for needed, others in needed_by.items() if name in others)
        if needs or interfering.interferes(name, display):
            # A service that only its dependent services keep running can be stopped.
            refuses = (name in held and name not in needed_by) or not interfering.can_be_stopped(name, display)
            result[name] = service(name, display, state, start, refuses=refuses, needs=needs)
        elif modern and (
            (name in wanted["running"] and state != "running")
            or (name in wanted["start_types"] and start == "disabled")
            or (name in wanted["automatic"] and start != "auto")
        ):
            result[name] = service(name, "", state, start)
    return result


def service(
    name: str, display: str, state: str, start: str | None, *, refuses: bool = False, needs: Sequence[str] = ()
) -> Any:
    """Return a service in the form of the estate, if possible as one word. ``refuses``: it cannot be stopped."""
    usual = "auto" if state == "running" else "manual"
    more: Written = {"start_type": start} if start not in (None, usual) else {}
    if display and display != name:
        more["display_name"] = display
    if refuses:
        more["refuses"] = "protected"
    if needs:
        more["needs"] = list(needs)
    return {"state": state, **more} if more else state


def backups(facts: PreflightFacts, others: Iterable[PreflightFacts] = ()) -> Written:
    """Return the ages of a computer's backups from its event logs, without databases of Exchange 2013 and later.

    ``others``: the facts of the other nodes in its cluster, because each backs up what it has at that moment.
    """
    evidence = facts["backup"]
    if not evidence or evidence["problem"] or facts.get("server_backup"):
        return {}
    written: Written = {"system_state": hours(evidence["system_state"])}
    if (engine := evidence["engine"]) is None:
        return written
    engines = (each["backup"]["engine"] for each in others if each["backup"])
    written["databases"] = _of_databases([engine, *filter(None, engines)])
    if engine["running"]:
        written["running"] = True
    if engine["failed"]:
        written["failed"] = 0
    return written


def _of_databases(engines: Iterable[EngineBackups]) -> Any:
    """Return the age of the oldest of the newest backups: one for all, or one for each kind of database."""
    newest: dict[str, float] = {}
    for engine in engines:
        for file, row in engine["databases"].items():
            if not row["spoiled"]:
                newest[file] = min(row["age"], newest.get(file, row["age"]))
    kinds: dict[str, float | None] = dict.fromkeys(_KINDS.values())
    for file, age in newest.items():
        name = re.split(r"[\\/]", file)[-1]
        kind = next((kind for mark, kind in _KINDS.items() if name.startswith(mark)), "mailbox")
        kinds[kind] = hours(max(age, kinds[kind] or 0))
    ages = {kind: age for kind, age in kinds.items() if kind != "directory" or age is not None}
    return next(iter(ages.values())) if len(set(ages.values())) == 1 else ages
