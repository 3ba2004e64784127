# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Active Manager of a database availability group, on the estate's clock: failovers, mounts and moves home.

It emits ``database_away``, ``database_moved`` and ``database_back`` to the world's observers, each with ``dag`` and
``database`` (names), ``host`` (where the database is active) and ``cause``: command, failover or home.
"""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from ..windows.clock import Course, Handle
from .copies import LOOKED_OVER, REPLICATION, STORE, Database
from .dags import NOTICED, Dag
from .error_records import Problem
lazy from ..windows.failover import FailoverCluster
lazy from ..windows.host import Host
lazy from ..world import World
lazy from .organization import Server


def carry_out(world: World, work: Iterator[float]) -> None:
    """Start work in the background. A Problem ends it silently."""

    def course() -> Course:
        with suppress(Problem):
            yield from work

    world.clock.flow(course())


class Nodes:
    """The failover cluster below an availability group, addressed by the server names that Exchange uses."""

    def __init__(self, cluster: FailoverCluster) -> None:
        self._cluster = cluster

    @property
    def core_owner(self) -> str:
        """Owner of the core cluster group, which is the primary active manager, or an empty text without quorum."""
        return self._cluster.core_owner.computer_name if self._cluster.has_quorum() else ""

    def state(self, member: str) -> str:
        """Return ``up``, ``paused``, ``down`` or ``joining``."""
        return self._cluster.state(self._cluster.find(member))

    def has_quorum(self) -> bool:
        """Return whether the cluster has quorum, without which no database can be mounted."""
        return self._cluster.has_quorum()


class ActiveManager:
    """Active Manager of one availability group."""

    def __init__(self, world: World, dag: Dag) -> None:
        self._world = world
        self._dag = dag
        self._hosts: dict[str, Host] = {
            host.computer_name: host for host in world.hosts.values() if host.computer_name in dag.members
        }
        self._seen = self._began = world.clock.time
        self._home: Handle | None = None
        dag.cluster = Nodes(world.failover[dag.name])
        dag.tell = self._tell
        dag.trouble = self._trouble
        dag.on_unblock = self._plan_retry
        world.observers.append(self._observe)
        for member in dag.members:
            if not dag.holds(dag.server(member)):
                self._leaves(dag.server(member))
        self._plan_home()

    def pass_time(self) -> None:
        """Bring the copies up to the estate's time."""
        now = self._world.clock.time
        self._dag.pass_time(now - self._seen)
        self._seen = now

    def _tell(self, kind: str, database: Database, cause: str) -> None:
        self._world.changed()
        host = self._hosts[database.server]
        self._world.emit(kind, dag=self._dag.name, database=database.name, host=host, cause=cause)
        if kind == "database_moved" and cause != "command":
            # No cmdlet requested this move, so the journal has no call for it yet.
            journal = self._world.journal
            text = f"{database.name} becomes active ({cause})"
            journal.end(journal.begin(host.name, "active manager", text, counted=False), 0, changes=False)
        self._plan_home()

    def _trouble(self, database: str) -> str:
        fault = self._world.faults.take("move", dag=self._dag.name, target=database)
        return fault.do if fault else ""

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Follow changes of services, unreachable hosts, and the cluster's nodes and quorum."""
        if kind == "cluster_quorum" and facts["cluster"] is self._world.failover[self._dag.name]:
            self._review_all()
            return
        host = self._hosts.get(getattr(facts.get("host"), "computer_name", ""))
        if host is None or kind not in ("service", "unreachable", "down", "cluster_node"):
            return
        if kind == "service" and facts["service"].name not in (REPLICATION, STORE):
            return
        server = self._dag.server(host.computer_name)
        replicated = server.runs(REPLICATION)
        self.pass_time()
        for name in (REPLICATION, STORE):
            server.services[name] = host.up and host.service_running(name)
        if server.runs(REPLICATION) and not replicated:
            if self._dag.read_at_start is not None:
                self._dag.read_at_start[server.name] = self._dag.moves_home_every
            self._returns(server)
        self._review(server)

    def _review(self, server: Server) -> None:
        """Dismount or mount the databases that are active on a server, depending on whether it can hold them."""
        if not self._dag.holds(server):
            self._leaves(server)
        elif any(not each.mounted and not each.dismounted for each in self._dag.active_on(server.name)):
            carry_out(self._world, self._mounting(server))

    def _review_all(self) -> None:
        self._world.changed()
        for member in self._dag.members:
            self._review(self._dag.server(member))

    def _returns(self, server: Server) -> None:
        """Let a server's copies be inspected and catch up, then review all members, which wakes waiting clients."""
        for database in self._dag.databases:
            copy = database.copy_on(server.name)
            if copy is not None and copy.server != database.server:
                copy.looked_over = LOOKED_OVER
                copy.indexing = self._dag.index_seconds
                self._world.clock.after(copy.behind() + 1, self._review_all)

    def _leaves(self, server: Server) -> None:
        """Dismount the databases that are active on a server, and fail them over once the others have noticed."""
        for database in self._dag.databases:
            database.failed.discard(server.name)
        for database in self._dag.active_on(server.name):
            self._dag.dismount(database, "failover")
            # A database that an administrator has dismounted does not fail over [I].
            if not database.moving and not database.dismounted:
                carry_out(self._world, self._failing_over(database, server))

    def _failing_over(self, database: Database, server: Server, seconds: float = NOTICED) -> Iterator[float]:
        yield seconds
        self.pass_time()
        there = database.server == server.name and not database.mounted
        if there and not database.moving and not self._dag.holds(server):
            yield from self._dag.moving(database, cause="failover")

    def _plan_retry(self) -> None:
        """Once a block is cleared, Exchange activates any available copy [V, Microsoft's "Datacenter switchovers"]."""
        for database in self._dag.databases:
            if not database.mounted and not database.dismounted:
                server = self._dag.server(database.server)
                carry_out(self._world, self._failing_over(database, server, self._dag.retry_seconds))

    def _mounting(self, server: Server) -> Iterator[float]:
        """Mount the databases that no other member has taken over, after their server has returned."""
        yield NOTICED
        for database in self._dag.active_on(server.name):
            if not database.moving:
                self._dag.mount(database, "failover")

    # -- moves home

    def _plan_home(self) -> None:
        """Schedule the next round of moves home at a whole number of periods, unless all databases are at home."""
        every = self._dag.interval_of(self._dag.cluster.core_owner)
        waits = self._home is not None and self._home.pending
        if every and not waits and any(self._dag.away_from_home()):
            passed = (self._world.clock.time - self._began) // every
            self._home = self._world.clock.at(self._began + (passed + 1) * every, self._go_home, awaited=False)

    def _go_home(self) -> None:
        self._home = None
        self.pass_time()
        if self._dag.interval_of(self._dag.cluster.core_owner):
            carry_out(self._world, self._going_home())

    def _going_home(self) -> Iterator[float]:
        yield from self._dag.going_home()
        self._plan_home()
