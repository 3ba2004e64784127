# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mail scanner that runs until the operator is there is off for each installer, and returns afterwards."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import (
    SCANNER,
    kill_during_setup,
    pass_time,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

SP2 = "exchange2003-sp2"
HOTFIX = "exchange2003-kb912442"


def estate(updates: list[str], scanner: Any) -> dict[str, Any]:
    host = {"hotfixes": ["KB831464"], "setup": {"minutes": 5, "exit_code": 3010}, "services": {SCANNER: scanner}}
    packages = {SP2: {"by_hand": True}}
    return complete({"update": updates, "speed": 0, "weather": "calm", "packages": packages, "hosts": {"s1": host}})


@pytest.mark.parametrize("scanner", ["running", {"needs_store": True}], ids=["independent", "needs_store"])
def test_the_scanner_returns_after_a_kill(tmp_path: Path, scanner: Any) -> None:
    with bench(estate([SP2], scanner), tmp_path) as lab:
        service = lab.world.hosts["s1"].services[SCANNER]
        kill_during_setup(lab)
        assert service.state == "stopped"
        pass_time(lab, 30)
        assert lab.run().outcome == "done"
        assert service.state == "running"
        assert service.start_type == "auto"


def test_the_restart_after_an_operators_setup_starts_no_scanner_beside_the_hotfix(tmp_path: Path) -> None:
    with bench(estate([SP2, HOTFIX], "running"), tmp_path) as lab:
        service = lab.world.hosts["s1"].services[SCANNER]
        events = []

        def note(kind: str, _facts: dict[str, Any]) -> None:
            if kind in ("installer_started", "shutdown"):
                events.append((kind, service.state))

        lab.world.observers.append(note)
        run = lab.run()
        assert run.outcome == "done"
        assert run.plan["by_hand"]["updates"] == [SP2]
        assert service.state == "running"
        assert events[:3] == [(kind, "stopped") for kind in ("installer_started", "shutdown", "installer_started")]
