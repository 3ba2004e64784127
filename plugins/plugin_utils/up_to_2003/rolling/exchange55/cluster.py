# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turns of a cluster with Exchange 5.5.

A service pack is first installed on the active node. The group stays there, and is offline while the setup runs. Then
follows the other node [V, KB 328839: C4]. For a hotfix the group is taken offline, and the hotfix is installed on the
node that owns it. The group is moved offline to the other node, which gets the hotfix as well, and returns home [V,
Q271634]. That is one outage over both turns.

A turn is the update of one node. The draft is the plan in the making: it simulates each step that is added, so
``draft.cluster`` returns the cluster as it will be at that point. A group's home is the node on which it belongs after
the update. ``draft.outages[...]["roll"]`` counts the user downtime during the turns.
"""

from ....formats.states import StepName, StepPhase
from ....rolling import host_turns
from ....rolling.data_format import GroupLeft, Step, Turn
from ....rolling.draft import Draft
from ....rolling.host_turns import make_turn, needs_turn
from ....rolling.model import MIXED, ONLINE, Cluster, Group
from ....rolling.steps import make_step, seconds
from ....wording.counts import format_count
from ..clusters.finish import fail_back_other_groups
from ..clusters.moves import choose_target
from ..clusters.turns import leftover_turns
from .rules import nodes_without_hotfix, nodes_without_service_pack
from .state import PRODUCT


def saves_owners(draft: Draft, cluster: Cluster) -> bool:
    """Return whether groups will be moved, so that their current owners have to be saved first."""
    if nodes_without_hotfix(draft.model, cluster, draft.updates):
        return True
    group = _exchange_group(cluster)
    return any(_groups_to_move(draft, cluster.name, node) for node in cluster.nodes if node != group.owner)


def cluster_turns(draft: Draft, cluster_name: str) -> list[Turn]:
    """Return the turns of a cluster in their order. Each is simulated after the previous one."""
    cluster = draft.cluster(cluster_name)
    is_for_service_pack = bool(
        nodes_without_service_pack(draft.model, cluster, draft.updates)
    ) or cluster.up != frozenset(cluster.hosts)
    turns = _service_pack_turns(draft, cluster_name) if is_for_service_pack else _hotfix_turns(draft, cluster_name)
    # Files that an earlier run has left on a node can wait until users have their mail again.
    return turns + leftover_turns(draft, cluster_name, cluster.nodes)


def finish_cluster(draft: Draft, cluster_name: str) -> tuple[str, list[Step]]:
    """Return the host that finishes the cluster, and the steps: move the other groups home, and delete the state files.

    The group with Exchange is not moved to test its failover, because that would be another outage.
    """
    cluster = draft.cluster(cluster_name)
    host = cluster.hosts[cluster.nodes[0]]
    return host, fail_back_other_groups(draft, cluster_name, host)


def _exchange_group(cluster: Cluster) -> Group:
    """Return the group with Exchange."""
    return cluster.virtual_servers[0]


# A service pack


def _service_pack_turns(draft: Draft, cluster_name: str) -> list[Turn]:
    cluster = draft.cluster(cluster_name)
    owner = _exchange_group(cluster).owner
    turns = []
    if needs_turn(draft.model.host_of(cluster_name, owner), cluster):
        turns.append(_active_turn(draft, cluster_name, owner))
    others = [node for node in cluster.nodes if node != owner]
    # A node that is already out of the cluster comes before another one leaves it.
    for node in sorted(others, key=lambda node: (node in cluster.up, node)):
        if needs_turn(draft.model.host_of(cluster_name, node), draft.cluster(cluster_name)):
            turns.append(_passive_turn(draft, cluster_name, node))
    return turns


def _active_turn(draft: Draft, cluster_name: str, node: str) -> Turn:
    """Return the turn of the node that owns the group. The group is not moved."""
    host = draft.cluster(cluster_name).hosts[node]
    group = _exchange_group(draft.cluster(cluster_name)).name
    chain = draft.model.hosts[host].missing_updates
    forecast = draft.forecast(cluster_name)

    steps = host_turns.stop_services(draft, host)
    for update_id in chain:
        duration = _installation_seconds(draft, update_id)
        outage = draft.outages[f"{cluster_name}/{group}"]["roll"]
        outage["times"] += 1
        outage["seconds"] += duration
        steps.append(host_turns.install_update(draft, host, update_id, group=group))
        draft.notices.append(
            f"The users of {group} ({cluster_name}) have no mail while {update_id} is installed on {node}, which "
            f"owns the group: about {_format_minutes(duration)}. The setup takes Exchange offline and brings it online "
            "again; the group is not moved."
        )

    steps.append(host_turns.verify_host(draft, host))
    reason = f"{node} owns {group}: the active node comes first, and the group stays on it."
    turn = make_turn(draft, host, True, steps, reason)
    turn["virtual_servers"] = [{"group": group, "steps": [_verify_step(draft, cluster_name, host)]}]
    turn["forecast"] = {**forecast, "updating": node}
    return _complete_turn(draft, turn)


def _passive_turn(draft: Draft, cluster_name: str, node: str) -> Turn:
    """Return the turn of a node that does not own the group."""
    host = draft.cluster(cluster_name).hosts[node]
    installs = bool(draft.model.hosts[host].missing_updates)
    steps: list[Step] = []
    groups_left: list[GroupLeft] = []
    forecast = draft.forecast(cluster_name)
    reason = f"{node} does not own the group; the active node has the service pack."
    if node not in draft.cluster(cluster_name).up:
        reason = f"{node} is out of the cluster already: an earlier run has stopped its Cluster service."
    elif _stops_passive_node(draft):
        steps, groups_left = _free_node(draft, cluster_name, node)

    steps += host_turns.stop_services(draft, host)
    if node in draft.cluster(cluster_name).up and _stops_passive_node(draft):
        steps.append(
            draft.add_cluster_service_step("stop_cluster_service", host, "It must be stopped during the installation.")
        )
    steps += [
        host_turns.install_update(draft, host, update_id) for update_id in draft.model.hosts[host].missing_updates
    ]
    if node not in draft.cluster(cluster_name).up:
        steps.append(draft.add_cluster_service_step("start_cluster_service", host, "The node joins the cluster again."))
    steps.append(host_turns.verify_host(draft, host))
    turn = make_turn(draft, host, installs, steps, reason)
    turn["left"] = groups_left
    turn["forecast"] = {**forecast, "updating": node}
    return _complete_turn(draft, turn)


def _stops_passive_node(draft: Draft) -> bool:
    return draft.options.passive_cluster_service == "stopped"


def _groups_to_move(draft: Draft, cluster_name: str, node: str) -> list[Group]:
    """Return the groups that have to leave a node before its Cluster service is stopped for a service pack."""
    cluster = draft.cluster(cluster_name)
    without_service_pack = nodes_without_service_pack(draft.model, cluster, draft.updates)
    if node not in without_service_pack or node not in cluster.up or not _stops_passive_node(draft):
        return []
    return [group for group in cluster.other_groups if group.owner == node and set(group.possible_owners) - {node}]


def _free_node(draft: Draft, cluster_name: str, node: str) -> tuple[list[Step], list[GroupLeft]]:
    """Move the groups without Exchange away from the passive node, that of the quorum resource first."""
    host = draft.cluster(cluster_name).hosts[node]
    steps: list[Step] = []
    groups_left: list[GroupLeft] = []
    for group in [group for group in draft.cluster(cluster_name).other_groups if group.owner == node]:
        cluster = draft.cluster(cluster_name)
        others = [other for other in cluster.nodes if other != node]
        target = choose_target(cluster, group, others, draft.home(cluster_name, group))
        if target:
            move_reason = f"The group leaves {node} before its Cluster service stops."
            steps.append(
                draft.add_group_move(
                    "move_group", host, cluster_name, group.name, target, "free", move_reason, turn=host
                )
            )
        else:
            reason = (
                f"It has no other possible owner than {node}; it is offline while the Cluster service of the node "
                "does not run."
            )
            groups_left.append({"group": group.name, "reason": reason})
    return steps, groups_left


# A hotfix


def _hotfix_turns(draft: Draft, cluster_name: str) -> list[Turn]:
    """Return the turns for a hotfix. After an interrupted run these are the remaining ones."""
    cluster = draft.cluster(cluster_name)
    group = _exchange_group(cluster)
    without_hotfix = sorted(
        nodes_without_hotfix(draft.model, cluster, draft.updates), key=lambda node: (node != group.owner, node)
    )
    where = f"{cluster_name}/{group.name}"
    at_home = group.state == ONLINE and _home_node(draft, cluster_name) == group.owner
    if not without_hotfix and at_home:
        return []

    is_offline = group.state != ONLINE
    if is_offline:
        draft.outages[where]["roll"]["times"] += 1

    turns = []
    for node in without_hotfix or [_home_node(draft, cluster_name)]:
        turn = _hotfix_turn(draft, cluster_name, node) if without_hotfix else _last_turn(draft, cluster_name, node)
        # ``goes_on``: the group stays offline until the next turn. ``down``: it is offline when the run begins.
        turn["goes_on"] = bool(nodes_without_hotfix(draft.model, draft.cluster(cluster_name), draft.updates))
        if not turn["goes_on"]:
            turn["virtual_servers"] = [
                {"group": group.name, "steps": _bring_online_at_home(draft, cluster_name, turn["host"])}
            ]
        turns.append(_complete_turn(draft, {**turn, "down": is_offline}))

    if without_hotfix:
        outage_seconds = draft.outages[where]["roll"]["seconds"]
        period = f"during the update of {without_hotfix[0]}"
        if len(without_hotfix) > 1:
            period = f"from the update of {without_hotfix[0]} until that of {without_hotfix[-1]} has finished"
        draft.notices.append(
            f"The users of {group.name} ({cluster_name}) have no mail "
            f"{period}: about {_format_minutes(outage_seconds)}. A hotfix does "
            "not support clusters: the group is offline until every node has it."
        )
    return turns


def _hotfix_turn(draft: Draft, cluster_name: str, node: str) -> Turn:
    """Return the turn of a node: the group is moved to it offline, and the hotfix is installed."""
    host = draft.cluster(cluster_name).hosts[node]
    group = _exchange_group(draft.cluster(cluster_name))
    steps = host_turns.stop_services(draft, host)
    if group.state in (ONLINE, MIXED):
        step_reason = "The hotfix is installed while Exchange is offline; its disks stay online."
        steps.append(_group_step(draft, "take_offline", cluster_name, host, "free", step_reason))
    reason = f"{node} owns {group.name}: the hotfix is installed where its disks are."
    if group.owner != node:
        reason = f"{group.name} is moved to {node} offline: the hotfix is installed where its disks are."
        step_reason = "Offline, it brings its disks to the node that has no hotfix yet."
        steps.append(_move_step(draft, cluster_name, host, node, "free", step_reason))
    for update_id in draft.model.hosts[host].missing_updates:
        draft.outages[f"{cluster_name}/{group.name}"]["roll"]["seconds"] += _installation_seconds(draft, update_id)
        steps.append(host_turns.install_update(draft, host, update_id))
    steps.append(host_turns.verify_host(draft, host))
    return make_turn(draft, host, True, steps, reason)


def _last_turn(draft: Draft, cluster_name: str, node: str) -> Turn:
    """Return the turn that only brings the group online."""
    group = _exchange_group(draft.cluster(cluster_name))
    reason = f"Every node has the hotfix; {group.name} is brought online where it belongs."
    return make_turn(draft, draft.cluster(cluster_name).hosts[node], False, [], reason)


def _home_node(draft: Draft, cluster_name: str) -> str:
    """Return the node on which the group belongs after a hotfix: its first owner, or that of the option home.

    Without a hotfix the group is not moved.
    """
    group = _exchange_group(draft.cluster(cluster_name))
    if not draft.updates.hotfixes(PRODUCT):
        return group.owner
    home = draft.home(cluster_name, group)
    return home if home in draft.cluster(cluster_name).up else group.owner


def _bring_online_at_home(draft: Draft, cluster_name: str, host: str) -> list[Step]:
    """Return the steps that bring the group online on the node where it belongs."""
    steps: list[Step] = []
    home = _home_node(draft, cluster_name)
    group = _exchange_group(draft.cluster(cluster_name))
    if group.owner != home:
        if group.state in (ONLINE, MIXED):
            reason = f"It belongs on {home}, and moves offline only."
            steps.append(_group_step(draft, "take_offline", cluster_name, host, "bring_over", reason))
        reason = f"{home} is where {group.name} belongs."
        steps.append(_move_step(draft, cluster_name, host, home, "bring_over", reason))
    if _exchange_group(draft.cluster(cluster_name)).state != ONLINE:
        reason = "Every node has the hotfix."
        steps.append(_group_step(draft, "bring_online", cluster_name, host, "bring_over", reason))
    return [*steps, _verify_step(draft, cluster_name, host)]


# Steps


def _group_step(draft: Draft, step_name: StepName, cluster_name: str, host: str, phase: StepPhase, reason: str) -> Step:
    """Add a step that takes the group offline or brings it online."""
    group = _exchange_group(draft.cluster(cluster_name))
    hosts = draft.cluster(cluster_name).hosts
    step = make_step(
        step_name,
        host,
        group.name,
        phase,
        reason,
        {"state": group.reported_state},
        {"state": "online" if step_name == "bring_online" else "partially_online"},
        cluster=cluster_name,
        group=group.name,
        turn=host,
    )
    # If a part of the group is already offline, it is "partially_online" before and after the step.
    return draft.add({**step, "changed": True, "node_host": hosts[group.owner]})


def _move_step(draft: Draft, cluster_name: str, host: str, node: str, phase: StepPhase, reason: str) -> Step:
    group = _exchange_group(draft.cluster(cluster_name)).name
    hosts = draft.cluster(cluster_name).hosts
    return draft.add_group_move(
        "move_group", host, cluster_name, group, node, phase, reason, turn=host, node_host=hosts[node]
    )


def _verify_step(draft: Draft, cluster_name: str, host: str) -> Step:
    """Add the check that the group is online, with the version of its owner."""
    group = _exchange_group(draft.cluster(cluster_name))
    hosts = draft.cluster(cluster_name).hosts
    expected = {"owner": group.owner, "state": group.reported_state, "version": group.version}
    reason = "Mail service is restored before anything else starts."
    step = make_step(
        "verify_virtual_server",
        host,
        group.name,
        "bring_over",
        reason,
        expected,
        expected,
        cluster=cluster_name,
        group=group.name,
        turn=host,
        node_host=hosts[group.owner],
    )
    return draft.add(step)


def _complete_turn(draft: Draft, turn: Turn) -> Turn:
    """Add the closing steps to a turn."""
    turn["after"] = host_turns.closing_steps(draft, turn["host"])
    return turn


def _installation_seconds(draft: Draft, update_id: str) -> int:
    """Return the approximate duration of an update's installation in seconds."""
    minutes = draft.updates.by_id[update_id]["minutes"]
    return int(float(minutes) * 60) if minutes else seconds("install_update")


def _format_minutes(duration: int) -> str:
    return format_count(max(1, round(duration / 60)), "minute")
