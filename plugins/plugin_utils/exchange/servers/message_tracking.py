# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Message tracking in an organisation of Exchange 2013 and later, by the logs of its servers.

Each server logs only its own actions. The server that receives a message may pass it on at once, and the server with
the mailbox's database logs its delivery, so the message is followed from server to server. Names of the events: [V,
Microsoft's "Message tracking"].
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...hosts.errors import HostError
from ...wording.servers import short

DELIVERED = "delivered"
RETURNED = "returned"
HANDED_ON = "through"
_DELIVERY_EVENTS = ("DELIVER", "DUPLICATEDELIVER")
_FAILURE_EVENTS = ("FAIL", "BADMAIL", "DROP", "POISONMESSAGE")
_SENT = "SEND"
_SENT_EXTERNALLY = "SENDEXTERNAL"
"""Used instead of SEND for messages that leave the organisation, also for its part in the cloud, since some update of
Exchange 2016. The table of events lacks it [V, Microsoft's article on addresses in place of display names]."""
_SHADOW = "HA"
"""Prefix of events from a server that keeps a copy in case another one fails."""


@dataclass
class Trail:
    """A message in transit. ``message``: its Message-ID."""

    shell: ExchangeShell
    message: str
    likely_servers: Sequence[str]
    """The server that has accepted it, and the one that will probably deliver it."""
    visited: list[str] = field(default_factory=list)
    """Servers that have had the message."""
    _keeps_logs: dict[str, bool] = field(default_factory=dict)
    """Each transport server, and whether it tracks messages."""

    def final_result(self) -> tuple[str, str] | None:
        """Return the result and its reason or place, or None while the message is in transit. Raises HostError.

        ``through``: the message has left the organisation, or a server without message tracking has taken it.
        """
        servers_to_ask = list(self.visited) or self._servers_to_search()
        asked_servers: set[str] = set()
        while servers_to_ask:
            name = servers_to_ask.pop(0)
            asked_servers.add(name)
            rows = self._read_log(name)

            if rows and name not in self.visited:
                # The other servers need not be asked once one of them has had the message.
                if not self.visited:
                    servers_to_ask = []
                self.visited.append(name)

            if final := _final_result(rows):
                return final
            if external_sends := [row for row in rows if row["EventId"].upper() == _SENT_EXTERNALLY]:
                return (
                    HANDED_ON,
                    f"handed to {short(external_sends[0].value('ServerHostname')) or 'a server elsewhere'}",
                )

            next_hops = [short(row.value("ServerHostname")) for row in rows if row["EventId"].upper() == _SENT]
            for target in filter(None, next_hops):
                if target not in self._keeps_logs:
                    return HANDED_ON, f"handed to {target}"
                if not self._keeps_logs[target]:
                    return HANDED_ON, f"handed to {target}, whose message tracking is off"
                if target not in asked_servers:
                    servers_to_ask.insert(0, target)
        return None

    def _servers_to_search(self) -> list[str]:
        """Return the likely servers, and from the second search on all others, whose number grows with the estate."""
        others = list(self._keeps_logs)
        if not self._keeps_logs:
            self._keeps_logs = _read_tracking(self.shell)
        candidates = dict.fromkeys([*map(short, self.likely_servers), *others])
        return [name for name in candidates if name in self._keeps_logs]

    def _read_log(self, server: str) -> list[Answer]:
        """Return what a server has done with the message, or [] if it does not respond."""
        with suppress(CmdletFailed):
            rows = self.shell.read("Get-MessageTrackingLog", Server=server, MessageId=self.message)
            return [row for row in rows if not row["EventId"].upper().startswith(_SHADOW)]
        return []


def _read_tracking(shell: ExchangeShell) -> dict[str, bool]:
    """Return for each transport server whether it keeps tracking logs, as it does by default. Raises HostError.

    An administrator can turn that off for one server [V, Microsoft's "How to Configure Message Tracking"].
    """
    services = shell.read("Get-TransportService")
    return {short(service["Name"]): service.value("MessageTrackingLogEnabled", True) for service in services}


def is_tracking_off(shell: ExchangeShell, server: str) -> bool:
    """Return whether a server is known to keep no tracking logs."""
    with suppress(HostError):
        return not _read_tracking(shell).get(short(server), True)
    return False


def try_search(shell: ExchangeShell, server: str) -> None:
    """Search the log of a server for a message that does not exist. Raises HostError if the log cannot be read."""
    shell.read("Get-MessageTrackingLog", Server=server, MessageId="<none>")


def _final_result(rows: Sequence[Answer]) -> tuple[str, str] | None:
    events = {row["EventId"].upper(): row for row in rows}
    if any(name in events for name in _DELIVERY_EVENTS):
        return DELIVERED, ""
    for name in _FAILURE_EVENTS:
        if name in events:
            row = events[name]
            recipient_status = ", ".join(map(str, row.value("RecipientStatus", [])))
            return RETURNED, recipient_status or row.value("SourceContext") or name
    return None
