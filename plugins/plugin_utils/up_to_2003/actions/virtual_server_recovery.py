# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Brings a virtual server back online after a failed update, on a node that supports its version."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NoReturn

from ...actions.waiting.absences import give_up_host, is_given_up
from ...exchange.directory.entries import has_service_pack
from ...formats.cluster import STAY_ONLINE_TYPES, ServerEvent
from ...formats.forecast import Forecast
from ...formats.results import GroupResult, ObjectState, online_result
from ...formats.update import Update
from ...hosts.caller import Expected
from ...hosts.errors import CommandFailed, HostError, NotAnswering, Refused, WaitTimeout
from ...hosts.restart import NODE_LOST_SECONDS
from ...hosts.session import Session
from ...hosts.timeouts import seconds_left
from ...updates.procedures import procedure_for
from ...wording.names import is_among
from ..cluster import operations
from ..cluster.model import ClusterState, Group
from ..cluster.owners import set_owners
from ..cluster.state_reader import InconsistentReading, read_cluster, read_running_cluster, require_group
from ..exchange.installer.virtual_server import ServerDirectory
from ..exchange.maintenance.offline_resources import bring_online_after_failure, effective_group_state, left_offline
from .overtaken_plan import needs_rescue
from .rescue_nodes import NodeFinder, directory_entry

_AWAY_STATES = ("down", "joining")
_RESTRICTION_SECONDS = 60.0
"""The longest time for which mail waits for a change of the possible owners."""


def restore_virtual_server(
    session: Session,
    group: str,
    update: Update,
    directory: ServerDirectory | None,
    fallback_node: str | None,
    timeout: float,
    updated_nodes: Sequence[str] = (),
    *,
    forecast: Forecast | None = None,
    catalogue: Mapping[str, Update] | None = None,
    only_if_failed: bool = False,
) -> GroupResult:
    """Bring a virtual server online. Try each node that may run it once, until its store runs.

    ``fallback_node``: its node before the update. ``timeout``: seconds for everything. ``updated_nodes``: those to
    which the plan restricts it after its upgrade. ``catalogue`` has the updates that ``forecast`` names. Raises Refused
    without a suitable node, after the wait for one that ``forecast`` allows.
    """
    if only_if_failed:
        state = read_cluster(session)
        if not needs_rescue(session, state, require_group(session, state, group), timeout):
            return {"changed": False, "msg": f"{group} has not failed, and is left alone."}

    started = session.clock.now()
    finder = NodeFinder(session, update, directory, fallback_node, forecast, catalogue or {})
    events: list[ServerEvent] = []
    before: ObjectState = {}
    tried_nodes: list[str] = []
    failure: CommandFailed | None = None
    try:
        while True:
            state = read_cluster(session, settle=seconds_left(session.clock, started, timeout), restoring=True)
            name = require_group(session, state, group)
            current = state.groups[name]
            after: ObjectState = {"owner": current.owner, "state": effective_group_state(session, state, name)}
            before = before or after
            if after["state"] == "online":
                is_restricted = _restrict(session, current, current.owner, update, directory, updated_nodes)
                return online_result(name, before, after, events, changed=bool(tried_nodes) or is_restricted)

            if failure:
                finder.read_failure(state, name, started)
            # The versions are read again each time, because an operator may have upgraded it just now.
            nodes = [current.owner] if state.is_in_service(name) else finder.find(state, name)
            untried = [node for node in nodes if node not in tried_nodes]
            # A task that has made an attempt cannot be postponed, so it waits only if that delays no other rescue.
            may_await = not tried_nodes or _without_store(state) == [name]
            awaited = _nodes_to_await(finder, state, name, untried) if may_await else {}
            if awaited and not tried_nodes and forecast and not forecast.get("may_wait"):
                return {"changed": False, "postponed": True, "msg": f"{name} waits for {' or '.join(awaited)}."}
            if awaited and _wait_for_node(session, state, awaited):
                continue
            if not untried:
                _give_up(session, name, current.owner, update, failure)
            target = untried[0]
            tried_nodes.append(target)
            try:
                if target != current.owner:
                    events += _move(session, state, name, target, seconds_left(session.clock, started, timeout))
                _restrict(session, current, target, update, directory, updated_nodes)
                offline_before = left_offline(session, name)
                # Only a store that may be running is worth the further reading which protects it.
                store_may_run = target != current.owner or state.is_in_service(name)
                bring_online = bring_online_after_failure if store_may_run else operations.bring_online
                change = bring_online(session, name, seconds_left(session.clock, started, timeout), offline_before)
            except CommandFailed as error:
                failure = error
                events += error.typed_details.pop("events", [])
                continue
            after = {"owner": change["after"]["owner"], "state": "online"}
            return online_result(name, before, after, [*events, *change["events"]], changed=True)
    except HostError as error:
        error.typed_details["events"] = [*events, *error.typed_details.get("events", [])]
        raise


def _without_store(state: ClusterState) -> list[str]:
    """Return the virtual servers whose store does not run."""
    return [name for name, group in state.groups.items() if group.virtual_server and not state.is_in_service(name)]


def _nodes_to_await(finder: NodeFinder, state: ClusterState, name: str, nodes: Sequence[str]) -> dict[str, str]:
    """Return node -> host for those that could run a virtual server, unless one of ``nodes`` is there to try."""
    planned_hosts = finder.forecast.get("awaited", {}) if finder.forecast else {}
    away = {node for node, facts in state.nodes.items() if facts.state in _AWAY_STATES}
    hosts = {
        node: host
        for planned, host in planned_hosts.items()
        if (node := state.find_node(planned)) and node in away and not is_given_up(finder.session, host)
    }
    if not hosts or not away.issuperset(nodes):
        return {}
    all_back = state.nodes | {node: replace(state.nodes[node], state="up") for node in hosts}
    return {node: hosts[node] for node in finder.find(replace(state, nodes=all_back), name) if node in hosts}


def _wait_for_node(session: Session, state: ClusterState, nodes: Mapping[str, str]) -> bool:
    """Return whether one of the nodes has come back. All rescues of a cluster in a run share the time for that."""
    key = f"seconds waited for a node of {state.name}"
    waited = float(session.run_facts.load(key) or 0)
    if waited >= NODE_LOST_SECONDS:
        return False

    def is_back() -> bool | None:
        current = read_running_cluster(session).nodes
        return any(current[node].state not in _AWAY_STATES for node in nodes) or None

    started = session.clock.now()
    try:
        return session.wait(
            is_back,
            what=f"{' or '.join(nodes)} to join the cluster",
            timeout=NODE_LOST_SECONDS - waited,
            tolerate=(NotAnswering, InconsistentReading),
        )
    except WaitTimeout:
        for host in nodes.values():
            give_up_host(session, host)
        return False
    finally:
        session.run_facts.save(key, str(waited + session.clock.now() - started).encode())


def _give_up(session: Session, name: str, owner: str, update: Update, last_failure: CommandFailed | None) -> NoReturn:
    """End the task because no node is left to try."""
    if last_failure:
        raise last_failure
    remedy = (
        "Move it manually to a free node with the Exchange version that the directory shows for it, and bring it"
        " online there; or upgrade it on an updated node"
    )
    if not procedure_for(update).uses_active_directory:
        remedy = "Start the node that has the service pack, move the group there, and bring it online"
    error = Refused(f"{name} cannot run on {owner}, and no suitable node was found", remedy=remedy)
    # A user's task in check mode does not fail, but reports the expected state.
    session.caller.stop(error, Expected(f"{name} is on a node of its own version", "cluster_group"))


def _move(session: Session, state: ClusterState, name: str, target: str, timeout: float) -> list[ServerEvent]:
    """Move a virtual server without users. A failed one moves offline, or one failing resource would send it back."""
    started = session.clock.now()
    session.progress(f"moving {name} to {target}")
    failed_types = {resource.type for resource in state.resources_of(name).values() if resource.state == "failed"}
    if failed_types:
        # A failed address or disk would keep the group failed.
        kept_types = STAY_ONLINE_TYPES if failed_types.isdisjoint(STAY_ONLINE_TYPES) else ()
        try:
            operations.take_offline(session, name, kept_types, timeout)
        except (CommandFailed, Refused) as error:
            session.progress(f"{name} is moved as it is: {error.message}")
    return operations.move_group(session, name, target, seconds_left(session.clock, started, timeout))["events"]


def _restrict(
    session: Session,
    group: Group,
    owner: str,
    update: Update,
    directory: ServerDirectory | None,
    updated_nodes: Sequence[str],
) -> bool:
    """Keep an upgraded virtual server on updated nodes, and return whether that was a change. Only report a failure."""
    if not update["upgrades_virtual_server"] or group.hold is None:
        return False
    nodes = [node for node in group.hold["possible_owners"] if is_among(node, updated_nodes)]
    if nodes == group.hold["possible_owners"] or not is_among(owner, nodes):
        return False
    try:
        if not has_service_pack(update, directory_entry(directory, group.network_name)):
            return False
        return set_owners(session, group.hold["resource"], nodes, _RESTRICTION_SECONDS)["changed"]
    except HostError as error:
        session.progress(f"{group.network_name} could not be restricted to {', '.join(nodes)}: {error.message}")
        return False
