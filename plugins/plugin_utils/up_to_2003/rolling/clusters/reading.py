# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a cluster from the data of its nodes, and refuses states with which no plan may begin."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from ....formats.cluster import ClusterFacts, GroupFacts, ResourceFacts
from ....formats.host import DirectoryServer
from ....formats.incoming import read_as
from ....formats.state_files import SavedOwners
from ....rolling.model import MIXED, OFFLINE, ONLINE, PARKED, Cluster, Group, Host
from ....rolling.planners import planner_of
from ....updates.problems import Problems
from ....updates.procedures import PROCEDURES
from ....updates.updates import Target, Updates

STAYING_TYPES = frozenset({"IP Address", "Network Name", "Physical Disk"})
"""Types of resources that stay online while a virtual server is upgraded [V, KB 328839]. All other resources in its
group belong to Exchange or depend on it. The names of their types are not used."""
STORE = "Microsoft Exchange Information Store"
CORE = frozenset({STORE, "Microsoft Exchange System Attendant"})
"""Types without which a virtual server cannot serve [V, the types' names]; others: protocols, search, routing."""
BY_MENU = ' ("Upgrade Exchange Virtual Server", KB 842427)'
COORDINATOR = "Distributed Transaction Coordinator"
NODE_STATES = frozenset({"up", "down", "paused", "joining", "unknown"})
GROUP_STATES = frozenset({"online", "offline", "failed", "partially_online", "pending", "unknown"})
ON_THEIR_WAY = frozenset({"online_pending", "offline_pending", "pending", "initializing"})


def read_cluster(
    name: str,
    views: Mapping[str, ClusterFacts],
    computers: Mapping[str, str],
    hosts: Mapping[str, Host],
    updates: Updates,
    directory: Mapping[str, DirectoryServer],
    problems: Problems,
) -> Cluster | None:
    """Return the cluster, or None if essential data is missing. Problems are added to ``problems``.

    views: the cluster as each running node sees it. computers: computer name -> inventory name, for all hosts of the
    run.
    """
    view = views[sorted(views)[0]]
    nodes = {node: computers[node.upper()] for node in view["nodes"] if node.upper() in computers}
    for node in sorted(set(view["nodes"]) - set(nodes)):
        problems.add(
            f"{name}/{node}",
            f"The node {node} of the cluster {name} is not part of this run.",
            "Add every node of the cluster to the inventory group, and do not exclude any with --limit.",
            "seen",
        )
    _check_same(name, views, problems)
    up = _read_nodes(name, view, views, nodes, hosts, problems)
    saved = _read_state_file(name, nodes, hosts, problems)
    spelling = {node.upper(): node for node in view["nodes"]}
    product = hosts[sorted(views)[0]].product
    target = updates.target(product)
    groups = {}
    for group in sorted(view["groups"]):
        read = _read_group(group, view, spelling, saved)
        read_group = planner_of(product).read_group
        if read.virtual_server and read_group:
            owner = hosts.get(nodes.get(read.owner, ""))
            groups[group] = read_group(f"{name}/{group}", read, owner, updates, problems)
            continue
        if read.virtual_server:
            read = _with_version(name, read, product, target, directory, problems)
            owner = hosts.get(nodes.get(read.owner, ""))
            # An online virtual server has the service pack of its node. If the directory differs, it is not up to date.
            same = owner is not None and owner.level.service_pack == read.service_pack
            read = replace(read, version_known=read.version_known and (same or read.state != ONLINE))
            if (
                not read.upgraded
                and read.state == ONLINE
                and _itself(product)
                and owner
                and not owner.lacks_virtual_server_update
            ):
                # Without its upgrade it would not be online, so the directory may not be up to date. The run checks it
                # first.
                now = updates.version_after(product, read.version)
                read = replace(read, upgraded=True, version_known=True, upgrade_unproven=True, **now)
            _check_hold(name, read, target, problems)
        _check_state(name, read, saved is not None, nodes, hosts, problems)
        groups[group] = read
    if not any(group.virtual_server for group in groups.values()):
        problems.add(name, f"The cluster {name} has no Exchange virtual server.", "Remove its nodes from this run.")
    if any(not group.upgraded for group in groups.values()):
        _check_coordinator(name, view, problems)
    for each in groups.values():
        if each.owner not in view["nodes"]:
            problems.add(f"{name}/{each.name}", f"Its owner {each.owner} is not a node.", "Check the cluster.")
    if len(nodes) < len(view["nodes"]) or any(group.owner not in nodes for group in groups.values()):
        return None
    first_owners = {group.name: group.owner for group in groups.values()}
    owners_found = saved["owners"].items() if saved else ()
    first_owners.update({group: spelling.get(node.upper(), node) for group, node in owners_found if group in groups})
    owners = [first_owners[group.name] for group in groups.values() if group.virtual_server]
    return Cluster(
        name=name,
        hosts=nodes,
        up=up,
        groups=groups,
        original_owners=first_owners,
        has_saved_owners=saved is not None,
        one_virtual_server_per_node=len(nodes) > 2 and len(set(owners)) == len(owners),
    )


def _itself(product: str) -> bool:
    """Return whether virtual servers of a product upgrade themselves when they come online on an updated node."""
    return PROCEDURES[product].upgrade == "itself"


def _check_same(name: str, views: Mapping[str, ClusterFacts], problems: Problems) -> None:
    """Refuse contradictory views of the groups, because something is moving them now."""
    seen = {
        tuple(sorted((group, row["owner"], row["state"]) for group, row in view["groups"].items()))
        for view in views.values()
    }
    if len(seen) > 1:
        problems.add(
            name,
            f"The nodes of the cluster {name} disagree on who owns which group.",
            "Wait until no group is moving.",
            "group-state",
        )


def _read_nodes(
    name: str,
    view: ClusterFacts,
    views: Mapping[str, ClusterFacts],
    nodes: Mapping[str, str],
    hosts: Mapping[str, Host],
    problems: Problems,
) -> frozenset[str]:
    """Return the nodes that are up. Only one may be down: that of an interrupted run."""
    down = []
    saved = any(hosts[host].state_file for host in nodes.values())
    serving = {str(row["owner"]).upper() for row in view["groups"].values() if row.get("virtual_server")}
    for node, host in sorted(nodes.items()):
        state, running = view["nodes"][node]["state"], host in views
        if state not in NODE_STATES or state == "unknown":
            problems.add(
                host, f"The state of the node {node} is unknown ({state}).", "Check the cluster manually.", "one-away"
            )
        elif state == "paused":
            problems.add(
                host,
                f"The node {node} is paused: no group can move to it.",
                f'Resume it: cluster node "{node}" /resume',
                "one-away",
            )
        elif state == "joining" or running != (state == "up"):
            problems.add(
                host,
                f"The node {node} is in transition: it is {state}, and its Cluster service "
                f"{'is running' if running else 'is not running'}.",
                "Wait until the node is up, or check its System log if it does not come up.",
                "one-away",
            )
        elif state == "down":
            down.append(node)
            ours = saved or hosts[host].is_installing or hosts[host].restart_pending
            if not (ours or planner_of(hosts[host].product).stopped_by_run(node, nodes, hosts, serving)):
                problems.add(
                    host,
                    f"The node {node} is down, and no run of this update has stopped its Cluster service.",
                    "Find out why the Cluster service is not running, and start it (net start clussvc).",
                    "one-away",
                )
    if len(down) > 1:
        busy = [node for node in down if hosts[nodes[node]].is_installing or hosts[nodes[node]].restart_pending]
        for node in sorted(set(down) - set(busy[:1])):
            problems.add(
                nodes[node],
                f"More than one node of the cluster {name} is down: {', '.join(down)}.",
                f"Start the Cluster service on {node} (net start clussvc).",
                "one-away",
            )
    return frozenset(nodes) - frozenset(down)


def _read_state_file(
    name: str, nodes: Mapping[str, str], hosts: Mapping[str, Host], problems: Problems
) -> SavedOwners | None:
    """Return the state file with the owners that an earlier run has left on the nodes, or None."""
    state_files = {host: state_file for host in sorted(nodes.values()) if (state_file := hosts[host].state_file)}
    if any(state_file != other for state_file in state_files.values() for other in state_files.values()):
        problems.add(
            name,
            f"The state files on {', '.join(state_files)} list different group owners.",
            "Delete the incorrect files (mailops\\roll\\owners.json in the Windows folder).",
        )
    first = next(iter(state_files.values()), None)
    return read_as(SavedOwners, first, f"The state file of {name}") if first else None


def _read_group(name: str, view: ClusterFacts, spelling: Mapping[str, str], state_file: SavedOwners | None) -> Group:
    """Return a group. ``state_file``: the original owners of the groups, and their resources that were offline."""
    row = view["groups"][name]
    resources = {key: res for key, res in view["resources"].items() if res["group"] == name}
    saved = state_file["possible_owners"].get(name) if state_file else None
    left = _left_offline(resources) if state_file is None else tuple((state_file.get("offline") or {}).get(name, ()))

    def nodes(names: Iterable[str]) -> tuple[str, ...]:
        return tuple(spelling[str(node).upper()] for node in names if str(node).upper() in spelling)

    # A group without resources can be on any node.
    possible = tuple(sorted(nodes(row["possible_owners"]))) or (() if resources else tuple(sorted(spelling.values())))
    hold = row["hold"]
    held = tuple(sorted(nodes(hold["possible_owners"]))) if hold else ()
    before = tuple(sorted(nodes(saved))) if saved is not None else held
    if hold and before != held:
        # The update restricts the group by this resource. The possible owners of its other resources show the original
        # ones.
        others = [set(nodes(res["possible_owners"])) for key, res in resources.items() if key != hold["resource"]]
        possible = tuple(node for node in before if all(node in other for other in others))
    return Group(
        name=name,
        owner=spelling.get(str(row["owner"]).upper(), str(row["owner"])),
        state=_state(row, [res for key, res in resources.items() if key not in left]),
        virtual_server=bool(row.get("virtual_server")),
        quorum=bool(row.get("quorum")),
        network_name=row["network_name"],
        preferred_owners=nodes(row["preferred_owners"]),
        possible_owners=possible,
        resource=str(hold["resource"]) if hold else None,
        resource_owners=held,
        original_resource_owners=before,
        left_offline=left,
    )


def _left_offline(resources: Mapping[str, ResourceFacts]) -> tuple[str, ...]:
    """Return resources that are offline on purpose while the virtual server serves, such as unused protocols."""
    core = {res["type"]: res["state"] for res in resources.values() if res["type"] in CORE}
    if STORE not in core or set(core.values()) != {"online"}:
        return ()
    others = {key: res for key, res in resources.items() if res["type"] not in STAYING_TYPES}
    return tuple(sorted(key for key, res in others.items() if res["state"] == "offline"))


def _state(row: GroupFacts, resources: list[ResourceFacts]) -> str:
    """Return the state of a group. For a partly online virtual server its resources decide which state that is."""
    state = str(row["state"])
    states = {str(res["state"]) for res in resources}
    if state in ("failed", "pending", "unknown") or state not in GROUP_STATES:
        return state
    if row.get("virtual_server") and "failed" in states:
        return "failed"
    if states & ON_THEIR_WAY:
        return "pending"
    if state != "partially_online" or not row.get("virtual_server"):
        return state
    staying = [res["state"] == "online" for res in resources if res["type"] in STAYING_TYPES]
    others = [res["state"] == "online" for res in resources if res["type"] not in STAYING_TYPES]
    if not staying or not all(staying):
        return state
    if all(others):
        return ONLINE
    return MIXED if any(others) else PARKED


def _with_version(
    cluster: str,
    group: Group,
    product: str,
    target: Target | None,
    directory: Mapping[str, DirectoryServer],
    problems: Problems,
) -> Group:
    """Return the virtual server with its version from the directory. ``known``: it was found there."""
    entry = directory.get(str(group.network_name or "").upper())
    where = f"The virtual server {group.name} of the cluster {cluster}"
    versioned = replace(
        group,
        service_pack=int(entry["service_pack"] or 0) if entry else 0,
        build=entry["build"] if entry else None,
        version_known=bool(entry),
        # Without a known version, the virtual server is not reported as one to upgrade.
        upgraded=target is None,
    )
    if entry and str(entry["product"]) != product:
        problems.add(
            f"{cluster}/{group.name}",
            f"{where} is still an Exchange {entry['product']} virtual server.",
            f"First upgrade it to the version of its nodes{'' if _itself(product) else BY_MENU}, and bring it online. "
            "Do not install a service pack or hotfix before that.",
            "newer-node",
        )
        return versioned
    if not entry and target:
        problems.add(
            f"{cluster}/{group.name}",
            f"{where} ({group.network_name or 'without a network name'}) was not found in the directory"
            f"{'' if directory else ', which was not read'}: its version is not known.",
            "Specify a domain controller and an account that can read the Active Directory configuration "
            "(mailops_exchange_directory), and check the network name.",
            "upgrade",
        )
    return replace(versioned, upgraded=target.is_reached_by(entry)) if entry and target else versioned


def _check_hold(cluster: str, group: Group, target: Target | None, problems: Problems) -> None:
    """Refuse a virtual server without a System Attendant, whose possible owners restrict it (KB 328839: A10)."""
    if target and group.resource is None:
        problems.add(
            f"{cluster}/{group.name}",
            f"The System Attendant resource of {group.name} was not found, so the run cannot keep the upgraded "
            "virtual server off nodes that are not updated.",
            "Check the group's resources; a virtual server has one of the type Microsoft Exchange System Attendant.",
            "upgrade",
        )


def _check_state(
    cluster: str, group: Group, saved: bool, nodes: Mapping[str, str], hosts: Mapping[str, Host], problems: Problems
) -> None:
    """Refuse states of a group that an operator has to resolve first."""
    where = f"{cluster}/{group.name}"
    itself = any(_itself(hosts[host].product) for host in nodes.values())
    waits = "" if itself else f", or take the failed resources offline if {group.name} has not been upgraded yet"
    if group.state == "failed":
        upgrade = "; 2146 and 2065: its upgrade failed" if itself else ""
        problems.add(
            where,
            f"The group {group.name} has failed on {group.owner}.",
            f"Check the Application and System logs of {group.owner} (event 1025 of MSExchangeCluster: the version "
            f"of the virtual server does not match the node's{upgrade}). Bring the group online{waits}: "
            f'cluster group "{group.name}" /on',
            "group-state",
        )
    elif group.state == "pending":
        slow = " The store may still be upgrading its databases, which can take hours." if itself else ""
        problems.add(
            where,
            f"The group {group.name} is still coming online or going offline.{slow}",
            "Wait until it is online, or check the cluster if it stays pending.",
            "group-state",
        )
    elif group.state not in GROUP_STATES | {PARKED, MIXED} or group.state == "unknown":
        problems.add(
            where,
            f"The state of the group {group.name} is unknown ({group.state}): cluster.exe reports a state that is "
            "not recognized.",
            f'Check it manually (cluster group "{group.name}"): it may be pending or failed. It has to be online.',
            "group-state",
        )
    elif group.virtual_server and group.state == "partially_online":
        problems.add(
            where,
            f"The virtual server {group.name} is only partly online: not all of its IP Address, Network Name and "
            "Physical Disk resources are.",
            f'Bring it online (cluster group "{group.name}" /on)'
            f"{'' if itself else ', or just these resources if it is waiting for its upgrade'}.",
            "group-state",
        )
    elif group.virtual_server and group.state == OFFLINE:
        host = hosts.get(nodes.get(group.owner, ""))
        if not (saved and (group.upgraded or itself) and host and host.is_updated):
            problems.add(
                where,
                f"The virtual server {group.name} is completely offline, but not because of this update.",
                f'Find out who took it offline and why; bring it online (cluster group "{group.name}" /on'
                + ("" if itself else "; its IP Address, Network Name and Physical Disk only, if it is waiting for its "
                   "upgrade on an updated node") + ").",
                "group-state",
            )  # fmt: skip


def _check_coordinator(name: str, view: ClusterFacts, problems: Problems) -> None:
    """Refuse an offline Distributed Transaction Coordinator: upgrades of virtual servers need it (KB 328839: A16)."""
    for resource, row in sorted(view["resources"].items()):
        if row["type"] == COORDINATOR and row["state"] != "online":
            problems.add(
                name,
                f"The resource {resource} (Distributed Transaction Coordinator) is {row['state']}; virtual servers "
                "are upgraded only while it is online.",
                f'Bring it online: cluster res "{resource}" /on',
                "upgrade",
            )
