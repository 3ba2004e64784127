# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the virtual servers that cannot use all their nodes, because their cluster is half updated.

A virtual server of Exchange 2003 or earlier belongs on nodes with the service pack of its own node [V, KB 328839: A10,
C4]. A run also removes older nodes from its possible owners, until it has updated them. A group that has failed or
lost its node may be on one that cannot run it, so its owner proves nothing unless it has mail there.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

from ..formats.cluster import GroupStatus
from ..formats.cluster_resources import is_stranded, serves_users
from ..formats.host import DirectoryServer, HostFacts
from ..formats.states import LEVEL_STEPS
from ..rolling.data_format import Plan, Step
from ..updates.node_advice import advise_failed_servers
from ..updates.procedures import procedure_of
from ..updates.usable_nodes import (
    ClusterView,
    Obstacle,
    Version,
    VirtualServer,
    as_upgraded,
    find_obstacle,
    nodes_with,
    running_servers,
    shared_nodes,
    usable_nodes,
)
from ..wording.failed_groups import advise_doing_without, advise_online, describe_stranded
from ..wording.servers import Server, short
from .data_format import EstateStatus, RecordedStep, UsableNodes

_UNLIKE_ANY = -1
"""A service pack that no node has: that of one whose Setup still runs, or of an owner that was not read."""


@dataclass
class _Group:
    owner: str
    nodes: set[str]
    """Its possible owners without any update."""
    removed: set[str]
    """Those of them that a run has removed."""
    state: str
    """``online`` as long as its store runs."""
    network_name: str

    @property
    def is_stranded(self) -> bool:
        """True if it has no mail, because the cluster has put it on a node that is none of its possible owners."""
        return is_stranded(self.state, self.owner, self.nodes - self.removed)

    @property
    def needs_node(self) -> bool:
        """True if it has failed or is stranded."""
        return self.state == "failed" or self.is_stranded


@dataclass
class _Cluster:
    product: str
    nodes: set[str]
    groups: dict[str, _Group] = field(default_factory=dict)
    """Its virtual servers."""


class HalfUpdatedClusters:
    """Follows readings and steps, because a stop in the user's own tasks is followed by no reading."""

    def __init__(self) -> None:
        self._clusters: dict[str, _Cluster] = {}
        self._node_of_host: dict[str, str] = {}
        self._service_packs: dict[str, int] = {}
        self._lacks: dict[str, frozenset[str]] = {}
        """With ``_service_packs``: the version of each node."""
        self._down: set[str] = set()
        self._shared: set[str] = set()
        self._server_versions: dict[str, Version] = {}
        """CLUSTER/GROUP -> its version by the plan, or by a later step."""
        self._unproven_upgrades: set[str] = set()
        """The virtual servers whose upgrade has failed, but may have taken effect."""
        self._directory: Mapping[str, DirectoryServer] = {}

    def server_read(self, host: str, facts: HostFacts) -> None:
        """Record the service pack of a node, and its cluster."""
        exchange = facts.get("exchange")
        if not exchange or not exchange.get("clustered"):
            return

        node = Server.of(host, facts).computer
        self._node_of_host[host] = node
        if exchange["service_pack"] is not None:
            self._service_packs[node] = exchange["service_pack"]

        cluster = facts["cluster"]
        if not cluster or not cluster["name"]:
            return
        known = self._clusters[cluster["name"]] = _Cluster(str(exchange["product"]), _nodes(cluster["nodes"]))
        self._down -= known.nodes
        self._down |= _nodes(name for name, row in cluster["nodes"].items() if row["state"] != "up")

        original_owners = facts["note"]["possible_owners"] if facts["note"] else {}
        running = running_servers(cluster)
        for name, group in cluster["groups"].items():
            if not group.get("virtual_server"):
                continue
            removed: set[str] = set()
            if group["hold"]:
                removed = _nodes(original_owners.get(name, ())) - _nodes(group["hold"]["possible_owners"])
            known.groups[name] = _Group(
                owner=short(group["owner"]),
                nodes=_nodes(group["possible_owners"]) | removed,
                removed=removed,
                state="online" if name in running else group["state"],
                network_name=(group["network_name"] or "").upper(),
            )
        first_owners = facts["note"]["owners"] if facts["note"] else running
        self._shared |= shared_nodes(short(owner) for name, owner in first_owners.items() if name in known.groups)

    def directory_read(self, servers: Mapping[str, DirectoryServer]) -> None:
        """Record the versions of the virtual servers, for a run that gets no plan."""
        self._directory = servers

    def plan_made(self, plan: Plan) -> None:
        """Record the versions with which a plan begins, and the nodes that it shares."""
        # The first turn of each cluster comes last, so that its forecast stays.
        for turn in sorted(plan["turns"].values(), key=lambda turn: turn["wave"], reverse=True):
            forecast = turn.get("forecast")
            if not forecast:
                continue
            self._shared |= _nodes(forecast["shared"])
            for node, version in forecast["nodes"].items():
                self._lacks[short(node)] = frozenset(version["lacks"])
            for name, version in forecast["virtual_servers"].items():
                self._server_versions[f"{turn['cluster']}/{name}"] = Version.of(version)

    def step_taken(self, step: RecordedStep) -> None:
        """Record an installation, a stop or start of a node, a move, an upgrade, or a change of possible owners."""
        node = self._node_of_host.get(step["host"])
        if node is None:
            return
        name = f"{step['cluster']}/{step['object']}"
        after = step.get("after") or {}
        if step["step"] == "upgrade_virtual_server" and step["status"] != "ok":
            self._unproven_upgrades.add(name)
        if step["status"] != "ok":
            return

        if step["step"] in LEVEL_STEPS and after.get("service_pack") is not None:
            self._service_packs[node] = after["service_pack"]
        if step["step"] == "install_update":
            self._lacks[node] = self._lacks.get(node, frozenset()) - {step["object"]}
        elif step["step"] == "verify_host":
            self._lacks[node] = frozenset()
        elif step["step"] == "stop_cluster_service":
            self._down.add(node)
        elif step["step"] == "start_cluster_service":
            self._down.discard(node)

        cluster = self._clusters.get(step["cluster"] or "")
        group = cluster.groups.get(step["object"] or "") if cluster else None
        if group is None:
            return
        group.state = after.get("state") or group.state
        group.owner = short(after.get("owner") or group.owner)
        owner_version = self._node_version(group.owner)
        if owner_version and after.get("state") == "online":
            self._server_versions[name] = owner_version
        if step["step"] == "upgrade_virtual_server" and after.get("version"):
            self._server_versions[name] = Version(after["version"]["service_pack"])
        if step["step"] in ("limit_owners", "restore_owners") and "possible_owners" in after:
            group.removed = group.nodes - _nodes(after["possible_owners"])

    def cut_off_while_installing(self, host: str, planned: Iterable[Step]) -> None:
        """Record that the run ends while an installer continues on a host."""
        node = self._node_of_host.get(host, "")
        installations = [step for step in planned if (step["host"], step["step"]) == (host, "install_update")]
        coming = max((step["after"].get("service_pack") or 0 for step in installations), default=0)
        if node in self._service_packs and coming > self._service_packs[node]:
            self._service_packs[node] = _UNLIKE_ANY

    def to_dict(self, status: EstateStatus | None) -> dict[str, UsableNodes]:
        """Return the key ``half_updated`` of a record. ``status`` shows where a rescue has moved a virtual server."""
        found: dict[str, UsableNodes] = {}
        for cluster_name in sorted(self._clusters):
            view, groups = self._at_end(cluster_name, status)
            restricted = [name for name, group in groups.items() if self._is_restricted(group)]
            if not restricted:
                continue
            # One that needs a node comes first, so that its only node is offered to no other.
            for name, group in sorted(groups.items(), key=lambda entry: not entry[1].needs_node):
                usable = _usable(view, self._virtual_server(cluster_name, name, group), group)
                if group.needs_node and len(usable["nodes"]) == 1:
                    view = view.with_running(name, usable["nodes"][0])
                has_lost_failover = len(usable["nodes"]) == 1 and bool(usable["excluded"])
                if name in restricted or has_lost_failover:
                    found[f"{cluster_name}/{name}"] = usable
        return dict(sorted(found.items()))

    def remedies_for_failed(self, status: EstateStatus | None) -> list[str]:
        """Return what to do about each virtual server that a run leaves failed or stranded."""
        advice: dict[str, str] = {}
        stranded: set[str] = set()
        restricted = []
        for cluster_name in self._clusters:
            view, groups = self._at_end(cluster_name, status)
            failed = [
                self._virtual_server(cluster_name, name, group) for name, group in groups.items() if group.needs_node
            ]
            stranded |= {f"{cluster_name}/{name}" for name, group in groups.items() if group.is_stranded}
            restricted += [f"{cluster_name}/{each.name}" for each in failed if self._is_restricted(groups[each.name])]
            advice |= {f"{cluster_name}/{name}": text for name, text in advise_failed_servers(view, failed).items()}

        if not status:
            # A refused run has none. Where all nodes are alike, the command that starts the group is enough.
            return [f"{name} has to run first. {advice[name]}" for name in restricted]
        remedies = []
        for name, row in status["virtual_servers"].items():
            if row["state"] == "failed":
                remedies.append(_remedy(name, row, advice.get(name)))
            elif name in stranded:
                remedies.append(f"{describe_stranded(name, row['state'], str(row['owner']))}. {advice[name]}")
        return remedies

    def _at_end(self, cluster_name: str, status: EstateStatus | None) -> tuple[ClusterView, dict[str, _Group]]:
        """Return a cluster and its virtual servers, by the last status if there is one."""
        cluster = self._clusters[cluster_name]
        groups = dict(cluster.groups)
        up = cluster.nodes - self._down
        for name, group in cluster.groups.items():
            last = status["virtual_servers"].get(f"{cluster_name}/{name}") if status else None
            if last and last["owner"]:
                state = "online" if serves_users(last) else last["state"]
                groups[name] = replace(group, owner=short(last["owner"]), state=state)
        for host, server in status["servers"].items() if status else ():
            node = self._node_of_host.get(host, "")
            if server["cluster_service"] == "running":
                up.add(node)
            elif node not in (group.owner for group in groups.values()):
                up.discard(node)

        view = ClusterView(
            product=cluster.product,
            versions={node: self._node_version(node) for node in cluster.nodes},
            up=up,
            running={name: group.owner for name, group in groups.items() if group.state == "online"},
            shared=self._shared,
        )
        return view, groups

    def _node_version(self, node: str) -> Version | None:
        if node not in self._service_packs:
            return None
        return Version(self._service_packs[node], self._lacks.get(node, frozenset()))

    def _is_restricted(self, group: _Group) -> bool:
        """Return whether a run has removed one of its nodes, or one has another service pack or an older store."""
        if group.removed - {group.owner} or (group.removed and group.is_stranded):
            return True
        own = self._node_version(group.owner)
        others = filter(None, map(self._node_version, group.nodes))
        return own is not None and any(other.service_pack != own.service_pack or other < own for other in others)

    def _virtual_server(self, cluster_name: str, name: str, group: _Group) -> VirtualServer:
        """Return a virtual server with its last known version. That is its node's, unless it may not run there."""
        owner_version = self._node_version(group.owner) or Version(_UNLIKE_ANY)
        server = VirtualServer(
            name, group.owner, group.nodes - group.removed, owner_version, removed_owners=group.removed
        )
        key = f"{cluster_name}/{name}"
        # A failover may have taken it to an older node between its upgrade and its restriction.
        is_owner_known = owner_version.service_pack != _UNLIKE_ANY
        is_newer_than_node = is_owner_known and owner_version < self._server_versions.get(key, owner_version)
        # A run without a plan knows only the directory.
        entry = None if key in self._server_versions else self._directory.get(group.network_name)
        differs_in_directory = is_owner_known and entry and (entry["service_pack"] or 0) != owner_version.service_pack
        may_differ_from_node = is_newer_than_node or differs_in_directory or key in self._unproven_upgrades
        if not group.needs_node and not (group.state != "online" and may_differ_from_node):
            return server

        if key in self._server_versions:
            upgrades_itself = procedure_of(self._clusters[cluster_name].product).upgrades_databases
            may_be_newer = upgrades_itself or key in self._unproven_upgrades
            return replace(server, version=self._server_versions[key], may_be_newer=may_be_newer)
        # The directory may lag. The possible owners of a stranded virtual server show its version.
        entry = None if group.is_stranded else entry
        oldest = min(filter(None, map(self._node_version, server.possible_owners)), default=owner_version)
        return replace(server, version=Version(entry["service_pack"] or 0) if entry else oldest, may_be_newer=True)


def _usable(view: ClusterView, server: VirtualServer, group: _Group) -> UsableNodes:
    """Return the nodes for a virtual server. Name none for one whose version is unsure."""
    nodes = {*usable_nodes(view, server), *nodes_with(Obstacle.UNKNOWN_VERSION, view, server)}
    if not nodes and group.state != "failed":
        is_misplaced = find_obstacle(view, server, group.owner) in (Obstacle.NO_POSSIBLE_OWNER, Obstacle.OTHER_VERSION)
        nodes = set(nodes_with(Obstacle.NOT_UP, view, server)) if is_misplaced else {group.owner}
    if not nodes or (server.may_be_newer and as_upgraded(view, server) != server):
        return {"nodes": [], "excluded": []}
    return {"nodes": sorted(nodes), "excluded": sorted(group.nodes - nodes)}


def _remedy(name: str, status: GroupStatus, advice: str | None) -> str:
    sentences = [
        f"No update continues while {name} is failed, so repair it first.",
        advice or advise_online(name.partition("/")[2]),
    ]
    if status.get("dispensable") == status.get("failed"):
        sentences.append(advise_doing_without(status.get("dispensable", [])))
    return " ".join(filter(None, sentences))


def _nodes(names: Iterable[str]) -> set[str]:
    return set(map(short, names))
