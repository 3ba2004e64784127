# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Chooses the node that takes over a group, and the order of the nodes if they can carry any number of groups.

A group's home is the node on which it belongs after the update. A node's turn is its update.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Any

from ....rolling.model import Cluster, Group

IMPOSSIBLE_COST = 1000
"""Cost of a virtual server that cannot leave its node at that point: more than any number of outages."""


def home_of(cluster: Cluster, group: Group, option: str) -> str:
    """Return the node where ``group`` belongs at the end. ``option``: ``preferred``, ``as_found`` or ``stay``.

    preferred: the first preferred owner that is also a possible one, or else the node on which the first run found it.
    If each node carries only one virtual server, no two of them have the same home.
    """
    if option == "stay":
        return group.owner
    if cluster.one_virtual_server_per_node and group.virtual_server:
        return _distinct_homes(cluster, option)[group.name]
    return _home_choices(cluster, group, option)[0]


def _home_choices(cluster: Cluster, group: Group, option: str) -> list[str]:
    """Return the nodes where a group may belong, the best first. On the last one the first run found it."""
    choices = []
    if option == "preferred":
        choices = [node for node in group.preferred_owners if node in group.possible_owners]
    first_owner = cluster.original_owners.get(group.name, group.owner)
    choices.append(first_owner if first_owner in group.possible_owners else group.owner)
    return list(dict.fromkeys(choices))


def _distinct_homes(cluster: Cluster, option: str) -> dict[str, str]:
    """Return the home of each virtual server, so that no node is the home of more than one.

    If several have the same first choice, the one that was found on that node gets it, or else the one that ranks it
    highest. So each of them can at least stay where it was found (matching by Gale and Shapley).
    """
    choices = {group.name: _home_choices(cluster, group, option) for group in cluster.virtual_servers}
    untried = {name: list(nodes) for name, nodes in choices.items()}
    homes: dict[str, str] = {}
    server_by_node: dict[str, str] = {}
    waiting = sorted(choices, reverse=True)

    def priority(name: str, node: str) -> tuple[bool, int, str]:
        return cluster.original_owners.get(name) != node, choices[name].index(node), name

    while waiting:
        name = waiting.pop()
        if not untried[name]:
            # This happens only to a virtual server that was found on a node that may not own it.
            homes[name] = cluster.groups[name].owner
            continue
        node = untried[name].pop(0)
        rival = server_by_node.get(node)
        if rival is None or priority(name, node) < priority(rival, node):
            server_by_node[node] = name
            homes[name] = node
            if rival:
                waiting.append(rival)
        else:
            waiting.append(name)
    return homes


def rank_targets(
    cluster: Cluster, group: Group, candidates: Iterable[str], home: str, order: Sequence[str] = (), limit: int = 0
) -> list[str]:
    """Return those of ``candidates`` that can take over ``group``, the best first.

    Only possible owners that are up are considered. For a virtual server the criteria are, in this order: the node
    carries fewer than ``limit`` others (0: no limit); it is the group's home, which saves a move; its rank among the
    preferred owners; the smallest load. For other groups they are: the home, then the node whose turn comes last
    (``order``), so that the group does not soon move again. The name decides last, so that the same estate always gets
    the same plan.
    """
    eligible = [
        node for node in candidates if node in group.possible_owners and node in cluster.up and node != group.owner
    ]

    def rank(node: str) -> tuple[Any, ...]:
        load = cluster.count_virtual_servers(node, group.name)
        update_position = order.index(node) if node in order else len(order)
        preference = (
            group.preferred_owners.index(node) if node in group.preferred_owners else len(group.preferred_owners)
        )
        if not group.virtual_server:
            return node != home, -update_position, node
        return bool(limit) and load >= limit, node != home, preference, load, -update_position, node

    return sorted(eligible, key=rank)


def choose_target(
    cluster: Cluster, group: Group, candidates: Iterable[str], home: str, order: Sequence[str] = (), limit: int = 0
) -> str | None:
    """Return the best of ``candidates`` for taking over ``group``, or None if none of them can."""
    return next(iter(rank_targets(cluster, group, candidates, home, order, limit)), None)


def turn_order(
    cluster: Cluster,
    waiting: Sequence[str],
    updated_nodes: Iterable[str],
    homes: Mapping[str, str],
    old_targets: Mapping[str, Sequence[str]],
) -> list[str]:
    """Return the nodes of ``waiting`` in the order in which the virtual servers are offline least often.

    Every virtual server is offline once, when it is upgraded on an updated node. It is offline once more if its owner's
    turn comes before any of its possible owners is updated, and again if it has to be moved home at the end. The best
    order is the one with the fewest of these outages. It is searched for over the subsets of at most eight nodes. Among
    equal orders, free nodes come first (that never costs more), then those with the fewest virtual servers and without
    the quorum, then the order of names decides. ``old_targets``: virtual server -> the nodes to which it can move
    before they are updated.
    """
    nodes = sorted(waiting, key=lambda node: _load_key(cluster, node))
    already_updated = frozenset(updated_nodes)
    owned = {node: cluster.virtual_servers_on(node) for node in nodes}

    def extra_outages(group: Group, node: str, updated: frozenset[str]) -> int:
        if any(other in updated for other in group.possible_owners if other != node):
            return 0
        return 1 if any(other not in updated for other in old_targets[group.name] if other != node) else IMPOSSIBLE_COST

    @cache
    def lowest_cost(updated: frozenset[str]) -> tuple[int, int]:
        return min((cost_if_next(node, updated) for node in nodes if node not in updated), default=(0, 0))

    @cache
    def cost_if_next(node: str, updated: frozenset[str]) -> tuple[int, int]:
        later_outages, later_failbacks = lowest_cost(updated | {node})
        outages = sum(extra_outages(group, node, updated) for group in owned[node])
        failbacks = sum(1 for group in owned[node] if homes[group.name] not in updated)
        return outages + later_outages, failbacks + later_failbacks

    order: list[str] = []
    while len(order) < len(nodes):
        updated = already_updated | frozenset(order)
        order.append(min((node for node in nodes if node not in updated), key=lambda node: cost_if_next(node, updated)))
    return order


def _load_key(cluster: Cluster, node: str) -> tuple[int, bool, str]:
    """Return a sort key for the load of ``node``. A free node comes first."""
    quorum = any(group.quorum and group.owner == node for group in cluster.groups.values())
    return cluster.count_virtual_servers(node), quorum, node
