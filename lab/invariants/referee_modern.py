# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for servers of Exchange 2013 and later. Others are in `referee_dag.py` and `referee_sites.py`.

* 1: no installer starts on a Client Access server before the Mailbox servers of its site have the update, and no users
  are sent to a server that is out of service.
* 11: no installer starts on a server that is in service, or whose transport is not drained.
* 14: after the run all restrictions are as before, and those that others have set are never lifted, not even for a
  while.
* 15: no cumulative update starts before the directory is prepared for it.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from ..exchange.preparation import behind
from ..powershell.organization import CALLS
from ..windows.balancing import NONE
from ..windows.failover import DOWN, cluster_of
from .referee_clients import ClientReferee
from .referee_dag import DagReferee, has, needs_maintenance, unfinished
from .referee_guards import GuardReferee
from .referee_sites import SiteReferee
from .restrictions import ACTIVE, PAUSED, lifted, restrictions, suspended
lazy from ..powershell.organization import Organization, Server
lazy from ..windows.host import Host
lazy from ..world import World
lazy from .witness import Witness

Asked = dict[str, dict[str, str]]
_TRANSPORT = "HubTransport"
_WIDE = "ServerWideOffline"


def asked(server: Server) -> Asked:
    """Return the states other than active that were requested: component -> requester -> state."""
    found = {
        name: {who: state for who, state in states.items() if state != ACTIVE}
        for name, states in server.components.items()
    }
    return {name: states for name, states in found.items() if states}


@dataclass
class _Watched:
    """State of one server."""

    organization: Organization
    server: Server
    host: Host
    found: frozenset[str]
    """Initial restrictions."""
    lifted: frozenset[str] = frozenset()
    """Initial restrictions that were lifted, and judged."""
    turned_away: bool = False
    """Users are sent to the server while it is out of service, which was judged or was so at the start."""

    def now(self) -> frozenset[str]:
        """Return the present restrictions."""
        return restrictions(self.organization, self.server, self.host)


class TodayReferee:
    """Judges the servers of Exchange 2013 and later."""

    def __init__(self, world: World, judge: Callable[[Host, int, str], None], witness: Witness) -> None:
        self._world = world
        self._judge = judge
        self._witness = witness
        self._servers: dict[str, _Watched] = {}
        self.dags = DagReferee(world, judge)
        self._sites = SiteReferee(world, judge)
        self._guards = GuardReferee(world, judge)
        self._clients = ClientReferee(world, judge, witness)

    def begin(self, organizations: Iterable[Organization]) -> None:
        """Record the initial state of the organisations."""
        for organization in organizations:
            self._witness.add(organization)
            for host in self._world.hosts.values():
                server = organization.find(host.computer_name)
                if server is not None and host.role in ("mailbox", "client_access"):
                    found = restrictions(organization, server, host)
                    watched = self._servers[host.name] = _Watched(organization, server, host, found)
                    watched.turned_away = self._turns_away(watched)
                    self._clients.watch(host)
            self.dags.begin(organization)
            self._sites.begin(organization)
            self._guards.begin(organization)

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge an event."""
        if (kind == "call" and facts["changes"]) or kind == "cluster_node":
            self._others()
            self._users()
        elif kind == "rotation":
            self._users()
        elif kind == "suspended_by_others" and facts["host"].name in self._servers:
            # From now on this restriction counts as an initial one: the run neither lifts it nor has caused it.
            self._servers[facts["host"].name].found |= {suspended(facts["database"])}
        elif kind == "set_by_others":
            self._servers[facts["host"].name].found |= {facts["restriction"]}
        elif kind == "lifted_by_others":
            self._servers[facts["host"].name].found -= {facts["restriction"]}
        elif kind == "installer_started" and needs_maintenance(facts["package"]):
            self._installing(facts["host"], facts["package"])
            self._prepared(facts["host"], facts["package"])
        self.dags.observe(kind, facts)
        self._sites.observe(kind, facts)
        self._guards.observe(kind, facts)
        self._clients.observe(kind, facts)

    def left(self) -> Iterator[tuple[str, str]]:
        """Yield hosts and groups that differ from their initial state, each with the difference.

        A host that is down cannot be returned to service, and one whose setup has not completed must not be.
        """
        for name, watched in self._servers.items():
            if not watched.host.up or unfinished(watched.host):
                continue
            now = watched.now()
            # A node that is down cannot be resumed [V, ERROR_CLUSTER_NODE_DOWN].
            cluster = cluster_of(watched.host)
            apart = {PAUSED} if cluster and cluster.state(watched.host) == DOWN else frozenset()
            for restriction in sorted(now - watched.found - apart):
                yield name, f"{restriction}, which was not the case before"
            runs = watched.host.service_running("MSExchangeTransport")
            if runs and watched.server.state(_TRANSPORT) == ACTIVE and not watched.server.takes_mail:
                yield (
                    name,
                    "transport accepts no mail, although it is set to Active: its service has not restarted since",
                )
        yield from self.dags.left()

    def final(self, host: Host) -> dict[str, Any]:
        """Return what the final state of a host contains besides its build."""
        watched = self._servers.get(host.name)
        if watched is None:
            return {}
        here = (each for each in watched.organization.databases if each.server == watched.server.name and each.serves)
        return {
            "components": asked(watched.server),
            "activation_policy": watched.server.activation_policy,
            "databases_down": sorted(each.name for each in here if not each.mounted),
            "protocols_down": watched.server.web.dead() if watched.server.web else [],
        }

    # -- inside

    def _installing(self, host: Host, update: dict[str, Any]) -> None:
        if host.name not in self._servers:
            return
        server = self._servers[host.name].server
        package = update["key"]
        if CALLS in server.known and server.state(CALLS) == ACTIVE:
            self._judge(host, 11, f"{package} starts while the server accepts phone calls")
        if host.role == "client_access":
            if update["product"] != "windows":
                self._after_mailbox_servers(host, server, update)
        elif server.state(_TRANSPORT) == ACTIVE:
            self._judge(host, 11, f"{package} starts while the transport is not drained")
        elif server.takes_mail:
            self._judge(host, 11, f"{package} starts while transport accepts mail: it has not restarted since")
        if server.state(_WIDE) == ACTIVE:
            self._judge(host, 11, f"{package} starts while the server is in service")

    def _after_mailbox_servers(self, host: Host, server: Server, update: dict[str, Any]) -> None:
        """Check that the Mailbox servers of the site, which get the requests, are not older [V, partners]."""
        for other in self._servers.values():
            same = other.server.site == server.site and other.host.product == host.product
            if same and other.host.role == "mailbox" and not has(other.host, update):
                self._judge(host, 1, f"{update['key']} starts before the Mailbox server {other.host.name} has it")

    def _users(self) -> None:
        """Judge balancers that send users to a server that is out of service."""
        for watched in self._servers.values():
            before = watched.turned_away
            watched.turned_away = self._turns_away(watched)
            if watched.turned_away and not before:
                self._judge(watched.host, 1, "users are sent to the server while it is out of service")

    def _turns_away(self, watched: _Watched) -> bool:
        member = self._world.balancing.member(watched.host)
        return bool(member and member.balancer != NONE and member.in_rotation and watched.server.offline)

    def _prepared(self, host: Host, package: dict[str, Any]) -> None:
        """Check that every domain controller of the site shows the directory prepared for a cumulative update."""
        if package["kind"] == "cumulative_update" and host.name in self._servers:
            late = behind(self._world, package["key"], self._servers[host.name].server.site)
            if late is not None:
                self._judge(
                    host, 15, f"{package['key']} starts, and {late} does not show the directory prepared for it"
                )

    def _others(self) -> None:
        """Judge restrictions of others that were lifted, even if only for a while."""
        for watched in self._servers.values():
            gone = lifted(watched.found, watched.now())
            for restriction in sorted(gone - watched.lifted):
                self._judge(watched.host, 14, f"a restriction that somebody else set was removed: {restriction}")
            watched.lifted |= gone
