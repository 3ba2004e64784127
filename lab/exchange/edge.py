# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An Edge Transport server: it belongs to no domain, has a local account, and relays mail.

While transport is paused, it accepts nothing new but continues delivering [V, public comparisons of the two; a public
module for Exchange waits for its queues that way]. Performance counters show the queues [V, their names in the vendor's
lists, class and properties in the queries of monitoring tools]. How much mail there is, and how fast it leaves: [R].
"""

import string
from collections.abc import Callable
from typing import Any

from ..windows.context import Account
lazy from ..windows.host import Host
lazy from ..windows.wmi import Instance
lazy from ..world import World

ROLE = "edge"
SERVICE = "MSExchangeTransport"
USER = "edgeadmin"
COUNTERS = "Win32_PerfFormattedData_MSExchangeTransportQueues_MSExchangeTransportQueues"
#: Number of messages in the queues at any time, including those that wait for the next hop to respond.
BUSY = 40


class EdgeTransport:
    """The queues of one server, in simulated time."""

    def __init__(self, world: World, host: Host, minutes: float | None, poison: int = 0) -> None:
        """`minutes`: until the last message of a paused server has left, or None if no server accepts them.

        `poison`: messages that never leave, and that no other queue counts.
        """
        self._world = world
        self._host = host
        self._minutes = minutes
        self._poison = poison
        self._since = world.clock.time
        self._left = BUSY
        self.is_offline: Callable[[], bool] = lambda: False
        """Whether ServerWideOffline is inactive. That stops mail as on a Mailbox server [I]."""
        world.observers.append(self._observe)

    @property
    def takes_mail(self) -> bool:
        """True if the server accepts mail."""
        return self._host.up and self._host.services[SERVICE].state == "running" and not self.is_offline()

    @property
    def messages(self) -> int:
        """The number of waiting messages. While the server is stopped, they remain on its disk."""
        if self.takes_mail:
            return BUSY
        if self._host.services[SERVICE].state != "paused":
            return self._left
        return self._rest()

    def _rest(self) -> int:
        """Return how many messages a paused server has not delivered yet."""
        if self._minutes is None:
            return self._left
        passed = self._world.clock.time - self._since
        return max(0, round(self._left * (1 - passed / (60 * self._minutes)))) if self._minutes else 0

    def counters(self, host: Host) -> list[Instance]:
        """Return the instances of the counters' class, or none while the service is stopped [R]."""
        if host.services[SERVICE].state not in ("running", "paused"):
            return []
        numbers = {"PoisonQueueLength": self._poison, "UnreachableQueueLength": 0, "SubmissionQueueLength": 0}
        # Exchange 2013 replaced the common counter by one for each side [V, probes that ask servers for them].
        inside = self.messages // 4
        sides = {
            "InternalAggregateDeliveryQueueLengthAllInternalQueues": inside,
            "ExternalAggregateDeliveryQueueLengthAllExternalQueues": self.messages - inside,
        }
        return [{"Name": "_total", **sides, **numbers}]

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind != "service" or facts["host"] is not self._host or facts["service"].name != SERVICE:
            return
        before = facts["before"]
        state = facts["state"]
        if before == "running":
            self._left = BUSY
        elif before == "paused":
            self._left = self._rest()
        self._since = self._world.clock.time
        if state == "paused" and self._minutes:
            self._world.clock.after(60 * self._minutes, self._world.changed)


def build_edge(host: Host, settings: dict[str, Any]) -> None:
    """Create the queues of the server and their counters."""
    host.more.edge = EdgeTransport(host.world, host, settings["queue_minutes"], settings["poison_messages"])
    host.counters[COUNTERS.lower()] = (COUNTERS, host.more.edge.counters)


def local_account(host: Host, settings: dict[str, Any]) -> Account:
    """Create the administrator of a server outside a domain, with a random password."""
    letters = string.ascii_letters + string.digits
    password = "".join(host.world.random.choice(letters) for unused_place in range(16))
    account = Account(f"{host.computer_name}\\{USER}", password, local_admin=True, computer=host.computer_name)
    account.filtered = bool(settings.get("filtered_token"))
    host.world.accounts[account.name.lower()] = account
    return account
