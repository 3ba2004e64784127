# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The work on cluster groups: online, offline, move, failure. Each course is driven by the clock's events.

`cause` gives the reason: command, service_stop (the owner's Cluster service is being stopped by a command), shutdown,
failure (a node or a resource failed, or a move failed and the group returns), start (the cluster is formed or a node
joins).
"""

from collections.abc import Generator

from ..tables import table
from .clock import Course, Flow
lazy from ..faults import Fault
lazy from .cluster import Cluster, Group, Node, Resource

ONLINE_FAILED = 5018
RESOURCE_FAILED = 5038
ATTEMPTS = 2
ATTENDANT = "MSExchangeSA"

Trial = Generator["float | Flow", None, bool]


class GroupWork:
    """The work on the groups of one cluster."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._world = cluster.world

    # -- starting and queueing

    def begin(self, group: Group, course: Course, whole: bool = False) -> None:
        """Start a course on a group, or queue it if another one is running. `whole`: the group is pending meanwhile."""
        if group.busy:
            group.queue.append(course)
            return
        group.whole = whole
        group.last_error = 0
        group.flow = self._world.clock.flow(self._one_by_one(group, course))
        self._world.changed()

    def replace(self, group: Group, course: Course) -> Flow:
        """Cancel all work on a group because its owner is lost, and start another course."""
        group.queue.clear()
        if group.flow:
            group.flow.cancel()
        group.whole = True
        group.flow = self._world.clock.flow(self._one_by_one(group, course))
        self._world.changed()
        return group.flow

    def break_off(self, group: Group) -> None:
        """Interrupt a change of a group: pending resources return to their previous state."""
        group.queue.clear()
        if group.flow:
            group.flow.cancel()
        group.whole = False
        for resource in group.resources:
            if resource.state in ("online_pending", "offline_pending"):
                self.set_state(resource, "offline" if resource.state == "online_pending" else "online", "command")

    def _one_by_one(self, group: Group, course: Course) -> Course:
        yield from course
        while group.queue:
            yield from group.queue.pop(0)
        # the flow counts as done only after this step, so notify again: a program that reads the state then sees the
        # result
        self._world.clock.after(0.0, self._world.changed)

    # -- courses

    def online(self, group: Group, resources: list[Resource], cause: str, requested: bool = False) -> Course:
        """Bring resources of a group online on its owner, up to the first that fails."""
        exchange = any(resource.is_exchange for resource in resources)
        fault = None
        if requested and group.virtual_server and exchange:
            server = group.virtual_server.network_name
            fault = self._world.faults.take("online", cluster=self._cluster.name, target=group.name, also=server)
        yield from self._bring_online(group, resources, cause, fault)

    def offline(self, resources: list[Resource], cause: str) -> Course:
        """Take resources offline, in the reverse order of their dependencies."""
        for resource in reversed(self._cluster.in_order(resources)):
            if resource.state == "failed" and self._cluster.keeps_failures:  # [V, MS-CMRP 3.1.4.1.19]
                continue
            if resource.state in ("online", "online_pending"):
                self.set_state(resource, "offline_pending", cause)
                limit = resource.properties["PendingTimeout"] / 1000
                if (resource.stop_seconds or 0) > limit:  # the cluster ends it [V, TechNet bb124063]
                    yield limit
                    self.set_state(resource, "failed", cause)
                    self._log(self._cluster.groups[resource.group], resource)
                    continue
                yield resource.stop_seconds or self._seconds(resource, "offline")
            if resource.state != "offline":
                self.set_state(resource, "offline", cause)

    def move(self, group: Group, target: Node, cause: str) -> Course:
        """Move a group. If it fails on the target, it returns to the source or is moved to another node."""
        cluster = self._cluster
        source = cluster.nodes[group.owner]
        server = group.virtual_server.network_name if group.virtual_server else ""
        fault = None
        if cause == "command":
            fault = self._world.faults.take("move", cluster=cluster.name, target=group.name, also=server)

        wanted = [resource for resource in group.resources if resource.persistent_state]
        yield from self.offline(group.resources, cause)
        yield float(table("cluster")["timing"]["between"])
        tried = {source.name} if cause != "command" else set()
        node: Node | None = target

        while node is not None:
            if not node.takes_groups:
                node = self._next(group, tried)
                continue
            tried.add(node.name)
            self._own(group, node, cause)
            if (yield from self._bring_online(group, wanted, cause, fault)):
                return

            self._world.emit("move_failed", cluster=cluster, group=group, cause=cause)
            fault = None
            cause = "failure"
            if source.name not in tried and source.takes_groups and source.name in group.possible_owners:
                following: Node | None = source
            else:
                following = self._next(group, tried)

            if following is None:
                return
            yield from self.offline(group.resources, cause)
            yield float(table("cluster")["timing"]["between"])
            node = following

        if source.member and not source.leaving:  # no other node took the group
            yield from self._bring_online(group, wanted, "failure", None)

    def fail_over(self, group: Group, cause: str, detect: float = 0.0) -> Course:
        """Bring a group online on the best other node that can take it, because its owner is lost or is leaving."""
        lost = group.owner
        wanted = [resource for resource in group.resources if resource.persistent_state]
        if detect:
            yield detect
        else:
            yield from self.offline(group.resources, cause)
            yield float(table("cluster")["timing"]["between"])

        tried = {lost}
        node = self._next(group, tried)
        while node is not None:
            tried.add(node.name)
            self._own(group, node, cause)
            if (yield from self._bring_online(group, wanted, cause, None)):
                return
            cause = "failure"
            following = self._next(group, tried)
            if following is None:
                return
            yield from self.offline(group.resources, cause)
            yield float(table("cluster")["timing"]["between"])
            node = following
        yield from self.strand(group, cause)

    def strand(self, group: Group, cause: str) -> Course:
        """Let another node host a group while none of its possible owners is up [V, MS-CMRP 3.1.4.1.24 and 25].

        It stays there until somebody moves it [V, KB 313882].
        """
        nodes = self._cluster.nodes
        active = [name for name, node in nodes.items() if node.member and not node.leaving]
        if set(active) & set(group.possible_owners):
            return
        if group.owner not in active:
            host = next((node for node in nodes.values() if node.takes_groups), None)
            if host is None:
                return
            self._own(group, host, cause)
        wanted = [each for each in group.resources if each.persistent_state and self._cluster.may_start(each)]
        yield from self._bring_online(group, wanted, cause, None)

    def take_over(self, group: Group, node: Node, wait: float = 0.0) -> Course:
        """Let a node that joins take a group that has no running owner."""
        yield wait
        if not node.takes_groups:
            yield from self.strand(group, "start")
            return
        self._own(group, node, "start")
        wanted = [resource for resource in group.resources if resource.persistent_state]
        yield from self._bring_online(group, wanted, "start", None)

    # -- failure of a resource that was online

    def failed(self, resource: Resource) -> None:
        """Handle the failure of an online resource: restart it once on its node, then fail the group over once."""
        group = self._cluster.groups[resource.group]
        if group.busy or resource.state != "online":
            return
        resource.last_error = RESOURCE_FAILED
        self._log(group, resource)
        self.begin(group, self._recover(group, resource), whole=True)

    def _recover(self, group: Group, resource: Resource) -> Course:
        wanted = [r for r in group.resources if r.persistent_state]
        affected = self._cluster.dependents(resource)
        self.set_state(resource, "failed", "failure")
        yield from self.offline([r for r in affected if r.group == group.name], "failure")
        yield float(table("cluster")["timing"]["between"])
        if (yield from self._bring_online(group, wanted, "failure", None)):
            return
        node = self._next(group, {group.owner})
        if node is not None:
            yield from self.fail_over(group, "failure")

    # -- one resource

    def set_state(self, resource: Resource, state: str, cause: str) -> None:
        """Set the state of a resource, update the services on the nodes, and notify the observers."""
        if resource.state == state:
            return
        before = resource.state
        resource.state = state
        group = self._cluster.groups[resource.group]
        if resource.service:
            self.follow(group.owner, resource.service, cause)
        self._world.changed()
        self._world.emit(
            "resource", cluster=self._cluster, group=group, resource=resource, state=state, before=before, cause=cause
        )

    def follow(self, node: str, service: str, cause: str) -> None:
        """Run a service that the cluster manages only on nodes where a resource of that kind is online."""
        member = self._cluster.nodes[node].member
        host = self._cluster.nodes[node].host
        known = host.services.get(service)
        if known is None or not known.cluster_managed:
            return
        runs = any(
            r.service == service and self._cluster.groups[r.group].owner == node
            for r in self._cluster.resources.values()
            if r.state == "online"
        )
        host.service_manager.set_at_once(service, "running" if runs and member else "stopped", "cluster")

    def _bring_online(self, group: Group, resources: list[Resource], cause: str, fault: Fault | None) -> Trial:
        """Bring resources online in order, each with two attempts; return False at the first that fails."""
        wanted = self._cluster.in_order(resources)
        doomed = next((r for r in wanted if r.service == ATTENDANT), wanted[-1] if wanted else None)
        for resource in wanted:
            if resource.state == "online":
                continue
            if any(self._cluster.resources[name].state != "online" for name in resource.depends_on):
                continue
            for attempt in range(ATTEMPTS):
                if attempt:
                    yield float(table("cluster")["timing"]["between"])
                if (yield from self._one_online(group, resource, cause, fault is not None and resource is doomed)):
                    break
            else:
                group.last_error = resource.last_error
                return False
        return True

    def _one_online(self, group: Group, resource: Resource, cause: str, doomed: bool) -> Trial:
        self.set_state(resource, "online_pending", cause)
        node = self._cluster.nodes[group.owner]
        yield self._seconds(resource, "online") + self._cluster.rules.seconds(group, resource, node.host)
        node = self._cluster.nodes[group.owner]
        doomed = doomed or node.name in resource.fails_on
        if node.state == "paused" or doomed or not self._cluster.rules.comes_online(group, resource, node.host):
            resource.last_error = ONLINE_FAILED
            self.set_state(resource, "failed", cause)
            self._log(group, resource)
            return False
        resource.last_error = 0
        self.set_state(resource, "online", cause)
        return True

    def _own(self, group: Group, node: Node, cause: str) -> None:
        # On its new node, each resource goes to its persistent state [V, MS-CMRP 3.1.4.1.53].
        for resource in group.resources:
            if resource.state == "failed" and self._cluster.keeps_failures:
                self.set_state(resource, "offline", cause)

        before = group.owner
        group.owner = node.name
        for service in sorted({resource.service for resource in group.resources} - {""}):
            self.follow(before, service, cause)
        self._world.changed()
        self._world.emit("owner", cluster=self._cluster, group=group, node=node, before=before, cause=cause)

    def _next(self, group: Group, tried: set[str]) -> Node | None:
        candidates = self._cluster.candidates(group, tried)
        return candidates[0] if candidates else None

    def _seconds(self, resource: Resource, what: str) -> float:
        kind = table("cluster")["types"].get(resource.type, {})
        seconds = kind.get(what, 2)
        if not kind.get("service") and resource.service:  # a Generic Service takes as long as its service
            node = self._cluster.nodes[self._cluster.groups[resource.group].owner]
            known = node.host.services.get(resource.service)
            if known is not None:
                seconds = known.start_seconds if what == "online" else known.stop_seconds
        return float(seconds) * self._world.jitter()

    def _log(self, group: Group, resource: Resource) -> None:
        host = self._cluster.nodes[group.owner].host
        text = f"Cluster resource '{resource.name}' in resource group '{group.name}' failed."
        host.log_event("System", "ClusSvc", 1069, "error", text, [resource.name, group.name])
