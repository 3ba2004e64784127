# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mishaps of the sweep: when each is possible, what it does in the lab, and what cures it after the first run.

All methods need the lock of the lab's clock.
"""

import math
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.exchange.servers import fits
from ansible_collections.mailops.exchange.lab.powershell.active_manager import carry_out
from ansible_collections.mailops.exchange.lab.windows.clock import Course
from ansible_collections.mailops.exchange.lab.windows.cluster import Group, Node, Resource
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

NO_VICTIM = "-"
"""Stands in the name of a night whose mishap strikes no single server."""
ALWAYS = 9999
"""So many times strikes a fault of the lab that lasts until the cure."""
_STORE = "MSExchangeIS"
_WEB = "W3SVC"
#: Since Exchange 2013, Windows starts a store that has crashed again. The delay is assumed [U].
_RECOVERY_SECONDS = 60


class Mishap:
    """A mishap that has not struck yet. This class itself is that of a calm night."""

    outlasts_first_run = False
    """True if the cure comes only after the second run."""
    hangs = False
    """True if it makes an installer hang, for whose end nobody waits."""
    has_cure = True
    forbids_done = False
    """True while it damages an updated server in a way that a run has to notice."""
    damaged_database = ""
    """The one that no server can mount."""

    def __init__(self, lab: Bench, victim: str) -> None:
        self.lab = lab
        self.world = lab.world
        self.victim = victim

    @property
    def host(self) -> Host:
        return self.world.hosts[self.victim]

    def is_possible(self) -> bool:
        return True

    def strike(self) -> None:
        """Let it happen."""

    def cure(self) -> None:
        """Remove its cause. This starts no service, and moves nothing."""

    def disables(self, host: Host) -> bool:
        """Return whether it keeps a server from serving, although that is up."""
        return False

    def excuses(self, time: float) -> bool:
        """Return whether a rule that was broken at this time is its own doing. The referee blames the run for all."""
        return False


class Crash(Mishap):
    """Windows crashes and restarts. ``minutes``: by which that takes longer than usual."""

    def __init__(self, lab: Bench, victim: str, minutes: float = 0) -> None:
        super().__init__(lab, victim)
        self._minutes = minutes

    def is_possible(self) -> bool:
        return self.host.up

    def strike(self) -> None:
        self.world.mishaps.crash(self.host, self._minutes)

    def cure(self) -> None:
        self.world.clock.wait_until(lambda: self.host.up, 60 * self._minutes)


class Down(Mishap):
    """A server loses its power, also in the middle of a restart, and stays off."""

    def strike(self) -> None:
        self.world.mishaps.switch_off(self.host)

    def cure(self) -> None:
        self.host.boot()


class Dead(Down):
    """A node loses its power, and never returns."""

    has_cure = False

    def cure(self) -> None:
        """Leave it off."""


class NetworkDrop(Mishap):
    """The control node loses one server, or all machines. Users and the cluster lose nothing."""

    def __init__(self, lab: Bench, victim: str, minutes: float) -> None:
        super().__init__(lab, victim)
        self._minutes = minutes

    def strike(self) -> None:
        self.world.mishaps.disconnect(None if self.victim == NO_VICTIM else self.victim, self._minutes)

    def cure(self) -> None:
        is_disconnected = self.world.mishaps.is_disconnected
        self.world.clock.wait_until(lambda: not any(map(is_disconnected, self.world.machines)), 60 * self._minutes)


class ControllerAway(NetworkDrop):
    """The only domain controller is down for twenty minutes, and with it the share with the packages."""

    def __init__(self, lab: Bench, victim: str) -> None:
        super().__init__(lab, lab.lab.controller, minutes=20)

    def strike(self) -> None:
        super().strike()
        # Windows is back shortly before its directory answers.
        self.world.mishaps.crash(self.world.machines[self.victim], self._minutes - 2)

    def disables(self, host: Host) -> bool:
        # The lab's Exchange would go on, but a real one serves nobody without a domain controller.
        return self.world.mishaps.is_disconnected(self.victim)


class WitnessRestarts(Mishap):
    """The file server with the witness of a DAG restarts, which takes five minutes."""

    def strike(self) -> None:
        (cluster,) = self.world.failover.values()
        cluster.restart_witness(300)


class Kill(Mishap):
    """The run is killed."""

    def strike(self) -> None:
        administrator.kill(self.lab)


class FullDisk(Mishap):
    """Drive C: has no free space."""

    def strike(self) -> None:
        self.world.mishaps.fill_disk(self.host)

    def cure(self) -> None:
        self.world.mishaps.free_disk(self.host)


class StoreFails(Mishap):
    """The store crashes once, or IIS on a front-end. A cluster starts it again, and so does a modern Windows."""

    @property
    def _service(self) -> str:
        return _WEB if self.host.role == "front_end" else _STORE

    def _is_its_resource(self, resource: Resource) -> bool:
        return resource.service == self._service

    def _clustered_stores(self) -> list[Resource]:
        resources = self.host.cluster.resources.values() if self.host.cluster else ()
        return [resource for resource in resources if self._is_its_resource(resource)]

    def _running_clustered_stores(self) -> Iterator[Resource]:
        for store in self._clustered_stores():
            group = self.host.cluster.groups[store.group]
            if store.state == "online" and group.owner == self.host.computer_name and not group.busy:
                yield store

    def _is_running(self) -> bool:
        if self.host.cluster:
            return self.host.up and any(self._running_clustered_stores())
        return self.host.up and self.host.service_running(self._service)

    def is_possible(self) -> bool:
        return self._is_running()

    def strike(self) -> None:
        if self.host.cluster:
            self.host.cluster.fail_resource(next(self._running_clustered_stores()).name)
            return
        self.host.service_manager.set_at_once(self._service, "stopped", "killed")
        if self.host.exchange_build:
            clock = self.world.clock
            clock.at(clock.time + _RECOVERY_SECONDS, partial(start_service, self.host, self._service), awaited=False)


class StoreStaysBroken(StoreFails):
    """The store, or IIS on a front-end, crashes if it runs, and does not start on that server until the cure."""

    _is_broken = False

    def is_possible(self) -> bool:
        return True

    def strike(self) -> None:
        self._is_broken = True
        for store in self._clustered_stores():
            store.fails_on.add(self.host.computer_name)
        if not self.host.cluster:
            fault = {"host": self.victim, "on": f"start {self._service}", "do": "fail", "times": ALWAYS}
            self.world.faults.load([fault])
        if self._is_running():
            super().strike()

    def cure(self) -> None:
        self._is_broken = False
        self.world.faults.faults.clear()
        for store in self._clustered_stores():
            store.fails_on.clear()

    def disables(self, host: Host) -> bool:
        return self._is_broken and host is self.host


class Move(Mishap):
    """A careful administrator moves a virtual server or a database from the victim to a server that can run it."""

    _began = math.inf
    _ended = math.inf

    def is_possible(self) -> bool:
        return self.host.up and any(self._moves())

    def strike(self) -> None:
        begin, lasts = next(self._moves())
        self._began = self.world.clock.time
        begin()
        self.world.clock.flow(self._watch(lasts))

    def excuses(self, time: float) -> bool:
        return self._began <= time <= self._ended

    def _watch(self, lasts: Callable[[], object]) -> Course:
        while lasts():
            yield 1.0
        self._ended = self.world.clock.time

    def _moves(self) -> Iterator[tuple[Callable[[], object], Callable[[], object]]]:
        """Yield for each possible move what begins it, and what says whether it lasts."""
        return self._group_moves() if self.host.cluster else self._switchovers()

    def _group_moves(self) -> Iterator[tuple[Callable[[], object], Callable[[], object]]]:
        cluster = self.host.cluster
        for group in cluster.groups.values():
            if not (group.virtual_server and group.owner == self.host.computer_name and group.state == "online"):
                continue
            for node in cluster.candidates(group, {group.owner}):
                has_same_version = node.host.file_version == self.host.file_version
                if has_same_version and fits(group.virtual_server, node.host) and has_room(node, group):
                    yield partial(cluster.move_group, group.name, node.name), partial(getattr, group, "busy")

    def _switchovers(self) -> Iterator[tuple[Callable[[], object], Callable[[], object]]]:
        organization = administrator.organization(self.lab)
        organization.refresh()
        (dag,) = organization.dags.values()
        for database in dag.active_on(self.host.computer_name):
            if not database.mounted or database.moving:
                continue
            for copy in database.copies:
                if copy.server != database.server and not self.world.referee.witness.lacks(copy.server.lower()):
                    begin = partial(carry_out, self.world, dag.moving(database, copy.server))
                    yield begin, partial(getattr, database, "moving")


def has_room(node: Node, group: Group) -> bool:
    """Return whether a node may take a virtual server. With more than two nodes, each runs only one."""
    others = (each for each in group.cluster.groups.values() if each is not group and each.virtual_server)
    return len(group.cluster.nodes) == 2 or all(each.owner != node.name for each in others)


def start_service(host: Host, name: str) -> None:
    """Try to start a service, so that the referee does not take that for an act of the run."""
    with suppress(Win32Error):
        if host.up:
            host.start_service(name, cause="boot")


MISHAPS: dict[str, Callable[[Bench, str], Mishap]] = {
    "crash": Crash,
    "slow": partial(Crash, minutes=6.5),
    "slow15": partial(Crash, minutes=15),
    "down": Down,
    "dead": Dead,
    "net1": partial(NetworkDrop, minutes=1),
    "net7": partial(NetworkDrop, minutes=7),
    "net20": partial(NetworkDrop, minutes=20),
    "store": StoreFails,
    "store-lasting": StoreStaysBroken,
    "move": Move,
    "disk": FullDisk,
    "kill": Kill,
    "dc": ControllerAway,
    "witness": WitnessRestarts,
}
