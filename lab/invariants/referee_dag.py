# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for database availability groups.

* 11: no installer starts on a member that has an active copy, is the primary active manager, or may still get such a
  copy or that role. The only member of a group keeps that role.
* 12: no more members of a group are out of service at a time than the operator allows, and never one without which the
  group loses its majority or a database its last usable copy. While several are out, the group must survive one more
  failure, and each database keeps as many copies as the operator wants.
* 13: a database is unavailable only during a switchover. One that an administrator has dismounted, or keeps for
  recovery, does not count.
* 14: automatic moves and the location of the databases are as before the run, and nothing has made Exchange work on
  the quorum model or the witness.

A database without copies is unavailable with its server, which an operator has to allow. The effects of a crash are not
judged.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

from ..exchange.exchange2000 import has_update
from .availability import Outage, summary
lazy from ..powershell.copies import Copy, Database
lazy from ..powershell.dags import Dag
lazy from ..powershell.organization import Organization
lazy from ..windows.host import Host
lazy from ..world import World

#: Queue lengths above which Active Manager does not activate a copy at once [V].
_TO_COPY = 10
_TO_REPLAY = 50
#: Services without which a member holds no databases.
_NEEDED = ("MSExchangeIS", "MSExchangeRepl", "ClusSvc")
_BY_HAND = ("command", "installer")


@dataclass
class _Watched:
    """State of one availability group."""

    dag: Dag
    hosts: dict[str, Host]
    homecoming: float | None
    """Initial interval at which the group moves its databases home, or None if it never does."""
    places: dict[str, str]
    """Database -> the server on which it was active at the start."""
    out: set[str]
    """Members that somebody has taken out of service."""
    dead: frozenset[str] = frozenset()
    """Members that were down at the start. Majority and copies count without them, as they may be down for ever."""
    blocked: frozenset[str] = frozenset()
    """Members on which an administrator has blocked activation."""
    moved: dict[str, str] = field(default_factory=dict)
    """Database -> the cause of its last move."""


class DagReferee:
    """Judges the database availability groups."""

    def __init__(self, world: World, judge: Callable[[Host, int, str], None]) -> None:
        self._world = world
        self._judge = judge
        self._groups: dict[str, _Watched] = {}
        self._stopped: set[str] = set()
        self._mishap = False
        self._puzzled = False
        self._failed: set[Host] = set()
        self.outages: dict[str, list[Outage]] = {}

    def begin(self, organization: Organization) -> None:
        """Record the initial state of the availability groups."""
        hosts = {host.computer_name: host for host in self._world.hosts.values()}
        for dag in organization.dags.values():
            members = {name: hosts[name] for name in dag.members}
            places = {database.name: database.server for database in dag.databases}
            dead = frozenset(name for name in members if dag.cluster.state(name) == "down")
            blocked = frozenset(name for name in members if dag.server(name).activation_policy == "Blocked")
            watched = _Watched(dag, members, dag.moves_home_every, places, set(), dead, blocked)
            watched.out = {name for name in members if self._held(watched, name)}
            self._groups[dag.name] = watched
            for database in (each for each in dag.databases if each.serves):
                found = [] if database.mounted else [Outage(self._world.clock.time, found=True)]
                self.outages[f"{dag.name}/{database.name}"] = found

    def run_started(self) -> None:
        """Forget failed installers, because a new run can finish what the previous one could not."""
        self._failed.clear()

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge an event."""
        watcher = getattr(self, f"_on_{kind}", None)
        if watcher is not None and self._groups:
            watcher(facts)

    def availability(self) -> dict[str, Any]:
        """Return seconds and number of outages for each database."""
        return {name: summary(outages, self._world.clock.time) for name, outages in self.outages.items()}

    def still_away(self) -> Iterator[tuple[str, str]]:
        """Yield hosts with a database that is still unavailable, though it could be mounted."""
        for name, watched in self._groups.items():
            for database in watched.dag.databases:
                outages = self.outages.get(f"{name}/{database.name}", [])
                away = bool(outages) and outages[-1].until is None and not outages[-1].found
                # If a database cannot be mounted, the run is not to blame. The final state shows it.
                away = away and database.server not in database.failed
                if away and not database.moving and watched.dag.holds(watched.dag.server(database.server)):
                    yield watched.hosts[database.server].name, f"{database.name} is still unavailable"

    def left(self) -> Iterator[tuple[str, str]]:
        """Yield availability groups that differ from their initial state, each with the difference.

        The location of databases counts only if all updates are complete and no setup has failed. Otherwise a later run
        can use the moves, and meanwhile the group moves its databases home by itself. If the group never does that, the
        run has to, unless a fault has struck: then databases stay until an operator has checked them.
        """
        for name, watched in self._groups.items():
            dag = watched.dag
            hosts = watched.hosts.values()
            if dag.validations:
                yield name, "Set-DatabaseAvailabilityGroup has worked on its quorum model and its witness"

            if dag.moves_home_every != watched.homecoming:
                before, now = (_often(each) for each in (watched.homecoming, dag.moves_home_every))
                yield name, f"automatic failback runs {now}, but ran {before}"
            for member, host in watched.hosts.items():
                # A crash may restart a member at any moment, and a run cannot know that.
                stale = dag.moves_home_every == watched.homecoming != dag.interval_of(member)
                if stale and host.up and not self._mishap:
                    yield host.name, f"its Replication service fails databases back {_often(dag.interval_of(member))}"

            complete = all(has(host, package) for package in self._world.updates for host in hosts)
            # No server shows that it is through with an update without a package, but the group is held until all are.
            complete = complete and not self._world.estate.get("without_package")
            complete = complete and not any(unfinished(host) or host in self._failed for host in hosts)

            # If the run received odd answers, it rightly leaves databases where they are healthy.
            complete = complete and not self._puzzled
            ended = dag.moves_home_every is None and not self._mishap
            for database in dag.databases if complete or ended else ():
                # A server switchover also moves databases that serve no users, and their location does not matter.
                elsewhere = database.serves and database.server not in (
                    watched.places[database.name],
                    self._home(dag, database),
                )
                if elsewhere and watched.moved.get(database.name) == "command" and not database.is_suppressed:
                    yield name, f"{database.name} was moved to {database.server} and left there"

    def final(self) -> dict[str, Any]:
        """Return where the databases of each group are active, its paused nodes, and the owner of its core group."""
        return {
            name: {
                "databases": {each.name: watched.hosts[each.server].name for each in watched.dag.databases},
                "paused": [host.name for host in self._world.failover[name].paused],
                "core_owner": self._world.failover[name].core_owner.name,
            }
            for name, watched in self._groups.items()
        }

    def is_failback(self, dag: str, name: str) -> bool:
        """Return whether a database is now active where it was at first, or on its preferred server."""
        watched = self._groups.get(dag)
        if watched is None:
            return False
        database = next(each for each in watched.dag.databases if each.name == name)
        return database.server in (watched.places[name], database.home.server)

    @staticmethod
    def _home(dag: Dag, database: Database) -> str:
        """Return the first server by preference that can host the database. Lagged copies are for disasters only."""
        able = (
            copy
            for copy in database.copies
            if copy.lasting == "Healthy"
            and copy.server not in database.failed
            and not (copy.lag or copy.activation_suspended)
            and dag.server(copy.server).activation_policy != "Blocked"
            and dag.holds(dag.server(copy.server))
        )
        return min(able, key=lambda copy: copy.preference, default=database.home).server

    def _on_fault(self, facts: dict[str, Any]) -> None:
        self._mishap = True
        self._puzzled = self._puzzled or facts["fault"].on == "answer"

    def _on_installer_ended(self, facts: dict[str, Any]) -> None:
        if not facts["success"]:
            self._failed.add(facts["host"])

    # -- rule 11

    def _on_installer_started(self, facts: dict[str, Any]) -> None:
        host = facts["host"]
        package = facts["package"]
        watched = self._group(host)
        if watched is None or not needs_maintenance(package):
            return
        dag = watched.dag
        name = host.computer_name
        active = [each.name for each in dag.active_on(name) if each.serves and len(each.copies) > 1]
        server = dag.server(name)
        away = any(state != "Active" for state in server.components.get("HighAvailability", {}).values())
        for wrong, what in (
            (bool(active), f"{', '.join(active)} {'is' if len(active) == 1 else 'are'} active there"),
            (dag.cluster.core_owner == name and len(dag.members) > 1, "the member is the primary active manager"),
            (host not in self._world.failover[dag.name].paused, "its node is not paused"),
            (server.activation_policy != "Blocked" or not away, "databases may still be activated there"),
        ):
            if wrong:
                self._judge(host, 11, f"{package['key']} starts while {what}")

    # -- rule 12

    def _on_call(self, facts: dict[str, Any]) -> None:
        if facts["changes"]:
            self._look()

    def _on_cluster_node(self, facts: dict[str, Any]) -> None:
        if facts["state"] == "paused":
            self._look()

    def _on_shutdown(self, facts: dict[str, Any]) -> None:
        if facts["cause"] in _BY_HAND:
            self._goes(facts["host"], "a restart is requested")

    def _on_service(self, facts: dict[str, Any]) -> None:
        host = facts["host"]
        service = facts["service"]
        if service.name not in _NEEDED:
            return
        if facts["state"] == "stop_pending" and facts["cause"] in _BY_HAND:
            self._goes(host, f"{service.name} is stopped")
        elif facts["state"] == "running" and all(host.service_running(name) for name in _NEEDED):
            self._stopped.discard(host.name)

    def _on_shutdown_aborted(self, facts: dict[str, Any]) -> None:
        self._stopped.discard(facts["host"].name)

    def _goes(self, host: Host, why: str) -> None:
        """Judge that a member is stopped by command. In maintenance it was already out of service."""
        watched = self._group(host)
        if watched is None:
            return
        if host.name not in self._stopped and host.computer_name not in watched.out:
            self._leaves(watched, host.computer_name, why)
        self._stopped.add(host.name)

    def _look(self) -> None:
        """Find the members that were put into maintenance since the last check."""
        for watched in self._groups.values():
            out = {name for name in watched.hosts if self._held(watched, name)}
            gone = out - watched.out
            watched.out = out
            for name in sorted(gone):
                if watched.hosts[name].name not in self._stopped:
                    self._leaves(watched, name, "it enters maintenance mode")

    def _held(self, watched: _Watched, name: str) -> bool:
        """Return whether a member was put into maintenance, or its node is paused."""
        server = watched.dag.server(name)
        host = watched.hosts[name]
        return server.state("HighAvailability") != "Active" or host in self._world.failover[watched.dag.name].paused

    def _leaves(self, watched: _Watched, name: str, why: str) -> None:
        dag = watched.dag
        host = watched.hosts[name]
        operator = self._world.estate.get("operator") or {}
        at_once = operator.get("members_at_once", 1)
        away = [
            other
            for other in watched.hosts
            if other != name
            and other not in watched.dead
            and (other in watched.out or not dag.holds(dag.server(other)))
        ]
        if away and at_once != "most" and len(away) >= at_once:
            for other in away:
                self._judge(host, 12, f"{why} while {other} of the same DAG is unavailable")
        elif away:
            self._several(watched, name, away, operator.get("copies_left"), why)

        if len(watched.hosts) > 1 and not dag.locates_databases():
            self._judge(host, 13, f"{why}, and clients find no database, because all members are blocked")
        if len(watched.hosts) > 1 and not self._world.failover[dag.name].has_quorum(without=host):
            self._judge(host, 12, f"{why}, and the cluster of {dag.name} loses quorum without it")

        for database in (each for each in dag.databases if each.serves):
            own = database.copy_on(name)
            others = [copy for copy in database.copies if copy is not own]
            if own and others and not any(self._able(watched, database, copy) for copy in others):
                self._judge(host, 12, f"{why}, and {database.name} has no other usable copy")

    def _several(self, watched: _Watched, name: str, away: list[str], wanted: int | None, why: str) -> None:
        """Check what must hold in addition if a member leaves while others are out of service."""
        dag = watched.dag
        host = watched.hosts[name]
        out = {name, *away}
        members = len(watched.hosts) - len(watched.dead)
        votes = members + int(dag.witness is not None and len(watched.hosts) % 2 == 0)
        if 2 * (votes - len(out) - 1) <= votes:
            self._judge(
                host, 12, f"{why} at the same time as {', '.join(away)}, and {dag.name} cannot lose one more vote"
            )

        for database in (each for each in dag.databases if each.serves and len(each.copies) > 1):
            if not any(copy.server in out for copy in database.copies):
                continue
            meant = [
                copy
                for copy in database.copies
                if not (copy.lag or copy.activation_suspended or copy.server in watched.blocked)
            ]
            least = max(1, wanted) if wanted is not None else 1 + (len(meant) > 2)
            left = [copy for copy in database.copies if copy.server not in out and self._able(watched, database, copy)]
            if len(left) < least:
                self._judge(
                    host,
                    12,
                    f"{why} at the same time as {', '.join(away)}, and {database.name} keeps {len(left)} copies",
                )

    def _able(self, watched: _Watched, database: Database, copy: Copy) -> bool:
        if copy.server in watched.out or not watched.dag.serves(database, copy):
            # While a database moves between two servers, the state of its copies does not count.
            return bool(database.moving) and copy.server not in watched.out
        return copy.server == database.server or (copy.copy_queue < _TO_COPY and copy.replay_queue < _TO_REPLAY)

    # -- rule 13

    def _on_database_away(self, facts: dict[str, Any]) -> None:
        outages = self.outages.get(f"{facts['dag']}/{facts['database']}")
        if outages is None:
            return
        if not outages or outages[-1].until is not None:
            outages.append(Outage(self._world.clock.time))
        host: Host = facts["host"]
        database = next(e for e in self._groups[facts["dag"]].dag.databases if e.name == facts["database"])
        if facts["cause"] == "failover" and host.name in self._stopped and len(database.copies) > 1:
            self._judge(host, 13, f"{database.name} is unavailable: its server was stopped while it was active there")

    def _on_database_back(self, facts: dict[str, Any]) -> None:
        outages = self.outages.get(f"{facts['dag']}/{facts['database']}")
        if outages and outages[-1].until is None:
            outages[-1].until = self._world.clock.time

    def _on_database_moved(self, facts: dict[str, Any]) -> None:
        self._groups[facts["dag"]].moved[facts["database"]] = facts["cause"]

    # -- inside

    def _group(self, host: Host) -> _Watched | None:
        return next((each for each in self._groups.values() if host.computer_name in each.hosts), None)


def needs_maintenance(package: dict[str, Any]) -> bool:
    """Return whether an update may start only in maintenance mode. A package of Windows may also start before."""
    return bool(package["product"] != "windows" or package["kind"] == "tasks")


def has(host: Host, package: dict[str, Any]) -> bool:
    """Return whether a host has an update or does not need it.

    A cumulative update fits every server of its version, and also the other edition (2019, Subscription Edition). A
    security update fits one cumulative update only, and later ones contain it.
    """
    if "build" not in package:
        return has_update(host, package)
    brings, has = ([int(part) for part in str(build).split(".")] for build in (package["build"], host.exchange_build))
    same = 2 if package["kind"] == "cumulative_update" else 3
    return brings[:same] != has[:same] or has >= brings


def unfinished(host: Host) -> bool:
    """Return whether Setup or a security update has failed halfway. The server stays out of service until it completes.

    An installation that never completed does not count, because no run starts one or touches such a server.
    """
    return host.exchange_upgrade not in ("", "Install") or host.more.half_patched


def _often(seconds: float | None) -> str:
    return "never" if seconds is None else f"every {round(seconds / 60)} minutes"
