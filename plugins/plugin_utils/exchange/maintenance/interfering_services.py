# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services that interfere with an update: they are stopped for it, and restored exactly as they were.

KB 328839 (G9) demands that what was stopped is started again, whatever happens in between. Therefore state and start
type are saved on the host itself before the first change, and that state file is removed only after the last one. If a
run is interrupted, the next one finds the state file. What the state file says is never replaced by what is read then.

While they are stopped, their start type is "disabled", so that neither a restart nor a server monitor starts them
(Q245838 does the same with the System Attendant [V]).

Modern antivirus programs protect themselves, and no administrator can stop them. That is no reason to leave a server
out of service, because their vendors ask for exclusions, not for a stop. Such a service is reported once, and the
update is installed while it runs.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from typing import TypeGuard

from ...formats.host import Interfering, InterferingService, ServiceFacts
from ...formats.results import RestoredServices, ServiceChanges
from ...formats.state_files import SavedService
from ...hosts.errors import CommandFailed, HostError, WaitTimeout
from ...hosts.models import Service
from ...hosts.session import Session
from ..state_files.server_record import OTHER_SERVICES, entry_path, invalid_entry, read_entry, write_entries
from .restore_services import NOT_DONE, put_back_each
from .start_types import SERVICES, delayed_services, entry_to_save, saved_start_type

ACTIVE = frozenset({"running", "start_pending", "continue_pending", "pause_pending", "paused"})
"""States of a service whose program is loaded."""
START_TYPES = ("boot", "system", "auto", "manual", "disabled")

_REFUSALS = {
    5: "it cannot be stopped",
    1051: "a running service depends on it",
    1052: "it does not accept stop requests",
    1061: "it is not accepting requests now",
}
"""Win32 errors, which each channel returns as exit codes [V, WinError.h]."""
_SINCE_2012 = "UALSVC"
"""Service that servers have since 2012. No older Windows protects services [V, SERVICE_LAUNCH_PROTECTED_INFO]."""

SavedServices = dict[str, SavedService]
Find = Callable[[Mapping[str, ServiceFacts]], Mapping[str, InterferingService]]
"""Selects the interfering services from all services."""


class StoppedServices(ServiceChanges):
    """The interfering services after ``stop``."""

    running: dict[str, InterferingService]
    """As in ``observe``."""
    left: dict[str, str]
    """Service that could not be stopped -> why."""


def read_state_file(session: Session) -> SavedServices | None:
    """Return the services that a run has stopped, or None if there is no state file. Raises Unreadable."""
    entries = read_entry(session, OTHER_SERVICES)
    if entries is None:
        return None
    if not _is_complete(entries):
        raise invalid_entry(session, OTHER_SERVICES, "restore the services manually")
    return entries


def _is_complete(entries: Mapping[str, object]) -> TypeGuard[SavedServices]:
    return all(
        isinstance(entry, dict)
        and entry.get("start_type") in START_TYPES
        and entry.get("state") in ACTIVE | {"stopped"}
        and isinstance(entry.get("order"), int)
        for entry in entries.values()
    )


def observe(
    session: Session,
    find: Find,
    protected: Callable[[str], bool],
    services: Mapping[str, Service] | None = None,
) -> Interfering:
    """Return the services to stop, in their order, and the state file.

    ``find`` picks from all services. Running services that depend on one of these are to be stopped, too.
    ``protected``: whether a service must keep running; then the services on which it depends are left alone.
    ``services``: all of them, if they were read a moment ago.

    In the result, ``held`` are the interfering services that cannot be stopped, with the reason, and ``needed_by`` is
    service -> dependent services.
    """
    needed_by: dict[str, list[str]] = {}
    running, held = _to_stop(session, find, protected, services, needed_by)
    return {"running": running, "note": read_state_file(session), "held": held, "needed_by": needed_by}


def stop(session: Session, find: Find, protected: Callable[[str], bool], timeout: float) -> StoppedServices:
    """Save and stop the interfering services, as far as they can be stopped. Idempotent.

    ``timeout``: seconds for each service.
    """
    running, held = _to_stop(session, find, protected)
    left: dict[str, str] = {}
    state_file = read_state_file(session)
    if state_file:
        # Services that an earlier run has told to stop may still be stopping.
        for name, service in session.services(sorted(state_file)).items():
            if service.state == "stop_pending":
                with suppress(WaitTimeout):
                    session.stop_service(name, timeout)
    if running:
        new = [
            name for name, entry in running.items() if name not in (state_file or {}) and entry["start_type"] == "auto"
        ]
        saved = _extend_saved(state_file or {}, running, delayed_services(session, new))
        if saved != state_file:
            if not session.is_legacy:
                # See ``obsolete_state``.
                since = session.host_time()
                saved = {name: {**entry, "since": since} for name, entry in saved.items()}
            write_entries(session, {OTHER_SERVICES: saved})
        refused = _stop_each(session, running, timeout)
        if refused:
            left = _leave_running(session, refused, saved)
    if left:
        # The gates have reported the others.
        session.progress(running_services_message(left))
    left = {**held, **left}
    stopped = [name for name in running if name not in left]
    return {
        "changed": bool(stopped),
        "before": dict.fromkeys([*running, *left], "running"),
        "after": dict.fromkeys(stopped, "stopped") | dict.fromkeys(left, "running"),
        "running": running,
        "left": left,
    }


def _stop_each(session: Session, running: Mapping[str, InterferingService], timeout: float) -> dict[str, HostError]:
    """Disable and stop the services in their order. Return the errors of those that do not stop."""
    refused: dict[str, HostError] = {}
    for name, entry in running.items():
        session.progress(f"stopping {_words(name, entry)}: {entry['why']}")
        try:
            # Disable it first, so that nothing starts it again after the stop.
            if entry["start_type"] != "disabled":
                session.set_start_type(name, "disabled")
            session.stop_service(name, timeout)
        except NOT_DONE as error:
            refused[name] = error
    return refused


def _leave_running(session: Session, refused: Mapping[str, HostError], saved: SavedServices) -> dict[str, str]:
    """Restore the start types of services that refuse to stop. Return these services with the reason.

    They are removed from the state file. A service that is still stopping, or has stopped by now, stays in it, and is
    started at the end like the others. So does a service whose start type cannot be restored.
    """
    left, keep = {}, dict(saved)
    for name, service in session.services(sorted(refused)).items():
        if service.state not in ACTIVE:
            session.progress(f"continuing, although {name} has not stopped yet")
            continue
        left[name] = _why(refused[name])
        try:
            if service.start_type != saved[name]["start_type"]:
                session.set_start_type(name, saved_start_type(saved[name]))
            del keep[name]
        except CommandFailed as error:
            session.progress(error.message)
    if keep != saved:
        write_entries(session, {OTHER_SERVICES: keep or None})
    return left


def _why(error: HostError) -> str:
    code = getattr(error, "exit_code", None)
    if code is None:
        return "it did not stop in time"
    return f"{_REFUSALS[code]}, error {code}" if code in _REFUSALS else f"error {code}"


def running_services_message(left: Mapping[str, str]) -> str:
    """Return a sentence on the services that keep running, or "" for none. ``left``: as ``stop`` returns it."""
    names = ", ".join(f"{name} ({why})" for name, why in left.items())
    return f"{names} {'keeps' if len(left) == 1 else 'keep'} running during the update" if left else ""


def restore(session: Session, timeout: float) -> RestoredServices:
    """Restore everything in the state file, then remove the state file. Idempotent.

    ``timeout``: seconds for each service. A service that no longer exists is left out. If one does not start, the
    others are restored nevertheless, the state file stays, and CommandFailed is raised.
    """
    state_file = read_state_file(session)
    if state_file is None:
        return {"changed": False, "before": {}, "after": {}, "gone": []}
    names = sorted(state_file, key=lambda name: state_file[name]["order"], reverse=True)
    services = session.services(names)
    put_back_each(
        session,
        [name for name in names if name in services],
        lambda name: _restore_one(session, services[name], state_file[name], timeout),
        f"{entry_path(session, OTHER_SERVICES)} has the previous state",
        state_file,
    )
    write_entries(session, {OTHER_SERVICES: None})
    gone = [name for name in names if name not in services]
    for name in gone:
        session.progress(f"the service {name} no longer exists and is skipped")
    before = {name: "running" if services[name].state in ACTIVE else "stopped" for name in names if name in services}
    after = {
        name: "running" if state_file[name]["state"] in ACTIVE else "stopped" for name in names if name in services
    }
    return {"changed": True, "before": before, "after": after, "gone": gone}


def _restore_one(session: Session, service: Service, saved: SavedService, timeout: float) -> None:
    """Restore start type and state of one service from the state file."""
    name, start_type = service.name, saved["start_type"]
    starts = saved["state"] in ACTIVE and service.state != "running"
    # A disabled service cannot be started, but one that was disabled after its start may be running.
    first = "manual" if starts and start_type == "disabled" else start_type
    if service.start_type != first:
        session.set_start_type(name, saved_start_type(saved) if first == start_type else "manual")
    if starts:
        session.progress(f"starting {name} again")
        session.start_service(name, timeout)
    if first != start_type:
        session.set_start_type(name, str(start_type))


def _to_stop(
    session: Session,
    find: Find,
    protected: Callable[[str], bool],
    known: Mapping[str, Service] | None = None,
    needed_by: dict[str, list[str]] | None = None,
) -> tuple[dict[str, InterferingService], dict[str, str]]:
    """Return the services to stop, dependent services first, and those that cannot be stopped -> why.

    ``needed_by`` is filled with the dependent services of each.
    """
    services = session.all_services() if known is None else known
    table: dict[str, ServiceFacts] = {
        name: {"display_name": service.display_name or "", "state": service.state, "start_type": service.start_type}
        for name, service in services.items()
    }
    interfering = {name: entry.copy() for name, entry in find(table).items()}
    names = {name.casefold(): name for name in services}
    order: dict[str, InterferingService] = {}
    held = dict.fromkeys(_launch_protected(session, list(interfering)) if _SINCE_2012 in services else (), _REFUSALS[5])

    def stop_order(name: str, entry: InterferingService, above: tuple[str, ...]) -> dict[str, InterferingService]:
        """Return a service after those that stop with it, or {} if it must keep running, for the reason in ``held``."""
        stopping: dict[str, InterferingService] = {}
        try:
            dependents = [names.get(told.casefold(), told) for told in session.dependent_services(name)]
        except CommandFailed as error:
            held[name] = _why(error)
            return {}
        if needed_by is not None and dependents:
            needed_by[name] = dependents
        for other in dependents:
            if other not in services or services[other].state not in ACTIVE or other in (*above, *order, *stopping):
                continue
            more = interfering.get(other) or _dependent(services[other], name)
            below = {} if protected(other) or other in held else stop_order(other, more, (*above, other))
            if not below:
                held[name] = f"{other} depends on it"
                return {}
            stopping |= below
        return {**stopping, name: entry}

    for name, entry in interfering.items():
        if name not in order and name not in held:
            order |= stop_order(name, entry, (name,))
    untold = [name for name, entry in order.items() if entry["start_type"] is None]
    # Over RPC a list of all services has no start types, so the few missing ones are read individually.
    for name, service in session.services(untold).items() if untold else ():
        order[name]["start_type"] = service.start_type
    return order, {name: why for name, why in held.items() if name in interfering}


def _launch_protected(session: Session, names: Sequence[str]) -> list[str]:
    """Return the services that Windows protects, so that no administrator can stop or change them."""
    keys = session.registry_keys([f"{SERVICES}\\{name}" for name in names]) if names else []
    return [name for name, key in zip(names, keys, strict=True) if key.value("LaunchProtected", 0)]


def _dependent(service: Service, needed: str) -> InterferingService:
    return {
        "display_name": service.display_name or service.name,
        "start_type": service.start_type,
        "why": f"it depends on {needed}, which is stopped",
    }


def _extend_saved(
    state_file: SavedServices, running: Mapping[str, InterferingService], late: Collection[str]
) -> SavedServices:
    """Return the state file with the services that run now. Existing entries stay, because they say how it was
    before."""
    saved = {name: entry.copy() for name, entry in state_file.items()}
    # New services come before those that an earlier run has stopped, so that they are started after them.
    first = min((entry["order"] for entry in saved.values()), default=0) - len(running)
    for number, (name, entry) in enumerate(running.items()):
        if name not in saved:
            start_type = entry["start_type"] or "auto"
            saved[name] = {**entry_to_save(start_type, "running", late=name in late), "order": first + number}
    return saved


def _words(name: str, entry: InterferingService) -> str:
    long = entry.get("display_name")
    return f"{name} ({long})" if long and long != name else name
