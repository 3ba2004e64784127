# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The end of a cluster's update: failover tests of the virtual servers, failback, and deletion of the state files.

A group's home is the node on which it belongs after the update. The draft is the plan in the making: it simulates each
step that is added, so ``draft.cluster`` returns the cluster as it will be at that point.
"""

from collections.abc import Collection, Mapping

from ....formats.states import StepName
from ....rolling.data_format import Step
from ....rolling.draft import Draft
from ....rolling.model import Cluster, Group


def finish_cluster(draft: Draft, cluster_name: str) -> tuple[str, list[Step]]:
    """Return the host that finishes the cluster, and the steps.

    Every node has a step ``remove_note``, which deletes its state file, with this node as ``host``.
    """
    cluster = draft.cluster(cluster_name)
    host = cluster.hosts[cluster.nodes[0]]
    steps: list[Step] = []
    for group in cluster.virtual_servers:
        reason = "All nodes are updated, so any of them can own it again."
        steps += draft.add_owner_restriction("restore_owners", host, cluster_name, group.name, "finish", reason)
    steps += _failover_steps(draft, cluster_name, host)
    steps += fail_back_other_groups(draft, cluster_name, host)
    return host, steps


def fail_back_other_groups(draft: Draft, cluster_name: str, host: str) -> list[Step]:
    """Return the steps, run by ``host``, that move groups without Exchange home and delete the state files."""
    cluster = draft.cluster(cluster_name)
    steps: list[Step] = []
    for group in cluster.other_groups:
        home = draft.home(cluster_name, group)
        if home != group.owner:
            reason = f"{draft.describe_home(group, home)}."
            steps.append(draft.add_group_move("move_home", host, cluster_name, group.name, home, "finish", reason))
    for node in cluster.nodes:
        state_file = draft.model.host_of(cluster_name, node).state_file
        if state_file:
            reason = "The update is complete: all groups have failed back."
            before = {**state_file, "owners": dict(state_file["owners"])}
            after = {"owners": None}
            steps.append(draft.add_host_step("remove_note", cluster.hosts[node], "finish", reason, before, after))
    return steps


def _failover_steps(draft: Draft, cluster_name: str, host: str) -> list[Step]:
    """Move each virtual server over its possible owners, and then home.

    If each node carries only one virtual server, a server waits until its home is free. If all the remaining ones wait
    for each other, one of them first moves to a free node.
    """
    homes = {group.name: draft.home(cluster_name, group) for group in draft.cluster(cluster_name).virtual_servers}
    tests_in_rounds = draft.cluster(cluster_name).one_virtual_server_per_node and draft.options.failover_test == "all"
    steps = _failover_rounds(draft, cluster_name, host, homes) if tests_in_rounds else []
    moved = {step["group"] for step in steps}
    waiting = [group.name for group in draft.cluster(cluster_name).virtual_servers]
    moved_aside: set[str] = set()
    while waiting:
        ready = next((group for group in waiting if _home_is_free(draft, cluster_name, group, homes[group])), None)
        free_node = None if ready else _free_node(draft, cluster_name, waiting[0])
        if not ready and free_node and waiting[0] not in moved_aside:
            reason = f"{waiting[0]} moves to a free node first: the other virtual servers have to swap their nodes."
            step_name: StepName = "move_home" if draft.options.failover_test == "none" else "failover_test"
            steps.append(draft.add_group_move(step_name, host, cluster_name, waiting[0], free_node, "finish", reason))
            moved_aside.add(waiting[0])
            continue
        chosen = ready or waiting[0]
        steps += _failover_path(draft, cluster_name, host, chosen, homes[chosen], moved if tests_in_rounds else None)
        waiting.remove(chosen)
    return steps


def _failover_rounds(draft: Draft, cluster_name: str, host: str, homes: Mapping[str, str]) -> list[Step]:
    """Return moves over all possible owners if each node carries only one virtual server. Homes are left for the end.

    Each virtual server moves to a free node, preferably away from one that others still have to visit. If no such node
    is free, a virtual server that occupies one of them makes room.
    """
    virtual_servers = draft.cluster(cluster_name).virtual_servers
    to_visit = {group.name: set(group.possible_owners) - {group.owner, homes[group.name]} for group in virtual_servers}
    steps: list[Step] = []
    while any(to_visit.values()):
        chosen = _next_visit(draft.cluster(cluster_name), to_visit) or _move_that_makes_room(
            draft.cluster(cluster_name), to_visit, homes
        )
        if chosen is None:
            draft.notices += [
                f"The failover test does not move {group} to {', '.join(sorted(nodes))}: another virtual server is "
                "there, and in a cluster of more than two nodes a node can host only one."
                for group, nodes in to_visit.items()
                if nodes
            ]
            break

        group, node = chosen
        reason = f"This tests that {group} comes online on {node}."
        if node not in to_visit[group]:
            reason = f"{group} makes room for the virtual servers that still have to be tested there."
        steps.append(draft.add_group_move("failover_test", host, cluster_name, group, node, "finish", reason))
        to_visit[group].discard(node)
    return steps


def _next_visit(cluster: Cluster, to_visit: Mapping[str, Collection[str]]) -> tuple[str, str] | None:
    """Return a virtual server and a free node to visit. The best move leaves a node for which others wait."""

    def rank(visit: tuple[str, str]) -> tuple[int, int, str, str]:
        group, node = visit
        owner = cluster.groups[group].owner
        return -sum(owner in nodes for nodes in to_visit.values()), -len(to_visit[group]), group, node

    visits = [
        (group, node) for group, nodes in to_visit.items() for node in nodes if not cluster.count_virtual_servers(node)
    ]
    return min(visits, key=rank, default=None)


def _move_that_makes_room(
    cluster: Cluster, to_visit: Mapping[str, Collection[str]], homes: Mapping[str, str]
) -> tuple[str, str] | None:
    """Return a virtual server that occupies a node others still have to visit, and a free node for it."""
    for node in sorted({node for nodes in to_visit.values() for node in nodes}):
        for group in cluster.virtual_servers_on(node):
            free = [other for other in sorted(group.possible_owners) if not cluster.count_virtual_servers(other)]
            if free:
                return group.name, homes[group.name] if homes[group.name] in free else free[0]
    return None


def _reaches_limit(draft: Draft, cluster: Cluster, node: str, group: Group) -> bool:
    limit = draft.virtual_server_limit(cluster.name)
    return bool(limit) and cluster.count_virtual_servers(node, group.name) >= limit


def _reaches_operator_limit(draft: Draft, cluster: Cluster, node: str, group: Group) -> bool:
    """Return whether the operator's limit excludes the node. Exchange's own limit may be exceeded if necessary."""
    limit = draft.options.max_virtual_servers
    return bool(limit) and cluster.count_virtual_servers(node, group.name) >= limit


def _home_is_free(draft: Draft, cluster_name: str, group: str, home: str) -> bool:
    cluster = draft.cluster(cluster_name)
    current = cluster.groups[group]
    return home == current.owner or not _reaches_limit(draft, cluster, home, current)


def _free_node(draft: Draft, cluster_name: str, group: str) -> str | None:
    cluster = draft.cluster(cluster_name)
    current = cluster.groups[group]
    return next(
        (
            node
            for node in sorted(current.possible_owners)
            if node != current.owner and not cluster.count_virtual_servers(node)
        ),
        None,
    )


def _failover_path(
    draft: Draft, cluster_name: str, host: str, group: str, home: str, moved: Collection[str] | None
) -> list[Step]:
    """Return the moves of one virtual server over its other possible owners to its ``home``.

    ``moved``: virtual servers that ``_failover_rounds`` has moved; then only the move home is missing. None: there were
    no rounds.
    """
    cluster = draft.cluster(cluster_name)
    failover_test = draft.options.failover_test
    current = cluster.groups[group]
    if home != current.owner and _reaches_operator_limit(draft, cluster, home, current):
        draft.notices.append(
            f"{group} stays on {current.owner}: {home}, where it belongs, carries as many virtual servers as "
            "max_virtual_servers allows."
        )
        home = current.owner

    others = []
    if moved is None:
        others = [node for node in sorted(current.possible_owners) if node not in (current.owner, home)]
    visits = [node for node in others if not _reaches_limit(draft, cluster, node, current)]
    if failover_test == "none":
        visits = []
    elif failover_test == "one":
        visits = visits[:1] if home == current.owner else []
    elif len(visits) < len(others):
        draft.notices.append(
            f"The failover test does not move {group} to {', '.join(sorted(set(others) - set(visits)))}: "
            "as many virtual servers are there as max_virtual_servers allows."
        )

    path = [*visits, home] if visits or home != current.owner else []
    if failover_test != "none" and not path and group not in (moved or ()):
        draft.notices.append(f"The failover of {group} is not tested: none of its other possible owners is free.")

    step_name: StepName = "move_home" if failover_test == "none" else "failover_test"
    steps = []
    for node in path:
        reason = f"This tests that {group} comes online on {node}."
        if node == home:
            reason = f"{draft.describe_home(current, home)}."
        steps.append(draft.add_group_move(step_name, host, cluster_name, group, node, "finish", reason))
    return steps
