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
update is installed while it runs. So is the service of a cluster resource: the cluster would take its stop for a
failure, and move its group.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from typing import TypeGuard

from ...formats.host import CLUSTER_SERVICE, Interfering, InterferingService, ServiceFacts
from ...formats.results import RestoredServices, ServiceChanges
from ...formats.state_files import SavedService
from ...formats.states import ACTIVE_STATES, SAVED_STATES, START_TYPES, ServiceState
from ...hosts.errors import CommandFailed, HostError, WaitTimeout
from ...hosts.models import Service
from ...hosts.session import Session
from ...legacy_loader import legacy_for_host
from ...wording.names import is_among
from ..state_files.server_record import OTHER_SERVICES, entry_path, invalid_entry, read_entry, write_entries
from .restore_services import SERVICE_ERRORS, restore_each
from .start_types import SERVICES_KEY, delayed_services, entry_to_save, saved_start_type

_ACCESS_DENIED = 5
_REFUSAL_REASONS = {
    _ACCESS_DENIED: "it cannot be stopped",
    1051: "a running service depends on it",
    1052: "it does not accept stop requests",
    1061: "it is not accepting requests now",
}
"""Win32 errors, which each channel returns as exit codes [V, WinError.h]."""
_SERVICE_SINCE_2012 = "UALSVC"
"""Service that servers have since 2012. No older Windows protects services [V, SERVICE_LAUNCH_PROTECTED_INFO]."""

SavedServices = dict[str, SavedService]
Find = Callable[[Mapping[str, ServiceFacts]], Mapping[str, InterferingService]]
"""Selects the interfering services from all services."""


class StoppedServices(ServiceChanges):
    """The interfering services after ``stop``."""

    running: dict[str, InterferingService]
    """The services that were running, in the order in which they were to be stopped."""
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
        and entry.get("state") in SAVED_STATES
        and isinstance(entry.get("order"), int)
        for entry in entries.values()
    )


def observe(
    session: Session,
    find: Find,
    is_protected: Callable[[str], bool],
    services: Mapping[str, Service] | None = None,
) -> Interfering:
    """Return the services to stop, in their order, and the state file.

    ``find`` picks from all services. Running services that depend on one of these are to be stopped, too.
    ``is_protected``: whether a service must keep running; then the services on which it depends are left alone.
    ``services``: all of them, if they were read a moment ago.

    In the result, ``note`` is the state file, ``held`` are the interfering services that cannot be stopped, with the
    reason, and ``needed_by`` is service -> dependent services.
    """
    needed_by: dict[str, list[str]] = {}
    running, unstoppable = _find_services_to_stop(session, find, is_protected, services, needed_by)
    return {"running": running, "note": read_state_file(session), "held": unstoppable, "needed_by": needed_by}


def stop(
    session: Session, find: Find, is_protected: Callable[[str], bool], timeout: float, until_setup: Collection[str] = ()
) -> StoppedServices:
    """Save and stop the interfering services, as far as they can be stopped. Idempotent.

    ``timeout``: seconds for each service. ``until_setup``: those that are only saved, and left to ``stop_saved``.
    """
    to_stop, unstoppable = _find_services_to_stop(session, find, is_protected)
    later = [name for name in to_stop if is_among(name, until_setup)]
    left_running: dict[str, str] = {}

    state_file = read_state_file(session)
    if state_file:
        # Services that an earlier run has told to stop may still be stopping.
        for name, service in session.services(sorted(state_file)).items():
            if service.state == "stop_pending":
                with suppress(WaitTimeout):
                    session.stop_service(name, timeout)

    if to_stop:
        already_saved = state_file or {}
        automatic = [name for name, entry in to_stop.items() if entry["start_type"] == "auto"]
        not_yet_saved = [name for name in automatic if name not in already_saved]
        saved = _extend_saved(already_saved, to_stop, delayed_services(session, not_yet_saved))
        for name in later:
            saved[name]["until_setup"] = True

        if saved != state_file:
            if not session.is_legacy:
                # By this time ``obsolete_state`` decides when the entries expire.
                since = session.host_time()
                saved = {name: {**entry, "since": since} for name, entry in saved.items()}
            write_entries(session, {OTHER_SERVICES: saved})

        refused = _stop_each(session, {name: to_stop[name] for name in to_stop if name not in later}, timeout)
        if refused:
            left_running = _leave_running(session, refused, saved)

    if left_running:
        # The preflight checks have reported the unstoppable ones.
        session.progress(running_services_message(left_running))

    left_running = {**unstoppable, **left_running}
    stopped = [name for name in to_stop if name not in (*left_running, *later)]
    return {
        "changed": bool(stopped) or any(name not in (state_file or {}) for name in later),
        "before": dict.fromkeys([*to_stop, *left_running], "running"),
        "after": {**dict.fromkeys(stopped, "stopped"), **dict.fromkeys([*left_running, *later], "running")},
        "running": to_stop,
        "left": left_running,
    }


def stop_saved(session: Session, services: Mapping[str, Service], timeout: float) -> None:
    """Disable and stop services that ``stop`` has only saved."""
    to_stop: dict[str, InterferingService] = {
        name: {"start_type": service.start_type, "why": "Setup begins"} for name, service in services.items()
    }
    refused = _stop_each(session, to_stop, timeout)
    if refused and (left_running := _leave_running(session, refused, read_state_file(session) or {})):
        session.progress(running_services_message(left_running))


def add_to_state_file(session: Session, services: SavedServices) -> None:
    """Save services that somebody else has stopped for the update. Existing entries stay."""
    saved = read_state_file(session) or {}
    if services.keys() - saved.keys():
        write_entries(session, {OTHER_SERVICES: {**services, **saved}})


def _stop_each(session: Session, to_stop: Mapping[str, InterferingService], timeout: float) -> dict[str, HostError]:
    """Disable and stop the services in their order. Return the errors of those that do not stop."""
    refused: dict[str, HostError] = {}
    for name, entry in to_stop.items():
        session.progress(f"stopping {_service_label(name, entry)}: {entry['why']}")
        try:
            # Disable it first, so that nothing starts it again after the stop.
            if entry["start_type"] != "disabled":
                session.set_start_type(name, "disabled")
            session.stop_service(name, timeout)
        except SERVICE_ERRORS as error:
            refused[name] = error
    return refused


def _leave_running(session: Session, refused: Mapping[str, HostError], saved: SavedServices) -> dict[str, str]:
    """Restore the start types of services that refuse to stop. Return these services with the reason.

    They are removed from the state file. A service that is still stopping, or has stopped by now, stays in it, and is
    started at the end like the others. So does a service whose start type cannot be restored.
    """
    left_running = {}
    still_saved = dict(saved)
    for name, service in session.services(sorted(refused)).items():
        if service.state not in ACTIVE_STATES:
            session.progress(f"continuing, although {name} has not stopped yet")
            continue
        left_running[name] = _refusal_reason(refused[name])
        try:
            if service.start_type != saved[name]["start_type"]:
                session.set_start_type(name, saved_start_type(saved[name]))
            del still_saved[name]
        except CommandFailed as error:
            session.progress(error.message)
    if still_saved != saved:
        write_entries(session, {OTHER_SERVICES: still_saved or None})
    return left_running


def _refusal_reason(error: HostError) -> str:
    code = getattr(error, "exit_code", None)
    if code is None:
        return "it did not stop in time"
    return f"{_REFUSAL_REASONS[code]}, error {code}" if code in _REFUSAL_REASONS else f"error {code}"


def running_services_message(left_running: Mapping[str, str]) -> str:
    """Return a sentence on the services that keep running, or "" for none. ``left_running``: as ``stop`` returns it."""
    if not left_running:
        return ""
    names = ", ".join(f"{name} ({reason})" for name, reason in left_running.items())
    verb = "keeps" if len(left_running) == 1 else "keep"
    return f"{names} {verb} running during the update"


def restore(session: Session, timeout: float) -> RestoredServices:
    """Restore everything in the state file, then remove the state file. Idempotent.

    ``timeout``: seconds for each service. A service that no longer exists is left out. If one does not start, the
    others are restored nevertheless, the state file stays, and CommandFailed is raised.
    """
    state_file = read_state_file(session)
    if state_file is None:
        return {"changed": False, "before": {}, "after": {}, "gone": []}
    services = start_saved(session, state_file, timeout)
    write_entries(session, {OTHER_SERVICES: None})
    gone = [name for name in _in_start_order(state_file) if name not in services]
    for name in gone:
        session.progress(f"the service {name} no longer exists and is skipped")
    before = {name: _running_or_stopped(service.state) for name, service in services.items()}
    after = {name: _running_or_stopped(state_file[name]["state"]) for name in services}
    return {"changed": True, "before": before, "after": after, "gone": gone}


def start_saved(session: Session, saved: SavedServices, timeout: float) -> dict[str, Service]:
    """Restore these services, but leave the state file. Return those that exist, as they were found."""
    names = _in_start_order(saved)
    services = session.services(names)
    existing = [name for name in names if name in services]
    restore_each(
        session,
        existing,
        lambda name: _restore_one(session, services[name], saved[name], timeout),
        f"{entry_path(session, OTHER_SERVICES)} has the previous state",
        saved,
    )
    return {name: services[name] for name in existing}


def _in_start_order(saved: SavedServices) -> list[str]:
    return sorted(saved, key=lambda name: saved[name]["order"], reverse=True)


def _running_or_stopped(state: ServiceState) -> ServiceState:
    return "running" if state in ACTIVE_STATES else "stopped"


def _restore_one(session: Session, service: Service, saved: SavedService, timeout: float) -> None:
    """Restore start type and state of one service from the state file."""
    name = service.name
    start_type = saved["start_type"]
    must_start = saved["state"] in ACTIVE_STATES and service.state != "running"
    # A disabled service cannot be started, but one that was disabled after its start may be running.
    must_enable_for_start = must_start and start_type == "disabled"
    if must_enable_for_start:
        if service.start_type != "manual":
            session.set_start_type(name, "manual")
    elif service.start_type != start_type:
        session.set_start_type(name, saved_start_type(saved))
    if must_start:
        session.progress(f"starting {name} again")
        session.start_service(name, timeout)
    if must_enable_for_start:
        session.set_start_type(name, "disabled")


def _find_services_to_stop(
    session: Session,
    find: Find,
    is_protected: Callable[[str], bool],
    known_services: Mapping[str, Service] | None = None,
    needed_by: dict[str, list[str]] | None = None,
) -> tuple[dict[str, InterferingService], dict[str, str]]:
    """Return the services to stop, dependent services first, and those that cannot be stopped with the reason.

    ``needed_by`` is filled with the dependent services of each.
    """
    services = session.all_services() if known_services is None else known_services
    service_facts: dict[str, ServiceFacts] = {
        name: {"display_name": service.display_name or "", "state": service.state, "start_type": service.start_type}
        for name, service in services.items()
    }
    interfering = {name: entry.copy() for name, entry in find(service_facts).items()}
    names_by_casefold = {name.casefold(): name for name in services}
    order: dict[str, InterferingService] = {}
    unstoppable: dict[str, str] = {}
    if is_among(_SERVICE_SINCE_2012, services):
        unstoppable = dict.fromkeys(_launch_protected(session, list(interfering)), _REFUSAL_REASONS[_ACCESS_DENIED])
    if interfering:
        unstoppable |= dict.fromkeys(_run_by_cluster(session, services), "it is a cluster resource")

    def stop_order(name: str, entry: InterferingService, ancestors: tuple[str, ...]) -> dict[str, InterferingService]:
        """Return a service after its dependents, or {} if it must keep running. Then ``unstoppable`` has the reason.

        ``ancestors``: the services through which this one was reached, so that a circle of dependencies ends.
        """
        stopping: dict[str, InterferingService] = {}
        try:
            dependents = [
                names_by_casefold.get(dependent.casefold(), dependent) for dependent in session.dependent_services(name)
            ]
        except CommandFailed as error:
            unstoppable[name] = _refusal_reason(error)
            return {}
        if needed_by is not None and dependents:
            needed_by[name] = dependents

        for dependent in dependents:
            is_active = dependent in services and services[dependent].state in ACTIVE_STATES
            if not is_active or dependent in (*ancestors, *order, *stopping):
                continue

            dependent_entry = interfering.get(dependent) or _dependent_entry(services[dependent], name)
            if is_protected(dependent) or dependent in unstoppable:
                dependent_order = {}
            else:
                dependent_order = stop_order(dependent, dependent_entry, (*ancestors, dependent))
            if not dependent_order:
                unstoppable[name] = f"{dependent} depends on it"
                return {}
            stopping |= dependent_order
        return {**stopping, name: entry}

    for name, entry in interfering.items():
        if name not in order and name not in unstoppable:
            order |= stop_order(name, entry, (name,))
    without_start_type = [name for name, entry in order.items() if entry["start_type"] is None]
    # Over RPC a list of all services has no start types, so the few missing ones are read individually.
    if without_start_type:
        for name, service in session.services(without_start_type).items():
            order[name]["start_type"] = service.start_type
    return order, {name: reason for name, reason in unstoppable.items() if name in interfering}


def _launch_protected(session: Session, names: Sequence[str]) -> list[str]:
    """Return the services that Windows protects, so that no administrator can stop or change them."""
    keys = session.registry_keys([f"{SERVICES_KEY}\\{name}" for name in names]) if names else []
    return [name for name, key in zip(names, keys, strict=True) if key.value("LaunchProtected", 0)]


def _run_by_cluster(session: Session, services: Mapping[str, Service]) -> list[str]:
    """Return the services of cluster resources. A DAG's cluster serves Exchange alone, whose services are none."""
    has_cluster = any(is_among(name, [CLUSTER_SERVICE]) and services[name].state in ACTIVE_STATES for name in services)
    legacy = legacy_for_host(session) if has_cluster else None
    of_resources = legacy.read_resource_services(session) if legacy else []
    return [name for name in services if is_among(name, of_resources)]


def _dependent_entry(service: Service, needed: str) -> InterferingService:
    return {
        "display_name": service.display_name or service.name,
        "start_type": service.start_type,
        "why": f"it depends on {needed}, which is stopped",
    }


def _extend_saved(
    state_file: SavedServices, to_stop: Mapping[str, InterferingService], delayed: Collection[str]
) -> SavedServices:
    """Return the state file with the running services added. Existing entries stay: they have the original state."""
    saved = {name: entry.copy() for name, entry in state_file.items()}
    # New services come before those that an earlier run has stopped, so that they are started after them.
    first_order = min((entry["order"] for entry in saved.values()), default=0) - len(to_stop)
    for number, (name, entry) in enumerate(to_stop.items()):
        if name not in saved:
            start_type = entry["start_type"] or "auto"
            saved[name] = {
                **entry_to_save(start_type, "running", delayed=name in delayed),
                "order": first_order + number,
            }
    return saved


def _service_label(name: str, entry: InterferingService) -> str:
    display_name = entry.get("display_name")
    return f"{name} ({display_name})" if display_name and display_name != name else name
