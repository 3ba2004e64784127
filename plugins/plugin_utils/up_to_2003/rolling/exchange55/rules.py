# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules for Exchange 5.5 that no step of a plan may break, and the effects of its steps.

Rule 5: the group of an Exchange 5.5 cluster is never moved for a service pack, which is first installed on the active
node [V, KB 328839: C4]. A hotfix does not support clusters. It is installed on the node that owns the group, while the
group is offline [V, Q271634]. The group is moved for that, but only offline.

``kind_of(update).cluster55`` is ``in_place`` for a service pack, and ``offline`` for a hotfix. The group is PARKED
while only its IP Address, Network Name and Physical Disk are online, and MIXED while some resources of Exchange are
online, too. ``require`` raises an error of the planner if its condition is false.
"""

from dataclasses import replace

from ....formats.states import ServiceState
from ....rolling.data_format import Step
from ....rolling.model import MIXED, ONLINE, PARKED, Cluster, Host, Model
from ....rolling.planners import Effect, require
from ....rolling.steps import MOVES
from ....updates.kinds import kind_of
from ....updates.updates import Updates
from .state import DUE, PRODUCT, State55, state55_of


def nodes_without_service_pack(model: Model, cluster: Cluster, updates: Updates) -> list[str]:
    """Return the nodes that still need a service pack."""
    return [node for node in cluster.nodes if _needs_update(model.host_of(cluster.name, node), updates, "in_place")]


def nodes_without_hotfix(model: Model, cluster: Cluster, updates: Updates) -> list[str]:
    """Return the nodes that still need a hotfix."""
    return [node for node in cluster.nodes if _needs_update(model.host_of(cluster.name, node), updates, "offline")]


def _needs_update(host: Host, updates: Updates, procedure: str) -> bool:
    """Return whether the host still needs an update with this order on a cluster (``cluster55`` of its kind)."""
    return any(kind_of(updates.by_id[update_id]).cluster55 == procedure for update_id in host.missing_updates)


def check_move(model: Model, step: Step, updates: Updates) -> None:
    """Check that the group with Exchange is moved only for a hotfix, and only offline."""
    cluster = model.clusters[str(step["cluster"])]
    group = cluster.groups[step["group"]]
    if not group.virtual_server:
        return
    require(step["step"] != "failover_test", step, "5: an Exchange 5.5 group is not moved to show its failover")
    require(not nodes_without_service_pack(model, cluster, updates), step, "5: a service pack never moves the group")
    require(bool(updates.hotfixes(PRODUCT)), step, "5: only a hotfix moves the group")
    require(group.state == PARKED, step, f"5: the group is {group.state}; it moves offline only")


def check_take_offline(model: Model, step: Step, updates: Updates) -> None:
    """Check that the group is taken offline only for a hotfix."""
    require(
        not nodes_without_service_pack(model, model.clusters[str(step["cluster"])], updates),
        step,
        "5: the setup of a service pack does it itself",
    )
    require(bool(updates.hotfixes(PRODUCT)), step, "5: only a hotfix asks for it")


def check_bring_online(model: Model, step: Step, updates: Updates) -> None:
    """Check that the group is brought online only when no node needs it offline any more."""
    not_updated = [
        host for host in model.clusters[str(step["cluster"])].hosts.values() if not model.hosts[host].is_updated
    ]
    require(not not_updated, step, f"{', '.join(sorted(not_updated))} are not updated: it would go offline once more")


def check_install(model: Model, step: Step, updates: Updates) -> None:
    """Check the order of a cluster, or that Exchange is stopped on a server outside a cluster."""
    host = model.hosts[step["host"]]
    update_id = step["object"]
    kind = kind_of(updates.by_id[update_id])
    if not host.cluster:
        state = state55_of(host)
        services_run = bool(state.running) and host.installation_phases.get(update_id) != "running"
        require(
            not kind.needs_services_stopped or not services_run, step, f"these services run: {', '.join(state.running)}"
        )
        return

    cluster = model.clusters[host.cluster]
    require(bool(kind.cluster55), step, "no order is known in which a cluster of Exchange 5.5 gets it")
    require(updates.by_id[update_id]["restart"] != "always", step, "5: the restart would move the group")
    for group in cluster.virtual_servers:
        active = model.host_of(cluster.name, group.owner)
        if kind.cluster55 == "offline":
            require(group.owner == host.node, step, f"the disks of {group.name} are on {group.owner}")
            require(group.state == PARKED, step, f"the group {group.name} is {group.state}")
        elif active is not host:
            require(
                update_id not in active.missing_updates, step, f"5: the active node {group.owner} does not have it yet"
            )


def check_restart(model: Model, step: Step, updates: Updates) -> None:
    """Refuse the restart of a cluster node: it could move the group, and no update of Exchange 5.5 requires one."""
    require(not model.hosts[step["host"]].cluster, step, "5: no node of an Exchange 5.5 cluster is restarted")


def apply_installation(model: Model, step: Step, updates: Updates) -> None:
    """Apply the effects of an installation except the level: the version of the group, and the next due steps."""
    host = model.hosts[step["host"]]
    update_id = step["object"]
    if host.cluster:
        for group in model.clusters[host.cluster].virtual_servers:
            if group.owner == host.node:
                # The setup of a service pack has taken the group offline, and brings it online again [V, Q248138].
                state = ONLINE if kind_of(updates.by_id[update_id]).cluster55 == "in_place" else group.state
                changes = {**_version_of(host), "state": state}
                model.change_group(host.cluster, group.name, **changes)
    elif kind_of(updates.by_id[update_id]).is_service_pack:
        model.change_host(host.name, product_state=replace(state55_of(host), optimizer=DUE))


def apply_move(model: Model, step: Step, updates: Updates) -> None:
    """Set the version of the group with Exchange to that of its new owner."""
    if model.clusters[str(step["cluster"])].groups[step["group"]].virtual_server:
        owner = model.host_of(str(step["cluster"]), step["node"])
        model.change_group(str(step["cluster"]), step["group"], **_version_of(owner))


def _version_of(host: Host) -> dict[str, object]:
    return {"service_pack": host.level.service_pack, "build": host.level.build}


def _state_outside_cluster(model: Model, step: Step) -> State55:
    host = model.hosts[step["host"]]
    require(not host.cluster, step, "the host is a cluster node")
    return state55_of(host)


def save_tuning(model: Model, step: Step, updates: Updates) -> None:
    """Mark the values as saved."""
    model.change_host(step["host"], product_state=replace(_state_outside_cluster(model, step), tuning_saved=True))


def stop_exchange(model: Model, step: Step, updates: Updates) -> None:
    """Mark the services as saved and stopped."""
    state = _state_outside_cluster(model, step)
    saved_services: dict[str, ServiceState] = {
        **dict.fromkeys(state.running, "running"),
        **(state.saved_services or {}),
    }
    model.change_host(step["host"], product_state=replace(state, running=(), saved_services=saved_services))


def start_exchange(model: Model, step: Step, updates: Updates) -> None:
    """Mark the services that ran before as running, and delete the state file."""
    state = _state_outside_cluster(model, step)
    running = {name for name, saved_state in (state.saved_services or {}).items() if saved_state == "running"} | set(
        state.running
    )
    model.change_host(step["host"], product_state=replace(state, running=tuple(sorted(running)), saved_services=None))


def optimize(model: Model, step: Step, updates: Updates) -> None:
    """Mark the optimizer as finished, without state files, and the services that it had to stop as running."""
    start_exchange(model, step, updates)
    state = replace(_state_outside_cluster(model, step), optimizer=None, tuning_saved=False)
    model.change_host(step["host"], product_state=state)


def update_addon(model: Model, step: Step, updates: Updates) -> None:
    """Mark the add-on as upgraded to the level of the service pack."""
    state = _state_outside_cluster(model, step)
    require(model.hosts[step["host"]].is_updated, step, "the server is not updated")
    remaining = tuple(addon for addon in state.addons if addon != step["object"])
    model.change_host(step["host"], product_state=replace(state, addons=remaining))


RULES: dict[str, Effect] = {
    **dict.fromkeys(MOVES, check_move),
    "take_offline": check_take_offline,
    "bring_online": check_bring_online,
    "install_update": check_install,
    "restart_host": check_restart,
}
"""Name of a step -> function that checks the rules before it."""

EFFECTS: dict[str, Effect] = {
    **dict.fromkeys(MOVES, apply_move),
    "install_update": apply_installation,
    "save_tuning": save_tuning,
    "stop_exchange": stop_exchange,
    "start_exchange": start_exchange,
    "optimize": optimize,
    "update_addon": update_addon,
}
"""Name of a step -> function that applies its effects to the model of the estate."""

STATES_DURING_SETUP = frozenset({PARKED, MIXED, "pending"})
"""States of the group while the setup of a service pack runs on its owner."""
