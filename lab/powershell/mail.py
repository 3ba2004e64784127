# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mail flow through a server of Exchange 2013 or later, and the message tracking logs.

The Frontend Transport service accepts a message and passes it to a Transport service, which sends it to the server on
which the mailbox's database is mounted. Each server logs only its own steps. Names and meaning of the events:
Microsoft's "Message tracking" and "Mail flow and the transport pipeline" [V]. Durations: [R].
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

from ..tables import table
from .common import CONFIGURATION, CONTROLLER, Cmdlet, Parameters, server_of
from .objects import Thing, Word, strings
from .organization import ACTIVE, Organization, Server, Tracked

if TYPE_CHECKING:
    from ..windows.host import Host
    from ..world import World

_FRONT = "MSExchangeFrontEndTransport"
_TRANSPORT = "MSExchangeTransport"
_DELIVER = 4.0
#: Used part of the queue's drive from which mail from outside is refused [V, published diagnostics of Exchange 2016 and
#: 2019; for 2013 the formula on Microsoft's page on back pressure].
_PRESSURE = 0.90
_PRESSURE_2013 = 0.97
_EVENT = "Microsoft.Exchange.Management.TransportLogSearchTasks.MessageTrackingEvent"
#: Receive connectors that setup creates: the beginning of the name, the transport service, the port.
_CONNECTORS = (
    ("Default Frontend", "FrontendTransport", 25),
    ("Outbound Proxy Frontend", "FrontendTransport", 717),
    ("Client Frontend", "FrontendTransport", 587),
    ("Default", "HubTransport", 2525),
    ("Client Proxy", "HubTransport", 465),
)
#: Numbers of the transport services [R].
_ROLES = {"HubTransport": 32, "FrontendTransport": 16384}
_NUMBER = re.compile(rb"^Message-ID: *(<[^>]+>)", re.IGNORECASE | re.MULTILINE)


class TodayReceiver:
    """The SMTP receiver at the address of one server."""

    def __init__(self, world: World, organization: Organization, host: Host, server: Server) -> None:
        self.world = world
        self.host = host
        self._organization = organization
        self._server = server
        self._edge = host.role == "edge"

    @property
    def name(self) -> str:
        """Name in the SMTP greeting."""
        return self.host.computer_name

    @property
    def listens(self) -> bool:
        """True while the server accepts SMTP connections."""
        services = (_TRANSPORT,) if self._edge else (_FRONT, _TRANSPORT)
        takes = self._edge or self._server.state("FrontendTransport") == ACTIVE
        return takes and self.host.up and all(map(self.host.service_running, services))

    def refuses(self) -> bool:
        """Return whether the server refuses the next message: by back pressure, or because of a fault."""
        return self._is_queue_drive_full() or bool(self.world.faults.take("mail", host=self.host.name, do="refuse"))

    def _is_queue_drive_full(self) -> bool:
        changed = self.world.estate["hosts"][self.host.name]["site_settings"] or {}
        moved = changed.get(r"Bin\EdgeTransport.exe.config", {}).get("appSettings", {}).get("QueueDatabasePath")
        volume = self.host.files.volumes.get(str(moved or self.host.exchange_root)[:2].upper())
        limit = _PRESSURE_2013 if self.host.product == "2013" else _PRESSURE
        return volume is not None and volume.free_bytes <= volume.capacity * (1 - limit)

    def take(self, text: bytes) -> str:
        """Accept a message, and deliver it to the first mounted database. Return its number on this server."""
        number = f"{self.world.random.getrandbits(32):08x}"
        found = _NUMBER.search(text)
        message = found[1].decode() if found else f"<{number}@{self.name}>"
        self._log(self._server, "RECEIVE", "SMTP", message, self._server)
        if self.world.faults.take("mail", host=self.host.name, do="stay") is None:
            self.world.clock.after(_DELIVER, lambda: self._deliver(message, table("mail")["seconds"]["tries"]))
        return number

    def _deliver(self, message: str, tries: int) -> None:
        mounted = next((each for each in self._organization.databases if each.mounted), None)
        home = self._organization.find(mounted.server) if mounted else None
        if home is None:
            self._log(self._server, "DEFER", "QUEUE", message, self._server)
            if tries:
                self.world.clock.after(table("mail")["seconds"]["again"], lambda: self._deliver(message, tries - 1))
            return
        self._log(self._server, "SEND", "SMTP", message, home)
        self._log(home, "DELIVER", "STOREDRIVER", message, home)

    def _log(self, where: Server, event: str, source: str, message: str, to: Server) -> None:
        at = self._organization.now
        self._organization.tracking.append(Tracked(where.name, at, event, source, message, to.name))


def _get_tracking_log(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    server = server_of(organization, str(parameters["Server"])) if parameters.get("Server") else here
    for each in organization.tracking:
        if each.where == server.name and each.message == parameters.get("MessageId", each.message):
            yield _entry(organization, each)


def _entry(organization: Organization, found: Tracked) -> Thing:
    properties = {
        "Timestamp": found.at,
        "ServerHostname": f"{found.to}.{organization.domain}",
        "Source": found.source,
        "EventId": found.event,
        "MessageId": found.message,
        "Recipients": strings(),
        "RecipientStatus": strings(),
        "SourceContext": "",
    }
    return Thing((_EVENT,), found.event, properties)


def _get_receive_connector(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    """Yield the receive connectors of Mailbox servers.

    Names, ports and services: Microsoft's "Default Receive connectors created during setup" [V].
    """
    named = parameters.get("Server")
    for server in [server_of(organization, str(named))] if named else organization.servers.values():
        if server.role != "Mailbox":
            continue
        found = [(f"{title} {server.name.upper()}", role, port) for title, role, port in _CONNECTORS]
        if not server.own_port:
            found.append(("Relay", "HubTransport", 25))
        for name, role, port in found:
            title = f"{server.name.upper()}\\{name}"
            properties = {
                "Name": name,
                "Identity": title,
                "Server": server.name.upper(),
                "TransportRole": Word(f"{CONFIGURATION}.ServerRole", role, _ROLES[role]),
                "Bindings": strings(f"[::]:{port}", f"0.0.0.0:{port}"),
                "Enabled": True,
            }
            yield Thing((f"{CONFIGURATION}.ReceiveConnector",), title, properties)


MAIL_CMDLETS: dict[str, Cmdlet] = {
    "Get-ReceiveConnector": Cmdlet(_get_receive_connector, ("Identity", "Server", CONTROLLER)),
    "Get-MessageTrackingLog": Cmdlet(
        _get_tracking_log, ("Server", "MessageId", "EventId", "Start", "End", "ResultSize", CONTROLLER)
    ),
}
