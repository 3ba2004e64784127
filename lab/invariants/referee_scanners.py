# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rule 22: no server takes mail behind a scanner that a run has stopped, and has not tried to start again.

It is judged when the run brings a cluster's store online, returns a server to its pool, or ends maintenance mode. It is
not judged where Setup, a restart or a failover starts Exchange. Neither is a single server with Exchange 5.5, whose
services have to run before its last installers.
"""

from collections.abc import Callable
from typing import Any

from .referee_services import is_scanner
lazy from ..windows.host import Host


class ScannerReferee:
    """Judges the order of scanners and mail."""

    def __init__(self, judge: Callable[[Host, int, str], None]) -> None:
        self._judge = judge
        self._untried: dict[Host, set[str]] = {}

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge an event."""
        if kind == "service" and is_scanner(facts["service"].name):
            untried = self._untried.setdefault(facts["host"], set())
            if facts["state"] == "stop_pending" and facts["cause"] == "command":
                untried.add(facts["service"].name)
            elif facts["state"] in ("start_pending", "running"):
                untried.discard(facts["service"].name)
        elif kind == "resource" and facts["cause"] == "command":
            if facts["resource"].service == "MSExchangeIS" and facts["state"] == "online_pending":
                group = facts["group"]
                self.check(facts["cluster"].nodes[group.owner].host, f"{group.name} comes online")
        elif kind == "rotation" and facts["cause"] == "command" and facts["member"].in_rotation:
            self.check(facts["host"], "the server joins its pool")

    def check(self, host: Host, act: str) -> None:
        """Judge an act by which a server takes mail."""
        for name in sorted(self._untried.get(host, ())):
            self._judge(host, 22, f"{act} before the run has tried to start the scanner {name}")
