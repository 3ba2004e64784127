# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stops a run before it takes a node out or begins an outage, if a failover has overtaken its plan."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ...exchange.installer.virtual_server_troubles import read_resource_failures
from ...formats.cluster_resources import failed_resources, needed_for_mail, resources_of, stores_of
from ...formats.forecast import Forecast
from ...hosts.computer import computer_name
from ...hosts.errors import Refused
from ...hosts.session import Session
from ...rolling.data_format import Step, handles_group_of_55, read_step
from ...updates.usable_nodes import ClusterView, Version, VirtualServer, running_servers, taken_by, usable_nodes
from ...wording.failed_groups import describe_stranded, name_failures
from ..cluster.model import ClusterState
from ..cluster.operations import UNDECIDED_STATES, read_settled_group

_STORE_FAILURE_AGE = 4 * 3600.0
"""Seconds for which the failure of a store counts as the cause of a failover. Two Setups may have run since."""
_REMEDY = "The next run makes a new plan from where the virtual servers are then."


def plan_check(session: Session, options: Mapping[str, Any]) -> Callable[[ClusterState], None] | None:
    """Return the check for an operation's last reading of the cluster, or None. A user's own task has none."""
    step = read_step(options["step"], "step")
    if not session.caller.is_ours or "forecast" not in step:
        return None

    def check(state: ClusterState) -> None:
        _remember_left_node(session, state, step)
        _refuse_node_with_failed_store(session, state, step)
        objection = find_failed_neighbour(state, step)
        if not objection:
            for name in _arriving_servers(state, step):
                # It may stay on the target, fail there, or only pass through.
                state = read_settled_group(session, name, options["timeout"])[0]
            objection = find_failed_neighbour(state, step) or find_taken_target(state, step)
        if objection:
            raise Refused(objection, remedy=_REMEDY)

    return check


def place_check(session: Session, options: Mapping[str, Any]) -> Callable[[ClusterState], None] | None:
    """Return the check that the group of Exchange 5.5 has not failed over since the plan, or None."""
    step = read_step(options["step"], "step")
    if not session.caller.is_ours or not handles_group_of_55(step):
        return None

    def check(state: ClusterState) -> None:
        name = state.find_group(options["group"]) or ""
        owner = state.groups[name].owner
        is_here = owner == state.find_node(computer_name(session))
        is_planned_here = step["node_host"] == session.host
        if step["step"] == "take_offline" and is_planned_here and not is_here:
            raise Refused(
                f"{name} is not taken offline: it has gone to {owner} since the plan was made", remedy=_REMEDY
            )
        # The rescue starts the virus scanner of this node first, which the plan does only later.
        if step["step"] == "bring_online" and is_here and not is_planned_here and not state.is_in_service(name):
            raise Refused(f"{name} has failed over to {owner}, whose virus scanner may be stopped", remedy=_REMEDY)

    return check


@contextmanager
def stopping_for_stranded_server(
    session: Session, options: Mapping[str, Any]
) -> Iterator[Callable[[ClusterState], None] | None]:
    """Yield the check for a change of possible owners. Raise Refused after it, if its virtual server was stranded.

    A new possible owner starts nothing [V, KB 313882]. The rescue does that, after it has started the virus scanner.
    """
    step = read_step(options["step"], "step")
    # In the phase bring_over, the next planned steps move the virtual server and start it.
    if not session.caller.is_ours or step["step"] != "restore_owners" or step["phase"] == "bring_over":
        yield None
        return
    name = step["object"]

    def check(state: ClusterState) -> None:
        if _await_stranding(session, state, name, options["timeout"]).is_stranded(name):
            session.run_facts.remember(_stranded_fact(step["cluster"], name))

    yield check
    if session.run_facts.knows(_stranded_fact(step["cluster"], name)):
        raise Refused(
            f"{name} went offline when no possible owner was up, and its mail comes before the update", remedy=_REMEDY
        )


def needs_rescue(session: Session, state: ClusterState, name: str, timeout: float) -> bool:
    """Return whether a virtual server has lost its mail, or was stranded until the run gave it more possible owners."""
    state = _await_stranding(session, state, name, timeout)
    return bool(describe_lost_mail(state, name)) or session.run_facts.knows(_stranded_fact(state.name, name))


def _await_stranding(session: Session, state: ClusterState, name: str, timeout: float) -> ClusterState:
    """Return the cluster after a pending group has settled, if no failover can bring that group online."""
    group = state.groups[name]
    owners_up = {node for node in group.possible_owners if state.nodes[node].state == "up"}
    if not any(resource.state == "online_pending" for resource in state.resources_of(name).values()):
        # A node that is shutting down is still up while it stops its groups.
        owners_up.discard(group.owner)
    if not _is_pending(state, name) or (owners_up and group.owner in group.possible_owners):
        return state
    return read_settled_group(session, name, timeout)[0]


def _stranded_fact(cluster: str | None, name: str) -> str:
    return f"{name} of {cluster} was stranded"


def _remember_left_node(session: Session, state: ClusterState, step: Step) -> None:
    """Remember the node that a virtual server has left by a failover, before or while the run took it offline."""
    name = step["object"]
    planned_owner = step["before"].get("owner")
    if step["step"] != "move_group" or name not in state.groups or state.is_in_service(name):
        return
    if state.groups[name].owner != planned_owner:
        session.run_facts.remember(_left_node_fact(step, str(planned_owner)))


def _refuse_node_with_failed_store(session: Session, state: ClusterState, step: Step) -> None:
    """Raise Refused before a virtual server goes offline for such a node. After its upgrade it could not go back."""
    target = step["forecast"].get("target")
    if step["step"] != "take_offline" or not target or not session.run_facts.knows(_left_node_fact(step, target)):
        return
    # This task runs on the target, or on a node that has got a copy of its events. An earlier task may have run on a
    # node that was out of the cluster at the time of the failure.
    stores = stores_of(state.to_dict()["resources"])
    other_nodes = [node for node in state.nodes if node != state.find_node(target)]
    if read_resource_failures(session, stores, session.clock.now() - _STORE_FAILURE_AGE, other_nodes):
        raise Refused(
            f"{step['object']} is not upgraded on {target}: the Information Store has failed there in this run",
            remedy=f"Check the Application log of {target}, and fix the cause. The next run uses that node again.",
        )


def _left_node_fact(step: Step, node: str) -> str:
    return f"a virtual server has left {node} of {step['cluster']}"


def find_taken_target(state: ClusterState, step: Step) -> str:
    """Return the objection to a move whose target has lost its room since the plan, or an empty text."""
    target = step["forecast"].get("target")
    other = taken_by(current_view(state, step["forecast"]), step["object"], target) if target else None
    if not other:
        return ""
    return (
        f"{step['object']} is not moved to {target}: {other} has come there since the plan was made, and in a cluster"
        " of more than two nodes a node runs only one virtual server"
    )


def find_failed_neighbour(state: ClusterState, step: Step) -> str:
    """Return the objection to a step while another virtual server could have its mail back, or an empty text."""
    forecast = step["forecast"]
    view = current_view(state, forecast)
    moved = step.get("group")
    if moved and (moved not in view.running or describe_lost_mail(state, moved)):
        # This step begins no outage, but leads to the end of one.
        return ""

    for name, version in forecast["virtual_servers"].items():
        loss = describe_lost_mail(state, name)
        if not loss:
            continue
        group = state.groups[name]
        if usable_nodes(view, VirtualServer(name, group.owner, group.possible_owners, Version.of(version))):
            return f"{loss}, and its mail comes before the update"
    return ""


def describe_lost_mail(state: ClusterState, name: str) -> str:
    """Return why a virtual server has no mail, if it has failed or is stranded, and the cluster has given up on it."""
    if name not in state.groups or _is_pending(state, name):
        return ""
    group = state.groups[name]
    resources = resources_of(state.to_dict(), name)
    if failed := sorted(needed_for_mail(resources).intersection(failed_resources(resources))):
        return f"{name} has failed on {group.owner}{name_failures(failed)}"
    return describe_stranded(name, group.state, group.owner) if state.is_stranded(name) else ""


def has_failed_mail(state: ClusterState) -> bool:
    """Return whether any virtual server has lost its mail, and the cluster has given up on it."""
    return any(describe_lost_mail(state, name) for name, group in state.groups.items() if group.virtual_server)


def current_view(state: ClusterState, forecast: Forecast) -> ClusterView:
    """Return the cluster as it was just read, with the versions that the plan expects."""
    versions = {node: Version.of(version) for node, version in forecast["nodes"].items()}
    return ClusterView(
        product=forecast["product"],
        versions={node: versions.get(node) for node in state.nodes},
        up={name for name, node in state.nodes.items() if node.state == "up"},
        running=running_servers(state.to_dict()),
        shared=forecast["shared"],
    )


def _is_pending(state: ClusterState, name: str) -> bool:
    states = {state.groups[name].state, *(resource.state for resource in state.resources_of(name).values())}
    return not states.isdisjoint(UNDECIDED_STATES)


def _arriving_servers(state: ClusterState, step: Step) -> list[str]:
    """Return the virtual servers that are pending on the target of a move, and would leave no room there."""
    view = current_view(state, step["forecast"])
    return [
        name
        for name, group in state.groups.items()
        if group.virtual_server
        and group.owner == step["forecast"].get("target")
        and group.state == "pending"
        and taken_by(view.with_running(name, group.owner), step["object"], group.owner)
    ]
