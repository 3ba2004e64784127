# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The virtual servers of a cluster that receive mail on a node."""

from ...formats.states import ServiceState
from ...hosts.computer import computer_name
from ...hosts.session import Session
from ..cluster.configuration import NETWORK_NAME
from ..cluster.model import ClusterState
from ..cluster.state_reader import read_cluster

_IP_ADDRESS = "IP Address"


def virtual_servers_on_node(session: Session, service: ServiceState) -> list[tuple[str, str, str]]:
    """Return name, address and network name of the virtual servers that are in service on this node.

    ``service``: the state of the node's Cluster service.
    """
    state = read_cluster(session) if service == "running" else ClusterState(service=service)
    this_node = computer_name(session)
    return [
        (f"{state.name}/{name}", _address_of(state, name), group.network_name or "")
        for name, group in state.groups.items()
        if group.virtual_server and state.is_in_service(name) and group.owner.casefold() == this_node.casefold()
    ]


def _address_of(state: ClusterState, group: str) -> str:
    """Return the address of a virtual server, which is that of its network name (documented: property Address)."""
    resources = state.configuration.resources if state.configuration else {}
    members = {name: resource for name, resource in resources.items() if resource.group == group}
    candidates = next(
        (resource.depends_on for resource in members.values() if resource.type == NETWORK_NAME), list(members)
    )
    addresses = [
        members[name].private.get("address", "")
        for name in candidates
        if name in members and members[name].type == _IP_ADDRESS
    ]
    return next(filter(None, addresses), "")
