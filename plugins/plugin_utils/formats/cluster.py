# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster of Exchange 2003 or earlier, as ``cluster_info`` returns it. ``up_to_2003/cluster/model.py`` makes it."""

from typing import NotRequired, TypedDict

from .states import ClusterServiceState, GroupState, NodeState, ResourceState

STAY_ONLINE_TYPES = ("IP Address", "Network Name", "Physical Disk")
"""Types of resources that stay online while a virtual server is upgraded [V, KB 328839]."""


class NodeFacts(TypedDict):
    """A node."""

    id: NotRequired[int]
    state: NodeState


class Hold(TypedDict):
    """The System Attendant resource of a virtual server. During an update, its owners keep it on updated nodes."""

    resource: str
    possible_owners: list[str]


class GroupFacts(TypedDict):
    """A cluster group."""

    owner: str
    state: GroupState
    preferred_owners: list[str]
    possible_owners: list[str]
    """The nodes that may own all of its resources."""
    virtual_server: NotRequired[bool]
    quorum: NotRequired[bool]
    """Whether it has the quorum resource."""
    network_name: str | None
    hold: Hold | None
    failback: NotRequired[bool]
    """Whether it moves back to a preferred owner by itself when that node joins the cluster again."""
    abandoned: NotRequired[list[str]]
    """Only from ``host_info``: failed resources that an administrator has taken offline, and that stay so."""


class ResourceFacts(TypedDict):
    """A resource."""

    group: str
    owner: NotRequired[str]
    state: ResourceState
    type: NotRequired[str]
    possible_owners: list[str]
    depends_on: list[str]


class ClusterFacts(TypedDict):
    """A cluster as one of its nodes sees it. It is empty if the Cluster service does not run there."""

    service: NotRequired[ClusterServiceState]
    """The state of the Cluster service on that node."""
    name: str | None
    quorum_resource: str | None
    witness_share: NotRequired[str]
    """Only if the quorum resource has the private property MNSFileShare: its value."""
    language_known: NotRequired[bool]
    """Whether all words for states are known in the language of cluster.exe."""
    nodes: dict[str, NodeFacts]
    groups: dict[str, GroupFacts]
    resources: dict[str, ResourceFacts]


class GroupStatus(TypedDict):
    """The node and the state of a virtual server after a failure. One that is online has no further keys."""

    owner: str | None
    state: str
    has_mail: NotRequired[bool]
    """True if only resources are down that mail does not need."""
    failed: NotRequired[list[str]]
    dispensable: NotRequired[list[str]]
    """With ``failed``: its failed resources, and those of them without which a run can go on."""


class ServerEvent(TypedDict):
    """A change of a virtual server."""

    virtual_server: str
    event: str
    """offline, online or moved."""
    at: float
    """Epoch seconds by the session's clock."""
    found_without_mail: NotRequired[float]
    """In the first event of an operation: when it read the virtual server, if that had no mail."""
