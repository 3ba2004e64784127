# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Default start types, for services that a failed update has left disabled without a state file of how they were.

An installer stops and disables services, and leaves them so if it fails [V]. Their defaults are known, but not which
services were disabled on purpose. Therefore this is done only if an operator asks for it.
"""

from collections.abc import Mapping

from ...formats.states import ServiceState, StartType
from ...hosts.errors import HostError, ReadOnlyViolation, Refused, Unreachable, Unreadable
from ...hosts.models import Service
from ...hosts.session import Session
from ...updates.service_table import Trait, services_with
from ...wording.names import is_among
from ..catalogue.modern_exchange import stopped_by_installers
from ..state_files.server_record import SERVICES, write_entries
from . import service_snapshot
from .deferred_errors import DeferredErrors
from .installer_wait import is_left_by_installer, wait_before_return

_STATE_BY_START_TYPE: dict[StartType, ServiceState] = {"auto": "running", "manual": "stopped"}


def default_start_type(name: str) -> StartType | None:
    """Return the start type of a service on an unchanged server, auto or manual, or None for an unknown service."""
    if is_among(name, services_with(Trait.AUTOMATIC)):
        return "auto"
    return "manual" if is_among(name, services_with(Trait.MANUAL)) else None


def wrongly_disabled_services(services: Mapping[str, Service]) -> dict[str, StartType]:
    """Return the services that a failed update has disabled, with their default start types.

    Without a sure sign of a failed update, return only those that can stay disabled for years without being noticed.
    """
    disabled = {}
    for name, service in stopped_by_installers(services).items():
        if service.start_type == "disabled" and (start_type := default_start_type(name)):
            disabled[name] = start_type
    if is_left_by_installer(services):
        return disabled
    return {name: start_type for name, start_type in disabled.items() if is_among(name, services_with(Trait.UNNOTICED))}


def snapshot_or_defaults(session: Session) -> service_snapshot.ServiceSnapshot:
    """Return the services as a run has saved them. Without a state file, services left disabled get their defaults.

    Raises Refused while an installer is running.
    """
    snapshot = service_snapshot.ServiceSnapshot(session)
    if not snapshot.has_only_retries:
        return snapshot
    disabled = wrongly_disabled_services(_read_all_services(session))
    if not disabled:
        return snapshot
    if wait_before_return(session):
        disabled = wrongly_disabled_services(_read_all_services(session))
    state_file: service_snapshot.SavedServices = {}
    for name, start_type in disabled.items():
        state = "running" if is_among(name, services_with(Trait.UNNOTICED)) else _STATE_BY_START_TYPE[start_type]
        state_file[name] = {"start_type": start_type, "state": state}
    # Written to the server, so that the next run can continue if this one is interrupted.
    write_entries(session, {SERVICES: {**state_file, **(snapshot.state_file or {})}})
    return service_snapshot.ServiceSnapshot(session)


def _read_all_services(session: Session) -> dict[str, Service]:
    """Return all services. Enable WMI, which reports them, if a failed update has left it disabled."""
    try:
        return session.all_services()
    except Unreadable:
        service_snapshot.enable_wmi(session, {})
    return session.all_services()


def start_services(session: Session, deferred: DeferredErrors) -> tuple[service_snapshot.ServiceSnapshot, bool]:
    """Start what was stopped, if the services can be read. Return the snapshot, and whether anything was started.

    Raises Refused while an installer is running.
    """
    try:
        snapshot = snapshot_or_defaults(session)
        return snapshot, snapshot.start()
    except Refused, ReadOnlyViolation, Unreachable:
        raise
    except HostError as error:
        # No error here keeps a server out of service, not even if WMI does not start.
        deferred.errors.append(error)
        return service_snapshot.ServiceSnapshot(session), False
