# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turn of a server with Exchange 2013 or later, apart from the update itself.

The server is in maintenance while it is updated: its transport is drained, and its components are offline. Maintenance
ends after its build has been verified. The server is done when its services are healthy. ``dags`` has the additional
steps for members of a DAG.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from ..dag.state import Member
from ..formats.host import HostFacts
from ..formats.results import FollowUp
from ..updates.problems import Problems
from ..updates.saved_progress import saved_progress
from ..updates.updates import Updates
from . import edge, management_tools
from .dags import members
from .data_format import Step
from .draft import Draft
from .host_turns import start_services
from .model import Host, Model
from .planners import Planner, require


@dataclass(frozen=True)
class MaintenanceState:
    """How far a run has put the server into maintenance mode."""

    unfinished: bool = False
    """True if a run has begun the maintenance and has not ended it."""
    offline: bool = False
    """True if its components are offline. The planner changes this with each step that it simulates."""
    original_member: Member | None = None
    """The member as it was found, if it was out of service before the run. It is left like that."""
    policy: str | None = None
    """Original activation policy of a member."""


def read_state(name: str, facts: HostFacts, updates: Updates, problems: Problems) -> MaintenanceState:
    """Return the state from the observed ``maintenance`` of a server."""
    state = saved_progress(facts)
    return MaintenanceState(unfinished=state.in_maintenance, offline=state.offline, policy=state.policy)


def maintenance_of(host: Host) -> MaintenanceState:
    """Return how far a run has put a server into maintenance mode."""
    return host.product_state if isinstance(host.product_state, MaintenanceState) else MaintenanceState()


def begin_maintenance_steps(draft: Draft, name: str) -> list[Step]:
    """Put the server into maintenance mode, unless it is already."""
    if draft.model.hosts[name].tools_only or maintenance_of(draft.model.hosts[name]).offline:
        return []
    reason = "Its transport queues are drained before the services stop."
    before = {"serving": True}
    after = {"serving": False}
    return [draft.add_host_step("begin_maintenance", name, "leave", reason, before, after, turn=name)]


def end_maintenance_steps(draft: Draft, name: str) -> list[Step]:
    """End the maintenance if a run has begun it. Mail scanners have to run before the server takes mail."""
    if not maintenance_of(draft.model.hosts[name]).unfinished:
        return []
    service_steps = start_services(draft, name)
    reason = "Components and services return to their original state."
    before = {"serving": False}
    after = {"serving": True}
    return [*service_steps, draft.add_host_step("end_maintenance", name, "after", reason, before, after, turn=name)]


def follow_up_tasks(draft: Draft, host: Host, units_with_work: Sequence[str]) -> list[FollowUp]:
    """Return what an operator has to do after a cumulative update."""
    return [*edge.follow_up_tasks(draft, host, units_with_work), *management_tools.follow_up_tasks(draft, host)]


def _simulate_begin_maintenance(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    state = maintenance_of(host)
    member = model.dags[host.dag].members[str(host.node)] if host.dag else None
    members.begin_maintenance(model, step)
    if member and not state.unfinished:
        # A member that was unavailable before the run is left like that.
        state = replace(state, original_member=member if member.why_unavailable else None, policy=member.policy)
    model.change_host(host.name, product_state=replace(state, unfinished=True, offline=True))


def _simulate_end_maintenance(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    require(host.is_updated and not host.restart_pending, step, "the server is not updated")
    members.end_maintenance(model, step, maintenance_of(host).original_member, maintenance_of(host).policy)
    model.change_host(step["host"], product_state=MaintenanceState())


def _require_maintenance_mode(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    require(host.tools_only or maintenance_of(host).offline, step, "11: the server is in service")


MAILBOX_SERVER = Planner(
    one_at_a_time=True,
    one_restart=True,
    read_state=read_state,
    begin_turn=begin_maintenance_steps,
    end_turn=end_maintenance_steps,
    leftover_steps=end_maintenance_steps,
    follow_up_tasks=follow_up_tasks,
    rules={"install_update": _require_maintenance_mode, "restart_host": _require_maintenance_mode},
    effects={
        "begin_maintenance": _simulate_begin_maintenance,
        "end_maintenance": _simulate_end_maintenance,
        **members.EFFECTS,
    },
)
"""Planner for Exchange 2013 and later."""
