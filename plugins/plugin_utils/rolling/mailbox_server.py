# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turn of a server with Exchange 2013 or later, apart from the update itself.

The server is in maintenance while it is updated: its transport is drained, and its components are offline. Maintenance
ends after its build has been verified. The server is done when its services are healthy. ``dags`` has the additional
steps for members of an availability group.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from ..dag.state import Member
from ..formats.host import HostFacts
from ..updates.problems import Problems
from ..updates.saved_progress import saved_progress
from ..updates.updates import Updates
from . import edge, management_tools
from .dags import members
from .data_format import Step
from .draft import Draft
from .host_turns import start_services
from .model import Host, Model
from .planners import Planner, need


@dataclass(frozen=True)
class MaintenanceState:
    """How far a run has put the server into maintenance."""

    unfinished: bool = False
    """True if a run has begun the maintenance and has not ended it."""
    offline: bool = False
    """See ``SavedProgress``. The planner changes this with each step that it simulates."""
    found: Member | None = None
    """The member as it was found, if it was out of service before the run. It is left like that."""
    policy: str | None = None
    """Original activation policy of a member."""


def read_state(name: str, facts: HostFacts, updates: Updates, problems: Problems) -> MaintenanceState:
    """Return the state from the observed ``maintenance`` of a server."""
    state = saved_progress(facts)
    return MaintenanceState(state.in_maintenance, state.offline, policy=state.policy)


def maintenance_of(host: Host) -> MaintenanceState:
    """Return how far a run has put a server into maintenance."""
    return host.own if isinstance(host.own, MaintenanceState) else MaintenanceState()


def begin(draft: Draft, name: str) -> list[Step]:
    """Put the server into maintenance, unless it is already."""
    if draft.model.hosts[name].tools or maintenance_of(draft.model.hosts[name]).offline:
        return []
    reason = "Its transport queues are drained before the services stop."
    before, after = {"serving": True}, {"serving": False}
    return [draft.on_host("begin_maintenance", name, "leave", reason, before, after, turn=name)]


def end(draft: Draft, name: str) -> list[Step]:
    """End the maintenance if a run has begun it. Mail scanners have to run before the server takes mail."""
    if not maintenance_of(draft.model.hosts[name]).unfinished:
        return []
    scanners = start_services(draft, name)
    reason = "Components and services return to their original state."
    before, after = {"serving": False}, {"serving": True}
    return [*scanners, draft.on_host("end_maintenance", name, "after", reason, before, after, turn=name)]


def due(draft: Draft, host: Host, working: Sequence[str]) -> list[str]:
    """Return what an operator has to do after a cumulative update."""
    return [*edge.due(draft, host, working), *management_tools.due(draft, host)]


def _begin_maintenance(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    now, member = maintenance_of(host), model.dags[host.dag].members[str(host.node)] if host.dag else None
    members.begin_maintenance(model, step)
    if member and not now.unfinished:
        now = replace(now, found=member if member.away else None, policy=member.policy)
    model.change_host(host.name, own=replace(now, unfinished=True, offline=True))


def _end_maintenance(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    need(host.is_updated and not host.restart_pending, step, "the server is not updated")
    members.end_maintenance(model, step, maintenance_of(host).found, maintenance_of(host).policy)
    model.change_host(step["host"], own=MaintenanceState())


def _check_out(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    need(host.tools or maintenance_of(host).offline, step, "11: the server is in service")


MAILBOX_SERVER = Planner(
    one_at_a_time=True,
    one_restart=True,
    read_state=read_state,
    conclude=begin,
    complete=end,
    left_over=end,
    due=due,
    rules={"install_update": _check_out, "restart_host": _check_out},
    effects={"begin_maintenance": _begin_maintenance, "end_maintenance": _end_maintenance, **members.EFFECTS},
)
"""Planner for Exchange 2013 and later."""
