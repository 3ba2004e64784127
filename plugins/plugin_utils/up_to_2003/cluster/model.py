# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The state of a cluster at one moment, as plain data."""

from collections.abc import Collection
from dataclasses import asdict, dataclass, field, replace
from typing import NotRequired, TypedDict

from ...formats.cluster import ClusterFacts, GroupFacts, Hold, NodeFacts, ResourceFacts, ServerEvent
from ...formats.cluster_resources import MailState, mail_state, resources_of, shows_stranded
from ...formats.incoming import read_as
from ...formats.states import ClusterServiceState, GroupState, NodeState, ResourceState
from ...wording.servers import same_server
from .configuration import INFORMATION_STORE, Configuration
from .state_words import StateWords

PENDING_RESOURCE_STATES = frozenset({"online_pending", "offline_pending", "pending", "initializing"})
"""Transient states of a resource: it is about to change to another one."""


class ObservedState(TypedDict, total=False):
    """The part of a cluster that an operation changes, in the format of a step."""

    owner: str
    state: str
    resources: dict[str, str]
    """Of a group: resource -> its state."""
    possible_owners: list[str]
    service: ClusterServiceState
    node: str
    """With ``service``: the states of the Cluster service and of its node."""


class Change(TypedDict):
    """The result of an operation."""

    changed: bool
    before: ObservedState
    after: ObservedState
    taken: NotRequired[list[str]]
    left: NotRequired[list[str]]
    """Only from ``take_offline``: the resources that it has taken offline, and those that were offline before."""
    events: list[ServerEvent]


@dataclass(frozen=True)
class Node:
    """A node: its number in the cluster and its state (up, down, paused, joining, unknown)."""

    id: int
    state: NodeState


@dataclass(frozen=True)
class Group:
    """A cluster group: its current owner, its state and its configuration."""

    owner: str
    state: GroupState
    preferred_owners: list[str]
    possible_owners: list[str]
    virtual_server: bool
    quorum: bool
    network_name: str | None
    hold: Hold | None = None
    """Of a virtual server: the resource whose possible owners keep it off unsuitable nodes, and these owners."""
    failback: bool = False
    """True if the group moves back to a preferred owner by itself when that node joins the cluster again."""


@dataclass(frozen=True)
class Resource:
    """A resource: its group, owner, state and type, the nodes that may own it, and the resources it depends on."""

    group: str
    owner: str
    state: ResourceState
    type: str
    possible_owners: list[str]
    depends_on: list[str]


@dataclass(frozen=True)
class ClusterState:
    """A cluster as seen by one of its nodes. If the Cluster service does not run, only ``service`` is set."""

    service: ClusterServiceState
    """State of the node's Cluster service, or ``absent``."""
    name: str | None = None
    quorum_resource: str | None = None
    nodes: dict[str, Node] = field(default_factory=dict)
    groups: dict[str, Group] = field(default_factory=dict)
    resources: dict[str, Resource] = field(default_factory=dict)
    words: StateWords = field(default_factory=StateWords, compare=False, repr=False)
    """Translates the words that cluster.exe prints in the language of this cluster into states."""
    configuration: Configuration | None = field(default=None, compare=False, repr=False)
    original: ClusterState | None = field(default=None, compare=False, repr=False)
    """The state from which ``normalized`` has made this one."""

    @property
    def as_shown(self) -> ClusterState:
        """The state in the cluster's own words."""
        return self.original or self

    def normalized(self, taken_offline: Collection[str]) -> ClusterState:
        """Return the state in which "failed" means only that something should be online, and has failed.

        A failed resource stays so after it was ``taken_offline`` [V, MS-CMRP 3.1.4.1.19]: it counts as offline. A group
        shows Failed even while resources are pending [V, MS-CMRP 3.1.4.1.46]: it counts as pending.
        """
        shown = self.as_shown
        resources = dict(shown.resources)
        changed_groups = set()
        for name, resource in shown.resources.items():
            if resource.state == "failed" and name in taken_offline:
                resources[name] = replace(resource, state="offline")
                changed_groups.add(resource.group)

        groups = dict(shown.groups)
        for name, group in shown.groups.items():
            if group.state != "failed":
                continue
            states = {resources[member].state for member in shown.resources_of(name)}
            if states & PENDING_RESOURCE_STATES:
                groups[name] = replace(group, state="pending")
            elif name in changed_groups and states <= {"online", "offline"}:
                groups[name] = replace(group, state="partially_online" if "online" in states else "offline")
        return replace(shown, groups=groups, resources=resources, original=shown)

    def with_persistent_state(self, wanted: int) -> set[str]:
        """Return the resources that are known to have this persistent state: 0 is offline, and 1 is online."""
        configured = self.configuration.resources if self.configuration else {}
        return {name for name, resource in configured.items() if resource.persistent_state == wanted}

    def to_dict(self) -> ClusterFacts:
        """Return the state as plain JSON types, without the words learnt from the cluster and its configuration."""
        facts: ClusterFacts = {
            "service": self.service,
            "name": self.name,
            "quorum_resource": self.quorum_resource,
            "language_known": self.words.language_known,
            "nodes": {name: read_as(NodeFacts, asdict(node), name) for name, node in self.nodes.items()},
            "groups": {name: read_as(GroupFacts, asdict(group), name) for name, group in self.groups.items()},
            "resources": {
                name: read_as(ResourceFacts, asdict(resource), name) for name, resource in self.resources.items()
            },
        }
        quorum = self.configuration.resources.get(self.quorum_resource or "") if self.configuration else None
        if quorum and (share := quorum.private.get("mnsfileshare")):
            facts["witness_share"] = share
        return facts

    @property
    def transient_states(self) -> list[str]:
        """Nodes, groups and resources in a transient state, each with this state."""
        transient = [f"node {name} is {node.state}" for name, node in self.nodes.items() if node.state == "joining"]
        transient += [
            f"group {name} is {group.state}" for name, group in self.groups.items() if group.state == "pending"
        ]
        transient += [
            f"resource {name} is {resource.state}"
            for name, resource in self.resources.items()
            if resource.state in PENDING_RESOURCE_STATES
        ]
        return transient

    @property
    def coming_online(self) -> list[str]:
        """The virtual servers that are coming online, or an empty list if anything else is in a transient state.

        If some resource of a group is coming online, an unknown state word in the same group probably means the same.
        Without such a resource the word could also mean "failed", which no waiting cures.
        """
        if any(node.state == "joining" for node in self.nodes.values()):
            return []
        unsettled_states = PENDING_RESOURCE_STATES | {"unknown"}
        resources = self.resources.values()
        unsettled_groups = {resource.group for resource in resources if resource.state in unsettled_states}
        unsettled_groups |= {name for name, group in self.groups.items() if group.state in unsettled_states}
        starting_groups = {resource.group for resource in resources if resource.state in ("online_pending", "pending")}
        if all(name in starting_groups and self.groups[name].virtual_server for name in unsettled_groups):
            return sorted(unsettled_groups)
        return []

    @property
    def unknown(self) -> list[str]:
        """Nodes, groups and resources whose state is unknown."""
        states: list[tuple[str, str]] = [(name, node.state) for name, node in self.nodes.items()]
        states += [(name, group.state) for name, group in self.groups.items()]
        states += [(name, resource.state) for name, resource in self.resources.items()]
        return [name for name, state in states if state == "unknown"]

    def find_group(self, name: str) -> str | None:
        """Return the name of a group in the cluster's spelling, or None. On Windows, names may differ in case only."""
        return next((group for group in self.groups if group.lower() == name.lower()), None)

    def find_node(self, name: str) -> str | None:
        """Return the name of a node in the cluster's spelling, or None. ``name`` may be a full one."""
        return next((node for node in self.nodes if same_server(node, name)), None)

    def find_resource(self, name: str) -> str | None:
        """Return the name of a resource in the cluster's spelling, or None."""
        return next((resource for resource in self.resources if resource.lower() == name.lower()), None)

    def is_in_service(self, group: str) -> bool:
        """Return whether a virtual server is in service: it is online, or at least its store is."""
        return self.groups[group].state == "online" or "online" in self.store_states(group)

    def is_stranded(self, group: str) -> bool:
        """Return whether a group is out of service on a node that is none of its possible owners."""
        return shows_stranded(self.to_dict(), group, self._stores_of(group))

    def mail_state(self, group: str, left_offline: Collection[str] | None = None) -> MailState:
        """Return whether a virtual server has mail. ``left_offline``: its unused resources, if they are known."""
        resources = resources_of(self.to_dict(), group)
        return mail_state(self.groups[group].state, resources, left_offline, self._stores_of(group))

    def store_states(self, group: str) -> set[ResourceState]:
        """Return the states of a group's stores."""
        return {self.resources[name].state for name in self._stores_of(group)}

    def _stores_of(self, group: str) -> list[str]:
        """Return a group's stores. That of Exchange 5.5 is a Generic Service."""
        configured = self.configuration.resources if self.configuration else {}
        services = {name: entry.private.get("servicename", "").lower() for name, entry in configured.items()}
        return [
            name
            for name, resource in self.resources_of(group).items()
            if resource.type == INFORMATION_STORE or services.get(name) == "msexchangeis"
        ]

    def resources_of(self, group: str) -> dict[str, Resource]:
        """Return the resources of a group."""
        return {name: resource for name, resource in self.resources.items() if resource.group == group}
