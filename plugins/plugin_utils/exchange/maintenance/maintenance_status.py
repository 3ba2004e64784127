# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Status of a server with Exchange 2013 or later: whether it is in service, and how to end its maintenance by hand.

Nothing is changed. The services may run while the server refuses all users. The states of its components show that, or
the state file of a run if Exchange cannot be queried.
"""

from __future__ import annotations

from typing import NotRequired, TypedDict

from ...cmdlets.shell import ExchangeShell
from ...dag.manual_commands import end_maintenance_commands
from ...formats.host import Exchange
from ...hosts.errors import HostError
from ...hosts.session import Session
from ..catalogue.modern_exchange import EDGE
from ..state_files.server_record import MAINTENANCE, OTHER_SERVICES
from . import components, edge, obsolete_state
from .maintenance_base import MaintenanceBase
from .standalone_databases import mount_states

IN, OUT, UNKNOWN = "in", "out", "unknown"


class ServiceStatus(TypedDict):
    """The status of a server: whether it is in service."""

    service: str
    """in, out or unknown."""
    by_hand: list[str]
    """The commands that end the maintenance, in their order."""
    databases: dict[str, bool | None]
    """Database with a copy on the server -> whether it is mounted anywhere, or None if that is unknown."""
    problem: NotRequired[str]
    """Why Exchange could not be queried. ``host_status`` returns it for the whole host, and adds the next two keys."""
    missing: NotRequired[list[str]]
    """Stopped services that mail needs."""
    unreached: NotRequired[list[str]]
    """Web pages that clients do not reach."""


def read(session: Session, shell: ExchangeShell | None, name: str) -> ServiceStatus:
    """Return the status. ``shell``: None if the server has no cmdlets, as an Edge Transport server."""
    judged = obsolete_state.judge(session)
    state_file = judged.entries.get(MAINTENANCE)
    if state_file["role"] == EDGE if state_file and "role" in state_file else edge.is_edge(session):
        paused = edge.EdgeMaintenance(session, name, 0, 0).is_paused()
        lines = [f"sc continue {edge.SERVICE}"] if paused else []
        return {"service": OUT if paused else IN, "by_hand": lines, "databases": {}, "problem": ""}
    stopped = {service: was or {} for service, was in judged.entries.get(OTHER_SERVICES, {}).items()}
    lines = end_maintenance_commands(name, state_file, services=stopped) if state_file else []
    service = IN if judged.ended else OUT if state_file is not None and not state_file.get("apart") else UNKNOWN
    lines = lines if not judged.ended or stopped or (state_file or {}).get("member") else []
    status: ServiceStatus = {"service": service, "by_hand": lines, "databases": {}, "problem": ""}
    if shell is None:
        return status
    try:
        asked = components.requests_against_service(shell, name)
        if asked and not lines:
            member = MaintenanceBase(session, shell, name, 0).member is not None
            lines = end_maintenance_commands(name, requests=asked, member=member)
        status |= {"service": OUT if asked else IN, "by_hand": lines, "databases": mount_states(shell, name)}
    except HostError as error:
        status["problem"] = f"Exchange could not be queried: {error.message}"
    return status


def how_to_end_maintenance(host: str, exchange: Exchange) -> str:
    """Return the follow-up task for a maintenance mode that no run has begun."""
    if exchange["role"] == EDGE:
        commands = [f"sc.exe continue {edge.SERVICE}"]
    else:
        commands = end_maintenance_commands(exchange["computer_name"] or host, member=bool(exchange["member"]))
    return f"{host}: Ask who is working on it. If it was left in maintenance mode by mistake: {'; '.join(commands)}."
