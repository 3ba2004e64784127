# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planner's model of the estate at one moment.

Hosts, groups and clusters are immutable. The model that holds them is changed in place as the steps are simulated.
``Model.copy`` takes a snapshot.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Final, Literal, Protocol

from ..dag.state import Dag
from ..formats.articles import Article
from ..formats.states import WAITING_PHASES, GroupState, JobPhase, PoolState, ServiceState
from ..updates.levels import Level

PlannedState = GroupState | Literal["parked", "mixed"]
"""The state of a group in the planner, which knows two kinds of partially online virtual servers."""
ONLINE: Final = "online"
PARKED: Final = "parked"
"""Only IP Address, Network Name and Physical Disk are online. In this state a virtual server is upgraded."""
MIXED: Final = "mixed"
"""These three resources are online, and some of those of Exchange, but not all."""
OFFLINE: Final = "offline"


class PlannerError(Exception):
    """A mistake in the planner: a step would break an invariant. The estate is never the cause."""


class ProductState(Protocol):
    """State of a host that only hosts with its product have."""

    @property
    def unfinished(self) -> bool:
        """True if an earlier run has left a part of this state unfinished."""


@dataclass(frozen=True)
class Host:
    """A server, or a computer with the management tools."""

    name: str
    computer: str
    product: str
    level: Level
    missing_updates: tuple[str, ...] = ()
    """Keys of the updates that the host still needs, in their order."""
    lacks_virtual_server_update: bool = False
    """True if it lacks an update to which virtual servers are upgraded. An upgraded one cannot come online here yet."""
    missing_store_updates: frozenset[str] = frozenset()
    """Missing updates that bring a new store, which upgrades the databases."""
    installation_phases: Mapping[str, JobPhase] = field(default_factory=dict)
    """Update -> state of its installation: armed, running, finished or interrupted."""
    articles: Mapping[str, Sequence[Article]] = field(default_factory=dict)
    """Update that is a task file -> the KB articles that its check has found."""
    reinstalls: bool = False
    """True if it gets the security update again that it has."""
    restart_pending: bool = False
    begun: bool = False
    """True if an earlier run has begun with the host, or with its cluster or DAG."""
    unstaged_updates: frozenset[str] = frozenset()
    """Updates whose package still has to be copied to the host."""
    in_place_updates: frozenset[str] = frozenset()
    """Updates whose setup runs directly from its installation media, on a share or on a disk of the server."""
    state_file: Mapping[str, Any] | None = None
    """State file of the first run on the host. For a cluster node it has the original ``owners``, ``possible_owners``
    and ``offline`` resources, for a member of a DAG the original ``databases`` and
    ``moves_home_every``."""
    front_end: bool = False
    cluster: str | None = None
    node: str | None = None
    dag: str | None = None
    """DAG that the server is a member of."""
    at_once: tuple[str, ...] = ()
    """Other members of the DAG that are updated at the same time, as the operator allows."""
    pool: str | None = None
    """Load-balanced pool that the server belongs to."""
    rotation: PoolState | None = None
    """State of the server in its pool: in, out, draining, unknown, or None if the run does not control the pool."""
    interfering_services: tuple[str, ...] = ()
    """Running services that would prevent the installation of an update."""
    mail_scanners: tuple[str, ...] = ()
    """Those of them that scan mail, and can run while the others are stopped."""
    saved_services: Mapping[str, ServiceState] | None = None
    """Services that an earlier run has stopped -> their original state."""
    connector: str | None = None
    """State of the Active Directory Connector: due, begun (an earlier run has started the upgrade), or None."""
    backup_due: str | None = None
    """Service pack that has been installed, but for which no state file on the host says yet that a backup is due."""
    unchecked: bool = False
    """True if a run has installed one of these updates on it, and it has yet to pass the checks that end its turn."""
    internet_facing: bool = False
    """True if clients reach the site from the internet. Its servers pass requests on only to servers that are not newer
    [V]."""
    edge: bool = False
    """True for an Edge Transport server, which belongs to no domain."""
    without_store: bool = False
    """True for a front-end whose store is disabled."""
    tools_only: bool = False
    """True for a computer that has only the management tools, and therefore no users."""
    site: str | None = None
    """Site of Active Directory, or None if the directory does not show it."""
    client_access: bool = False
    """True for a Client Access server of Exchange 2013 without databases."""
    product_state: ProductState | None = None
    """State that only hosts with this product have. Only the planner of the product reads it."""

    @property
    def is_outside_any_pool(self) -> bool:
        """True if it has left its pool and is drained, or has none that the run controls."""
        return self.rotation is None or self.rotation == "out"

    @property
    def cluster_or_dag(self) -> str | None:
        """Cluster or DAG of the host. Its steps have it as their ``cluster``."""
        return self.cluster or self.dag

    @property
    def has_unfinished_state(self) -> bool:
        """True if an earlier run has left ``product_state`` unfinished, for example in maintenance mode."""
        return self.product_state is not None and self.product_state.unfinished

    @property
    def is_updated(self) -> bool:
        """True if the host needs no more updates."""
        return not self.missing_updates

    def has_older_store_than(self, other: Host) -> bool:
        """Return whether ``other`` has a newer store. This host cannot open databases that it has upgraded."""
        return not self.missing_store_updates <= other.missing_store_updates

    @property
    def is_installer_running(self) -> bool:
        """True if the installer of one of the updates is running."""
        return "running" in self.installation_phases.values()

    @property
    def is_installing(self) -> bool:
        """True if an installation has begun and is not complete."""
        return self.is_installer_running or any(
            self.installation_phases.get(key) in WAITING_PHASES for key in self.missing_updates
        )


@dataclass(frozen=True)
class Group:
    """A cluster group."""

    name: str
    owner: str
    state: PlannedState
    virtual_server: bool = False
    quorum: bool = False
    network_name: str | None = None
    preferred_owners: tuple[str, ...] = ()
    possible_owners: tuple[str, ...] = ()
    """Nodes that may own the group, as the first run found them."""
    resource: str | None = None
    """System Attendant resource. Its possible owners keep the virtual server on updated nodes."""
    resource_owners: tuple[str, ...] = ()
    """Nodes that may own this resource now."""
    original_resource_owners: tuple[str, ...] = ()
    """Nodes that could own this resource when the first run began."""
    service_pack: int = 0
    build: int | str | None = None
    version_known: bool = False
    """True if the service pack of the virtual server is known, and is that of the node on which it is online."""
    upgraded: bool = True
    """True if the virtual server does not need an upgrade in this run, or no longer."""
    upgrade_unproven: bool = False
    """True if the virtual server counts as upgraded only because it is online on an updated node. The directory does
    not show the upgrade."""
    left_offline: tuple[str, ...] = ()
    """Resources that were offline before the first run and stay offline. Without them the group still counts as
    online."""

    @property
    def version(self) -> dict[str, Any]:
        """Version of the virtual server, with the keys that steps use."""
        return {"service_pack": self.service_pack, "build": self.build}

    @property
    def reported_state(self) -> GroupState:
        """State of the group, as the cluster reports it."""
        match self.state:
            case "parked" | "mixed":
                return "partially_online"
            case state:
                return state

    @property
    def allowed_nodes(self) -> tuple[str, ...]:
        """Nodes that the cluster allows to own the group now."""
        if self.resource is None:
            return self.possible_owners
        return tuple(node for node in self.possible_owners if node in self.resource_owners)

    @property
    def is_on_excluded_node(self) -> bool:
        """True if the cluster allows some nodes to own the group, but not the one that hosts it."""
        return bool(self.allowed_nodes) and self.owner not in self.allowed_nodes

    @property
    def is_on_node_excluded_by_run(self) -> bool:
        """True if its owner was a possible owner before an earlier run restricted them."""
        return self.is_on_excluded_node and self.owner in self.possible_owners


@dataclass(frozen=True)
class Cluster:
    """A cluster of Exchange 2003 or earlier."""

    name: str
    hosts: Mapping[str, str]
    """Node -> its host in the inventory."""
    up: frozenset[str]
    """Nodes whose Cluster service runs."""
    groups: Mapping[str, Group]
    original_owners: Mapping[str, str]
    """Group -> node that owned it when the first run began."""
    has_saved_owners: bool = False
    """True if ``original_owners`` comes from a state file of an earlier run."""
    one_virtual_server_per_node: bool = False
    """True if a node may have only one virtual server. In clusters of more than two nodes, Exchange 2003 brings no
    second one online on a node [V, TechNet aa998107: "Configuration Settings for a Four-Node Cluster"]. Those of
    Exchange 2000 should be active/passive, too [V, KB 815180, which names KB 329208 for the limits]. The plan keeps to
    this only if the estate does so already. If the possible owners leave no alternative, a notice says so."""

    @property
    def nodes(self) -> list[str]:
        """Names of the nodes, sorted."""
        return sorted(self.hosts)

    @property
    def virtual_servers(self) -> list[Group]:
        """Groups with a virtual server, sorted by name."""
        return [group for unused, group in sorted(self.groups.items()) if group.virtual_server]

    @property
    def other_groups(self) -> list[Group]:
        """Groups without a virtual server: first that of the quorum resource, then by name."""
        others = [group for group in self.groups.values() if not group.virtual_server]
        return sorted(others, key=lambda group: (not group.quorum, group.name))

    def virtual_servers_on(self, node: str) -> list[Group]:
        """Return the virtual servers that ``node`` owns."""
        return [group for group in self.virtual_servers if group.owner == node]

    def count_virtual_servers(self, node: str, except_group: str = "") -> int:
        """Return how many virtual servers ``node`` owns, not counting ``except_group``."""
        return sum(
            1
            for group in self.groups.values()
            if group.virtual_server and group.owner == node and group.name != except_group
        )


@dataclass
class Model:
    """The whole estate at one moment."""

    hosts: dict[str, Host]
    clusters: dict[str, Cluster]
    dags: dict[str, Dag] = field(default_factory=dict)
    """DAGs by name."""
    original_places: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    """DAG -> its original state: where its ``databases`` were active, and ``moves_home_every``."""
    sites: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """Site -> hosts that are its Mailbox servers, for sites that no server outside of the run serves."""
    redundant_servers: Sequence[frozenset[str]] = ()
    """Sets of Mailbox servers of which one stays in service, if there are several: those of each site, and those that
    mail routing depends on."""
    outdated_front_ends: set[str] = field(default_factory=set)
    """Front-ends that are not updated yet."""

    def __post_init__(self) -> None:
        """Find the front-ends that are not updated yet."""
        self.outdated_front_ends = {host.name for host in self.hosts.values() if host.front_end and not host.is_updated}

    def copy(self) -> Model:
        """Return a snapshot of the model."""
        return replace(self, hosts=dict(self.hosts), clusters=dict(self.clusters), dags=dict(self.dags))

    def host_of(self, cluster: str, node: str) -> Host:
        """Return the host of a cluster node."""
        return self.hosts[self.clusters[cluster].hosts[node]]

    def change_host(self, name: str, **changes: Any) -> None:
        """Change fields of a host."""
        host = self.hosts[name] = replace(self.hosts[name], **changes)
        if host.front_end:
            if host.is_updated:
                self.outdated_front_ends.discard(name)
            else:
                self.outdated_front_ends.add(name)

    def change_cluster(self, name: str, **changes: Any) -> None:
        """Change fields of a cluster."""
        self.clusters[name] = replace(self.clusters[name], **changes)

    def change_group(self, cluster: str, name: str, **changes: Any) -> None:
        """Change fields of a group."""
        groups = self.clusters[cluster].groups
        self.change_cluster(cluster, groups={**groups, name: replace(groups[name], **changes)})


def can_move_without_upgrade(group: Group, source: Host, target: Host) -> bool:
    """Return whether a virtual server can move from ``source`` to ``target`` without an upgrade.

    An upgraded virtual server comes online only on hosts with the update for it, any other only on hosts without it.
    Once it has been online on an updated host, a virtual server moves only to updated ones (KB 328839: A10). Its
    databases never move to a store that is older than the one that has opened them.
    """
    target_has_update = not target.lacks_virtual_server_update
    if group.upgraded != target_has_update:
        return False
    if group.version_known and target.level.service_pack != group.service_pack:
        return False
    if group.state == ONLINE and target.has_older_store_than(source):
        return False
    was_online_on_updated_host = source.is_updated and group.upgraded and group.state == ONLINE
    return target.is_updated or not was_online_on_updated_host
