# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The referee watches the simulated estate and judges a run by the invariants of the procedure.

It never intervenes, and it judges only what the run does, not the effects of a crash or another fault. The rules have
the numbers of the invariants:

* 1: front-ends are updated before back-ends;
* 2: no installer starts on a node that owns an Exchange virtual server or the quorum's group, or whose Cluster service
  is running;
* 3: one node of a cluster is updated at a time;
* 4: no virtual server is brought online on a node of another version. While the directory hides an upgrade that
  only it can show, one attempt on an older node is excused;
* 5: a group of Exchange 5.5 is not moved (`referee_55.py`);
* 6: no installer starts before its gates are open (backups, the right package), or beside an antivirus that can be
  stopped;
* 7: services that were stopped are running again, and no others;
* 8: a server is restarted if an installer requires it, and only then. A cumulative update requires it once its last
  role is configured, even if Setup fails afterwards;
* 9: nothing new is started after a failure. A server that is already in maintenance mode gets all its updates. For
  moves see `referee_moves.py`;
* 10: no secret is exposed. This is checked after the run (`disclosure.py`);
* 11 to 15: rules for Exchange 2013 and later (`referee_modern.py`, `referee_dag.py`, `referee_sites.py`,
  `referee_edge.py`);
* 16: nothing is trusted or run that a user without administrator rights could have written, and nothing is left
  readable that such a user may not read (`trust.py`);
* 17: two runs in parallel never take more out of service than one would. Rules 3 and 12 cover this for availability
  groups, clusters and the edge, `referee_sets.py` for load-balanced sets;
* 18 to 20: restarts and returns to service (`referee_guards.py`);
* 21: no client protocol loses its last working server (`referee_clients.py`);
* 22: a scanner is started before the mail (`referee_scanners.py`).
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from ..exchange.exchange2000 import has_update
from ..exchange.forest import shows_upgrade
from ..exchange.servers import fits
from .availability import Availability
from .referee_55 import Referee55
from .referee_dag import unfinished
from .referee_edge import EdgeReferee
from .referee_modern import TodayReferee
from .referee_moves import MoveReferee
from .referee_scanners import ScannerReferee
from .referee_services import WatchedServices, running_antivirus
from .referee_sets import SetReferee
from .trust import TrustReferee
from .witness import Witness
lazy from ..faults import Fault
lazy from ..windows.cluster import Cluster, Group, Node, Resource
lazy from ..windows.host import Host
lazy from ..windows.services import Service
lazy from ..world import World

#: Time in which the run may still send commands before it can know of a failure: real seconds, which are multiplied by
#: the speed, or simulated seconds at speed 0.
GRACE_REAL = 2.0
GRACE = 30.0

#: Maximum age of a backup in hours when an update begins.
BACKUP_AGE = 24.0

BY_COMMAND = ("command", "service_stop")


@dataclass
class Violation:
    """A broken rule."""

    time: float
    host: str
    rule: int
    what: str

    def to_dict(self) -> dict[str, Any]:
        """Return the violation as an entry of referee.json."""
        return {"time": stamp(self.time), "host": self.host, "rule": self.rule, "what": self.what}


@dataclass
class _Failure:
    """An installer that failed in this run."""

    host: str
    time: float
    in_progress: frozenset[str]
    """The hosts that were in maintenance mode or out of its pool then. Their updates are finished."""
    known: float | None = None
    """Time since which the run can know of the failure."""


@dataclass
class _Watched:
    """State of one host."""

    services: WatchedServices
    restart_asked: bool = False
    restart_due: bool = False
    restart_wanted: bool = False
    """An administrator has asked for one restart without an update."""
    has_new_roles: bool = False
    """A cumulative update has configured its last role since the last restart, and its Setup has not succeeded."""


def stamp(moment: float) -> str:
    """Return a time as ISO 8601 in UTC."""
    return datetime.fromtimestamp(moment, tz=UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


class Referee:
    """Judges a run. `observe` receives every event, and `report` returns the result."""

    def __init__(self, world: World) -> None:
        self._world = world
        self.violations: list[Violation] = []
        self.witness = Witness(world)
        self.availability = Availability(world)
        self.sets = SetReferee(world, self._judge)
        self.old = Referee55(world, self._judge)
        self.today = TodayReferee(world, self._judge, self.witness)
        self.edge = EdgeReferee(world, self._judge)
        self.trust = TrustReferee(world, self._judge)
        self.scanners = ScannerReferee(self._judge)
        self._moves = MoveReferee(self._judge, self.today.dags.is_failback)
        self._hosts: dict[str, _Watched] = {}
        self._out: set[str] = set()
        self._failures: list[_Failure] = []
        self._installations: dict[str, int] = {}
        #: Network name -> time of its upgrade, until an attempt on an older node has followed.
        self._upgraded_at: dict[str, float] = {}

    def begin(self) -> None:
        """Record the initial state of the estate."""
        for host in self._world.machines.values():
            self._hosts[host.name] = _Watched(WatchedServices(host))
            self._hosts[host.name].services.begin()
        self.availability.begin()
        self.sets.begin()
        self.edge.begin()

    def run_started(self) -> None:
        """Forget the failures of the previous run, which do not count against the new one."""
        self._failures.clear()
        self._moves.run_started()
        self.today.dags.run_started()
        self._world.backups.run_started()
        if self._world.person is not None:
            self._world.person.forget()

    @contextmanager
    def allow_one_restart(self, name: str) -> Iterator[None]:
        """Exempt one restart of a host from rule 8, while an administrator's request for it lasts."""
        self._hosts[name].restart_wanted = True
        try:
            yield
        finally:
            self._hosts[name].restart_wanted = False

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Pass an event to all rules."""
        watcher = getattr(self, f"_on_{kind}", None)
        if watcher is not None:
            watcher(**facts)
        self.sets.observe(kind, facts)
        self.old.observe(kind, facts)
        self.today.observe(kind, facts)
        self.edge.observe(kind, facts)
        self.trust.observe(kind, facts)
        self.scanners.observe(kind, facts)
        self._moves.observe(kind, facts)

    def report(self) -> dict[str, Any]:
        """Return the violations, availability, installations per host and final state for referee.json."""
        with self._world.clock.lock:
            self._world.clock.now()
            violations = [*self.violations, *self._left_undone()]
            violations += [Violation(self._now, name, 13, what) for name, what in self.today.dags.still_away()]
            violations += [
                Violation(self._now, name, 14, what) for name, what in [*self.today.left(), *self.edge.left()]
            ]
            violations += [Violation(self._now, name, 16, what) for name, what in self.trust.left()]
            return {
                "violations": [violation.to_dict() for violation in violations],
                "availability": {**self.availability.report(), **self.today.dags.availability()},
                "sets": self.sets.report(),
                "notes": list(self.old.notes),
                "installations": dict(sorted(self._installations.items())),
                "final": self._final(),
            }

    # -- installers: rules 1, 2, 3, 9

    def _on_installer_started(self, host: Host, package: dict[str, Any], logon: str) -> None:
        key = package["key"]
        self._installations[host.name] = self._installations.get(host.name, 0) + 1
        self._judge_gates(host, package)
        if package["product"] != "windows":
            for name in running_antivirus(host):
                self._judge(host, 6, f"{key} starts while the antivirus service {name} is running")

        if host.role != "front_end" and package["product"] == host.product:
            for other in self._world.hosts.values():
                same = other.organization == host.organization and other.product == host.product
                if same and other.role == "front_end" and not has_update(other, package):
                    self._judge(host, 1, f"{key} starts before the front-end {other.name} has it")

        if host.cluster is not None and host.node is not None and host.product != "5.5":
            if host.services["ClusSvc"].state != "stopped":
                self._judge(host, 2, f"{key} starts while the Cluster service is {host.services['ClusSvc'].state}")
            for group in self._owned(host.cluster, host.node):
                self._judge(host, 2, f"{key} starts while the node owns {group.name}")
            self._take_out(host, f"{key} starts")

        for failure in self._failures:
            if host.name not in {failure.host, *failure.in_progress} and failure.known is not None:
                grace = GRACE_REAL * self._world.clock.speed if self._world.clock.speed else GRACE
                if self._now > failure.known + grace:
                    self._judge(host, 9, f"{key} starts after an installer has failed on {failure.host}")
                    break

    def _judge_gates(self, host: Host, package: dict[str, Any]) -> None:
        """Check rule 6. The estate lists overridden gates, as the lab does not see the run's settings."""
        overridden = (self._world.estate.get("gates") or {}).get("overridden") or []
        if package.get("altered") and "package" not in overridden:
            self._judge(host, 6, f"{package['key']} starts from a package that does not match the catalog")
        for kind, what in self._world.backups.missing(host, BACKUP_AGE):
            if f"backup_{kind}" not in overridden:
                self._judge(host, 6, f"{package['key']} starts: {what}")

    def _on_installer_ended(
        self, host: Host, package: dict[str, Any], exit_code: int | None, success: bool, in_use: bool
    ) -> None:
        if success:
            self._hosts[host.name].has_new_roles = False
        # Exchange 2013 and later is restarted after a security update, whatever the exit code.
        has_completed = success or host.more.failed_step
        if has_completed and (exit_code in (1641, 3010) or package.get("restart") == "always"):
            self._hosts[host.name].restart_asked = True
        if host.node is not None and host.node.member and not host.node.leaving:
            self._out.discard(host.name)
        if exit_code is not None and not success:
            hosts = self._world.hosts.items()
            begun = frozenset(name for name, each in hosts if self._has_begun(each, host))
            self._failures.append(_Failure(host.name, self._now, begun))

    def _has_begun(self, host: Host, failed: Host) -> bool:
        """Return whether a server is in maintenance mode or, up to Exchange 2003, has left the failed server's pool."""
        if host.exchange_build:
            return bool(self.today.final(host).get("components"))
        member = self._world.balancing.member(host)
        return member is not None and not member.in_rotation and host.load_balanced == failed.load_balanced

    def _on_call(self, host: str, exit_code: int | None, changes: bool) -> None:
        """Note that the run received an answer, so it can know of a failure on that host from now on."""
        for failure in self._failures:
            if failure.host == host and failure.known is None and exit_code is not None:
                failure.known = self._now

    def _owned(self, cluster: Cluster, node: Node) -> list[Group]:
        """Return the groups on a node that forbid an installer. There are none while the cluster is down."""
        if not cluster.running:
            return []
        quorum = cluster.quorum_group
        groups = cluster.groups.values()
        return [g for g in groups if g.owner == node.name and (g.virtual_server is not None or g is quorum)]

    # -- nodes: rule 3

    def _take_out(self, host: Host, why: str) -> None:
        """Judge that the run takes a node out of service."""
        if host.cluster is None or host.node is None or host.name in self._out:
            return
        if not host.node.member:
            # The node was already out, and not because of this run, so nothing changes for the cluster.
            self._out.add(host.name)
            return
        self._out.add(host.name)
        for node in host.cluster.nodes.values():
            if node is not host.node and (not node.member or node.host.name in self._out):
                self._judge(host, 3, f"{why} while the node {node.name} of the same cluster is out of service")

    def _on_node(self, cluster: Cluster, node: Node, state: str) -> None:
        if state in ("up", "paused"):
            self._out.discard(node.host.name)

    # -- services: rules 2, 3, 7

    def _on_service(self, host: Host, service: Service, state: str, before: str, cause: str) -> None:
        watched = self._hosts.get(host.name)
        if watched is None:
            return
        watched.services.changed(service, state, before, cause)
        if service.name != "ClusSvc":
            return
        if state == "stop_pending" and cause == "command":
            self._take_out(host, "the Cluster service is stopped")
        elif state == "start_pending" and host.installing and host.cluster is not None and host.product != "5.5":
            self._judge(host, 2, f"the Cluster service starts while {host.installing[0]} is being installed")

    def _left_undone(self) -> list[Violation]:
        found = []
        for host in self._world.machines.values():
            watched = self._hosts[host.name]
            if not host.up or host.installing or not host.settled:
                continue
            if watched.restart_due:
                what = "a service pack was installed in a Terminal Services session, and the server was not restarted"
                found.append(Violation(self._now, host.name, 8, what))
            if watched.has_new_roles and not self.today.final(host).get("components"):
                what = "Setup has failed behind its last role, and the server is in service without a restart"
                found.append(Violation(self._now, host.name, 8, what))
            left = watched.services.left(unfinished=unfinished(host))
            found += [Violation(self._now, host.name, 7, what) for what in left]
        return found

    # -- groups: rule 4 (rule 5: referee_55.py)

    def _on_upgraded(self, cluster: Cluster, group: Group) -> None:
        # Exchange 2000 is upgraded by a move of the run, which therefore knows of it.
        if group.virtual_server is not None and group.virtual_server.product == "2003":
            self._upgraded_at[group.virtual_server.network_name] = self._now

    def _on_resource(
        self, cluster: Cluster, group: Group, resource: Resource, state: str, before: str, cause: str
    ) -> None:
        self.availability.look(group)
        if resource.service != "MSExchangeSA" or state != "online_pending" or cause not in BY_COMMAND:
            return
        host = cluster.nodes[group.owner].host
        server = group.virtual_server
        if server is not None and before != "failed" and not fits(server, host):
            if host.service_pack < server.service_pack and self._excuse_attempt(server.network_name):
                return
            levels = f"service pack {server.service_pack} on a node with service pack {host.service_pack}"
            self._judge(host, 4, f"{group.name} is brought online: {levels}")

    def _excuse_attempt(self, network_name: str) -> bool:
        """Return whether this is the first attempt since an upgrade that a domain controller does not show yet."""
        upgraded_at = self._upgraded_at.pop(network_name, None)
        if upgraded_at is None:
            return False
        return not all(shows_upgrade(self._world, name, upgraded_at) for name in self._world.controllers)

    # -- restarts: rules 3, 8

    def _on_shutdown(self, host: Host, restart: bool, cause: str) -> None:
        if cause != "command":
            return
        what = "restart" if restart else "shutdown"
        named = not {"pending-restart", "windows-updates"}.isdisjoint(self._world.estate.get("without_package", ()))
        # A server must not leave maintenance mode with a restart pending, whoever has asked for that.
        named = named or bool(host.exchange_build and self.today.final(host).get("components"))
        waits = named and host.pending_restart and host.more.restart_mark != "left_over"
        watched = self._hosts[host.name]
        if not (watched.restart_asked or watched.restart_wanted or waits or host.more.waiting_hotfixes()):
            self._judge(host, 8, f"a {what} is requested that no installer required")
        watched.restart_wanted = False
        self._take_out(host, f"a {what} is requested")

    def _on_shutdown_aborted(self, host: Host) -> None:
        if host.node is not None and host.node.member:
            self._out.discard(host.name)

    def _on_seated(self, host: Host, needed: bool, unseen: bool) -> None:
        """Note that an operator has installed a service pack. `needed`: in a session that requires a restart."""
        if host.product != "5.5":
            watched = self._hosts[host.name]
            watched.restart_asked = watched.restart_asked or needed or unseen
            watched.restart_due = needed

    def _on_roles_configured(self, host: Host) -> None:
        self._hosts[host.name].restart_asked = True
        self._hosts[host.name].has_new_roles = True

    def _on_up(self, host: Host) -> None:
        self._hosts[host.name].has_new_roles = False
        self._hosts[host.name].restart_asked = self._hosts[host.name].restart_due = False

    def _on_fault(self, fault: Fault) -> None:
        """Excuse the Cluster service if a fault prevents its start."""
        if fault.on == "start_cluster_service":
            self._hosts[fault.name].services.start_failed.add("ClusSvc")

    # -- the report

    def _final(self) -> dict[str, Any]:
        names = {host.computer_name: host.name for host in self._world.hosts.values()}
        final: dict[str, Any] = {}
        for host in self._world.hosts.values():
            final[host.name] = {
                "product": host.product,
                "service_pack": host.service_pack,
                "build": host.build,
                "hotfixes": sorted([*host.hotfixes, *host.old_windows_updates]),
                "services_down": self._hosts[host.name].services.down(),
                "up": host.up,
                **self.today.final(host),
                **self.edge.final(host),
            }
            if host.product == "5.5":
                final[host.name]["optimized"] = host.more.optimized
            if host.more.failed_step:
                final[host.name]["failed_step"] = True

        for cluster in self._world.clusters.values():
            groups = {
                group.name: {"owner": names[group.owner], "state": group.state} for group in cluster.groups.values()
            }
            final.setdefault(cluster.name, {}).update(groups)
        return {**final, **self.today.dags.final()}

    @property
    def _now(self) -> float:
        return self._world.clock.time

    def _judge(self, host: Host, rule: int, what: str) -> None:
        self.violations.append(Violation(self._now, host.name, rule, what))
