# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A computer in the estate: its Windows, its services and programs, its drives, its backups."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from ..formats.host import EngineBackups, HostFacts, PreflightFacts
from ..formats.states import ACTIVE_STATES, ServiceState, StartType
from ..gates import interfering
from ..gates.concurrent_work import BACKUPS, HARMLESS_FILE_RENAMES, INSTALLERS, UNSURE_INSTALLER
from ..gates.model import preflight_facts, read_data
from ..hosts.process_names import MODERN_INSTALLERS
from .observed_servers import EstatePart, hours

MEGABYTE = 2**20
#: Beginnings of the names of databases, and their kind in the estate.
_DATABASE_KINDS = {"priv": "mailbox", "pub": "public", "dir": "directory"}
_MOST_SKEW = {"nt4": 1800, "2000": 1800, "server2003": 36 * 3600}
"""Seconds beyond which NTLMv2 fails. The real server was then read with NTLMv1, which a rehearsal does not use."""
TOLERATED_SKEW = 5.0
"""Deviation in seconds up to which a clock counts as right, because requesting the time takes time, too."""
RESTARTS = {
    "parts of Windows are to be replaced at the next start": "servicing",
    "Windows Update has asked for it": "windows_update",
    "files are to be renamed at the next start": "renames",
    HARMLESS_FILE_RENAMES: "left_over",
    "an update of Windows has asked for it": "update_program",
}
"""Reasons for a pending restart (``facts/preflight.py``), and their names in the estate."""
_START_TYPES: dict[str, StartType] = {"auto": "auto", "demand": "manual", "manual": "manual", "disabled": "disabled"}
_STANDALONE_PROGRAMS = frozenset({*INSTALLERS, *MODERN_INSTALLERS, UNSURE_INSTALLER, *BACKUPS})


def machine(facts: PreflightFacts) -> EstatePart:
    """Return the parts that any computer has in the estate, from the facts for the preflight checks."""
    model: EstatePart = {}
    if abs(drift := facts["drift"] or 0) > TOLERATED_SKEW:
        most = _MOST_SKEW.get(facts["system"] or "", abs(drift))
        model["clock_skew"] = round(max(-most, min(drift, most)))
    if facts.get("rights") == "none":
        model["admin_rights"] = False
    volumes = (facts.get("drives") or {}).items()
    # A drive is named by its letter, a volume without a letter by its folder.
    free = {name.removesuffix(":"): int(row["free"]) // MEGABYTE for name, row in volumes if row["free"] is not None}
    if free:
        model["free_mb"] = free if list(free) != ["C"] else free["C"]
    if processes := sorted(_processes(facts), key=str.casefold):
        model["processes"] = processes
    if facts.get("full_log"):
        model["event_logs"] = {"Application": {"retention_days": None}}
    return model


def pending_restart(facts: PreflightFacts) -> str | None:
    """Return the reason for a pending restart. One that prevents an update takes precedence over old files."""
    reasons = [RESTARTS[text] for text in facts.get("pending_restart") or [] if text in RESTARTS]
    return min(reasons, key=lambda reason: reason == RESTARTS[HARMLESS_FILE_RENAMES], default=None)


def exchange_drives(facts: PreflightFacts) -> EstatePart:
    """Return the drives with the programs and the mail queue of Exchange 2013 or later, unless they are on C:."""
    model: EstatePart = {}
    for volume, row in (facts.get("drives") or {}).items():
        letter = volume[0].upper()
        purposes = row["for"]
        if "exchange" in purposes and letter != "C":
            model["exchange_drive"] = letter
        if "queue" in purposes and "exchange" not in purposes:
            moved = {"QueueDatabasePath": rf"{volume}\Queue"}
            model["site_settings"] = {r"Bin\EdgeTransport.exe.config": {"appSettings": moved}}
    return model


def _processes(facts: PreflightFacts) -> Iterator[str]:
    """Yield the programs that a preflight check looks for, and that do not belong to a service."""
    services = facts.get("services") or {}
    explained = set(interfering.interfering_programs(facts["processes"] or [], services))
    open_files = read_data("setup.yml")["open_files"]
    for image in facts["processes"] or []:
        name = image.casefold()
        if (
            image in explained
            or name in open_files
            or name in _STANDALONE_PROGRAMS
            or interfering.running_monitors([image])
        ):
            yield image


def services(host: HostFacts, listed: Sequence[str] = (), *, modern: bool) -> dict[str, Any]:
    """Return the services that interfere with an update, running or not, in the form of the estate.

    They include services of Windows that do not run as setup requires, and those that depend on an interfering one,
    because they stop with it. ``listed``: the site's additions to the interfering services.
    """
    result: dict[str, Any] = {}
    setup_needs = read_data("setup.yml")["services"]
    held = host["interfering"]["held"]
    needed_by = host["interfering"]["needed_by"]

    for name, service_facts in (preflight_facts(host).get("services") or {}).items():
        state: ServiceState = "running" if service_facts["state"] in ACTIVE_STATES else "stopped"
        start = _START_TYPES.get(str(service_facts["start_type"]))
        display = str(service_facts["display_name"])
        needs = sorted(needed for needed, others in needed_by.items() if name in others)
        is_added = interfering.is_listed(name, service_facts, listed)
        is_added = is_added and not interfering.is_never_stopped(name, display)

        if needs or is_added or interfering.interferes(name, display):
            can_be_stopped = is_added or interfering.can_be_stopped(name, display)
            # A service that only its dependent services keep running can be stopped.
            refuses = (name in held and name not in needed_by) or not can_be_stopped
            result[name] = service(name, display, state, start, refuses=refuses, needs=needs)
        elif modern and (
            (name in setup_needs["running"] and state != "running")
            or (name in setup_needs["start_types"] and start == "disabled")
            or (name in setup_needs["automatic"] and start != "auto")
        ):
            result[name] = service(name, "", state, start)
    return result


def service(
    name: str,
    display: str,
    state: ServiceState,
    start: StartType | None,
    *,
    refuses: bool = False,
    needs: Sequence[str] = (),
) -> Any:
    """Return a service in the form of the estate, if possible as one word. ``refuses``: it cannot be stopped."""
    default_start_type = "auto" if state == "running" else "manual"
    details: EstatePart = {"start_type": start} if start not in (None, default_start_type) else {}
    if display and display != name:
        details["display_name"] = display
    if refuses:
        details["refuses"] = "protected"
    if needs:
        details["needs"] = list(needs)
    return {"state": state, **details} if details else state


def backups(facts: PreflightFacts, others: Iterable[PreflightFacts] = ()) -> EstatePart:
    """Return the ages of a computer's backups from its event logs, without databases of Exchange 2013 and later.

    ``others``: the facts of the other nodes in its cluster, because each backs up what it has at that moment.
    """
    evidence = facts["backup"]
    if not evidence or evidence["problem"] or facts.get("server_backup"):
        return {}
    model: EstatePart = {"system_state": hours(evidence["system_state"])}
    if (engine := evidence["engine"]) is None:
        return model
    engines = (node_facts["backup"]["engine"] for node_facts in others if node_facts["backup"])
    model["databases"] = _database_backup_ages([engine, *filter(None, engines)])
    if engine["running"]:
        model["running"] = True
    if engine["failed"]:
        model["failed"] = 0
    return model


def _database_backup_ages(engines: Iterable[EngineBackups]) -> Any:
    """Return the age of the oldest of the newest backups: one for all, or one for each kind of database."""
    newest: dict[str, float] = {}
    for engine in engines:
        for file, row in engine["databases"].items():
            if not row["spoiled"]:
                newest[file] = min(row["age"], newest.get(file, row["age"]))
    kinds: dict[str, float | None] = dict.fromkeys(_DATABASE_KINDS.values())
    for file, age in newest.items():
        name = re.split(r"[\\/]", file)[-1]
        kind = next((kind for prefix, kind in _DATABASE_KINDS.items() if name.startswith(prefix)), "mailbox")
        kinds[kind] = hours(max(age, kinds[kind] or 0))
    ages = {kind: age for kind, age in kinds.items() if kind != "directory" or age is not None}
    return next(iter(ages.values())) if len(set(ages.values())) == 1 else ages
