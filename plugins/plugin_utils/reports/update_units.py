# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the servers that a limit must not separate: up to Exchange 2003, a cluster or a pool is planned as a whole."""

from collections.abc import Collection, Mapping

from ..formats.host import HostFacts
from ..updates.versions import is_modern
from ..wording.servers import Server, short


class UpdateUnits:
    """The clusters and pools of the servers with Exchange 2003 or earlier that a run has read."""

    def __init__(self) -> None:
        self.cluster_of: dict[str, str] = {}
        """Node -> the name of its cluster."""
        self._computers: dict[str, str] = {}
        self._pools: dict[str, str] = {}
        self._clustered: set[str] = set()
        self._nodes: dict[str, set[str]] = {}
        """Computer -> all nodes of its cluster. Only a running Cluster service shows them."""

    def server_read(self, host: str, facts: HostFacts) -> None:
        """Record the facts of a server."""
        exchange = facts.get("exchange")
        if not exchange or not exchange["product"] or is_modern(exchange):
            return
        self._computers[host] = Server.of(host, facts).computer
        self._pools[host] = (facts["rotation"] or {}).get("set") or ""
        if exchange.get("clustered"):
            self._clustered.add(host)
        if facts["cluster"]:
            nodes = {short(node) for node in facts["cluster"]["nodes"]}
            self._nodes |= dict.fromkeys(nodes, nodes)
            if name := facts["cluster"]["name"]:
                self.cluster_of[host] = name

    def of(self, host: str, excluded: Mapping[str, str]) -> list[str] | None:
        """Return a host with its cluster or pool. ``excluded``: each host that the limit excludes -> its pool.

        The list is empty if not all of them are known. None: the host is not known to have such a version.
        """
        computers = {name: short(name) for name in excluded} | self._computers
        if nodes := self._nodes.get(computers.get(host, "")):
            hosts = [name for name, computer in computers.items() if computer in nodes]
            return sorted(hosts) if len(hosts) >= len(nodes) else []
        if host in self._clustered:
            return []
        if pool := self._pools.get(host):
            return sorted(name for name, own_pool in {**excluded, **self._pools}.items() if own_pool == pool)
        return [host] if host in self._computers else None

    def halted_nodes(self, unreachable: Collection[str]) -> set[str]:
        """Return all nodes of the clusters that have an unreachable one.

        A host that was never read may be any node that the others miss, because the inventory may have an alias for it.
        """
        never_read = set(unreachable) - self._computers.keys()
        halted = set()
        for host in self._clustered:
            computers = self._nodes.get(self._computers[host], set())
            nodes = {host, *(name for name, computer in self._computers.items() if computer in computers)}
            if len(nodes) != len(computers):
                nodes |= never_read
            if not nodes.isdisjoint(unreachable):
                halted |= nodes
        return halted
