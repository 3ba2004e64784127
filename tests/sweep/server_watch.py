# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the installers of a night, and describe the servers that a run leaves behind."""

from collections.abc import Callable, Iterator
from typing import Any

from ansible_collections.mailops.exchange.lab.invariants.witness import IN_SERVICE
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.tests.sweep import statements
from ansible_collections.mailops.exchange.tests.sweep.mail_watch import MailWatch, is_half_installed
from ansible_collections.mailops.exchange.tests.sweep.observations import Installation, Server
from ansible_collections.mailops.exchange.tests.sweep.topologies import SCANNER


class ServerWatch:
    """``acting``: returns the operator's command that is at work, or an empty text during handwork."""

    def __init__(
        self, world: World, mail: MailWatch, acting: Callable[[], str], is_updated: Callable[[Host], bool]
    ) -> None:
        self.installations: list[Installation] = []
        self._world = world
        self._mail = mail
        self._acting = acting
        self._is_updated = is_updated
        self._started_by: dict[str, str] = {}
        self._stopped_by: dict[tuple[str, str], str] = {}
        """Server and service -> the cause of its stop, until it runs again."""
        world.observers.append(self._observe)

    def describe(self, record: dict[str, Any]) -> dict[str, Server]:
        """Return each server as it is now, and what a record says about it."""
        with self._world.clock.lock:
            return {name: self._describe(host, record) for name, host in self._world.hosts.items()}

    def _describe(self, host: Host, record: dict[str, Any]) -> Server:
        return Server(
            is_fit=self._mail.is_fit(host),
            not_returned=list(self._not_returned(host)),
            is_updated=self._is_updated(host),
            is_half_installed=is_half_installed(host) and not host.installing,
            is_in_service=self._world.referee.witness.state(host.name) == IN_SERVICE,
            is_called_patched=statements.is_called_patched(record, host.name),
            has_alarm=statements.has_server_alarm(record, host.name),
        )

    def _not_returned(self, host: Host) -> Iterator[str]:
        """Yield what runs or their installers have taken from a server, and what it still lacks."""
        if not host.service_running(SCANNER) and self._was_stopped_by_run(host, SCANNER):
            yield SCANNER
        for lack in self._world.referee.witness.lacks(host.name):
            if lack.kind == "service" and not self._was_stopped_by_run(host, lack.name):
                continue
            if lack.kind == "pool" and not self._mail.could_pool_serve():
                continue
            # The clauses on mail judge the databases.
            if lack.kind != "database":
                yield lack.name

    def _was_stopped_by_run(self, host: Host, service: str) -> bool:
        cause = self._stopped_by.get((host.name, service))
        return cause == "command" or (cause == "installer" and not self._stays_stopped_after_setup(host))

    def _stays_stopped_after_setup(self, host: Host) -> bool:
        """Return whether Setup of Exchange 2000 or 2003 has failed last on a server outside of a cluster."""
        results = [each["has_succeeded"] for each in self.installations if each["host"] == host.name]
        return host.product in ("2000", "2003") and not host.clustered and results[-1:] == [False]

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_started":
            self._started_by[facts["host"].name] = self._acting()
        elif kind == "installer_ended":
            name = facts["host"].name
            command = self._started_by[name]
            self.installations.append(Installation(host=name, command=command, has_succeeded=facts["success"]))
        elif kind == "service" and facts["state"] == "stopped" and facts["before"] != "start_pending":
            self._stopped_by.setdefault((facts["host"].name, facts["service"].name), facts["cause"])
        elif kind == "service" and facts["state"] == "running":
            self._stopped_by.pop((facts["host"].name, facts["service"].name), None)
