# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two servers of the lab, on one of which its operator is called to run Setup."""

from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.exchange.operator_prompt import NOTE
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import make

SP2 = "exchange2003-sp2"
SP4 = "exchange55-sp4"
OCTOBER = "exchangese-rtm-kb5128895"
CU15 = "exchange2019-cu15"
SERVERS: dict[str, dict[str, Any]] = {
    SP2: {},
    SP4: {"os": "nt4"},
    "exchange55-kb894689": {"os": "nt4", "service_pack": 4},
    "exchange2003-kb912442": {"service_pack": 2},
    OCTOBER: {"product": "se"},
    CU15: {"product": "2019", "build": "15.2.1544.25"},
}
FOLDER = "C:\\mailops\\update"
REPORT = "C:\\mailops\\FAILED.txt"


class Site:
    """Two servers. The operator is called to ex1, and ``events`` has what follows."""

    def __init__(self, key: str, setup: dict[str, Any] | None = None, **operator: Any) -> None:
        hosts = {name: {**SERVERS[key], "setup": dict(setup or {})} for name in ("ex1", "ex2")}
        estate = {"update": key, "speed": 0, "hosts": hosts, "operator": operator}
        if key == CU15:
            estate["directory"] = {"prepared_for": CU15}
        self.key = key
        self.world = make(complete(estate))
        self.host = self.world.hosts["ex1"]
        self.events: list[str] = []
        self.world.observers.append(self._observe)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_ended":
            self.events.append(f"{facts['host'].name} {'good' if facts['success'] else 'bad'}")
        elif kind == "shutdown":
            self.events.append(f"{facts['host'].name} restart")

    def call(self, *lines: str) -> None:
        """Write a prompt with these lines, and let two hours pass."""
        text = "\r\n".join([f"setup: {self.key}", *lines, f"    echo REASON > {REPORT}", ""])
        self.host.files.make_dirs(FOLDER)
        self.host.files.write(f"{FOLDER}\\{NOTE}", text.encode())
        self.world.clock.sleep(7200)
        assert not self.world.journal.problems

    def fail(self, do: str, **settings: Any) -> None:
        self.world.faults.load([{"host": "ex1", "on": "install", "do": do, **settings}])

    def event_ids(self, source: str) -> list[int]:
        return [event.id for event in self.host.events if event.source == source]
