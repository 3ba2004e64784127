# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Default start types, for services that a failed update has left disabled without a state file of how they were.

An installer stops and disables services, and leaves them so if it fails [V]. Their defaults are known, but not which
services were disabled on purpose. Therefore this is done only if an operator asks for it.
"""

from __future__ import annotations

from collections.abc import Mapping

from ...hosts.errors import HostError, ReadOnlyViolation, Refused, Unreachable, Unreadable
from ...hosts.models import Service
from ...hosts.session import Session
from ..catalogue.builds import load_data
from ..catalogue.modern_exchange import stopped_by_installers
from ..state_files.server_record import SERVICES, write_entries
from . import service_snapshot
from .deferred_errors import DeferredErrors
from .running_installers import wait_for_installers

_STATES = {"auto": "running", "manual": "stopped"}


def default_start_type(name: str) -> str | None:
    """Return the start type of a service on an unchanged server, auto or manual, or None for an unknown service."""
    table: Mapping[str, list[str]] = load_data("services_today.yml")["usual"]
    known = {each.casefold(): start_type for start_type, names in table.items() for each in names}
    return known.get(name.casefold())


def wrongly_disabled_services(services: Mapping[str, Service]) -> dict[str, str]:
    """Return the services that a failed update has disabled, with their default start types.

    Without a sure sign of a failed update, return only those that can stay disabled for years without being noticed.
    """
    table = load_data("services_today.yml")
    off = {
        name: was
        for name, each in stopped_by_installers(services).items()
        if each.start_type == "disabled" and (was := default_start_type(name))
    }
    if off.keys() & set(table["never_disabled"]):
        return off
    return {name: was for name, was in off.items() if name in table["unnoticed"]}


def snapshot_or_defaults(session: Session) -> service_snapshot.ServiceSnapshot:
    """Return the services as a run has saved them. Without a state file, services left disabled get their defaults.

    Raises Refused while an installer is running.
    """
    table = load_data("services_today.yml")
    kept = service_snapshot.ServiceSnapshot(session)
    if not kept.is_over or not (disabled := wrongly_disabled_services(_all(session))):
        return kept
    if wait_for_installers(session):
        disabled = wrongly_disabled_services(_all(session))
    # Written to the server, so that the next run can continue if this one is interrupted.
    running_too = {name: "running" for name in table["running"]}
    state_file: service_snapshot.SavedServices = {
        name: {"start_type": was, "state": running_too.get(name, _STATES[was])} for name, was in disabled.items()
    }
    write_entries(session, {SERVICES: {**state_file, **(kept.state_file or {})}})
    return service_snapshot.ServiceSnapshot(session)


def _all(session: Session) -> dict[str, Service]:
    """Return all services. Enable WMI, which reports them, if a failed update has left it disabled."""
    try:
        return session.all_services()
    except Unreadable:
        service_snapshot.enable_wmi(session, {})
    return session.all_services()


def start(session: Session, wrong: DeferredErrors) -> tuple[service_snapshot.ServiceSnapshot, bool]:
    """Start what was stopped, if the services can be read. Return the snapshot, and whether anything was started.

    Raises Refused while an installer is running.
    """
    try:
        kept = snapshot_or_defaults(session)
        return kept, kept.start()
    except (Refused, ReadOnlyViolation, Unreachable):
        raise
    except HostError as error:
        # No error here keeps a server out of service, not even if WMI does not start.
        wrong.errors.append(error)
        return service_snapshot.ServiceSnapshot(session), False
