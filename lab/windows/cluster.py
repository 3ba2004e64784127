# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server cluster (MSCS): its nodes, groups and resources, and the operations on them.

An operation only starts its work, or raises a Win32Error; the caller watches the states. Nodes are named after the
hosts' computer names. `groups.py` has the work on groups, `members.py` that of nodes which join and leave.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from ..errors import Win32Error
from ..tables import table
from .clock import Course, Flow
from .cluster_group_work import RESOURCE_FAILED, GroupWork
from .cluster_membership import Membership
lazy from ..exchange.databases import Database
lazy from ..exchange.servers import VirtualServer
lazy from ..world import World
lazy from .host import Host

RESOURCE_NOT_FOUND = 5007
GROUP_NOT_FOUND = 5013
NOT_POSSIBLE_OWNER = 5015
NODE_NOT_FOUND = 5042
OBJECT_ALREADY_EXISTS = 5010
OBJECT_NOT_FOUND = 4312
INVALID_STATE = 5023
ALL_NODES_NOT_AVAILABLE = 5037
NODE_DOWN = 5050
NODE_NOT_PAUSED = 5058
NODE_PAUSED = 5070
CANT_HOST = 5071
INVALID_ON_QUORUM = 5068
NODE_SHUTTING_DOWN = 5073
NOT_RUNNING = 1753
GROUP_MOVING = 5908

PENDING = ("online_pending", "offline_pending", "pending", "initializing")


@dataclass(eq=False)
class Node:
    """A node. `state`: up, down, paused or joining. `paused` survives a restart."""

    id: int
    name: str
    host: Host
    state: str = "up"
    paused: bool = False
    leaving: bool = False

    @property
    def member(self) -> bool:
        """True if the node's Cluster service takes part in the cluster (up or paused)."""
        return self.state in ("up", "paused")

    @property
    def takes_groups(self) -> bool:
        """True if groups can be moved to the node."""
        return self.state == "up" and not self.leaving


@dataclass(eq=False)
class Resource:
    """A resource. `private`: its private properties; `persistent_state`: 1 if it should be online."""

    guid: str
    name: str
    type: str
    group: str
    state: str = "offline"
    possible_owners: list[str] = field(default_factory=list)
    depends_on: list[str] = field(default_factory=list)
    private: dict[str, Any] = field(default_factory=dict)
    persistent_state: int = 1
    description: str = ""
    properties: dict[str, int] = field(default_factory=lambda: dict(table("cluster")["resource_properties"]))
    last_error: int = 0
    fails_on: set[str] = field(default_factory=set)
    """The nodes on which it does not come online [V, KB 310586]."""
    stop_seconds: float | None = None
    """How long it needs to stop, if not as long as others of its type."""

    @property
    def is_exchange(self) -> bool:
        """True if the resource is one of Exchange's, which go offline for an upgrade of the virtual server."""
        return self.type not in table("cluster")["kept_online"]

    @property
    def service(self) -> str:
        """The service that runs where the resource is online, or empty if none; a Generic Service names its own."""
        kind = table("cluster")["types"].get(self.type, {})
        return str(kind.get("service") or self.private.get("ServiceName", ""))


@dataclass(eq=False)
class Group:
    """A group. `owner`: a node's name; `last_error`: Win32 code of the last operation that failed."""

    guid: str
    name: str
    owner: str
    cluster: Cluster
    persistent_state: int = 1
    preferred_owners: list[str] = field(default_factory=list)
    virtual_server: VirtualServer | None = None
    description: str = ""
    properties: dict[str, int] = field(default_factory=lambda: dict(table("cluster")["group_properties"]))
    flow: Flow | None = None
    queue: list[Course] = field(default_factory=list)
    whole: bool = False
    last_error: int = 0
    databases: list[Database] = field(default_factory=list)

    @property
    def resources(self) -> list[Resource]:
        """The group's resources, each after those that it depends on."""
        return self.cluster.in_order(r for r in self.cluster.resources.values() if r.group == self.name)

    @property
    def busy(self) -> bool:
        """True while an operation on the group is running."""
        return self.flow is not None and not self.flow.done

    @property
    def state(self) -> str:
        """The state: online, offline, failed, partially_online or pending."""
        states = {resource.state for resource in self.resources}
        if "failed" in states and self.cluster.keeps_failures:
            return "failed"  # also while other resources are pending [V, MS-CMRP 3.1.4.1.46]
        if (self.busy and self.whole) or states & set(PENDING):
            return "pending"
        if "failed" in states:
            return "failed"
        if states <= {"online"}:
            return "online" if states or self.persistent_state else "offline"
        return "offline" if states == {"offline"} else "partially_online"

    @property
    def possible_owners(self) -> list[str]:
        """The nodes that are possible owners of all resources of the group, in the order of the nodes."""
        resources = self.resources
        return [n for n in self.cluster.nodes if all(n in r.possible_owners for r in resources)]

    @property
    def is_stranded(self) -> bool:
        """True if the node that hosts the group is none of its possible owners."""
        return self.owner not in self.possible_owners


class Rules:
    """The behaviour of resources that come online. Programs behind resources can replace it."""

    def comes_online(self, group: Group, resource: Resource, host: Host) -> bool:
        """Return whether a resource can come online on a host."""
        return True

    def seconds(self, group: Group, resource: Resource, host: Host) -> float:
        """Return how many seconds longer than usual the resource takes there."""
        return 0.0

    def avoids(self, group: Group, node: str) -> bool:
        """Return whether a failover tries this node only after the others."""
        return False


class Cluster:
    """A cluster. `name`: in the estate and in Windows."""

    def __init__(self, world: World, name: str) -> None:
        self.world = world
        self.name = name
        self.instance_id = ""
        self.nodes: dict[str, Node] = {}
        self.groups: dict[str, Group] = {}
        self.resources: dict[str, Resource] = {}
        self.quorum_resource = ""
        self.quorum_path = "Q:\\MSCS\\"
        # False if the configuration is damaged and does not name the quorum resource
        self.quorum_known = True
        # True if a change is interrupted when the command that began it stops waiting
        self.breaks_off = False
        # True if a failed resource stays so until it is started or moved. That is specified, but nobody has recorded it
        self.keeps_failures = True
        # What a stranded group does: offline, partially_online or returns. The estate's schema explains them
        self.stranded_group = "offline"
        self.copies_events = True
        self.rules = Rules()
        self.work = GroupWork(self)
        self.members = Membership(self)

    # -- lookup

    def access(self, host: Host) -> None:
        """Raise Win32Error 1753 if this host cannot reach the cluster because its own Cluster service does not run."""
        if host.node is None or host.node.name not in self.nodes or not host.service_running("ClusSvc"):
            raise Win32Error(NOT_RUNNING, host.name)

    @property
    def running(self) -> bool:
        """True if at least one node takes part."""
        return any(node.member for node in self.nodes.values())

    def event_receivers(self, host: Host) -> list[Host]:
        """Return the other nodes that get a copy of each event of a node.

        That is the default since Windows 2000 [V, EnableEventLogReplication, KB 283078]. Both must be members [R].
        """
        members = [node.host for node in self.nodes.values() if node.member]
        if not self.copies_events or host.os == "nt4" or host not in members:
            return []
        return [member for member in members if member is not host]

    def node(self, name: str) -> Node:
        """Return a node by its number, or by its name in any case; raises Win32Error 5042."""
        for node in self.nodes.values():
            if node.name.lower() == name.lower() or str(node.id) == name:
                return node
        raise Win32Error(NODE_NOT_FOUND, name)

    def group(self, name: str) -> Group:
        """Return a group by its name in any case; raises Win32Error 5013."""
        for group in self.groups.values():
            if group.name.lower() == name.lower():
                return group
        raise Win32Error(GROUP_NOT_FOUND, name)

    def resource(self, name: str) -> Resource:
        """Return a resource by its name in any case; raises Win32Error 5007."""
        for resource in self.resources.values():
            if resource.name.lower() == name.lower():
                return resource
        raise Win32Error(RESOURCE_NOT_FOUND, name)

    @property
    def quorum_group(self) -> Group:
        """The group that holds the quorum resource."""
        return self.groups[self.resources[self.quorum_resource].group]

    def in_order(self, resources: Iterable[Resource]) -> list[Resource]:
        """Return resources so that each comes after those that it depends on."""
        left = list(resources)
        waiting = {resource.name for resource in left}
        ordered: list[Resource] = []
        while left:
            ready = [resource for resource in left if waiting.isdisjoint(resource.depends_on)] or left
            ordered += ready
            waiting -= {resource.name for resource in ready}
            left = [resource for resource in left if resource.name in waiting]
        return ordered

    def dependents(self, resource: Resource) -> list[Resource]:
        """Return all resources that depend on one, directly or not, in the order in which they go offline."""
        found = [resource]
        for other in self.in_order(self.resources.values()):
            if any(d.name in other.depends_on for d in found):
                found.append(other)
        return found[:0:-1]

    def providers(self, resource: Resource) -> list[Resource]:
        """Return all resources that one depends on, directly or not, in the order in which they come online."""
        found = [resource]
        for other in reversed(self.in_order(self.resources.values())):
            if any(other.name in f.depends_on for f in found):
                found.append(other)
        return found[:0:-1]

    # -- nodes

    def pause(self, name: str) -> None:
        """Pause a node, so that nothing comes online there or moves there; raises Win32Error 5042, 5050 or 5070."""
        node = self._member(name)
        if node.paused:
            raise Win32Error(NODE_PAUSED, name)
        node.paused = True
        self.set_node(node, "paused")

    def resume(self, name: str) -> None:
        """Resume a paused node; raises Win32Error 5042, 5050 or 5058."""
        node = self._member(name)
        if not node.paused:
            raise Win32Error(NODE_NOT_PAUSED, name)
        node.paused = False
        self.set_node(node, "up")

    def set_node(self, node: Node, state: str) -> None:
        """Set the state of a node, and notify the observers."""
        if node.state != state:
            node.state = state
            self.world.changed()
            self.world.emit("node", cluster=self, node=node, state=state)

    def node_lost(self, node: Node) -> None:
        """Handle the loss of a node that did not leave the cluster in order."""
        self.members.lost(node)

    # -- groups

    def move_group(self, name: str, node: str | None = None, cause: str = "command") -> None:
        """Start to move a group to a node, or to the best other one if none is given.

        Raises Win32Error 5013, 5042, 5050 (node down), 5070 (paused), 5071 (a resource may not run there), 5037 (no
        other node), 5023 (the group is pending).

        A group whose owner is down moves, too [I, MS-CMRP 3.1.4.1.53 and MoveClusterGroup]: they set conditions for the
        target alone, and once all resources are offline the cluster "MUST attempt to transfer ownership".
        """
        group = self.group(name)
        target = self.node(node) if node else None
        if target is not None and target.name == group.owner and target.member:
            return

        self._idle(group)
        if target is None:
            candidates = self.candidates(group, {group.owner})
            if not candidates:
                raise Win32Error(ALL_NODES_NOT_AVAILABLE, name)
            target = candidates[0]

        if not target.member or target.leaving:
            raise Win32Error(NODE_DOWN, target.name)
        if target.state == "paused":
            raise Win32Error(NODE_PAUSED, target.name)
        if any(target.name not in r.possible_owners for r in group.resources):
            raise Win32Error(CANT_HOST, target.name)

        self.world.emit("move_requested", cluster=self, group=group, node=target, cause=cause)
        self.work.begin(group, self.work.move(group, target, cause), whole=True)

    def online_group(self, name: str, cause: str = "command") -> None:
        """Start to bring a group online with all its resources.

        Raises Win32Error 5013, 5023, 5050, 5070, 5073, or 5015 if the group is stranded [V, KB 313882].
        """
        group = self.group(name)
        self._idle(group)
        self._owner_ready(group)
        if group.is_stranded:
            raise Win32Error(NOT_POSSIBLE_OWNER, name)
        group.persistent_state = 1
        for resource in group.resources:
            resource.persistent_state = 1
        self.work.begin(group, self.work.online(group, group.resources, cause, requested=True), whole=True)

    def offline_group(self, name: str) -> None:
        """Start to take a group offline; raises Win32Error 5013, 5023, 5050, or 5068 for the group with the quorum."""
        group = self.group(name)
        if group is self.quorum_group:
            raise Win32Error(INVALID_ON_QUORUM, name)
        self._idle(group)
        self._owner_member(group)
        group.persistent_state = 0
        for resource in group.resources:
            resource.persistent_state = 0
        self.work.begin(group, self.work.offline(group.resources, "command"), whole=True)

    def online_resource(self, name: str, cause: str = "command") -> None:
        """Start to bring a resource online after its dependencies.

        Raises Win32Error 5007, 5023, 5050, 5070, 5073, or 5071 if it may not run on its host [V, KB 313882].
        """
        resource = self.resource(name)
        group = self.groups[resource.group]
        self._not_moving(group)
        self._owner_ready(group)
        wanted = [*self.providers(resource), resource]
        if not all(self.may_start(each) for each in wanted if each.state != "online"):
            raise Win32Error(CANT_HOST, name)
        for each in wanted:
            each.persistent_state = 1
        group.persistent_state = 1
        self.work.begin(group, self.work.online(group, wanted, cause, requested=True))

    def offline_resource(self, name: str) -> None:
        """Start to take a resource offline after its dependents; raises Win32Error 5007, 5023, 5050, 5068.

        Of a failed resource only the persistent state changes, and the error is 5038 [V, MS-CMRP 3.1.4.1.19].
        """
        resource = self.resource(name)
        group = self.groups[resource.group]
        affected = [*self.dependents(resource), resource]
        if any(r.name == self.quorum_resource for r in affected):
            raise Win32Error(INVALID_ON_QUORUM, name)
        self._not_moving(group)
        self._owner_member(group)
        for each in affected:
            each.persistent_state = 0
        self.work.begin(group, self.work.offline(self.in_order(affected), "command"))
        if resource.state == "failed" and self.keeps_failures:
            raise Win32Error(RESOURCE_FAILED, name)

    def fail_resource(self, name: str) -> None:
        """Make an online resource fail, as `cluster res /fail` does; raises Win32Error 5007 or 5004 (not online)."""
        resource = self.resource(name)
        if resource.state != "online":
            raise Win32Error(5004, name)
        self.work.failed(resource)

    def set_preferred_owners(self, name: str, nodes: list[str]) -> None:
        """Set the preferred owners of a group; raises Win32Error 5013 or 5042."""
        group = self.group(name)
        group.preferred_owners = [self.node(node).name for node in nodes]
        self.world.changed()

    def add_possible_owner(self, name: str, node: str) -> None:
        """Add a node to a resource's possible owners; raises Win32Error 5007, 5042 or 5010 (it is one already)."""
        resource = self.resource(name)
        member = self.node(node)
        if member.name in resource.possible_owners:
            raise Win32Error(OBJECT_ALREADY_EXISTS, node)
        resource.possible_owners = [n for n in self.nodes if n in (*resource.possible_owners, member.name)]
        self.world.changed()

    def remove_possible_owner(self, name: str, node: str) -> None:
        """Remove a node from a resource's possible owners; raises Win32Error 5007, 5042, 4312 (not one) or 5071."""
        resource = self.resource(name)
        member = self.node(node)
        if member.name not in resource.possible_owners:
            raise Win32Error(OBJECT_NOT_FOUND, node)
        if self.groups[resource.group].owner == member.name:
            raise Win32Error(CANT_HOST, node)
        resource.possible_owners.remove(member.name)
        self.world.changed()

    def may_start(self, resource: Resource) -> bool:
        """Return whether a resource may come online on the node that hosts its group.

        All of a stranded group stays offline [V, KB 313882], or only what excludes its host [V, MS-CMRP 3.1.4.1.25].
        """
        group = self.groups[resource.group]
        if self.stranded_group == "partially_online":
            return group.owner in resource.possible_owners
        return not group.is_stranded

    def candidates(self, group: Group, without: set[str]) -> list[Node]:
        """Return the nodes that can take a group, the preferred ones first, then by number, the avoided last."""
        possible = [self.nodes[n] for n in group.possible_owners if n not in without and self.nodes[n].takes_groups]
        preferred = {name: place for place, name in enumerate(group.preferred_owners)}
        possible.sort(key=lambda node: (preferred.get(node.name, len(preferred)), node.id))
        return sorted(possible, key=lambda node: self.rules.avoids(group, node.name))

    # -- inside

    def _member(self, name: str) -> Node:
        node = self.node(name)
        if not node.member:
            raise Win32Error(NODE_DOWN, name)
        return node

    def _idle(self, group: Group) -> None:
        if group.busy:
            raise Win32Error(INVALID_STATE, group.name)

    def _not_moving(self, group: Group) -> None:
        if group.busy and group.whole:
            raise Win32Error(INVALID_STATE, group.name)

    def _owner_member(self, group: Group) -> None:
        if not self.nodes[group.owner].member:
            raise Win32Error(NODE_DOWN, group.owner)

    def _owner_ready(self, group: Group) -> None:
        self._owner_member(group)
        if self.nodes[group.owner].leaving:
            raise Win32Error(NODE_SHUTTING_DOWN, group.owner)
        if self.nodes[group.owner].state == "paused":
            raise Win32Error(NODE_PAUSED, group.owner)
