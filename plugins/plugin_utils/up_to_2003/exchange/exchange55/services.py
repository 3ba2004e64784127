# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Stops the services of Exchange 5.5 before a service pack, and starts them afterwards.

Microsoft advises stopping all of them before a service pack [V, Q235978]. The running services are first saved in a
state file on the host (``exchange.json``), which is deleted when all of them run again. So the next run starts them if
this one is interrupted.

The directory may need 15 minutes to stop [R]. ``net stop MSExchangeSA /yes`` stops waiting before that. Microsoft lists
the command twice [V, Q246287]. Here it is repeated after the directory has stopped.
"""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from fnmatch import fnmatchcase

from ....exchange.catalogue.known_services import exchange_services
from ....exchange.maintenance.restore_services import SERVICE_ERRORS, restore_after_error, restore_each
from ....exchange.servers.exchange_info import read_version_facts
from ....exchange.servers.hotfix_keys import NO_HOTFIXES
from ....exchange.servers.service_startup import DATABASE_TIMEOUT, database_upgrade
from ....exchange.state_files.json_files import path_of, remove_json, write_json
from ....exchange.state_files.server_record import OTHER_SERVICES, read_entry
from ....formats.host import CLUSTER_SERVICE
from ....formats.results import RestoredServices, ServiceChanges
from ....formats.state_files import SavedService
from ....formats.states import ACTIVE_STATES, ServiceState
from ....hosts.console.commands import Raw, command
from ....hosts.errors import CommandFailed, Refused, Unreadable, WaitTimeout
from ....hosts.models import Output, Service
from ....hosts.session import Session
from ....hosts.timeouts import at_least
from ....updates.service_rules import is_turned_off
from ....updates.service_table import MAIL_SERVICES_IN_5_5, STORE, Trait, services_with
from ....wording.names import is_among
from .server import SERVICES_FILE, exchange55_data, in_start_order, is_exchange_service, read_saved_services

_NET_STOP_ATTEMPTS = 3
"""Maximum number of times for the command. The third one is for a directory that was still stopping."""
_NET_TIMEOUT = 900.0
"""Seconds for one `net stop`, which waits for one service after the other."""


def services_to_stop(session: Session) -> dict[str, SavedService]:
    """Return the services to stop (service -> ``state``, ``start_type``) in the order in which they stop.

    These are the services of Exchange that are not stopped, and services of other programs that depend on them. `net
    stop` stops the latter as well, and they are started again only because of this state file.
    """
    all_services = session.all_services()
    spelling = {name.casefold(): name for name in all_services}
    order: list[str] = []
    visited: set[str] = set()

    def visit(name: str) -> None:
        if name in visited:
            return
        visited.add(name)
        for listed_name in session.dependent_services(name):
            dependent = spelling.get(listed_name.casefold(), listed_name)
            if dependent in all_services and all_services[dependent].state != "stopped":
                visit(dependent)
        order.append(name)

    # Optional services come first. No other service comes before those that depend on it.
    running = [
        name for name, service in all_services.items() if is_exchange_service(name) and service.state != "stopped"
    ]
    for name in reversed(in_start_order(running)):
        visit(name)
    optional = [name for name in order if not _is_core(name)]
    core = [name for name in order if _is_core(name)]
    return entries_to_save(session.services(optional + core))


def entries_to_save(services: Mapping[str, Service]) -> dict[str, SavedService]:
    """Return services in the format of the state file."""
    return {
        name: {"state": "stopped" if service.state == "stopped" else "running", "start_type": service.start_type}
        for name, service in services.items()
    }


def save(session: Session, services: Mapping[str, SavedService]) -> None:
    """Save services in the state file before they are changed. Existing entries stay: they have the original state."""
    saved = read_saved_services(session) or {}
    merged = {**services, **saved}
    if STORE in services and STORE not in saved and (service_pack := _read_service_pack(session)) is not None:
        merged[STORE] = {**services[STORE], "service_pack": service_pack}
    if merged != saved:
        write_json(session, SERVICES_FILE, merged)


def save_running(session: Session) -> bool:
    """Save the running services before an operator or an installer stops them.

    The installer may be interrupted, or hang and be ended. Then the state file shows which services to start. Returns
    False if a state file exists already.
    """
    check_not_clustered(session)
    if read_saved_services(session):
        return False
    save(session, services_to_stop(session))
    return True


def stop(session: Session, timeout: float) -> ServiceChanges:
    """Save the running services of Exchange in the state file, and stop them. Idempotent.

    ``timeout``: seconds for each service except the directory. If a service cannot be stopped, all are started again,
    and the error is raised.
    """
    check_not_clustered(session)
    services = services_to_stop(session)
    if not services:
        _wait_until_settled(session, timeout)
        return {"changed": False, "before": {}, "after": {}}

    save(session, services)
    try:
        for name in services:
            if not _is_core(name):
                session.progress(f"stopping {name}")
                session.stop_service(name, timeout)
        _stop_core(session)
    except SERVICE_ERRORS as error:
        raise restore_after_error(error, lambda: restore(session, timeout)) from error

    return {
        "changed": True,
        "before": dict.fromkeys(services, "running"),
        "after": dict.fromkeys(services, "stopped"),
    }


def restore(session: Session, timeout: float, database_timeout: float = DATABASE_TIMEOUT) -> RestoredServices:
    """Start all services in the state file, then delete the state file. ``timeout``: seconds for each service.

    If an installer is running that stops and starts the services itself, its end is awaited first. If a service does
    not start, the others are started all the same, the state file stays, and CommandFailed is raised. Idempotent.

    ``database_timeout``: seconds for the store if a service pack was installed since it ran.
    """
    saved = read_saved_services(session)
    if saved is None:
        return {"changed": False, "before": {}, "after": {}, "gone": []}
    _wait_for_installers(session, timeout)
    upgrade_timeout = max(database_timeout, timeout) if _has_new_service_pack(session, saved) else None
    if upgrade_timeout and is_among(STORE, session.pending_services()):
        # Setup, a restart or an earlier run has started it. A failure is retried and reported below.
        with suppress(CommandFailed):
            _start_service(session, STORE, timeout, upgrade_timeout)
    _wait_until_settled(session, timeout)
    before, missing_services = start_again(session, saved, timeout, SERVICES_FILE, upgrade_timeout)
    remove_json(session, SERVICES_FILE)
    after = {name: entry["state"] for name, entry in saved.items() if name not in missing_services}
    after |= current_states(session, [name for name in after if not _is_needed(name)])
    return {"changed": True, "before": before, "after": after, "gone": missing_services}


def start_again(
    session: Session,
    saved: Mapping[str, SavedService],
    timeout: float,
    state_file: str,
    upgrade_timeout: float | None = None,
) -> tuple[dict[str, ServiceState], list[str]]:
    """Start the services that ran before, in their order. Return their previous states, and the missing services.

    ``state_file``: file name of their state file for the message of CommandFailed, which lists all services that did
    not start. ``upgrade_timeout``: seconds for the store, if it upgrades its databases.
    """
    services = session.services(list(saved))
    missing_services = [name for name in saved if name not in services]

    def start(name: str) -> None:
        start_type = services[name].start_type
        # Without a saved start type, only Disabled shows that the site has turned the service off.
        if is_turned_off(saved[name]["start_type"] or "manual", start_type) and not _is_needed(name):
            if is_among(name, read_entry(session, OTHER_SERVICES) or ()):
                # The run has disabled this mail scanner, and starts it with the antivirus and backup agents.
                return
            # If Setup has done that, the list of what ran restores it.
            session.caller.warnings.append(f"{session.host}: {name} is not started, because it is {start_type} now.")
            return
        session.progress(f"starting {name} again")
        try:
            _start_service(session, name, timeout, upgrade_timeout)
        except SERVICE_ERRORS as error:
            if not _may_stay_stopped(name, saved[name]):
                if not _is_needed(name):
                    error.message += " (if you do not need it, set it to Manual or Disabled)"
                raise
            session.progress(f"{error.message}; continuing, because its start type is manual")

    to_start = [
        name
        for name in in_start_order(services)
        if saved[name]["state"] != "stopped" and services[name].state != "running"
    ]
    restore_each(
        session,
        to_start,
        start,
        f"{path_of(session, state_file)} lists the services that were running",
        saved,
    )
    for name in missing_services:
        session.progress(f"the service {name} no longer exists and is skipped")
    return {name: _running_or_stopped(service) for name, service in services.items()}, missing_services


def _start_service(session: Session, name: str, timeout: float, upgrade_timeout: float | None) -> None:
    if name != STORE or upgrade_timeout is None or session.read_only:
        session.start_service(name, timeout)
        return
    session.progress(f"{STORE} may upgrade its databases while it starts")
    with database_upgrade(session, usual=timeout, longer=upgrade_timeout) as seconds:
        session.start_service(STORE, seconds)


def _has_new_service_pack(session: Session, saved: Mapping[str, SavedService]) -> bool:
    """Return whether a service pack was installed since the store ran. Files of 1.8.0 and earlier do not tell."""
    before = saved[STORE].get("service_pack") if STORE in saved else None
    return before is not None and _read_service_pack(session) not in (before, None)


def _read_service_pack(session: Session) -> int | None:
    with suppress(Unreadable):
        return read_version_facts(session, NO_HOTFIXES)["service_pack"]
    return None


def _is_needed(name: str) -> bool:
    return is_among(name, services_with(Trait.MAIL_IN_5_5 | Trait.NEEDED_IN_2003))


def _may_stay_stopped(name: str, saved: SavedService) -> bool:
    """Return whether the health check reports a service instead. Key Management Server may await its password."""
    is_optional = is_among(name, exchange_services()) and not is_among(name, MAIL_SERVICES_IN_5_5)
    return is_optional and saved["start_type"] == "manual"


def current_states(session: Session, names: Iterable[str]) -> dict[str, ServiceState]:
    """Return the state of each service as in a step: running or stopped. Services that do not exist are left out."""
    wanted = list(names)
    return {name: _running_or_stopped(service) for name, service in session.services(wanted).items()} if wanted else {}


def check_not_clustered(session: Session) -> None:
    """Raise Refused on a cluster node, where the Cluster service starts and stops Exchange."""
    service = session.services([CLUSTER_SERVICE]).get(CLUSTER_SERVICE)
    if service is not None and service.state != "stopped":
        raise Refused(
            f"{session.host} is a cluster node: the Exchange services are cluster resources, and a service that is"
            " stopped or started directly counts as failed",
            remedy="Take the resources offline and online through the Cluster service instead.",
        )


def _stop_core(session: Session) -> None:
    """Repeat `net stop MSExchangeSA /yes` until the services are stopped, and wait for the directory in between."""
    service_data = exchange55_data()["services"]
    core = service_data["core"]
    last_output: Output | None = None
    for attempt in range(_NET_STOP_ATTEMPTS):
        _wait_until_settled(session, service_data["directory_seconds"])
        if not _running_services(session, core):
            return

        session.progress(
            f"net stop {core[0]} /yes{', again' if attempt else ''}: {service_data['directory']} can take 15 minutes"
        )
        # NET accepts /YES in every language of Windows [R]. Its output is not parsed.
        line = command("net", "stop", core[0], Raw("/yes"))
        last_output = session.run(line, changes=True, timeout=_NET_TIMEOUT)

    _wait_until_settled(session, service_data["directory_seconds"])
    running = _running_services(session, core)
    if running:
        raise CommandFailed(
            f"{', '.join(running)} on {session.host} did not stop",
            exit_code=last_output.exit_code if last_output else None,
            output=last_output.text if last_output else "",
            remedy="Check the host's System event log, and whether a server monitor restarts the System Attendant"
            " (Q177221); close every server monitor.",
        )


def _wait_until_settled(session: Session, timeout: float) -> None:
    """Wait until no service of Exchange is starting or stopping."""
    pending: list[str] = []

    def is_settled() -> bool | None:
        pending[:] = [name for name in session.pending_services() if is_exchange_service(name)]
        return None if pending else True

    limit = at_least(timeout, float(exchange55_data()["services"]["directory_seconds"]))
    try:
        session.wait(is_settled, what="the Exchange services to stop or start", timeout=limit)
    except WaitTimeout as error:
        error.message += f"; still stopping or starting: {', '.join(pending)}"
        raise


def _wait_for_installers(session: Session, timeout: float) -> None:
    patterns = exchange55_data()["services"]["installers"]

    def have_ended() -> bool | None:
        images = (image.casefold() for image, unused in session.processes())
        return None if any(fnmatchcase(image, pattern) for image in images for pattern in patterns) else True

    try:
        session.wait(have_ended, what="the installer on the host to finish", timeout=at_least(timeout, 1800.0))
    except WaitTimeout as error:
        error.remedy = (
            "Exchange services are not started while an installer is running. Check whether it is waiting for input in"
            " a hidden window; let it finish or end it."
        )
        raise


def _running_services(session: Session, names: Iterable[str]) -> list[str]:
    return [name for name, service in session.services(list(names)).items() if service.state in ACTIVE_STATES]


def _is_core(name: str) -> bool:
    return is_among(name, exchange55_data()["services"]["core"])


def _running_or_stopped(service: Service) -> ServiceState:
    return "running" if service.state in ACTIVE_STATES else "stopped"
