# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the services of Exchange, and start those that ran before an update.

Since Exchange 2013 the end of maintenance mode starts them (``service_snapshot``). Earlier versions have no such mode.
"""

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Final

from ...formats.host import CLUSTER_SERVICE, ServiceFacts
from ...formats.state_files import SavedHealth
from ...formats.states import INACTIVE_STATES, StartType
from ...hosts.boot_times import read_boot_stamp
from ...hosts.errors import Unreadable
from ...hosts.process_names import running_on
from ...hosts.session import Session
from ...updates.service_rules import INSTALLERS, ServerServices
from ...updates.service_table import STORE
from ...wording.names import is_among
from ..catalogue.known_services import exchange_services
from ..catalogue.modern_exchange import lasting_services
from ..maintenance import incomplete_recovery
from ..maintenance.restore_services import SERVICE_ERRORS
from ..state_files.server_record import OTHER_SERVICES, UNRECOVERED, read_entry, write_entries

SERVICES: Final = "services"
"""The aspect of a server's health with its automatic services. Up to Exchange 2003, only those that mail needs."""
NOT_RUNNING = "not running"
_ROOT_SERVICES = ("MSExchangeSA", STORE, "IISADMIN")
"""The services that other products depend on. A server may list only the direct dependents of each."""
_START_SECONDS = 120.0
"""Seconds after which the next service is started. The checks wait longer for those that have to run."""


def read_services(session: Session, others: Iterable[str] = (), *, front_end: bool = False) -> ServerServices:
    """Return the services of Exchange, and up to Exchange 2003 also ``others``."""
    if session.is_legacy:
        names = [*exchange_services(), CLUSTER_SERVICE]
        names += [name for name in dict.fromkeys(others) if not is_among(name, names)]
        found = session.services(names)
    else:
        found = lasting_services(session.all_services())
    services: dict[str, ServiceFacts] = {
        name: {"state": service.state, "start_type": service.start_type} for name, service in found.items()
    }
    return ServerServices(services, modern=not session.is_legacy, front_end=front_end)


def read_dependents(session: Session, server: ServerServices) -> list[str]:
    """Return the services of third parties that Setup stops with those of Exchange, and that no installer starts again.

    On a cluster node there are none: their start would start the store, which only the cluster may do.
    """
    if server.modern or server.is_node:
        return []
    roots = [name for name in _ROOT_SERVICES if server.runs(name)]
    dependents = [name for root in roots for name in session.dependent_services(root)]
    return [name for name in dependents if not is_among(name, exchange_services())]


def was_checked(saved: SavedHealth) -> bool:
    """Return whether a run has restored what Setup changed, so that another start type is the site's choice."""
    return SERVICES in saved.get("last", {})


def still_wanted(saved: SavedHealth, server: ServerServices) -> dict[str, StartType]:
    """Return the saved list of the services that ran, without those that an administrator has turned off since."""
    ran = saved.get("ran", {})
    turned_off = server.turned_off(ran) if was_checked(saved) or server.modern else ()
    return {name: start_type for name, start_type in ran.items() if name not in turned_off}


def list_to_save(saved: SavedHealth, server: ServerServices, updates: Collection[str]) -> dict[str, StartType]:
    """Return the services that run before ``updates``. A rerun keeps those that ran before the first attempt."""
    if any(key in updates for key in saved.get("updates", ())):
        return {**server.running(), **_wanted_with_mail(saved, server)}
    return {**server.running(), **({} if was_checked(saved) else still_wanted(saved, server))}


def _wanted_with_mail(saved: SavedHealth, server: ServerServices) -> dict[str, StartType]:
    """Return ``still_wanted`` with the services of mail that have left the list. One may be stopped for a repair."""
    for_mail: dict[str, StartType] = dict.fromkeys(saved.get("found", {}).get(SERVICES) or (), "auto")
    turned_off = server.turned_off(for_mail)
    return {name: for_mail[name] for name in for_mail if name not in turned_off} | still_wanted(saved, server)


def service_problems(saved: SavedHealth, server: ServerServices) -> dict[str, str]:
    """Return the aspect ``SERVICES`` for the services that it had before the update."""
    compared = saved.get("found", {}).get(SERVICES) or {}
    not_back = server.not_back(_wanted_with_mail(saved, server))
    return {name: NOT_RUNNING if name in not_back else "" for name in compared}


def after_rescue(saved: SavedHealth, server: ServerServices) -> SavedHealth:
    """Return the saved health without the services that run as before. What happens to them next is not the update."""
    ran = still_wanted(saved, server)
    turned_off = server.turned_off(ran)
    remaining = {name: ran[name] for name in (*server.not_back(ran), *turned_off)}
    rescued: SavedHealth = {**saved, "ran": remaining, "rescued": True}
    if remaining and not turned_off and not was_checked(saved):
        # Setup has changed no start type, so there is none to restore.
        return _as_checked(rescued, server)
    return rescued


def _as_checked(saved: SavedHealth, server: ServerServices) -> SavedHealth:
    return {**saved, "last": {**saved.get("last", {}), SERVICES: service_problems(saved, server)}}


def start_what_ran(session: Session, *, front_end: bool) -> list[str]:
    """Enable and start the services of the saved list that did not come back, and return them. Some may have failed."""
    if session.read_only or not session.is_legacy:
        return []
    saved = incomplete_recovery.read_current(session).before
    if not saved:
        return []
    server = read_services(session, saved.get("ran", ()), front_end=front_end)
    ran = still_wanted(saved, server)
    not_back = server.not_back(ran)
    if not not_back or _installer_is_running(session):
        return []
    stopped_by_run = read_entry(session, OTHER_SERVICES) or {}
    # The state file is sorted by name, and the table begins with the System Attendant and the store.
    names = [name for name in exchange_services() if name in not_back and not is_among(name, stopped_by_run)]
    _enable(session, {name: ran[name] for name in names if name in server.turned_off(ran)})
    # No installer turns off the service of a third party, so that is the site's choice.
    names += [name for name in not_back if not is_among(name, (*names, *stopped_by_run, *server.turned_off(ran)))]
    started = start_each(session, names)
    has_setup_failed = saved.pop("setup_failed", False)
    if has_setup_failed or not was_checked(saved):
        incomplete_recovery.save_health_baseline(session, _as_checked(saved, read_services(session)))
    return started


def forget_what_runs(session: Session, *, front_end: bool) -> None:
    """Shorten the saved list after the rescue of a failed update, unless its installer has not started or not ended."""
    saved = incomplete_recovery.IncompleteRecovery.read(read_entry(session, UNRECOVERED)).before or {}
    if "ran" in saved and incomplete_recovery.NO_INSTALLER_YET not in saved and not _installer_is_running(session):
        server = read_services(session, saved["ran"], front_end=front_end)
        incomplete_recovery.save_health_baseline(session, _with_rescued_list(session, saved, server))


def save_failed_setup(session: Session) -> None:
    """Save that the services of the list wait for a Setup that succeeds, if they are stopped."""
    if saved := incomplete_recovery.read_current(session).before:
        incomplete_recovery.save_health_baseline(session, {**saved, "setup_failed": True})


def save_call(session: Session, key: str) -> None:
    """Let the saved health count only once the operator who is called for this update has begun."""
    if not session.is_legacy:
        incomplete_recovery.reset_health_baseline(session)
        return
    recovery = incomplete_recovery.IncompleteRecovery.read(read_entry(session, UNRECOVERED))
    saved = recovery.before
    if not saved:
        return
    if incomplete_recovery.NO_INSTALLER_YET not in saved:
        # An installer has run before this one. If nobody comes, only what that has left is restored.
        saved = {**saved, "idle": _with_rescued_list(session, saved, read_services(session, saved.get("ran", ())))}
    write_entries(session, {UNRECOVERED: replace(recovery, before={**saved, "called": key}).plain()})


def _with_rescued_list(session: Session, saved: SavedHealth, server: ServerServices) -> SavedHealth:
    rescued = after_rescue(saved, server)
    if manual := [name for name, start in saved.get("ran", {}).items() if start == "manual" and server.runs(name)]:
        rescued["manual"] = {"names": manual, "boot_time": read_boot_stamp(session)}
    return rescued


def start_each(session: Session, names: Iterable[str]) -> list[str]:
    """Try to start those of these services that are stopped, one after the other, and return them."""
    stopped = [name for name, service in session.services(list(names)).items() if service.state in INACTIVE_STATES]
    for name in stopped:
        session.progress(f"starting {name}, which ran before the update")
        try:
            session.start_service(name, _START_SECONDS)
        except SERVICE_ERRORS as error:
            session.progress(error.message)
    return stopped


def _enable(session: Session, start_types: Mapping[str, StartType]) -> None:
    for name, start_type in start_types.items():
        session.progress(f"{name} was turned off by an installer, and gets its start type back")
        session.set_start_type(name, "auto" if start_type == "auto" else "manual")


def read_installers(session: Session) -> list[str]:
    """Return the installers that are known to run. They may have stopped the services themselves."""
    with suppress(Unreadable):
        return running_on(session, INSTALLERS)
    return []


def _installer_is_running(session: Session) -> bool:
    if programs := read_installers(session):
        session.progress(f"no service is started while {', '.join(programs)} is running")
    return bool(programs)
