# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Stops the services of Exchange 5.5 before a service pack, and starts them afterwards.

The setup of a service pack requires all of them to be stopped [V, Q235978]. The running services are first saved in a
state file on the host (``exchange.json``), which is deleted when all of them run again. So the next run starts them if
this one is interrupted.

The directory needs 10 to 15 minutes to stop. ``net stop MSExchangeSA /yes`` stops waiting before that, and Microsoft's
articles therefore list the command twice [V, Q246287]. Here it is repeated after the directory has stopped.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fnmatch import fnmatchcase

from ....exchange.maintenance.interfering_services import ACTIVE
from ....exchange.maintenance.restore_services import NOT_DONE, after_putting_back, put_back_each
from ....exchange.state_files.json_files import path_of, remove_json, write_json
from ....formats.results import RestoredServices, ServiceChanges
from ....formats.state_files import SavedService
from ....hosts.console.commands import Raw, command
from ....hosts.errors import CommandFailed, Refused, WaitTimeout
from ....hosts.models import Output, Service
from ....hosts.session import Session
from .server import SERVICES_FILE, facts, in_start_order, is_exchange, read_saved_services

_LINES = 3
"""Maximum number of times for the command. The third one is for a directory that was still stopping."""
_NET_TIMEOUT = 900.0
"""Seconds for one `net stop`, which waits for one service after the other."""


def to_stop(session: Session) -> dict[str, SavedService]:
    """Return the services to stop (service -> ``state``, ``start_type``) in the order in which they stop.

    These are the services of Exchange that are not stopped, and services of other programs that depend on them. `net
    stop` stops the latter as well, and they are started again only because of this state file.
    """
    table = session.all_services()
    names = {name.casefold(): name for name in table}
    order: list[str] = []
    seen: set[str] = set()

    def visit(name: str) -> None:
        if name in seen:
            return
        seen.add(name)
        for told in session.dependent_services(name):
            other = names.get(told.casefold(), told)
            if other in table and table[other].state != "stopped":
                visit(other)
        order.append(name)

    # Optional services come first. No other service comes before those that depend on it.
    for name in reversed(in_start_order(n for n, s in table.items() if is_exchange(n) and s.state != "stopped")):
        visit(name)
    optional = [name for name in order if not _is_core(name)]
    return entries_to_save(session.services([*optional, *(name for name in order if _is_core(name))]))


def entries_to_save(services: Mapping[str, Service]) -> dict[str, SavedService]:
    """Return services in the format of the state file."""
    return {
        name: {"state": "stopped" if service.state == "stopped" else "running", "start_type": service.start_type}
        for name, service in services.items()
    }


def save(session: Session, services: Mapping[str, SavedService]) -> None:
    """Save services in the state file before they are changed. Existing entries stay, as they have the original
    state."""
    there = read_saved_services(session) or {}
    wanted = {**services, **there}
    if wanted != there:
        write_json(session, SERVICES_FILE, wanted)


def save_running(session: Session) -> bool:
    """Save the running services before an installer that stops and starts them itself. Return False if a state file
    exists.

    The installer may be interrupted, or hang and be ended. Then the state file shows which services to start.
    """
    check_alone(session)
    if read_saved_services(session):
        return False
    save(session, to_stop(session))
    return True


def stop(session: Session, timeout: float) -> ServiceChanges:
    """Save the running services of Exchange in the state file, and stop them. Idempotent.

    ``timeout``: seconds for each service except the directory. If a service cannot be stopped, all are started again,
    and the error is raised.
    """
    check_alone(session)
    services = to_stop(session)
    if not services:
        _settle(session, timeout)
        return {"changed": False, "before": {}, "after": {}}
    save(session, services)
    try:
        for name in services:
            if not _is_core(name):
                session.progress(f"stopping {name}")
                session.stop_service(name, timeout)
        _stop_core(session)
    except NOT_DONE as error:
        raise after_putting_back(
            error,
            lambda: restore(session, timeout),
            "was stopped",
            "Check the host's event logs.",
        ) from error
    return {
        "changed": True,
        "before": dict.fromkeys(services, "running"),
        "after": dict.fromkeys(services, "stopped"),
    }


def restore(session: Session, timeout: float) -> RestoredServices:
    """Start all services in the state file, then delete the state file. ``timeout``: seconds for each service.
    Idempotent.

    If an installer is running that stops and starts the services itself, its end is awaited first. If a service does
    not start, the others are started all the same, the state file stays, and CommandFailed is raised.
    """
    wanted = read_saved_services(session)
    if wanted is None:
        return {"changed": False, "before": {}, "after": {}, "gone": []}
    _wait_for_installers(session, timeout)
    _settle(session, timeout)
    before, gone = start_again(session, wanted, timeout, SERVICES_FILE)
    remove_json(session, SERVICES_FILE)
    after = {name: entry["state"] for name, entry in wanted.items() if name not in gone}
    return {"changed": True, "before": before, "after": after, "gone": gone}


def start_again(
    session: Session, wanted: Mapping[str, SavedService], timeout: float, state_file: str
) -> tuple[dict[str, str], list[str]]:
    """Start the services that ran before, in their order. Return their previous states, and the missing services.

    ``state_file``: file name of their state file for the message of CommandFailed, which lists all services that did
    not start.
    """
    services = session.services(list(wanted))
    gone = [name for name in wanted if name not in services]

    def start(name: str) -> None:
        session.progress(f"starting {name} again")
        session.start_service(name, timeout)

    put_back_each(
        session,
        [
            name
            for name in in_start_order(services)
            if wanted[name]["state"] != "stopped" and services[name].state != "running"
        ],
        start,
        f"{path_of(session, state_file)} lists the services that were running",
        wanted,
    )
    for name in gone:
        session.progress(f"the service {name} no longer exists and is skipped")
    return {name: _running_or_stopped(service) for name, service in services.items()}, gone


def current_states(session: Session, names: Iterable[str]) -> dict[str, str]:
    """Return the state of each service as in a step: running or stopped. Services that do not exist are left out."""
    wanted = list(names)
    return {name: _running_or_stopped(service) for name, service in session.services(wanted).items()} if wanted else {}


def check_alone(session: Session) -> None:
    """Raise Refused on a cluster node, where the Cluster service starts and stops Exchange."""
    service = session.services(["ClusSvc"]).get("ClusSvc")
    if service is not None and service.state != "stopped":
        raise Refused(
            f"{session.host} is a cluster node: the Exchange services are cluster resources, and a service that is"
            " stopped or started directly counts as failed",
            remedy="Take the resources offline and online through the Cluster service instead.",
        )


def _stop_core(session: Session) -> None:
    """Repeat `net stop MSExchangeSA /yes` until the services are stopped, and wait for the directory in between."""
    table = facts()["services"]
    core = table["core"]
    last: Output | None = None
    for attempt in range(_LINES):
        _settle(session, table["directory_seconds"])
        if not _running(session, core):
            return
        session.progress(
            f"net stop {core[0]} /yes{', again' if attempt else ''}: {table['directory']} can take 15 minutes"
        )
        # NET accepts /YES in every language of Windows [R]. Its output is not parsed.
        line = command("net", "stop", core[0], Raw("/yes"))
        last = session.run(line, changes=True, timeout=_NET_TIMEOUT)
    _settle(session, table["directory_seconds"])
    running = _running(session, core)
    if running:
        raise CommandFailed(
            f"{', '.join(running)} on {session.host} did not stop",
            exit_code=last.exit_code if last else None,
            output=last.text if last else "",
            remedy="Check the host's System event log, and whether a server monitor restarts the System Attendant"
            " (Q177221); close every server monitor.",
        )


def _settle(session: Session, timeout: float) -> None:
    """Wait until no service of Exchange is starting or stopping."""

    def is_settled() -> bool | None:
        pending = [name for name in session.pending_services() if is_exchange(name)]
        return None if pending else True

    limit = max(timeout, float(facts()["services"]["directory_seconds"]))
    session.wait(is_settled, what="the Exchange services to stop or start", timeout=limit)


def _wait_for_installers(session: Session, timeout: float) -> None:
    patterns = facts()["services"]["installers"]

    def have_ended() -> bool | None:
        images = (image.casefold() for image, unused in session.processes())
        return None if any(fnmatchcase(image, pattern) for image in images for pattern in patterns) else True

    try:
        session.wait(have_ended, what="the installer on the host to finish", timeout=max(timeout, 1800.0))
    except WaitTimeout as error:
        error.remedy = (
            "Exchange services are not started while an installer is running. Check whether it is waiting for input in"
            " a hidden window; let it finish or end it."
        )
        raise


def _running(session: Session, names: Iterable[str]) -> list[str]:
    return [name for name, service in session.services(list(names)).items() if service.state in ACTIVE]


def _is_core(name: str) -> bool:
    return name.casefold() in {core.casefold() for core in facts()["services"]["core"]}


def _running_or_stopped(service: Service) -> str:
    return "running" if service.state in ACTIVE else "stopped"
