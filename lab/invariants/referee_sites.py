# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rule 12 for Mailbox servers that stand alone, because no availability group has other copies of their databases.

In each site one of them is out of service at a time, and in no more sites than the operator allows. If that is more
than one site, none of these loses its last Mailbox server meanwhile: a site, the sites that clients reach from the
internet, the hub sites, the sources of a Send connector, and the organisation. If there is only a single server for it,
that one may leave.

A server counts as out of service from the moment in which it takes no more mail, until it takes mail again. One that an
administrator has put into maintenance before the run does not count. One that is switched off serves nobody.
"""

from collections.abc import Callable, Iterator
from typing import Any

lazy from ..powershell.organization import Organization, Server
lazy from ..windows.host import Host
lazy from ..world import World


class SiteReferee:
    """Judges which Mailbox servers are out of service at the same time."""

    def __init__(self, world: World, judge: Callable[[Host, int, str], None]) -> None:
        self._world = world
        self._judge = judge
        self._servers: dict[str, Server] = {}
        self._away: set[str] = set()
        self._before: set[str] = set()
        """Servers that have been out of service since before the run."""
        self._shared: dict[str, set[str]] = {}
        """Service that several servers share -> these servers."""

    def begin(self, organization: Organization) -> None:
        """Record the initial state of an organisation."""
        estate = self._world.estate
        for host in self._world.hosts.values():
            server = organization.find(host.computer_name)
            if server is not None and host.role == "mailbox":
                self._servers[host.name] = server
                for service in self._services(host.name, estate):
                    self._shared.setdefault(f"{service} of {organization.name}", set()).add(host.name)
        self._before |= self._out()
        self._away |= self._before

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge the servers that a call has put into maintenance."""
        if kind != "call" or not facts["changes"]:
            return
        out = self._out()
        gone = out - self._away
        self._away = out
        self._before &= out
        for name in sorted(gone):
            self._leaves(name, out - self._before - {name})

    def _out(self) -> set[str]:
        return {name for name, server in self._servers.items() if server.state("HubTransport") != "Active"}

    def _services(self, name: str, estate: dict[str, Any]) -> Iterator[str]:
        """Yield what a server does together with others."""
        site = estate["hosts"][name]["site"]
        yield "the organization"
        yield f"the site {site}"
        if site in estate["hub_sites"]:
            yield "the hub sites"
        if any(host["internet_facing"] and host["site"] == site for host in estate["hosts"].values()):
            yield "the internet-facing sites"
        yield from (f"the Send connector {each}" for each, hosts in estate["send_connectors"].items() if name in hosts)

    def _leaves(self, name: str, others: set[str]) -> None:
        host = self._world.hosts[name]
        site = self._servers[name].site
        at_once = (self._world.estate.get("operator") or {}).get("sites_at_once", 1)
        alone = {other: self._servers[other].site for other in sorted(others) if self._stands_alone(other)}
        if self._stands_alone(name) and alone:
            if site in alone.values():
                self._judge(
                    host, 12, f"it enters maintenance mode at the same time as {', '.join(alone)}, also in {site}"
                )
            elif at_once != "most" and len({*alone.values()}) >= at_once:
                self._judge(
                    host, 12, f"it enters maintenance mode at the same time as {', '.join(alone)}, in another site"
                )
        for service, servers in self._shared.items() if at_once != 1 else ():
            living = {each for each in servers if each in others or self._world.hosts[each].up}
            if name in living and len(living) > 1 and living <= {name, *others}:
                self._judge(host, 12, f"it enters maintenance mode, and no other server of {service} is left")

    def _stands_alone(self, name: str) -> bool:
        group = self._world.estate["hosts"][name]["dag"]
        return group is None or len(self._world.estate["dags"][group]["members"]) == 1
