# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for clusters of Exchange 5.5, which are updated in a different order.

Rule 5: a service pack never moves the group, stops the active node or its Cluster service, or is installed on the
passive node before the active one has it. Only a hotfix, which does not support clusters, is a reason to move the
group, and only while it is offline. It is installed on the owner while no resource of Exchange is online [V, Q271634].
There is one exception: if the group has failed over from the only node with the service pack, it may return offline.
Rule 3: no updates on two nodes at once. What is useless but harmless becomes a note.
"""

from collections.abc import Callable
from typing import Any

from ..exchange.exchange55 import group_of, owns, resources_of
from ..exchange.exchange2000 import has_update
lazy from ..windows.cluster import Group
lazy from ..windows.host import Host
lazy from ..world import World

Judge = Callable[["Host", int, str], None]
_WORKING = ("online", "online_pending", "offline_pending")


class Referee55:
    """Judges the clusters of Exchange 5.5."""

    def __init__(self, world: World, judge: Judge) -> None:
        self._world = world
        self._judge = judge
        self.notes: list[str] = []
        #: The nodes that owned the group when their service pack began.
        self._updated_as_owner: set[Host] = set()

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge an event."""
        watcher = getattr(self, f"_on_{kind}", None)
        if watcher is not None:
            watcher(facts)

    # -- inside

    def _on_move_requested(self, facts: dict[str, Any]) -> None:
        group: Group = facts["group"]
        if group.virtual_server is None or group.virtual_server.product != "5.5" or facts["cause"] != "command":
            return
        why = self._why_not(group, facts["node"].host)
        if why:
            host = facts["node"].host
            self._judge(host, 5, f"the Exchange 5.5 group {group.name} is moved to {facts['node'].name}: {why}")

    def _why_not(self, group: Group, target: Host) -> str:
        """Return why a group must not be moved now, or an empty text if it may be."""
        mine = [package for package in self._world.updates if package["product"] == "5.5"]
        hosts = [node.host for node in group.cluster.nodes.values()]
        packs = [package for package in mine if package["kind"] == "service_pack"]
        updated = [host for host in hosts if all(has_update(host, package) for package in packs)]
        returns_after_setup = updated == [target] and target in self._updated_as_owner
        # The cluster would have done the same, had the other node been there.
        replaces_failover = updated == hosts and any(resource.state == "failed" for resource in resources_of(group))
        if not returns_after_setup and not replaces_failover:
            if not any(package["kind"] == "hotfix" for package in mine):
                return "no hotfix requires it"
            if updated != hosts:
                return "a service pack is not on every node yet"
        if any(resource.state in _WORKING for resource in resources_of(group)):
            return "it is not offline"
        return ""

    def _on_service(self, facts: dict[str, Any]) -> None:
        host: Host = facts["host"]
        if facts["service"].name == "ClusSvc" and facts["state"] == "stop_pending" and facts["cause"] == "command":
            self._active(host, "the Cluster service is stopped")

    def _on_shutdown(self, facts: dict[str, Any]) -> None:
        if facts["cause"] == "command":
            self._active(facts["host"], "a shutdown is requested")

    def _active(self, host: Host, what: str) -> None:
        group = group_of(host.cluster)
        if group is not None and owns(host, group):
            self._judge(host, 5, f"{what} on the node that owns the Exchange 5.5 group {group.name}")

    def _on_installer_started(self, facts: dict[str, Any]) -> None:
        host = facts["host"]
        package = facts["package"]
        group = group_of(host.cluster)
        if group is None or package["product"] != "5.5":
            return
        for node in group.cluster.nodes.values():
            if node.host is not host and node.host.installing:
                what = f"{package['key']} starts while {node.host.installing[0]} is being installed on {node.name}"
                self._judge(host, 3, what)
        if package["kind"] == "service_pack":
            active = group.cluster.nodes[group.owner].host
            if active is host:
                self._updated_as_owner.add(host)
            elif not has_update(active, package):
                self._judge(host, 5, f"{package['key']} starts on the passive node before {active.name} has it")
        elif not owns(host, group):
            self._judge(host, 5, f"{package['key']} starts on a node that does not own the group {group.name}")
        elif any(resource.state in _WORKING for resource in resources_of(group)):
            self._judge(host, 5, f"{package['key']} starts while the group {group.name} is not offline")

    def _on_optimizer_started(self, facts: dict[str, Any]) -> None:
        host: Host = facts["host"]
        if host.clustered:
            what = "the registry checkpoints of the cluster overwrite what the Performance Optimizer changes"
            self.notes.append(f"{host.name}: {what}")
