# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Web protocols of a server, their health pages, and the protocols that fail after an update.

Each protocol has a page for load balancers, which needs no logon. It returns `200 OK` and the server's name, but only
while the protocol's component is active; otherwise the connection breaks [V, public reports on balancers and these
pages].

Since July 2021 an update brings a web client and an administration center that refuse all users while the certificate
of server-to-server authentication has expired or is missing [V, CSS-Exchange, "Emerging issues"]. The front end then
logs event 1003 [V, the vendor's support pages; its text: R but for the assertion]. No source says whether the health
page shows that too; here it does not [U].
"""

from typing import Any

from ..protocols.connections import Reset
from ..protocols.http import Request, Response
from .organization import ACTIVE
lazy from ..windows.host import Host
lazy from ..world import World
lazy from .organization import Organization, Server

#: Service without which IIS does not respond.
WEB = "W3SVC"
_GOOD = 200
#: Path of each protocol, by its name in the estate, and the component that has to be active [V].
PROTOCOLS = {
    "activesync": ("microsoft-server-activesync", "ActiveSyncProxy"),
    "autodiscover": ("autodiscover", "AutoDiscoverProxy"),
    "ecp": ("ecp", "EcpProxy"),
    "ews": ("ews", "EwsProxy"),
    "mapi": ("mapi", "MapiProxy"),
    "oab": ("oab", "OabProxy"),
    "owa": ("owa", "OwaProxy"),
    "rpc": ("rpc", "RpcProxy"),
}
_PAGE = "healthcheck.htm"
#: Protocols that need the certificate.
_CERTIFIED = ("ecp", "owa")
_FORBIDDEN = 403
_SOURCE = "MSExchange Front End HTTPS Proxy"
_EVENT = 1003
_TEXT = (
    "[{name}] An internal server error occurred. The unhandled exception was:"
    " Microsoft.Exchange.Diagnostics.ExAssertException: ASSERT:"
    " HMACProvider.GetCertificates:protectionCertificates.Length<1"
)


class WebClients:
    """The web protocols of one server, as its clients see them."""

    def __init__(self, world: World, organization: Organization, host: Host, server: Server) -> None:
        self._world = world
        self._organization = organization
        self._host = host
        self._server = server
        self._found = host.exchange_build
        self._told: dict[str, int] = world.estate["hosts"][host.name]["protocols"]
        self._denied: list[str] = world.estate["hosts"][host.name]["denied_pages"]
        world.observers.append(self._observe)

    @property
    def updated(self) -> bool:
        """True if Exchange has been updated since the lab started."""
        return self._host.exchange_build != self._found

    def dead(self) -> list[str]:
        """Return the protocols that refuse all users, though the server is in service."""
        if not self._server.back_end:
            return sorted(PROTOCOLS)
        if not self.updated:
            return []
        refused = {name for name, status in self._told.items() if status != _GOOD}
        return sorted(refused if self._authenticates() else refused | set(_CERTIFIED))

    def page(self, request: Request) -> Response | None:
        """Return the requested health page, or None for any other address.

        Raises Reset if the component is inactive.
        """
        folder, _slash, page = request.target.partition("?")[0].strip("/").lower().partition("/")
        name = next((name for name, (place, unused) in PROTOCOLS.items() if place == folder), None)
        if name is None or page != _PAGE or request.method not in ("GET", "HEAD"):
            return None
        with self._world.clock.lock:
            call = self._world.begin_call(self._host.name, "web", f"{request.method} {request.target}", part=True)
            active = self._server.state(PROTOCOLS[name][1]) == ACTIVE
            answers = active and call.fault is None
            status = self._told.get(name, _GOOD) if self.updated else _GOOD
            if name in self._denied:
                status = _FORBIDDEN
            self._world.end_call(call, status if answers else None, changes=False)
        if not answers:
            raise Reset
        body = f"{_GOOD} OK<br/>{self._organization.fqdn(self._server)}" if status == _GOOD else ""
        return Response(status, [("Content-Type", "text/html")], body.encode() if request.method == "GET" else b"")

    def _authenticates(self) -> bool:
        certificate = self._organization.authentication
        if certificate is None or self._organization.authentication_missing:
            return False
        return certificate.not_after.timestamp() > self._world.clock.time

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind != "service" or facts["host"] is not self._host:
            return
        if (facts["service"].name, facts["state"]) == (WEB, "running") and self.updated and not self._authenticates():
            for name in _CERTIFIED:
                text = _TEXT.format(name=name.capitalize())
                self._host.log_event("Application", _SOURCE, _EVENT, "error", text)
