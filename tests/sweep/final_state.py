# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the estate at the end of a night with one that is updated and in service."""

from collections.abc import Iterator

from ansible_collections.mailops.exchange.lab.exchange.exchange2000 import has_update
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.sweep.topologies import SCANNER

#: The reminder of a backup, and the configuration that a cumulative update has replaced.
_MEANT_TO_STAY = ("backup-due", "roll/configuration.json")


class FinalState:
    """Knows the estate before its first run."""

    def __init__(self, lab: Bench) -> None:
        self._lab = lab
        self._world = lab.world
        self._builds = {name: host.exchange_build for name, host in lab.world.hosts.items()}
        self._owners = self._possible_owners()

    def unfinished(self) -> list[str]:
        """Return a sentence for each difference."""
        with self._world.clock.lock:
            found = [f"{each.name} has no mail" for each in self._world.referee.witness.without_mail()]
            return [*found, *self._of_servers(), *self._of_clusters(), *self._left_undone()]

    def stale_files(self) -> list[str]:
        """Return what runs have left on the servers. Some files are meant to stay."""
        with self._world.clock.lock:
            left = administrator.left_behind(self._lab)
        return [each for each in left if not any(name in each for name in _MEANT_TO_STAY)]

    def _of_servers(self) -> Iterator[str]:
        for name, host in self._world.hosts.items():
            if not self.is_updated(host):
                yield f"{name} is not updated"
            yield from (f"{name} lacks {lack.name}" for lack in self._world.referee.witness.lacks(name))
            if host.up and not host.service_running(SCANNER):
                yield f"the scanner of {name} is stopped"
            if host.pending_restart:
                yield f"{name} needs a restart"

    def is_updated(self, host: Host) -> bool:
        """Return whether a server shows the update."""
        if host.exchange_build:
            return host.exchange_build != self._builds[host.name]
        return all(has_update(host, package) for package in self._world.updates)

    def _of_clusters(self) -> Iterator[str]:
        newest = max(host.service_pack for host in self._world.hosts.values())
        for cluster in self._world.clusters.values():
            for group in cluster.groups.values():
                server = group.virtual_server
                if group.state != "online":
                    yield f"{group.name} is {group.state}"
                if server and server.product != "5.5" and server.service_pack < newest:
                    yield f"{group.name} is not upgraded"
        if self._possible_owners() != self._owners:
            yield "the possible owners have changed"

    def _possible_owners(self) -> dict[str, list[str]]:
        resources = (each for cluster in self._world.clusters.values() for each in cluster.resources.values())
        return {resource.name: sorted(resource.possible_owners) for resource in resources}

    def _left_undone(self) -> Iterator[str]:
        """Yield the referee's objections to the final state. Its report lists them after those to acts."""
        referee = self._world.referee
        violations = referee.report()["violations"]
        for each in violations[len(referee.violations) :]:
            yield f"{each['host']}, rule {each['rule']}: {each['what']}"
