# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how long virtual servers are unavailable."""

from dataclasses import dataclass
from typing import Any

from ..exchange.exchange2000 import has_update
lazy from ..windows.cluster import Group
lazy from ..world import World

#: Services without which a virtual server is unavailable.
SERVING = ("MSExchangeSA", "MSExchangeIS")


@dataclass
class Outage:
    """A period in which a virtual server is unavailable."""

    since: float
    until: float | None = None
    found: bool = False
    """The outage already existed at the start."""
    after_roll: bool = False
    """It began when the virtual server and all nodes had their updates."""


def summary(outages: list[Outage], now: float) -> dict[str, Any]:
    """Return the total seconds and the number of outages. An outage that existed at the start is not counted."""
    seconds = sum((now if outage.until is None else outage.until) - outage.since for outage in outages)
    return {"seconds": round(seconds, 1), "times": sum(1 for outage in outages if not outage.found)}


def is_online(group: Group) -> bool:
    """Return whether the users of a virtual server reach their mailboxes."""
    needed = [resource for resource in group.resources if resource.service in SERVING]
    return bool(needed) and all(resource.state == "online" for resource in needed)


class Availability:
    """Records the outages of virtual servers: times when System Attendant or Information Store is not online."""

    def __init__(self, world: World) -> None:
        self._world = world
        self.outages: dict[str, list[Outage]] = {}

    def begin(self) -> None:
        """Record the initial state of the virtual servers."""
        for cluster in self._world.clusters.values():
            for group in cluster.groups.values():
                if group.virtual_server is not None:
                    there = is_online(group)
                    self.outages[self._name(group)] = [] if there else [Outage(self._world.clock.time, found=True)]

    def look(self, group: Group) -> None:
        """Update the outages after a resource of the group has changed its state."""
        outages = self.outages.get(self._name(group))
        if outages is None:
            return
        down = bool(outages) and outages[-1].until is None
        if down and is_online(group):
            outages[-1].until = self._world.clock.time
        elif not down and not is_online(group):
            outages.append(Outage(self._world.clock.time, after_roll=self._rolled(group)))

    def report(self) -> dict[str, Any]:
        """Return seconds and number of outages for each virtual server, also without those of the failover test."""
        result = {}
        for name, outages in self.outages.items():
            early = [outage for outage in outages if not outage.after_roll]
            now = self._world.clock.time
            result[name] = {**summary(outages, now), "before_failover_test": summary(early, now)}
        return result

    def _rolled(self, group: Group) -> bool:
        """Return whether the virtual server and every node have all updates of the estate."""
        updates = self._world.updates
        hosts = [node.host for node in group.cluster.nodes.values()]
        server = group.virtual_server
        if server is None or not all(has_update(host, package) for host in hosts for package in updates):
            return False
        packs = [p["service_pack"] for p in updates if p["kind"] == "service_pack" and p["product"] == server.product]
        return server.service_pack >= max(packs, default=0)

    def _name(self, group: Group) -> str:
        return f"{group.cluster.name}/{group.name}"
