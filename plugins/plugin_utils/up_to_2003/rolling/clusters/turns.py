# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turns of a cluster: the order of its nodes, and the virtual servers that are moved in each turn.

A turn is the update of one node. The draft is the plan in the making: it simulates each step that is added, so
``draft.cluster`` returns the cluster as it will be at that point. ``waiting`` are the nodes that still need their turn.

A virtual server is PARKED while only its IP Address, Network Name and Physical Disk are online, and MIXED while some
resources of Exchange are online, too. Its home is the node on which it belongs after the update. To restrict it is to
limit its possible owners to the nodes that support its version.
"""

from collections.abc import Sequence

from ....rolling.data_format import GroupLeft, Step, Turn, VirtualServerSteps
from ....rolling.draft import Draft
from ....rolling.forecast import server_of, view_of
from ....rolling.host_turns import (
    closing_steps,
    has_leftover_work,
    install_missing_updates,
    leftover_turn,
    make_turn,
    needs_turn,
    stop_services,
    upgrade_connector,
    verify_host,
)
from ....rolling.model import MIXED, OFFLINE, ONLINE, PARKED, Cluster, Group, can_move_without_upgrade
from ....updates.node_advice import advise_failed_servers
from ....updates.problems import NoPlan, Problems, problem
from ....updates.usable_nodes import taken_by, usable_nodes
from ....wording.commands import windows_name
from ....wording.failed_groups import NO_OUTDATED_OWNER
from .moves import choose_target
from .routes import Move, NoRoute, Stage, find_route


def has_work(draft: Draft, cluster: Cluster) -> bool:
    """Return whether the cluster has work. If state files of an earlier run exist, its finish is missing."""
    if cluster.has_saved_owners or any(needs_turn(draft.model.hosts[host], cluster) for host in cluster.hosts.values()):
        return True
    return any(
        not group.upgraded or group.upgrade_unproven or group.state in (PARKED, OFFLINE)
        for group in cluster.virtual_servers
    )


def check_cluster(draft: Draft, cluster: Cluster, problems: Problems) -> None:
    """Refuse a state for which no order of turns exists."""
    _check_service_pack_upgrades(draft, cluster, problems)
    upgrades = draft.target(cluster.name) is not None
    for group in cluster.virtual_servers:
        host = draft.model.host_of(cluster.name, group.owner)
        where = f"{cluster.name}/{group.name}"
        bring_online = f"Bring it online (cluster group {windows_name(group.name)} /on)."
        if group.left_offline:
            names = ", ".join(group.left_offline)
            draft.notices.append(
                f"{group.name} counts as online without {names}: it was already offline and stays offline."
            )

        if group.state == MIXED and not cluster.has_saved_owners:
            problems.add(
                where, f"Some resources of the virtual server {group.name} are offline.", bring_online, "group-state"
            )
        elif not upgrades and group.state != ONLINE and not host.is_updated and not group.is_on_node_excluded_by_run:
            problems.add(
                where,
                f"The virtual server {group.name} is offline except for three resources.",
                bring_online,
                "group-state",
            )
        elif upgrades and group.upgraded and group.state == ONLINE and host.lacks_virtual_server_update:
            problems.add(
                where,
                f"The virtual server {group.name} is newer than its node {group.owner}.",
                "Check both versions. If they are correct, move it to an updated node manually.",
                "newer-node",
            )
        elif host.restart_pending and group.owner in cluster.up and (group.state != ONLINE or not group.upgraded):
            problems.add(
                host.name,
                f"{group.owner} needs a restart, its Cluster service is running, and {group.name} is not online there.",
                f"Stop the Cluster service on {group.owner}, restart the host.",
                "group-state",
            )

    for group in cluster.groups.values():
        host = draft.model.host_of(cluster.name, group.owner)
        if not (group.virtual_server or group.quorum) or not needs_turn(host, cluster):
            continue
        if not set(group.possible_owners) - {group.owner}:
            problems.add(
                f"{cluster.name}/{group.name}",
                f"The group {group.name} cannot leave {group.owner}: its possible owners are "
                f"{', '.join(group.possible_owners) or 'none'}.",
                f"Add another node to the possible owners of every resource of {group.name}. {NO_OUTDATED_OWNER}",
                "possible-owner",
            )


def _check_service_pack_upgrades(draft: Draft, cluster: Cluster, problems: Problems) -> None:
    """Refuse a service pack whose entry would leave a virtual server behind its nodes."""
    service_pack = draft.updates.service_pack(draft.procedure(cluster.name).product)
    if service_pack is None or draft.updates.upgrades_virtual_servers([service_pack["id"]]):
        return
    key = service_pack["id"]
    owners = [draft.model.host_of(cluster.name, group.owner) for group in cluster.virtual_servers]
    if any(key in owner.missing_updates for owner in owners):
        problems.add(
            cluster.name,
            f"{key} has upgrades_virtual_server: false, but a virtual server needs an upgrade before it runs on a node "
            "with a newer service pack (KB 328839).",
            f"Set upgrades_virtual_server: true in the catalogue entry of {key}.",
            "upgrade",
        )


def cluster_turns(draft: Draft, cluster_name: str) -> list[Turn]:
    """Return the turns of a cluster in their order. Each is simulated after the previous one.

    The route of the virtual servers (``routes``) is searched for once, and again after an offline one had to be moved
    out of turn. Raises NoPlan if the possible owners or the limit allow no route.
    """
    cluster = draft.cluster(cluster_name)
    waiting = [node for node in cluster.nodes if needs_turn(draft.model.host_of(cluster_name, node), cluster)]
    updated_nodes = [node for node in cluster.nodes if node not in waiting]
    updated_before = list(updated_nodes)

    turns: list[Turn] = []
    offline = _moves_of_offline_servers(draft, cluster_name, updated_nodes)
    stages = [] if offline else _find_stages(draft, cluster_name, waiting, updated_nodes)
    unrestricted = _servers_to_restrict(draft, cluster_name, waiting)
    # One that waits for its upgrade is restricted in the turn of the next node, because the turn of an updated node
    # would upgrade it.
    upgraded = [group for group in unrestricted if cluster.groups[group].upgraded]
    if offline or (upgraded and updated_nodes) or (stages and stages[0].to_updated):
        turn, stages = _first_turn(draft, cluster_name, offline, stages, upgraded, updated_nodes)
        turns.append(turn)
        unrestricted = [group for group in unrestricted if group not in upgraded]

    while stages:
        stage = stages.pop(0)
        turn = _node_turn(draft, cluster_name, stage, [later.node for later in stages], updated_nodes, unrestricted)
        unrestricted = []
        waiting.remove(stage.node)
        updated_nodes.append(stage.node)

        offline = _moves_of_offline_servers(draft, cluster_name, updated_nodes)
        turn["virtual_servers"] = _bring_offline_servers(draft, cluster_name, turn["host"], offline, updated_nodes)
        if offline:
            stages = _find_stages(draft, cluster_name, waiting, updated_nodes)
        turn["virtual_servers"] += _bring_servers_of_next_node(draft, cluster_name, turn["host"], stages)

        turn["after"] = closing_steps(draft, turn["host"])
        turns.append(turn)
    return leftover_turns(draft, cluster_name, updated_before) + turns


def leftover_turns(draft: Draft, cluster_name: str, nodes: Sequence[str]) -> list[Turn]:
    """Return the turns of updated nodes on which an earlier run has left something to restore."""
    hosts = [draft.cluster(cluster_name).hosts[node] for node in nodes]
    return [leftover_turn(draft, host) for host in hosts if has_leftover_work(draft, draft.model.hosts[host])]


def _find_stages(draft: Draft, cluster_name: str, waiting: Sequence[str], updated_nodes: Sequence[str]) -> list[Stage]:
    """Return a route that keeps to the limits. Raises NoPlan with a change that would allow one.

    Exchange's rule of one virtual server on a node is ignored if there is no other way. The operator's limit is not.
    """
    cluster = draft.cluster(cluster_name)
    operator_limit = draft.options.max_virtual_servers
    homes = {group.name: draft.home(cluster_name, group) for group in cluster.virtual_servers}

    def find(limit: int) -> list[Stage] | None:
        return find_route(draft.model, cluster_name, waiting, updated_nodes, homes, limit)

    try:
        route = find(1) if cluster.one_virtual_server_per_node else None
        if route is None:
            route = find(operator_limit)
    except NoRoute as error:
        raise _no_route_error(draft, cluster_name, error.group, error.node) from error
    if route is not None:
        return route
    sufficient_limit = next(
        (limit for limit in range(operator_limit + 1, len(cluster.virtual_servers)) if find(limit) is not None), None
    )
    remedy = (
        f"Set max_virtual_servers to {sufficient_limit}"
        if sufficient_limit
        else "Set max_virtual_servers to 0 (no limit)"
    )
    restricted = [group for group in cluster.virtual_servers if len(group.possible_owners) < len(cluster.hosts)]
    if restricted:
        owner_lists = "; ".join(f"{group.name}: {', '.join(group.possible_owners)}" for group in restricted[:5])
        remedy += f", or let more nodes own the virtual servers ({owner_lists}{'; ...' if len(restricted) > 5 else ''})"
    what = (
        f"No update order was found that keeps every node within {operator_limit} virtual servers, the limit set by "
        "max_virtual_servers."
    )
    raise NoPlan(
        f"No plan can be made. {cluster_name}: {what}",
        f"{remedy}.",
        [problem(cluster_name, what, f"{remedy}.", "limit")],
    )


def _no_route_error(draft: Draft, cluster_name: str, group: Group, node: str) -> NoPlan:
    """Return the refusal for a group that cannot leave a node whose turn has come, with the owner list to change."""
    cluster = draft.cluster(cluster_name)
    owner_texts = []
    for other in group.possible_owners:
        if other == node:
            continue
        host = draft.model.host_of(cluster_name, other)
        owner_host = draft.model.host_of(cluster_name, group.owner)
        if other not in cluster.up:
            owner_texts.append(f"{other} (out of the cluster)")
        elif group.virtual_server and not can_move_without_upgrade(group, owner_host, host):
            owner_texts.append(f"{other} (different version)")
        else:
            owner_texts.append(other)

    non_owners = [other for other in cluster.nodes if other not in group.possible_owners]
    if non_owners:
        remedy = (
            f"Add {' or '.join(non_owners)} to the possible owners of every resource of {group.name}, unless its "
            "Exchange is older than that of the virtual server"
        )
    else:
        remedy = (
            f"Bring the possible owners of {group.name} to the same level, or manually move it to one where it starts"
        )

    target = draft.target(cluster_name)
    up_owners = [other for other in group.possible_owners if other in cluster.up and other != node]
    other_version_nodes = [
        other
        for other in up_owners
        if draft.model.host_of(cluster_name, other).lacks_virtual_server_update is group.upgraded
    ]
    if group.virtual_server and other_version_nodes and target and len(draft.updates.specified) > 1:
        # It may be upgraded on a newer node, but not while that node still has to be freed for the next update. An
        # older node can take over the virtual server after it has got the service pack.
        node_status = "does not have it yet" if group.upgraded else f"has {target.update}"
        remedy = f"Install {target.update} in a separate run first: {other_version_nodes[0]} {node_status}"

    what = (
        f"No possible owner of the group {group.name} can take it over from {node} at that point; besides {node} its "
        f"possible owners are {', '.join(owner_texts) or 'none'}."
    )
    where = f"{cluster_name}/{group.name}"
    remedy = f"{remedy}."
    return NoPlan(f"No plan can be made. {where}: {what}", remedy, [problem(where, what, remedy, "possible-owner")])


def _servers_to_restrict(draft: Draft, cluster_name: str, waiting: Sequence[str]) -> list[str]:
    """Return the virtual servers whose possible owners have to be changed now.

    These are online, and an earlier run has not restricted them, so the cluster could move them to a node that is too
    old at any time; or it has restricted them so far that they cannot leave their node. Also included are those that
    may be upgraded although the directory does not show it, so that this is checked first.
    """
    to_restrict = []
    for group in draft.cluster(cluster_name).virtual_servers:
        wanted = set(draft.safe_resource_owners(cluster_name, group))
        too_wide = set(group.resource_owners) - wanted
        too_narrow = wanted - set(group.resource_owners) and group.owner in waiting
        is_restricted = group.resource is None or not (too_wide or too_narrow)
        if group.state == ONLINE and (not is_restricted or group.upgrade_unproven):
            to_restrict.append(group.name)
    return to_restrict


def _first_turn(
    draft: Draft,
    cluster_name: str,
    offline: list[Move],
    stages: list[Stage],
    unrestricted: Sequence[str],
    updated_nodes: Sequence[str],
) -> tuple[Turn, list[Stage]]:
    """Return the turn of an updated node that has to get virtual servers before the first update, and the other stages.

    The same turn restricts those in ``unrestricted`` to some nodes. It is preferably the turn of a node that owns one
    of them, unless that node still has its own turn.
    """
    owners = [draft.cluster(cluster_name).groups[group].owner for group in unrestricted]
    first_targets = [node for unused, node in stages[0].to_updated] if stages else []
    receiving_nodes = [node for unused, node in offline] + first_targets
    updated_owners = [owner for owner in owners if owner in updated_nodes]
    candidates = [*receiving_nodes, *updated_owners, *updated_nodes]
    node = candidates[0]
    host = draft.cluster(cluster_name).hosts[node]

    reason = f"{node} is updated already; virtual servers are moved to it."
    if not receiving_nodes and node not in owners:
        reason = f"{node} is updated already; from there virtual servers on other nodes are kept on suitable nodes."
    turn = make_turn(draft, host, False, upgrade_connector(draft, host), reason)
    turn["forecast"] = draft.forecast(cluster_name)

    turn["virtual_servers"] = [
        _bring_server(draft, cluster_name, host, group, draft.cluster(cluster_name).groups[group].owner, "")
        for group in unrestricted
    ]
    for move in offline:
        _refuse_needless_sharing(draft, cluster_name, move[0], updated_nodes)
        turn["virtual_servers"] += _bring_offline_servers(draft, cluster_name, host, [move], updated_nodes)
    if offline:
        waiting = [node for node in draft.cluster(cluster_name).nodes if node not in updated_nodes]
        stages = _find_stages(draft, cluster_name, waiting, updated_nodes)
    turn["virtual_servers"] += _bring_servers_of_next_node(draft, cluster_name, host, stages)
    turn["after"] = closing_steps(draft, host)
    return turn, stages


def _moves_of_offline_servers(draft: Draft, cluster_name: str, updated_nodes: Sequence[str]) -> list[Move]:
    """Return the offline virtual servers that can be brought online on an updated node now."""
    moves = []
    for group in draft.cluster(cluster_name).virtual_servers:
        waits_on_updated_node = group.owner in updated_nodes and (not group.upgraded or group.state != ONLINE)
        if waits_on_updated_node or (group.owner not in updated_nodes and group.state != ONLINE):
            target = _updated_target(draft, cluster_name, group, updated_nodes)
            if target:
                moves.append((group.name, target))
    return moves


def _updated_target(draft: Draft, cluster_name: str, group: Group, updated_nodes: Sequence[str]) -> str | None:
    """Return the updated node for a virtual server: its own if that is updated and has room, or else the best."""
    cluster = draft.cluster(cluster_name)
    home = draft.home(cluster_name, group)
    limit = draft.virtual_server_limit(cluster_name)
    if group.owner not in updated_nodes:
        return choose_target(cluster, group, updated_nodes, home, limit=limit)

    view = view_of(cluster, draft.model.hosts, draft.updates)
    free_nodes = [node for node in updated_nodes if not taken_by(view, group.name, node)]
    if group.owner in free_nodes:
        return group.owner
    return choose_target(cluster, group, free_nodes, home, limit=limit) or group.owner


def _refuse_needless_sharing(draft: Draft, cluster_name: str, name: str, updated_nodes: Sequence[str]) -> None:
    """Raise NoPlan if an offline virtual server would go to a taken node, although a way back avoids all sharing.

    It would not start there, and after its upgrade it could not return to an old node.
    """
    cluster = draft.cluster(cluster_name)
    group = cluster.groups[name]
    view = view_of(cluster, draft.model.hosts, draft.updates)
    target = str(_updated_target(draft, cluster_name, group, updated_nodes))
    other = taken_by(view, name, target)
    server = server_of(group, view, draft.updates)
    old_nodes = usable_nodes(view, server)
    if not other or not old_nodes:
        return

    after_return = draft.model.copy()
    after_return.change_group(cluster_name, name, owner=old_nodes[0], state=ONLINE)
    waiting = [node for node in cluster.nodes if node not in updated_nodes]
    homes = {neighbour.name: draft.home(cluster_name, neighbour) for neighbour in cluster.virtual_servers}
    if find_route(after_return, cluster_name, waiting, updated_nodes, homes, limit=1) is None:
        return

    problems = Problems()
    problems.add(
        f"{cluster_name}/{name}",
        f"The virtual server {name} is offline, and no updated node is free for it: {other} runs on {target}.",
        advise_failed_servers(view, [server])[name],
        "group-state",
    )
    problems.stop_if_any()


def _bring_offline_servers(
    draft: Draft, cluster_name: str, host: str, offline: list[Move], updated_nodes: Sequence[str]
) -> list[VirtualServerSteps]:
    """Add the steps of the offline virtual servers (KB 822582: one after the other, never two upgrades)."""
    sequences: list[VirtualServerSteps] = []
    for group, unused in offline:
        current = draft.cluster(cluster_name).groups[group]
        target = str(_updated_target(draft, cluster_name, current, updated_nodes))
        reason = f"{group} is offline already: it comes first."
        if current.owner == target:
            reason = f"{group} is offline and waits on the updated node {current.owner}."
        sequences.append(_bring_server(draft, cluster_name, host, group, target, reason))
    return sequences


def _bring_server(
    draft: Draft, cluster_name: str, host: str, group: str, target: str, reason: str
) -> VirtualServerSteps:
    """Move a virtual server to ``target``. ``back`` is its previous node if it could come online there again."""
    current = draft.cluster(cluster_name).groups[group]
    node_is_old = draft.model.host_of(cluster_name, current.owner).lacks_virtual_server_update
    can_return = draft.target(cluster_name) is None or current.upgraded != node_is_old
    back = current.owner if current.owner != target and can_return else None
    return {"group": group, "back": back, "steps": draft.bring_over(host, cluster_name, group, target, reason)}


def _bring_servers_of_next_node(
    draft: Draft, cluster_name: str, host: str, stages: list[Stage]
) -> list[VirtualServerSteps]:
    """Add the steps of the virtual servers that leave the node whose turn is next, or make room for those.

    The others stay on their nodes, so that each is offline only once, and as late as possible.
    """
    sequences: list[VirtualServerSteps] = []
    if not stages:
        return sequences
    for group, target in stages[0].to_updated:
        owner = draft.cluster(cluster_name).groups[group].owner
        node = stages[0].node
        reason = f"{group} leaves {node}, which is updated next."
        if owner != node:
            reason = f"{group} makes room on {owner} for the virtual servers of {node}, which is updated next."
        sequences.append(_bring_server(draft, cluster_name, host, group, target, reason))
    return sequences


def _node_turn(
    draft: Draft,
    cluster_name: str,
    stage: Stage,
    later: list[str],
    updated_nodes: list[str],
    unrestricted: Sequence[str] = (),
) -> Turn:
    """Return the turn of a node: free it, stop its Cluster service, install, restart, start the service, verify.

    ``unrestricted``: virtual servers on waiting nodes that have to be restricted first. A node that is out of the
    cluster can do that only after it has joined again.
    """
    node = stage.node
    host = draft.cluster(cluster_name).hosts[node]
    installs = bool(draft.model.hosts[host].missing_updates)
    steps: list[Step] = []
    groups_left: list[GroupLeft] = []
    forecast = draft.forecast(cluster_name)

    if node in draft.cluster(cluster_name).up:
        # The operator who reads the plan sees the current nodes of the virtual servers, not those at that time.
        reason = f"{node} has no virtual server when it is updated."
        if draft.cluster(cluster_name).count_virtual_servers(node):
            reason = f"{node} is freed first: its groups move to other nodes."
        for virtual_server in unrestricted:
            step_reason = "It stays on nodes that can carry its version: the cluster must not try another one."
            steps += draft.add_owner_restriction(
                "limit_owners", host, cluster_name, virtual_server, "free", step_reason, turn=host
            )

        moves, groups_left = _free_node(draft, cluster_name, stage, later, updated_nodes)
        steps += moves
        steps += stop_services(draft, host)
        step_reason = "It must be stopped during the installation."
        steps.append(
            draft.add_cluster_service_step(
                "stop_cluster_service", host, step_reason, forecast=draft.forecast(cluster_name)
            )
        )
    else:
        reason = f"{node} is out of the cluster already: an earlier run has stopped its Cluster service."
        steps = stop_services(draft, host)

    steps += install_missing_updates(draft, host)
    steps.append(draft.add_cluster_service_step("start_cluster_service", host, "The node joins the cluster again."))
    steps.append(verify_host(draft, host))
    steps += upgrade_connector(draft, host)

    for group in draft.cluster(cluster_name).virtual_servers:
        step_reason = f"{node} is updated: it may own {group.name} again."
        if (
            group.upgraded
            and group.state == ONLINE
            and (group.resource_owners != group.original_resource_owners or group.name in unrestricted)
        ):
            steps += draft.add_owner_restriction(
                "restore_owners", host, cluster_name, group.name, "update", step_reason, turn=host
            )

    return {
        **make_turn(draft, host, installs, steps, reason),
        "left": groups_left,
        "forecast": {**forecast, "updating": node},
    }


def _free_node(
    draft: Draft, cluster_name: str, stage: Stage, later: list[str], updated_nodes: list[str]
) -> tuple[list[Step], list[GroupLeft]]:
    """Move all groups away from a node.

    The group of the quorum resource comes first. Its move does not affect users, and shows that another node can take
    over groups. Virtual servers come last. They were already moved to an updated node, unless none of their possible
    owners is updated yet.
    """
    node = stage.node
    steps: list[Step] = []
    groups_left: list[GroupLeft] = []
    host = draft.cluster(cluster_name).hosts[node]

    for group in [group for group in draft.cluster(cluster_name).other_groups if group.owner == node]:
        home = draft.home(cluster_name, group)
        cluster = draft.cluster(cluster_name)
        order = [node, *later]
        target = choose_target(cluster, group, updated_nodes, home) or choose_target(cluster, group, later, home, order)
        reason = f"The group leaves {node} before its Cluster service stops."
        if group.quorum:
            reason = "The group with the quorum resource moves first, to prove that the other node can take over."
        if target:
            steps.append(
                draft.add_group_move("move_group", host, cluster_name, group.name, target, "free", reason, turn=host)
            )
        elif group.quorum:
            raise _no_route_error(draft, cluster_name, group, node)
        else:
            groups_left.append(
                {
                    "group": group.name,
                    "reason": f"It has no other possible owner than {node}; it is offline "
                    "while the Cluster service of the node does not run.",
                }
            )

    for virtual_server, target in stage.to_not_updated:
        owner = draft.cluster(cluster_name).groups[virtual_server].owner
        reason = f"{virtual_server} leaves {node} before its update; none of its possible owners is updated yet."
        if owner != node:
            reason = f"{virtual_server} makes room on {owner} for the virtual servers of {node}."
        elif any(
            other in updated_nodes for other in draft.cluster(cluster_name).groups[virtual_server].possible_owners
        ):
            reason = (
                f"{virtual_server} leaves {node} before its update; no updated node that may own it has room for it."
            )
        steps.append(
            draft.add_group_move("move_group", host, cluster_name, virtual_server, target, "free", reason, turn=host)
        )
    return steps, groups_left
