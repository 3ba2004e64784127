# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for restarting a server with Exchange 2013 or later, and for returning it to service.

* 18: no server is restarted while it serves users.
* 19: while anybody's installer runs, no service is enabled or started, and the server is neither restarted nor
  returned to service.
* 20: no server is returned to service while its Setup or security update has broken off.
"""

from collections.abc import Callable
from typing import Any

from .referee_dag import unfinished
lazy from ..powershell.organization import Organization, Server
lazy from ..windows.host import Host
lazy from ..world import World

_TRANSPORT = "MSExchangeTransport"


class GuardReferee:
    """Judges restarts and returns to service."""

    def __init__(self, world: World, judge: Callable[[Host, int, str], None]) -> None:
        self._world = world
        self._judge = judge
        self._servers: dict[Host, tuple[Organization, Server]] = {}
        self._offline: set[Host] = set()

    def begin(self, organization: Organization) -> None:
        """Record the servers of an organisation."""
        for host in self._world.hosts.values():
            server = organization.find(host.computer_name)
            if server is not None and host.role in ("mailbox", "client_access"):
                self._servers[host] = (organization, server)

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge an event."""
        if kind == "call":
            self._find_returns(by_the_run=facts["changes"])
        elif kind == "service_enabled":
            self._check_no_installer(facts["host"], f"the service {facts['service'].name} is enabled")
        elif kind == "service" and facts["cause"] == "command":
            self._service_changes(facts["host"], facts["service"].name, facts["state"])
        elif kind == "shutdown" and facts["cause"] == "command":
            self._check_no_installer(facts["host"], "a restart is requested")
            self._check_no_users(facts["host"])

    def _service_changes(self, host: Host, service: str, state: str) -> None:
        if state == "start_pending":
            self._check_no_installer(host, f"the service {service} is started")
        elif state == "running" and service == _TRANSPORT and host.role == "edge":
            self._check_return(host)

    def _find_returns(self, *, by_the_run: bool) -> None:
        """Judge the servers that have left maintenance mode since the last call. An administrator may do that."""
        offline = {host for host, (_organization, server) in self._servers.items() if server.offline}
        if by_the_run:
            for host in self._offline - offline:
                self._check_return(host)
                self._world.referee.scanners.check(host, "maintenance mode ends")
        self._offline = offline

    def _check_return(self, host: Host) -> None:
        self._check_no_installer(host, "the server is returned to service")
        if unfinished(host) and not host.installing:
            self._judge(host, 20, "the server is returned to service, although its installation has broken off")

    def _check_no_installer(self, host: Host, act: str) -> None:
        if host.exchange_build and host.installing:
            self._judge(host, 19, f"{act} while {host.installing[0]} is being installed")

    def _check_no_users(self, host: Host) -> None:
        if host not in self._servers:
            return
        organization, server = self._servers[host]
        if not server.offline:
            self._judge(host, 18, "a restart is requested while the server is in service")
        for database in organization.databases:
            if database.server == server.name and database.mounted and len(database.copies) > 1:
                self._judge(host, 18, f"a restart is requested while {database.name} is active there")
