# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The current status of a host, which shows after a failure whether users have mail. Nothing is changed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypedDict

from ..cmdlets.shell import ExchangeShell
from ..exchange.catalogue.modern_exchange import (
    BY_NEED,
    MAIL,
    REPLICATION,
    ROLE_KEYS,
    SETUP_KEY,
    TOOLS,
    has_tools_alone,
    own_services,
)
from ..exchange.maintenance import interfering_services, maintenance_status
from ..exchange.servers.exchange_info import exchange_services
from ..exchange.state_files.json_files import question
from ..exchange.state_files.server_record import OTHER_SERVICES, questions
from ..formats.state_files import SavedService
from ..hosts.computer import CLUSTER_SERVICE as SERVICE
from ..hosts.computer import computer_name
from ..hosts.errors import HostError, Unreadable
from ..hosts.models import Service
from ..hosts.session import Session
from ..legacy_loader import legacy_for_host
from .host import read_rotation

STARTING = ("start_pending", "continue_pending")
STORE = "MSExchangeIS"
WITHOUT_STORE = ("MSExchangeTransport", "MSExchangeFrontEndTransport")
"""Services that show whether a server without databases is in service: Edge Transport and Client Access since 2013."""


class NodeStatus(TypedDict):
    """The cluster of a node of Exchange 2003 or earlier."""

    name: str | None
    node: str
    service: str
    """The state of the Cluster service."""
    virtual_servers: dict[str, dict[str, str]]
    """Group -> ``owner`` and ``state``."""


class HostStatus(TypedDict):
    """The status of a host."""

    exchange: str | None
    """running, starting, partly (only some of its automatic services run), or stopped; tools for a computer with only
    the management tools; None without Exchange and on a cluster node."""
    stopped: list[str]
    """Services that should run and do not, of Exchange itself or stopped by a run."""
    rotation: str | None
    """in or out of its load-balanced pool."""
    cluster: NodeStatus | None
    today: maintenance_status.ServiceStatus | None
    """Since Exchange 2013."""
    problem: str
    """What could not be read, and why, or "" if all was read."""


def read_host_status(
    session: Session, set_name: str | None = None, method: str = "auto", shell: ExchangeShell | None = None
) -> HostStatus:
    """Return the status of a host, in three or four round trips. ``method`` switches the pool ``set_name``."""
    status: HostStatus = {
        "exchange": None,
        "stopped": [],
        "rotation": None,
        "cluster": None,
        "today": None,
        "problem": "",
    }
    try:
        _read(session, status, set_name, method)
        if has_tools_alone(session):
            # A cluster on such a computer contains nothing of Exchange.
            status |= {"exchange": TOOLS, "cluster": None}
        elif status["exchange"] and has_modern_exchange(session):
            today = maintenance_status.read(session, shell, computer_name(session))
            status["problem"] = today.pop("problem")
            status["today"] = {**today, "missing": [name for name in status["stopped"] if name in MAIL]}
    except HostError as error:
        status["problem"] = error.message
    return status


def _read(session: Session, status: HostStatus, set_name: str | None, method: str) -> None:
    older = legacy_for_host(session)
    asked_files = questions(session, OTHER_SERVICES) + ([question(session, older.saved_services)] if older else [])
    session.ask_ahead(asked_files, values=[SETUP_KEY, *ROLE_KEYS])
    services = _services(session)
    # Some channels do not report the start types of all services at once.
    names = (*exchange_services(), *(() if STORE in services else WITHOUT_STORE))
    untold = [name for name in (SERVICE, *names) if name in services and services[name].start_type is None]
    services |= session.services(untold) if untold else {}
    own = {name: services[name] for name in names if name in services}
    cluster = services.get(SERVICE)
    clustered = cluster is not None and not (cluster.state == "stopped" and cluster.start_type == "disabled")
    # An availability group also has a cluster, but there Exchange runs on each node.
    clustered = clustered and REPLICATION not in services
    if not clustered:
        status["exchange"] = _exchange(own)
    wanted = {*own, *own_services(services)} - BY_NEED if has_modern_exchange(session) else {*own}
    saved = interfering_services.read_state_file(session) or {}
    if older:
        saved = {**saved, **(older.read_saved_services(session) or {})}
    status["stopped"] = sorted(
        name
        for name, service in services.items()
        if service.state != "running"
        and (_was_running(saved.get(name)) or (name in wanted and not clustered and service.start_type == "auto"))
    )
    if clustered and cluster is not None:
        status["cluster"] = _cluster(session, cluster.state)
    if set_name:
        status["rotation"] = read_rotation(session, set_name, method)["state"]


def _services(session: Session) -> dict[str, Service]:
    """Return all services. If WMI does not respond, as while an installer works, return only those of Exchange."""
    try:
        return session.all_services()
    except Unreadable as error:
        if "fault" not in error.details:
            raise
        return session.services([SERVICE, *{*exchange_services(), *MAIL, REPLICATION}])


def has_modern_exchange(session: Session) -> bool:
    """Return whether the host has Exchange 2013 or later."""
    return session.registry_key(SETUP_KEY).there


def _exchange(own: Mapping[str, Service]) -> str | None:
    """Return the status of Exchange on a server outside a cluster, judging by its automatic services."""
    states = [
        service.state for name, service in own.items() if service.start_type == "auto" and name.startswith("MSExchange")
    ]
    if not states:
        return "stopped" if own else None
    if all(state == "running" for state in states):
        return "running"
    if any(state in STARTING for state in states):
        return "starting"
    return "partly" if "running" in states else "stopped"


def _was_running(saved: SavedService | None) -> bool:
    """Return whether a run has stopped a service that ran before."""
    return saved is not None and saved["state"] != "stopped"


def _cluster(session: Session, service: str) -> NodeStatus:
    status: NodeStatus = {
        "name": None,
        "node": computer_name(session),
        "service": service,
        "virtual_servers": {},
    }
    older = legacy_for_host(session)
    if service != "running" or older is None:
        return status
    state = older.read_cluster(session)
    servers = {
        name: {"owner": group.owner, "state": older.state_of(session, state, name)}
        for name, group in state.groups.items()
        if group.virtual_server
    }
    return {**status, "name": state.name, "virtual_servers": servers}
