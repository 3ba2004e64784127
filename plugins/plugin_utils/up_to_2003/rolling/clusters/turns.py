# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turns of a cluster: the order of its nodes, and the virtual servers that are moved in each turn."""

from __future__ import annotations

from collections.abc import Sequence

from ....rolling.data_format import GroupLeft, Step, Turn, VirtualServerSteps
from ....rolling.draft import Draft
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
from ....updates.problems import NoPlan, Problems, problem
from .moves import choose_target
from .routes import Move, NoWay, Stage, find_route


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
    upgrades = draft.target(cluster.name) is not None
    for group in cluster.virtual_servers:
        host, where = draft.model.host_of(cluster.name, group.owner), f"{cluster.name}/{group.name}"
        online = f'Bring it online (cluster group "{group.name}" /on).'
        if group.left_offline:
            names = ", ".join(group.left_offline)
            draft.notices.append(
                f"{group.name} counts as online without {names}: it was already offline and stays offline."
            )
        if group.state == MIXED and not cluster.has_saved_owners:
            problems.add(
                where, f"Some resources of the virtual server {group.name} are offline.", online, "group-state"
            )
        elif not upgrades and group.state != ONLINE and not host.is_updated:
            problems.add(
                where, f"The virtual server {group.name} is offline except for three resources.", online, "group-state"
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
                f"Add another node to the possible owners of every resource of {group.name}.",
                "possible-owner",
            )


def cluster_turns(draft: Draft, name: str) -> list[Turn]:
    """Return the turns of a cluster in their order. Each is simulated after the previous one.

    The route of the virtual servers (``routes``) is searched for once, and again after an offline one had to be moved
    out of turn. Raises NoPlan if the possible owners or the limit allow no route.
    """
    cluster = draft.cluster(name)
    waiting = [node for node in cluster.nodes if needs_turn(draft.model.host_of(name, node), cluster)]
    done = [node for node in cluster.nodes if node not in waiting]
    ready = list(done)
    turns: list[Turn] = []
    offline = _offline(draft, name, done)
    stages = [] if offline else _route(draft, name, waiting, done)
    unheld = _to_restrict(draft, name, waiting)
    # One that waits for its upgrade is restricted in the turn of the next node, because the turn of an updated node
    # would upgrade it.
    upgraded = [group for group in unheld if cluster.groups[group].upgraded]
    if offline or (upgraded and done) or (stages and stages[0].over):
        turn, stages = _first_turn(draft, name, offline, stages, upgraded, done)
        turns.append(turn)
        unheld = [group for group in unheld if group not in upgraded]
    while stages:
        stage = stages.pop(0)
        turn = _node_turn(draft, name, stage, [later.node for later in stages], done, unheld)
        unheld = []
        waiting.remove(stage.node)
        done.append(stage.node)
        offline = _offline(draft, name, done)
        turn["virtual_servers"] = _bring_over(draft, name, turn["host"], offline, done)
        if offline:
            stages = _route(draft, name, waiting, done)
        turn["virtual_servers"] += _bring_next(draft, name, turn["host"], stages)
        turn["after"] = closing_steps(draft, turn["host"])
        if draft.options.canary:
            turn["leads_to"] = {
                group.name: {"owner": group.owner, "state": group.reported_state}
                for group in draft.cluster(name).groups.values()
            }
        turns.append(turn)
    return left_over(draft, name, ready) + turns


def left_over(draft: Draft, name: str, nodes: Sequence[str]) -> list[Turn]:
    """Return the turns of updated nodes on which an earlier run has left something to restore."""
    hosts = [draft.cluster(name).hosts[node] for node in nodes]
    return [leftover_turn(draft, host) for host in hosts if has_leftover_work(draft, draft.model.hosts[host])]


def _route(draft: Draft, name: str, waiting: Sequence[str], done: Sequence[str]) -> list[Stage]:
    """Return a route that keeps to the limits. Raises NoPlan with a change that would allow one.

    Exchange's rule of one virtual server on a node is ignored if there is no other way. The operator's limit is not.
    """
    cluster, most = draft.cluster(name), draft.options.max_virtual_servers
    homes = {group.name: draft.home(name, group) for group in cluster.virtual_servers}

    def find(limit: int) -> list[Stage] | None:
        return find_route(draft.model, name, waiting, done, homes, limit)

    try:
        route = find(1) if cluster.one_virtual_server_per_node else None
        if route is None:
            route = find(most)
    except NoWay as error:
        raise _no_way(draft, name, error.group, error.node) from error
    if route is not None:
        return route
    enough = next((limit for limit in range(most + 1, len(cluster.virtual_servers)) if find(limit) is not None), None)
    remedy = f"Set max_virtual_servers to {enough}" if enough else "Set max_virtual_servers to 0 (no limit)"
    bound = [group for group in cluster.virtual_servers if len(group.possible_owners) < len(cluster.hosts)]
    if bound:
        lists = "; ".join(f"{group.name}: {', '.join(group.possible_owners)}" for group in bound[:5])
        remedy += f", or let more nodes own the virtual servers ({lists}{'; ...' if len(bound) > 5 else ''})"
    what = (
        f"No update order was found that keeps every node within {most} virtual servers, the limit set by "
        "max_virtual_servers."
    )
    raise NoPlan(f"No plan can be made. {name}: {what}", f"{remedy}.", [problem(name, what, f"{remedy}.", "limit")])


def _no_way(draft: Draft, name: str, group: Group, node: str) -> NoPlan:
    """Return the refusal for a group that cannot leave a node whose turn has come, with the owner list to change."""
    cluster = draft.cluster(name)
    goals = []
    for other in group.possible_owners:
        if other == node:
            continue
        host = draft.model.host_of(name, other)
        why = "out of the cluster" if other not in cluster.up else ""
        if (
            not why
            and group.virtual_server
            and not can_move_without_upgrade(group, draft.model.host_of(name, group.owner), host)
        ):
            why = "different version"
        goals.append(f"{other} ({why})" if why else other)
    others = [other for other in cluster.nodes if other not in group.possible_owners]
    remedy = f"Add {' or '.join(others)} to the possible owners of every resource of {group.name}" if others else (
        f"Bring the possible owners of {group.name} to the same level, or manually move it to one where it starts"
    )  # fmt: skip
    target = draft.target(name)
    up = [other for other in group.possible_owners if other in cluster.up and other != node]
    way = [other for other in up if draft.model.host_of(name, other).lacks_virtual_server_update is group.upgraded]
    if group.virtual_server and way and target and len(draft.updates.specified) > 1:
        # It may be upgraded on a newer node, but not while that node still has to be freed for the next update. An
        # older node can take over the virtual server after it has got the service pack.
        there = "does not have it yet" if group.upgraded else f"has {target.update}"
        remedy = f"Install {target.update} in a separate run first: {way[0]} {there}"
    what = (
        f"No possible owner of the group {group.name} can take it over from {node} at that point; besides {node} its "
        f"possible owners are {', '.join(goals) or 'none'}."
    )
    where, remedy = f"{name}/{group.name}", f"{remedy}."
    return NoPlan(f"No plan can be made. {where}: {what}", remedy, [problem(where, what, remedy, "possible-owner")])


def _to_restrict(draft: Draft, name: str, waiting: Sequence[str]) -> list[str]:
    """Return the virtual servers whose possible owners have to be changed now.

    These are online, and an earlier run has not restricted them, so the cluster could move them to a node that is too
    old at any time; or it has restricted them so far that they cannot leave their node. Also included are those that
    may be upgraded although the directory does not show it, so that this is checked first.
    """
    restricted = []
    for group in draft.cluster(name).virtual_servers:
        wanted = set(draft.owners_wanted(name, group))
        too_wide = set(group.resource_owners) - wanted
        too_narrow = wanted - set(group.resource_owners) and group.owner in waiting
        held = group.resource is None or not (too_wide or too_narrow)
        if group.state == ONLINE and (not held or group.upgrade_unproven):
            restricted.append(group.name)
    return restricted


def _first_turn(
    draft: Draft,
    name: str,
    offline: list[Move],
    stages: list[Stage],
    unheld: Sequence[str],
    done: Sequence[str],
) -> tuple[Turn, list[Stage]]:
    """Return the turn of an updated node that has to get virtual servers before the first update, and the other stages.

    The same turn restricts those in ``unheld`` to some nodes. It is preferably the turn of a node that owns one of
    them, unless that node still has its own turn.
    """
    owners = [draft.cluster(name).groups[group].owner for group in unheld]
    over = [node for unused, node in stages[0].over] if stages else []
    coming = [node for unused, node in offline] + over
    node = (coming + [owner for owner in owners if owner in done] + list(done))[0]
    host = draft.cluster(name).hosts[node]
    reason = f"{node} is updated already; virtual servers are moved to it."
    if not coming and node not in owners:
        reason = f"{node} is updated already; from there virtual servers on other nodes are kept on suitable nodes."
    turn = make_turn(draft, host, False, upgrade_connector(draft, host), reason)
    turn["virtual_servers"] = [
        _bring(draft, name, host, group, draft.cluster(name).groups[group].owner, "") for group in unheld
    ]
    turn["virtual_servers"] += _bring_over(draft, name, host, offline, done)
    if offline:
        waiting = [node for node in draft.cluster(name).nodes if node not in done]
        stages = _route(draft, name, waiting, done)
    turn["virtual_servers"] += _bring_next(draft, name, host, stages)
    turn["after"] = closing_steps(draft, host)
    return turn, stages


def _offline(draft: Draft, name: str, done: Sequence[str]) -> list[Move]:
    """Return the offline virtual servers that can be brought online on an updated node now."""
    ready = []
    for group in draft.cluster(name).virtual_servers:
        waits = group.owner in done and (not group.upgraded or group.state != ONLINE)
        if waits or (group.owner not in done and group.state != ONLINE):
            target = _target(draft, name, group, done)
            ready += [(group.name, target)] if target else []
    return ready


def _target(draft: Draft, name: str, group: Group, done: Sequence[str]) -> str | None:
    """Return the updated node for a virtual server: its current one if that is updated, or else the best other one."""
    if group.owner in done:
        return group.owner
    cluster = draft.cluster(name)
    return choose_target(cluster, group, done, draft.home(name, group), limit=draft.virtual_server_limit(name))


def _bring_over(
    draft: Draft, name: str, host: str, offline: list[Move], done: Sequence[str]
) -> list[VirtualServerSteps]:
    """Add the steps of the offline virtual servers (KB 822582: one after the other, never two upgrades)."""
    made: list[VirtualServerSteps] = []
    for group, unused in offline:
        current = draft.cluster(name).groups[group]
        target = str(_target(draft, name, current, done))
        why = f"{group} is offline already: it comes first."
        if current.owner in done:
            why = f"{group} is offline and waits on the updated node {current.owner}."
        made.append(_bring(draft, name, host, group, target, why))
    return made


def _bring(draft: Draft, name: str, host: str, group: str, target: str, why: str) -> VirtualServerSteps:
    """Move a virtual server to ``target``. ``back`` is its previous node if it could come online there again."""
    current = draft.cluster(name).groups[group]
    old = draft.model.host_of(name, current.owner).lacks_virtual_server_update
    fits_there = draft.target(name) is None or current.upgraded != old
    back = current.owner if current.owner != target and fits_there else None
    return {"group": group, "back": back, "steps": draft.bring_over(host, name, group, target, why)}


def _bring_next(draft: Draft, name: str, host: str, stages: list[Stage]) -> list[VirtualServerSteps]:
    """Add the steps of the virtual servers that leave the node whose turn is next, or make room for those.

    The others stay on their nodes, so that each is offline only once, and as late as possible.
    """
    made: list[VirtualServerSteps] = []
    for group, target in stages[0].over if stages else ():
        owner, node = draft.cluster(name).groups[group].owner, stages[0].node
        why = f"{group} leaves {node}, which is updated next."
        if owner != node:
            why = f"{group} makes room on {owner} for the virtual servers of {node}, which is updated next."
        made.append(_bring(draft, name, host, group, target, why))
    return made


def _node_turn(
    draft: Draft, name: str, stage: Stage, later: list[str], done: list[str], unheld: Sequence[str] = ()
) -> Turn:
    """Return the turn of a node: free it, stop its Cluster service, install, restart, start the service, verify.

    unheld: virtual servers on waiting nodes that have to be restricted first. A node that is out of the cluster can do
    that only after it has joined again.
    """
    node = stage.node
    host = draft.cluster(name).hosts[node]
    install = bool(draft.model.hosts[host].missing_updates)
    steps: list[Step] = []
    left: list[GroupLeft] = []
    if node in draft.cluster(name).up:
        # The operator who reads the plan sees the current nodes of the virtual servers, not those at that time.
        reason = f"{node} has no virtual server when it is updated."
        if draft.cluster(name).count_virtual_servers(node):
            reason = f"{node} is freed first: its groups move to other nodes."
        for virtual_server in unheld:
            why = "It stays on nodes that can carry its version: the cluster must not try another one."
            steps += draft.add_owner_restriction("limit_owners", host, name, virtual_server, "free", why, turn=host)
        freed, left = _free(draft, name, stage, later, done)
        steps += freed
        steps += stop_services(draft, host)
        steps.append(
            draft.add_cluster_service_step("stop_cluster_service", host, "It must be stopped during the installation.")
        )
    else:
        reason = f"{node} is out of the cluster already: an earlier run has stopped its Cluster service."
        steps = stop_services(draft, host)
    steps += install_missing_updates(draft, host)
    steps.append(draft.add_cluster_service_step("start_cluster_service", host, "The node joins the cluster again."))
    steps.append(verify_host(draft, host))
    steps += upgrade_connector(draft, host)
    for group in draft.cluster(name).virtual_servers:
        why = f"{node} is updated: it may own {group.name} again."
        if (
            group.upgraded
            and group.state == ONLINE
            and (group.resource_owners != group.original_resource_owners or group.name in unheld)
        ):
            steps += draft.add_owner_restriction("restore_owners", host, name, group.name, "update", why, turn=host)
    return {**make_turn(draft, host, install, steps, reason), "left": left}


def _free(
    draft: Draft, name: str, stage: Stage, later: list[str], done: list[str]
) -> tuple[list[Step], list[GroupLeft]]:
    """Move all groups away from a node.

    The group of the quorum resource comes first. Its move does not affect users, and shows that another node can take
    over groups. Virtual servers come last. They were already moved to an updated node, unless none of their possible
    owners is updated yet.
    """
    node, steps = stage.node, []
    left: list[GroupLeft] = []
    host = draft.cluster(name).hosts[node]
    for group in [group for group in draft.cluster(name).other_groups if group.owner == node]:
        home, now, order = draft.home(name, group), draft.cluster(name), [node, *later]
        target = choose_target(now, group, done, home) or choose_target(now, group, later, home, order)
        why = f"The group leaves {node} before its Cluster service stops."
        if group.quorum:
            why = "The group of the quorum resource goes first: it shows that another node takes groups over."
        if target:
            steps.append(draft.add_group_move("move_group", host, name, group.name, target, "free", why, turn=host))
        elif group.quorum:
            raise _no_way(draft, name, group, node)
        else:
            left.append(
                {
                    "group": group.name,
                    "reason": f"It has no other possible owner than {node}; it is offline "
                    "while the Cluster service of the node does not run.",
                }
            )
    for virtual_server, target in stage.aside:
        owner = draft.cluster(name).groups[virtual_server].owner
        why = f"{virtual_server} leaves {node} before its update; none of its possible owners is updated yet."
        if owner != node:
            why = f"{virtual_server} makes room on {owner} for the virtual servers of {node}."
        elif any(other in done for other in draft.cluster(name).groups[virtual_server].possible_owners):
            why = f"{virtual_server} leaves {node} before its update; no updated node that may own it has room for it."
        steps.append(draft.add_group_move("move_group", host, name, virtual_server, target, "free", why, turn=host))
    return steps, left
