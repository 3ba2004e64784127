# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values that the roles need besides the steps. They follow from the plan, and are calculated once, as a part of it."""

from collections.abc import Collection, Mapping, Sequence

from ..formats.host import Exchange, HostFacts
from ..formats.update import PlannedUpdate
from ..updates.procedures import PROCEDURES
from ..updates.versions import build_numbers
from . import confirmations
from .data_format import Order, RoleInputs, Turn
from .model import Cluster, Model
from .planners import planner_of


def complete_turns(plan: Order, entries: Sequence[PlannedUpdate], model: Model, hosts: Mapping[str, HostFacts]) -> None:
    """Add the keys of each turn that depend on the other turns.

    * ``mates``: the members of its pool that are updated together. ``updates``: the keys of those for its product.
    * ``beside``: the other nodes of its cluster that are read again right before an installation.
    * ``hand_to``: servers that can take over its queued messages. ``shells``: those whose remote shells go down in its
      wave. These two exist since Exchange 2013.

    hosts: what was read from them.
    """
    # The servers with Exchange 2013 and later that have cmdlets for the organization
    full_names = {
        name: _full_name(hosts[name]["exchange"])
        for name, host in model.hosts.items()
        if planner_of(host.product).one_at_a_time and not host.edge and not host.tools_only
    }
    mailbox_servers = [name for name in full_names if not model.hosts[name].client_access]

    for name, turn in plan["turns"].items():
        pool = plan["sets"].get(turn["set"] or "", {"hosts": [name]})["hosts"]
        turn["mates"] = [host for host in pool if host in plan["turns"]]
        product = model.hosts[name].product
        if name in full_names:
            in_service = _in_service_during(name, mailbox_servers, plan["turns"], model)
            turn["hand_to"] = [full_names[other] for other in in_service[:2]]
            turn["shells"] = [full_names[other] for other in plan["waves"][turn["wave"]] if other in full_names]
        elif model.hosts[name].edge:
            turn["hand_to"] = []
            turn["shells"] = []

        turn["updates"] = [entry["id"] for entry in entries if entry["product"] == product]
        cluster = None if PROCEDURES[product].needs_empty_node else model.clusters.get(str(turn["cluster"]))
        turn["beside"] = _peers(cluster, name) if cluster else []

    for each_cluster in model.clusters.values():
        _complete_forecasts(plan, each_cluster, hosts)
    confirmations.add_to_turns(plan, hosts)


def _complete_forecasts(plan: Order, cluster: Cluster, hosts: Mapping[str, HostFacts]) -> None:
    """Give each forecast of a cluster all nodes that the plan shares, and each rescue the rest of the cluster."""
    turns = [turn for turn in plan["turns"].values() if turn["cluster"] == cluster.name and "forecast" in turn]
    steps = [step for step in plan["steps"] if step["cluster"] == cluster.name and "forecast" in step]
    forecasts = [turn["forecast"] for turn in turns] + [step["forecast"] for step in steps]
    shared = {node for forecast in forecasts for node in forecast["shared"]}
    for forecast in forecasts:
        forecast["shared"] = sorted(shared)

    for turn in turns:
        moved = {server["group"] for server in turn["virtual_servers"]}
        turn["neighbours"] = [{"group": name, "steps": []} for name in turn["forecast"]["owners"] if name not in moved]
        turn["peers_up"] = {
            node: host for node, host in cluster.hosts.items() if host != turn["host"] and _is_in_cluster(hosts[host])
        }
    if last_moves := [step for step in steps if step["phase"] == "finish"]:
        plan["finish"][cluster.name]["forecast"] = last_moves[0]["forecast"]


def _is_in_cluster(facts: HostFacts) -> bool:
    return facts["cluster"] is not None and facts["cluster"]["service"] == "running"


def derive_role_inputs(plan: Order, initial: Model, end: Model, in_directory: Collection[str]) -> RoleInputs:
    """Return what the roles need besides the steps.

    initial, end: the model before and after the plan. in_directory: the servers of Active Directory.
    """
    clusters = initial.clusters.values()
    updated_outside_clusters = [
        end.hosts[name] for name, turn in plan["turns"].items() if turn["install"] and not turn["cluster"]
    ]

    return {
        "peers": {host: _peers(cluster, host) for cluster in clusters for host in cluster.hosts.values()},
        "clusters": {host: cluster.name for cluster in clusters for host in cluster.hosts.values()},
        "members": {host.name: host.dag for host in initial.hosts.values() if host.dag in plan["finish"]},
        "first_owners": {
            cluster.name: {group.name: cluster.original_owners[group.name] for group in cluster.virtual_servers}
            for cluster in clusters
        },
        "in_directory": {
            host.name: {
                "name": host.computer,
                "service_pack": host.level.service_pack,
                "version": host.level.build if build_numbers(host.level.build) else host.level.service_pack,
            }
            for host in updated_outside_clusters
            # For an Edge Transport server the directory shows the version that it had when it was subscribed.
            if host.computer in in_directory and not host.edge
        },
    }


def _in_service_during(name: str, servers: Collection[str], turns: Mapping[str, Turn], model: Model) -> list[str]:
    """Return the other servers that are in service during the update of ``name``.

    Members of its DAG come first. Among these and among the others, those of its site come first.
    """
    others = [other for other in servers if other != name and _wave(other, turns) != turns[name]["wave"]]
    updated = model.hosts[name]

    def distance(other: str) -> tuple[bool, bool]:
        host = model.hosts[other]
        is_outside_dag = updated.dag is None or host.dag != updated.dag
        is_in_other_site = host.site != updated.site
        return is_outside_dag, is_in_other_site

    return sorted(others, key=distance)


def _wave(host: str, turns: Mapping[str, Turn]) -> int | None:
    return turns[host]["wave"] if host in turns else None


def _full_name(exchange: Exchange) -> str:
    return ".".join(filter(None, (exchange["computer_name"], exchange["domain"]))).lower()


def _peers(cluster: Cluster, host: str) -> list[str]:
    """Return the other nodes of a cluster, with those that are up first."""
    nodes = sorted(cluster.nodes, key=lambda node: (node not in cluster.up, node))
    return [cluster.hosts[node] for node in nodes if cluster.hosts[node] != host]
