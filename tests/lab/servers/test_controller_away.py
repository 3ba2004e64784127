# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The only domain controller, which is also the DNS server, restarts during a run. No name reaches a real resolver."""

import socket
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import RehearsalClock
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

NAME = "ex1.contoso.example"
ESTATE = {
    "update": "exchange-2026-10-su",
    "speed": 0,
    "weather": "calm",
    "hosts": {"ex1": {"product": "se", "setup": {"minutes": 2}}},
}


class NameServer:
    """Resolves the server's name, except for five minutes from the first connection for whose port ``begins`` holds.

    The minutes pass in the run's own pauses, because the lab's clock stands still while no request reaches it.
    """

    def __init__(self, lab: Bench, monkeypatch: pytest.MonkeyPatch, begins: Callable[[int], bool]) -> None:
        self.failed_queries = 0
        self._seconds_left = 300.0
        self._begins = begins
        self._address = lab.world.hosts["ex1"].address
        self._resolve_address = socket.getaddrinfo
        group = lab._inventory["all"]["children"]["exchange_servers"]
        group["hosts"]["ex1"]["ansible_host"] = NAME
        group["vars"]["mailops_exchange_shell"]["servers"] = [NAME]
        usual_sleep = RehearsalClock.sleep

        def sleep(clock: RehearsalClock, seconds: float) -> None:
            if self.failed_queries:
                self._seconds_left -= seconds
            usual_sleep(clock, seconds)

        monkeypatch.setattr(RehearsalClock, "sleep", sleep)
        monkeypatch.setattr(socket, "getaddrinfo", self._resolve)

    def _resolve(self, host: str, port: int, *more: Any, **options: Any) -> Any:
        if host == NAME:
            if self._seconds_left > 0 and (self.failed_queries or self._begins(port)):
                self.failed_queries += 1
                raise socket.gaierror(socket.EAI_AGAIN, "Temporary failure in name resolution")
            host = self._address
        if not host.startswith("127."):
            raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return self._resolve_address(host, port, *more, **options)


@pytest.mark.parametrize("moment", ["in maintenance mode", "shell after the restart", "winrm after the restart"])
def test_the_run_waits_for_the_dns_server(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, moment: str) -> None:
    with bench(complete(ESTATE), tmp_path, wire=True, extra=QUICK) as lab:
        events: set[str] = set()
        lab.world.observers.append(lambda kind, _facts: events.add(kind))

        def begins(port: int) -> bool:
            if moment == "in maintenance mode":
                return bool(unavailable(lab))
            if "up" in events and port == lab.lab.exchange_port:
                events.add("shell")
                return moment == "shell after the restart"
            return "shell" in events

        name_server = NameServer(lab, monkeypatch, begins)
        run = lab.run()
        assert name_server.failed_queries > 1
        assert run.outcome == "done"
        assert run.record["problems"] == []
        assert unavailable(lab) == []
