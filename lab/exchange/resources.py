# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules by which Exchange's resources come online on a node."""

from ..windows.cluster import Group, Resource, Rules
from ..windows.host import Host
from .exchange55 import comes_online as comes_online_55
from .exchange2000 import store_comes_online, upgrade_seconds, upgrades_itself
from .servers import INFORMATION_STORE, SYSTEM_ATTENDANT, VERSION_MISMATCH, fits


class ExchangeRules(Rules):
    """The rules of Exchange: a virtual server comes online if its version fits, or if it can upgrade itself."""

    def __init__(self, shares_nodes: bool = False) -> None:
        self.shares_nodes = shares_nodes

    def comes_online(self, group: Group, resource: Resource, host: Host) -> bool:
        """Return whether a resource can come online on a host.

        A System Attendant of another version cannot (event 1025).
        """
        if resource.service and host.world.faults.take("start", host=host.name, target=resource.service, do="fail"):
            return False
        server = group.virtual_server
        if server is not None and server.product == "5.5":
            return comes_online_55(group, resource, host)
        if resource.type == INFORMATION_STORE:
            return store_comes_online(group, host)
        if server is None or resource.type != SYSTEM_ATTENDANT:
            return True
        if not fits(server, host):
            text = (
                f"{resource.name}: Failed to bring the resource online. The version of Exchange on this machine does "
                f"not match the version of Exchange server {server.network_name}. Error {VERSION_MISMATCH:08x}"
            )
            strings = [resource.name, server.network_name, f"{VERSION_MISMATCH:08x}"]
            host.log_event("Application", "MSExchangeCluster", 1025, "error", text, strings)
            return False

        if self.avoids(group, group.owner):
            return False
        if host.reinstall_needed:
            text = f"{resource.name}: Failed to bring the resource online. Exchange is not set up for this cluster."
            host.log_event(
                "Application", "MSExchangeCluster", 1025, "error", text, [resource.name, server.network_name]
            )
            return False
        return server.service_pack == host.service_pack or upgrades_itself(group, resource, host)

    def seconds(self, group: Group, resource: Resource, host: Host) -> float:
        """Return how many seconds longer the resource takes because of an upgrade."""
        return upgrade_seconds(group, resource, host)

    def avoids(self, group: Group, node: str) -> bool:
        """Return whether another virtual server leaves no room on a node.

        From three nodes up, Exchange 2003 starts no second one on a node [V, TechNet aa998107]. A failover prefers a
        free node [V, TechNet bb124140: AntiAffinityClassNames]. That the System Attendant is what fails is [U].
        """
        server = group.virtual_server
        if self.shares_nodes or server is None or server.product != "2003" or len(group.cluster.nodes) < 3:
            return False
        neighbours = [other for other in group.cluster.groups.values() if other is not group and other.owner == node]
        return any(r.type == SYSTEM_ATTENDANT and r.state == "online" for other in neighbours for r in other.resources)
