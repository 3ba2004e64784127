# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server's transport on the estate's clock: its queues stay in use as long as it accepts mail.

A new component state applies from the next start of the service [V: the vendor's steps for maintenance restart it for
that]. After a start, the service does not report its queues at once [V: a public module for Exchange waits for that].
The poison queue is `Undefined` like Submission, and known by its name [V]. Mail to servers of another site has a
delivery type that public modules and monitoring filter by in its short form [V], while the vendor's page has a longer
one. Amount of mail, seconds until it has left, and seconds without a report: [R].
"""

from typing import Any

from .organization import ACTIVE, POISON, Queue, Server
lazy from ..windows.host import Host
lazy from ..world import World

SERVICE = "MSExchangeTransport"
COMPONENT = "HubTransport"
#: Messages in a queue at any time, seconds until the last of them has left, and seconds without a report after a start.
BUSY = 6
LEAVE = 30.0
SILENT = 20.0
SHADOWS = 40


class Transport:
    """Transport of one server."""

    def __init__(self, world: World, host: Host, server: Server) -> None:
        """Create the queues: for the mailboxes, for each other site of the organisation, and for poison messages."""
        self._world = world
        self._host = host
        self._server = server
        self._since = world.clock.time - SILENT - LEAVE
        described = world.estate["hosts"][host.name]
        self._busy = 0 if described["idle_queues"] else BUSY
        self._queues = [Queue("3", messages=self._busy, next_hop="mailbox databases")]
        for number, site in enumerate(_other_sites(world, host), 4):
            self._queues.append(Queue(str(number), "SmtpRelayToRemoteAdSite", self._busy, site.lower()))

        server.queues += self._queues
        # Shadow copies of messages that other servers deliver stay for hours [R how many]. Those of a DAG member are
        # within its DAG [V: the vendor's page on shadow redundancy].
        groups = (each["members"] for each in world.estate["dags"].values())
        members = [name for names in groups if host.name in names for name in names]
        mates = [mate for mate in _mates(world, host) if not members or mate.name in members]
        for number, mate in enumerate(mates, 20):
            next_hop = f"{mate.name}.{world.domain}".lower()
            server.queues.append(Queue(f"Shadow\\{number}", "ShadowRedundancy", SHADOWS, next_hop))

        if outgoing := described["outgoing_messages"]:
            # Redirect-Message moves these, too [V, Microsoft's "Manage database availability groups"].
            server.queues.append(Queue("19", "SmartHostConnectorDelivery", outgoing, "relay.example", "Retry"))
        if poison := described["poison_messages"]:
            server.queues.append(Queue(POISON, "Undefined", poison, "Poison Message"))
        server.takes_mail = server.state(COMPONENT) == ACTIVE
        world.observers.append(self._observe)

    def pass_time(self) -> None:
        """Bring the queues up to the estate's time."""
        passed = self._world.clock.time - self._since
        self._server.tells_queues = passed >= SILENT
        share_left = 1 if self._server.takes_mail else max(0, 1 - passed / LEAVE)
        for queue in self._queues:
            queue.leaving_for = ""
            queue.messages = round(self._busy * share_left)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind != "service" or facts["host"] is not self._host or facts["service"].name != SERVICE:
            return
        if facts["state"] == "running":
            self._since = self._world.clock.time
            self._server.takes_mail = self._server.state(COMPONENT) == ACTIVE
            for seconds in (SILENT, LEAVE):
                self._world.clock.after(seconds, self._world.changed)


def _other_sites(world: World, host: Host) -> list[str]:
    """Return the other sites in which the organisation has Mailbox servers."""
    described = world.estate["hosts"]
    return sorted({described[mate.name]["site"] for mate in _mates(world, host)} - {described[host.name]["site"]})


def _mates(world: World, host: Host) -> list[Host]:
    """Return the other servers of the organisation that have the same role."""
    same = (host.organization, host.role)
    return [other for other in world.hosts.values() if other is not host and (other.organization, other.role) == same]
