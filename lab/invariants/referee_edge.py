# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for Edge Transport servers.

* 11: no installer starts on a server that still accepts mail.
* 12: if a site has several such servers, one of them always accepts incoming mail.
* 14: after the run, the state of the transport service is as before.
"""

from collections.abc import Callable, Iterator
from typing import Any

from ..exchange.edge import SERVICE, EdgeTransport
lazy from ..windows.host import Host
lazy from ..world import World


class EdgeReferee:
    """Judges the Edge Transport servers."""

    def __init__(self, world: World, judge: Callable[[Host, int, str], None]) -> None:
        self._world = world
        self._judge = judge
        self._found: dict[str, str] = {}
        self._waiting: dict[str, int] = {}

    def begin(self) -> None:
        """Record the initial state of the transport services."""
        self._found = {host.name: host.services[SERVICE].state for host, unused in self._servers()}

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge an event."""
        if kind not in ("service", "installer_started") or facts["host"].name not in self._found:
            return
        host = facts["host"]
        if kind == "service":
            if facts["service"].name == SERVICE and (facts["before"], facts["cause"]) == ("running", "command"):
                self._closed(host)
        elif facts["package"]["product"] != "windows":
            key = facts["package"]["key"]
            transport = host.more.edge
            self._waiting[host.name] = transport.messages
            if transport.takes_mail:
                self._judge(host, 11, f"{key} starts while transport accepts mail")

    def left(self) -> Iterator[tuple[str, str]]:
        """Yield servers that differ from their initial state, each with the difference."""
        for host, unused in self._servers():
            state = host.services[SERVICE].state
            before = self._found[host.name]
            if host.up and host.settled and not host.installing and (state == "paused") != (before == "paused"):
                yield host.name, f"{SERVICE} is {state}, and was {before}"

    def final(self, host: Host) -> dict[str, Any]:
        """Return the number of messages that were queued when the installer started, for the final state of a host."""
        return {"messages_left": self._waiting.get(host.name, 0)} if host.name in self._found else {}

    def _servers(self) -> Iterator[tuple[Host, EdgeTransport]]:
        for host in self._world.hosts.values():
            if host.more.edge is not None:
                yield host, host.more.edge

    def _closed(self, host: Host) -> None:
        site = self._site(host)
        others = [edge for other, edge in self._servers() if other is not host and self._site(other) == site]
        if others and not any(edge.takes_mail for edge in others):
            self._judge(host, 12, f"it stops accepting mail, and no other server in {site} accepts any")

    def _site(self, host: Host) -> str:
        return str(self._world.estate["hosts"][host.name]["site"])
