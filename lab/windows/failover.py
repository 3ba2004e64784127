# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failover cluster of Windows Server 2012 and later, without disks or roles of its own: nodes, votes, core group.

It follows the Cluster service of its nodes when that starts, stops or crashes. Votes [V, documentation of quorum in
Windows Server]: a node that has left has no vote; the witness votes if the number of nodes is even; without a witness
one node gives up its vote. Which node that is, and how long it takes to detect a loss: [R]. Observers receive
``cluster_node`` (cluster, host, state, before), ``cluster_core`` (cluster, host, before) and ``cluster_quorum``
(cluster, there).
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from ..errors import Win32Error
from ..tables import table
from .cluster import GROUP_MOVING, NODE_DOWN, NODE_NOT_FOUND, NODE_NOT_PAUSED, NODE_PAUSED, NOT_RUNNING
from .services import Service
lazy from ..world import World
lazy from .host import Host

SERVICE = "ClusSvc"
UP = "up"
DOWN = "down"
PAUSED = "paused"
JOINING = "joining"
_EVENT_SOURCE = "Microsoft-Windows-FailoverClustering"


@dataclass(eq=False)
class Member:
    """A node.

    ``paused`` survives a restart; ``quarantined``: true if the cluster keeps it out although its service runs;
    ``weight``: 1 if an administrator lets it vote; ``vote``: 1 if it has a vote; ``is_current``: true unless the
    cluster has gone on without it.
    """

    number: int
    host: Host
    joined: bool = False
    paused: bool = False
    quarantined: bool = False
    weight: int = 1
    vote: int = 1
    is_current: bool = True
    told: str = DOWN


class FailoverCluster:
    """A cluster.

    ``witness``: the machine with the witness's share, simulated or not, or None if there is no witness.
    """

    def __init__(
        self, world: World, name: str, hosts: Iterable[Host], witness: str | None = None, core: Host | None = None
    ) -> None:
        """Start with all nodes up. ``core``: the owner of the core group, by default the first node."""
        self.world = world
        self.name = name
        self.members = {host.name: Member(number, host) for number, host in enumerate(hosts, 1)}
        self.witness = witness
        self.witness_fails = False
        self.witness_vote = 0
        self.core_owner = core or next(iter(self.members.values())).host
        self.core_seconds = 0.0
        self.core_moves = False

        for member in self.members.values():
            host = member.host
            # Exchange's setup configures the feature like this: the service starts automatically [R]
            host.services[SERVICE] = Service(
                SERVICE, "Cluster Service", start_type="auto", image="clussvc.exe", own_process=True, after=["RpcSs"]
            )
            host.service_manager.set_at_once(SERVICE, "running", "boot")
            member.joined = True
            member.told = UP

        self._quorum = True
        self._share_votes()
        world.observers.append(self._observe)

    # -- state

    def access(self, host: Host) -> None:
        """Raise Win32Error 1753 if the cluster cannot be reached from this host."""
        member = self.members.get(host.name)
        if member is None or not member.joined or not self.has_quorum():
            raise Win32Error(NOT_RUNNING, host.name)

    def state(self, host: Host) -> str:
        """Return the node's state: up, paused, joining or down."""
        member = self.members[host.name]
        if not member.joined or not self.has_quorum():
            waits = member.joined or host.services[SERVICE].state == "start_pending"
            return JOINING if waits else DOWN
        return PAUSED if member.paused else UP

    def find(self, name: str) -> Host:
        """Return the node with a computer name, in any case; raises Win32Error 5042."""
        for member in self.members.values():
            if member.host.computer_name.lower() == name.lower():
                return member.host
        raise Win32Error(NODE_NOT_FOUND, name)

    @property
    def paused(self) -> list[Host]:
        """The paused nodes, including those that are down."""
        return [member.host for member in self.members.values() if member.paused]

    @property
    def witness_works(self) -> bool:
        """True if there is a witness and it can be reached."""
        machine = self.world.machines.get(self.witness or "")
        return self.witness is not None and not self.witness_fails and (machine is None or machine.up)

    def has_quorum(self, without: Host | None = None) -> bool:
        """Return whether the nodes that are up have a majority of the votes.

        ``without``: as if that node were lost now.
        """
        voters = [member for member in self.members.values() if member.joined and member.host is not without]
        if not any(member.is_current for member in voters):
            # Two nodes and a witness survive no second failure [V, "Understanding cluster and pool quorum"].
            return False
        there = sum(member.vote for member in voters) + (self.witness_vote if self.witness_works else 0)
        return 2 * there > sum(member.vote for member in self.members.values()) + self.witness_vote

    # -- operations

    def pause(self, host: Host, *, drain: bool = False) -> None:
        """Pause a node: it gets no new groups, but keeps its own unless `drain`. Raises Win32Error 5050, 5070."""
        member = self._running(host)
        if member.paused:
            raise Win32Error(NODE_PAUSED, host.computer_name)
        member.paused = True
        if drain and self.core_owner is host:
            self._place_core({host.name})
        self._tell()

    def resume(self, host: Host) -> None:
        """Resume a paused node; raises Win32Error 5050 or 5058."""
        member = self._running(host)
        if not member.paused:
            raise Win32Error(NODE_NOT_PAUSED, host.computer_name)
        member.paused = False
        self._tell()

    def move_core(self, host: Host) -> None:
        """Move the core group to a node, which takes ``core_seconds``; raises Win32Error 5050, 5070 or 5908."""
        member = self._running(host)
        if self.core_owner is host:
            return
        if member.paused:
            raise Win32Error(NODE_PAUSED, host.computer_name)
        if self.core_moves:
            raise Win32Error(GROUP_MOVING, host.computer_name)
        if not self.core_seconds:
            self._own_core(host)
            return
        self.core_moves = True
        self.world.clock.after(self.core_seconds, lambda: self._moved(member))

    def restart_witness(self, seconds: float) -> None:
        """Let the witness's share be away for so long, as during a restart of its server."""

        def end() -> None:
            self.witness_fails = False
            self._noticed()

        self.witness_fails = True
        self._noticed()
        self.world.clock.after(seconds, end)

    def found(self, paused: Iterable[Host] = (), weights: dict[str, int] | None = None) -> None:
        """Set the initial state from the estate: paused nodes, and the vote weights that an administrator has set."""
        for host in paused:
            self.members[host.name].paused = True
            self.members[host.name].told = PAUSED
        for name, weight in (weights or {}).items():
            self.members[name].weight = weight
        self._share_votes()

    # -- inside

    def _running(self, host: Host) -> Member:
        member = self.members[host.name]
        if not member.joined or not self.has_quorum():
            raise Win32Error(NODE_DOWN, host.computer_name)
        return member

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind in ("up", "down", "unreachable") and facts["host"].name == self.witness:
            self._later()
        if kind != "service" or facts["service"].name != SERVICE or facts["host"].name not in self.members:
            return

        member = self.members[facts["host"].name]
        state = facts["state"]
        if state == "running":
            fault = self.world.faults.take("restart", host=member.host.name, do="quarantine")
            if fault:
                self._quarantine(member, 60.0 * float(fault.settings["minutes"]))
            member.joined = not member.quarantined
            self._settle()
        elif state == "stop_pending":
            # The node leaves in order: the others share the votes while it still counts.
            self._settle(leaving=member)
            member.joined = False
        elif state == "stopped" and member.joined:
            member.joined = False
            self._later()

        self._tell()

    def _quarantine(self, member: Member, seconds: float) -> None:
        """Keep a node out for some time, as one that has left too often, and log that on the node.

        [V, Microsoft's "Failover Clustering system log events"; the form of the time: a public report]
        """
        host = member.host
        member.quarantined = True
        until = f"{datetime.fromtimestamp(host.now + seconds, UTC):%Y/%m/%d-%H:%M:%S}.000"
        text = (
            f"Cluster node '{host.computer_name}' has been quarantined by 'cluster nodes' and cannot join the cluster."
            f" The node will be quarantined until '{until}'"
        )
        strings = [host.computer_name, "cluster nodes", until]
        host.log_event("System", _EVENT_SOURCE, 1675, "error", text, strings)

        def end() -> None:
            member.quarantined = False
            member.joined = host.service_running(SERVICE)
            self._settle()
            self._tell()

        self.world.clock.after(seconds, end)

    def _later(self) -> None:
        """Notice a loss after some seconds. The vote of a node that is lost before then still counts."""
        self.world.clock.after(float(table("cluster")["timing"]["detect"]), self._noticed)

    def _noticed(self) -> None:
        self._settle()
        self._tell()

    def _settle(self, leaving: Member | None = None) -> None:
        """Give the votes and the core group to the remaining nodes if they have the majority."""
        if not self.has_quorum():
            return
        self._share_votes(leaving)
        owner = self.members[self.core_owner.name]
        if owner is leaving or not owner.joined:
            self._place_core({owner.host.name})

    def _share_votes(self, leaving: Member | None = None) -> None:
        staying = [member for member in self.members.values() if member.joined and member is not leaving]
        if not staying:
            # The last node keeps its vote, because no other node can form the cluster without it [V].
            return
        for member in self.members.values():
            member.is_current = member in staying
        if len(staying) == 1 and self.witness_vote and self.witness_works:
            # With a witness there are never fewer than three votes, so the last node depends on it [V, Microsoft's
            # "Behavior of Dynamic Witness on Windows Server 2012 R2 Failover Clustering"].
            return
        for member in self.members.values():
            member.vote = member.weight if member in staying else 0
        voters = [member for member in staying if member.vote]
        even = len(voters) % 2 == 0
        # For an odd number of members, Exchange sets Node Majority, which has no witness [V, Microsoft's "Database
        # availability groups"].
        has_witness = len(self.members) % 2 == 0 and self.witness_works
        self.witness_vote = int(even and has_witness)
        if voters and even and not self.witness_vote:
            voters[-1].vote = 0

    def _place_core(self, without: set[str]) -> None:
        """Give the core group to another node, and to a paused one only if there is no other [R]."""
        others = [member for name, member in self.members.items() if member.joined and name not in without]
        if others:
            self._own_core(min(others, key=lambda member: member.paused).host)

    def _moved(self, member: Member) -> None:
        """Give the core group to the target of its move, if that is still up."""
        self.core_moves = False
        if member.joined and self.has_quorum():
            self._own_core(member.host)

    def _own_core(self, host: Host) -> None:
        before = self.core_owner
        self.core_owner = host
        self.world.changed()
        self.world.emit("cluster_core", cluster=self, host=host, before=before)

    def _tell(self) -> None:
        """Notify the observers of all changes."""
        there = self.has_quorum()
        if there != self._quorum:
            self._quorum = there
            if not there:
                self._log_lost_quorum()
            self.world.changed()
            self.world.emit("cluster_quorum", cluster=self, there=there)
        for member in self.members.values():
            before = member.told
            member.told = self.state(member.host)
            if member.told != before:
                self.world.changed()
                self.world.emit("cluster_node", cluster=self, host=member.host, state=member.told, before=before)

    def _log_lost_quorum(self) -> None:
        """Log the loss on the nodes that are left [V, Microsoft's page on that event]. The lab's service goes on."""
        text = "The Cluster service is shutting down because quorum was lost."
        for member in self.members.values():
            if member.joined and member.host.up:
                member.host.log_event("System", _EVENT_SOURCE, 1177, "error", text)


def cluster_of(host: Host) -> FailoverCluster | None:
    """Return the failover cluster of a host, or None if it is in none."""
    return next((each for each in host.world.failover.values() if host.name in each.members), None)


def asked_from(host: Host) -> FailoverCluster:
    """Return the cluster as seen by a program on that host; raises Win32Error 1753 if it cannot be reached."""
    cluster = cluster_of(host)
    if cluster is None:
        raise Win32Error(NOT_RUNNING, host.name)
    cluster.access(host)
    return cluster
