# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes that join and leave a cluster: start, stop and loss of the Cluster service."""

from collections.abc import Generator

from ..tables import table
from .clock import Course, Flow
lazy from .cluster import Cluster, Group, Node
lazy from .services import Service

#: Exit code of a Cluster service that could not start: it ended unexpectedly.
START_FAILED = 1067
_PATIENCE = 300.0


class Membership:
    """The membership of one cluster. Of the quorum only its group is modelled: any node can form the cluster."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._world = cluster.world

    def starting(self, node: Node) -> Generator[float | Flow, None, int]:
        """Start the Cluster service on a node, which joins the others or forms the cluster; return its exit code."""
        cluster = self._cluster
        node.leaving = False
        cluster.set_node(node, "joining")
        yield float(table("cluster")["timing"]["join"]) * self._world.jitter()
        if self._world.faults.take("start_cluster_service", host=node.host.name):
            cluster.set_node(node, "down")
            node.host.log_event("System", "ClusSvc", 1009, "error", "The Cluster service could not be started.")
            return START_FAILED
        cluster.set_node(node, "paused" if node.paused else "up")
        if not node.paused:
            if cluster.stranded_group == "returns":
                self._return_stranded_groups(node)
            self._adopt(node)
            self._fail_back(node)
        return 0

    def stopping(self, node: Node, cause: str) -> Course:
        """Stop the Cluster service: its groups move to other nodes, or go offline if none can take them."""
        cluster = self._cluster
        node.leaving = True
        reason = "service_stop" if cause == "command" else cause
        for group in [g for g in cluster.groups.values() if g.owner == node.name]:
            cluster.work.replace(group, cluster.work.fail_over(group, reason))
        patience = self._world.clock.time + _PATIENCE
        while any(self._still_here(group, node) for group in cluster.groups.values()):
            if self._world.clock.time > patience:
                break
            yield 0.5
        node.leaving = False
        cluster.set_node(node, "down")
        for group in cluster.groups.values():  # a node that can take the groups may have joined meanwhile
            if group.owner != node.name or group.busy:
                continue
            if takers := cluster.candidates(group, {node.name}):
                cluster.work.replace(group, cluster.work.take_over(group, takers[0]))
            elif cluster.running:
                cluster.work.replace(group, cluster.work.strand(group, reason))

    def lost(self, node: Node) -> None:
        """Handle the crash of a node: its resources end at once, and its groups fail over when the loss is detected."""
        cluster = self._cluster
        if node.state == "down":
            return
        node.leaving = False
        cluster.set_node(node, "down")
        detect = float(table("cluster")["timing"]["detect"])
        for group in cluster.groups.values():
            if group.owner != node.name:
                continue
            group.queue.clear()
            if group.flow:
                group.flow.cancel()
            for resource in reversed(group.resources):
                if resource.state != "offline":
                    cluster.work.set_state(resource, "offline", "failure")
            if cluster.running:
                cluster.work.replace(group, cluster.work.fail_over(group, "failure", detect))

    def service_gone(self, node: Node, service: Service, cause: str) -> None:
        """Handle a service that has stopped by itself or was stopped by an operator.

        If the cluster manages the service, the resource monitor's IsAlive finds its resource failed [V, mskb 810860].
        If the process of the Cluster service was ended, the node is lost, and the service control manager restarts the
        service [R].
        """
        if service.cluster_managed:
            for resource in list(self._cluster.resources.values()):
                group = self._cluster.groups[resource.group]
                if group.owner == node.name and resource.service == service.name:
                    self._cluster.work.failed(resource)
        elif service.name == "ClusSvc" and cause == "killed":
            self.lost(node)
            self._world.clock.after(float(table("cluster")["timing"]["service_restart"]), lambda: self._restart(node))

    # -- inside

    def _restart(self, node: Node) -> None:
        if node.host.up and node.host.services["ClusSvc"].state == "stopped":
            node.host.start_service("ClusSvc", cause="boot")

    def _still_here(self, group: Group, node: Node) -> bool:
        if group.owner != node.name:
            return False
        return group.busy or any(resource.state != "offline" for resource in group.resources)

    def _fail_back(self, node: Node) -> None:
        """Move groups with failback (AutoFailbackType 1) to the node that joins, if they prefer it.

        [V, "AutoFailbackType" in Microsoft's documentation]; that only the first of several preferred nodes counts:
        [R].
        """
        cluster = self._cluster
        for group in cluster.groups.values():
            home = group.preferred_owners[:1] == [node.name] and node.name in group.possible_owners
            if group.properties["AutoFailbackType"] and home and group.owner != node.name and not group.busy:
                cluster.work.begin(group, cluster.work.move(group, node, "start"), whole=True)

    def _adopt(self, node: Node) -> None:
        """Take over groups whose owner is down, and the node's own groups without work under way."""
        cluster = self._cluster
        for group in cluster.groups.values():
            ownerless = not cluster.nodes[group.owner].member or group.owner == node.name
            if not ownerless or group.busy:
                continue
            if node.name in group.possible_owners:
                cluster.work.replace(group, cluster.work.take_over(group, node))
            else:
                cluster.work.replace(group, cluster.work.strand(group, "start"))

    def _return_stranded_groups(self, node: Node) -> None:
        """Move stranded groups to a possible owner that joins. No source says that a cluster does, or rules it out."""
        cluster = self._cluster
        for group in cluster.groups.values():
            if group.is_stranded and node.name in group.possible_owners:
                cluster.work.begin(group, cluster.work.move(group, node, "start"), whole=True)
