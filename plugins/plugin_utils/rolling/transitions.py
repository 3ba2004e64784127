# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The effect of each step on the estate, and the invariants that hold in every state.

Only ``apply`` defines what a step leads to. The planner simulates with it, so a plan predicts exactly that.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from ..updates.kinds import kind_of
from ..updates.procedures import PROCEDURES
from ..updates.updates import Updates
from .data_format import Step
from .model import MIXED, OFFLINE, ONLINE, PARKED, Group, Model, PlannerError
from .planners import Effect, planner_of, require


def apply(model: Model, step: Step, updates: Updates) -> None:
    """Change the model in the way in which the step changes the estate.

    Raises PlannerError if the step is not allowed in this state, or if it breaks an invariant that held before. After
    that the model cannot be used any more.
    """
    planner = planner_of(model.hosts[step["host"]].product)
    tables: list[Mapping[str, Effect]] = [planner.rules, _EFFECTS, planner.effects]
    effects = [table[step["step"]] for table in tables if step["step"] in table]
    if not effects:
        return
    cluster = step["cluster"] if step["cluster"] in model.clusters else None
    violations_before = violations(model, cluster) if cluster else set()
    for effect in effects:
        effect(model, step, updates)
    new_violations = violations(model, cluster) - violations_before if cluster else set()
    if new_violations:
        what = "; ".join(sorted(new_violations))
        raise PlannerError(f"{step['step']} {step['object']} on {step['host']} would break: {what}")


def violations(model: Model, name: str) -> set[str]:
    """Return the invariants that a cluster breaks now, in words.

    2: an installer and the Cluster service run on the same node. 3: two nodes of a cluster are out of service. 4: a
    virtual server is online on a node of another version.
    """
    broken = set()
    cluster = model.clusters[name]
    nodes_out_of_service = [node for node in cluster.hosts if node not in cluster.up]
    if len(nodes_out_of_service) > 1:
        broken.add(f"3: {', '.join(sorted(nodes_out_of_service))} of {cluster.name} are out of service together")

    for node, host_name in cluster.hosts.items():
        host = model.hosts[host_name]
        if node in cluster.up and host.is_installer_running and PROCEDURES[host.product].needs_empty_node:
            broken.add(f"2: the Cluster service runs on {node} beside the installer")

    for group in cluster.groups.values():
        if not group.virtual_server:
            continue
        host = model.host_of(name, group.owner)
        if group.owner not in cluster.up:
            broken.add(f"the virtual server {group.name} is owned by {group.owner}, which is out of service")
        elif group.state != ONLINE:
            continue
        elif not group.upgraded and not host.lacks_virtual_server_update:
            broken.add(f"4: {group.name} is online on the newer node {group.owner} before its upgrade")
        elif group.upgraded and host.lacks_virtual_server_update:
            broken.add(f"4: {group.name} is upgraded and online on {group.owner}, which is not updated")
        elif group.version_known and host.level.service_pack != group.service_pack:
            broken.add(f"4: {group.name} is online on {group.owner}, which has another service pack")
    return broken


def nodes_too_old(model: Model, cluster: str, group: Group, nodes: Iterable[str]) -> list[str]:
    """Return those of ``nodes`` on which an upgraded virtual server can no longer come online.

    They still need the update that has upgraded it, or have an older store than its current node (KB 328839: A10, B4).
    """
    owner = model.host_of(cluster, group.owner)
    hosts = {node: model.host_of(cluster, node) for node in nodes}
    return [
        node for node, host in hosts.items() if host.lacks_virtual_server_update or host.has_older_store_than(owner)
    ]


def _stage_package(model: Model, step: Step, updates: Updates) -> None:
    model.change_host(step["host"], unstaged_updates=model.hosts[step["host"]].unstaged_updates - {step["object"]})


def _save_or_remove_owners(model: Model, step: Step, updates: Updates) -> None:
    saves_file = step["after"]["owners"] is not None
    model.change_host(step["host"], state_file=step["after"] if saves_file else None)


def _move_group(model: Model, step: Step, updates: Updates) -> None:
    cluster = model.clusters[str(step["cluster"])]
    group = cluster.groups[step["group"]]
    target = step["node"]
    require(target in cluster.up, step, f"{target} is not up")
    require(target in group.allowed_nodes, step, f"{target} is not a possible owner")

    if group.virtual_server:
        source_host = model.host_of(cluster.name, group.owner)
        target_host = model.host_of(cluster.name, target)
        is_upgraded = group.upgraded and updates.target(target_host.product) is not None
        require(
            not (is_upgraded and target_host.lacks_virtual_server_update),
            step,
            f"it is upgraded, and {target} is not updated",
        )
        was_online_on_updated_node = source_host.is_updated and group.upgraded and group.state == ONLINE
        require(
            target_host.is_updated or not was_online_on_updated_node,
            step,
            f"{target} is not updated, and the virtual server was online",
        )
        has_newer_databases = group.state == ONLINE and target_host.has_older_store_than(source_host)
        require(not has_newer_databases, step, f"its databases were opened by a newer store than that of {target}")

    online = group.virtual_server and group.state == ONLINE
    upgrade_changes = _changes_by_own_upgrade(model, cluster.name, group, target, updates) if online else {}
    model.change_group(cluster.name, group.name, owner=target, **upgrade_changes)


def _changes_by_own_upgrade(model: Model, cluster: str, group: Group, node: str, updates: Updates) -> dict[str, Any]:
    """Return the fields that change because a virtual server of Exchange 2000 upgrades itself on ``node``, if it does.

    Its System Attendant does so when it comes online on a newer node [V, evand blog and KB 887722].
    """
    host = model.host_of(cluster, node)
    if PROCEDURES[host.product].upgrade != "itself" or group.upgraded or host.lacks_virtual_server_update:
        return {}
    return {"upgraded": True, "version_known": True, **updates.version_after(host.product, group.version)}


def _stop_cluster_service(model: Model, step: Step, updates: Updates) -> None:
    cluster = model.clusters[str(step["cluster"])]
    node = step["object"]
    require(not cluster.count_virtual_servers(node), step, "the node owns a virtual server")
    quorum = [group for group in cluster.groups.values() if group.quorum]
    require(all(group.owner != node for group in quorum), step, "the node owns the group of the quorum resource")
    model.change_cluster(cluster.name, up=cluster.up - {node})


def _install_update(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    key = step["object"]
    require(host.missing_updates[:1] == (key,), step, f"the chain of the host is {list(host.missing_updates)}")
    if host.cluster and PROCEDURES[host.product].needs_empty_node:
        cluster = model.clusters[host.cluster]
        require(host.node not in cluster.up, step, "2: the Cluster service of the node runs")
        owners = [group.owner for group in cluster.groups.values() if group.virtual_server or group.quorum]
        require(host.node not in owners, step, "2: the node owns a virtual server or the quorum")
    if not host.front_end:
        require(
            not model.outdated_front_ends,
            step,
            f"1: the front-ends {sorted(model.outdated_front_ends)} are not updated yet",
        )
    require(host.is_outside_any_pool, step, "the server is in the rotation of its pool")

    model.change_host(
        host.name,
        level=updates.level_after(key, host.level),
        missing_updates=host.missing_updates[1:],
        lacks_virtual_server_update=updates.upgrades_virtual_servers(host.missing_updates[1:]),
        missing_store_updates=updates.upgrading_databases(host.missing_updates[1:]),
        installation_phases={**host.installation_phases, key: "finished"},
        restart_pending=host.restart_pending or updates.by_id[key]["restart"] == "always",
        backup_due=key if kind_of(updates.by_id[key]).needs_new_backup else host.backup_due,
    )


def _restart_host(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    if host.cluster:
        require(host.node not in model.clusters[host.cluster].up, step, "8: the node is still in service")
    chain = tuple(key for key in host.missing_updates if not kind_of(updates.by_id[key]).only_restarts)
    model.change_host(host.name, restart_pending=False, missing_updates=chain)


def _start_cluster_service(model: Model, step: Step, updates: Updates) -> None:
    cluster = model.clusters[str(step["cluster"])]
    host = model.hosts[step["host"]]
    require(host.is_updated and not host.is_installer_running, step, "the node is not updated")
    model.change_cluster(cluster.name, up=cluster.up | {step["object"]})


def _take_offline(model: Model, step: Step, updates: Updates) -> None:
    group = model.clusters[str(step["cluster"])].groups[step["group"]]
    require(group.state in (ONLINE, MIXED), step, f"it is {group.state}")
    model.change_group(str(step["cluster"]), group.name, state=PARKED)


def _upgrade_virtual_server(model: Model, step: Step, updates: Updates) -> None:
    """Upgrade a virtual server under the preconditions of KB 328839 (A16).

    That of the Distributed Transaction Coordinator is checked before planning.
    """
    group = model.clusters[str(step["cluster"])].groups[step["group"]]
    product = model.host_of(str(step["cluster"]), group.owner).product
    require(PROCEDURES[product].upgrade == "menu", step, f"nobody upgrades a virtual server of Exchange {product}")
    require(group.state == PARKED, step, f"its resources are not offline but for three: {group.state}")
    require(model.host_of(str(step["cluster"]), group.owner).is_updated, step, f"{group.owner} is not updated")
    version = step["after"]["version"]
    model.change_group(
        str(step["cluster"]),
        group.name,
        upgraded=True,
        version_known=True,
        service_pack=version["service_pack"],
        build=version["build"],
    )


def _set_possible_owners(model: Model, step: Step, updates: Updates) -> None:
    cluster = model.clusters[str(step["cluster"])]
    group = cluster.groups[step["group"]]
    nodes = tuple(step["nodes"])
    require(group.owner in nodes, step, f"{group.owner} owns it and would not be a possible owner")
    require(
        set(nodes) <= set(group.original_resource_owners), step, "a node would be added that never was a possible owner"
    )
    outdated_nodes = nodes_too_old(model, cluster.name, group, nodes) if group.upgraded else []
    require(not outdated_nodes, step, f"{outdated_nodes} are not updated")
    model.change_group(cluster.name, group.name, resource_owners=nodes)


def _bring_online(model: Model, step: Step, updates: Updates) -> None:
    cluster = model.clusters[str(step["cluster"])]
    group = cluster.groups[step["group"]]
    require(group.state in (PARKED, MIXED, OFFLINE), step, f"it is {group.state}")
    if group.upgraded and group.resource is not None:
        outdated_nodes = nodes_too_old(model, cluster.name, group, group.allowed_nodes)
        require(
            not outdated_nodes, step, f"it is upgraded, and {outdated_nodes} are possible owners that are not updated"
        )
    upgrade_changes = _changes_by_own_upgrade(model, cluster.name, group, group.owner, updates)
    model.change_group(cluster.name, group.name, state=ONLINE, **upgrade_changes)


def _verify_host(model: Model, step: Step, updates: Updates) -> None:
    require(model.hosts[step["host"]].is_updated, step, "the host is not updated")


def _verify_virtual_server(model: Model, step: Step, updates: Updates) -> None:
    group = model.clusters[str(step["cluster"])].groups[step["group"]]
    actual_state = {"owner": group.owner, "state": group.reported_state, "version": group.version}
    require(step["after"] == actual_state and group.state == ONLINE, step, f"it is {actual_state}")
    model.change_group(str(step["cluster"]), group.name, upgrade_unproven=False)


def _leave_pool(model: Model, step: Step, updates: Updates) -> None:
    model.change_host(step["host"], rotation="out")


def _join_pool(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    require(host.is_updated and not host.restart_pending, step, "the server is not updated")
    model.change_host(host.name, rotation="in")


def _stop_services(model: Model, step: Step, updates: Updates) -> None:
    host = model.hosts[step["host"]]
    saved = {**dict.fromkeys(step["after"]["services"], "running"), **(host.saved_services or {})}
    model.change_host(host.name, interfering_services=(), saved_services=saved)


def _start_services(model: Model, step: Step, updates: Updates) -> None:
    model.change_host(step["host"], saved_services=None)


def _upgrade_connector(model: Model, step: Step, updates: Updates) -> None:
    model.change_host(step["host"], connector="begun")


def _compare_connector(model: Model, step: Step, updates: Updates) -> None:
    model.change_host(step["host"], connector=None)


def _save_backup_due(model: Model, step: Step, updates: Updates) -> None:
    model.change_host(step["host"], backup_due=None)


_EFFECTS: dict[str, Effect] = {
    "stage_package": _stage_package,
    "note_owners": _save_or_remove_owners,
    "move_group": _move_group,
    "stop_cluster_service": _stop_cluster_service,
    "install_update": _install_update,
    "restart_host": _restart_host,
    "start_cluster_service": _start_cluster_service,
    "take_offline": _take_offline,
    "upgrade_virtual_server": _upgrade_virtual_server,
    "limit_owners": _set_possible_owners,
    "restore_owners": _set_possible_owners,
    "bring_online": _bring_online,
    "verify_host": _verify_host,
    "verify_virtual_server": _verify_virtual_server,
    "failover_test": _move_group,
    "move_home": _move_group,
    "remove_note": _save_or_remove_owners,
    "leave_rotation": _leave_pool,
    "join_rotation": _join_pool,
    "stop_services": _stop_services,
    "start_services": _start_services,
    "upgrade_connector": _upgrade_connector,
    "compare_schema_maps": _compare_connector,
    "note_backup_due": _save_backup_due,
}
"""Step word -> its effect for all products. ``export_schema_maps`` has none, as it changes nothing that a plan depends
on."""
