# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Single Mailbox servers get their security update, and return to service even if the installer fails halfway."""

import json
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

ESTATE: dict[str, Any] = {
    **yaml.safe_load((Path(__file__).parents[3] / "lab/estates/exchange_se.yml").read_text(encoding="utf-8")),
    "speed": 0,
}
BROKEN = {"host": "ex1", "on": "install", "do": "services_disabled", "code": 1603}


def test_after_a_broken_installer_the_next_run_completes_and_the_one_after_it_changes_nothing(tmp_path: Path) -> None:
    with bench(complete(ESTATE), tmp_path, faults=[BROKEN]) as lab:
        failed = lab.run()
        assert failed.outcome == "stopped", failed.record["problems"]
        told = json.dumps(failed.record["problems"])
        assert "1603" in told
        assert "Windows Installer says: " in told
        assert failed.record["hosts"]["ex1"]["after"]["build"] == "15.2.2562.17"
        assert ("ex1", "end_maintenance", "ex1", True) in failed.steps
        assert not any(host == "ex2" and step == "install_update" for host, step, *unused in failed.steps)

        done = lab.run()
        assert done.outcome == "done", done.record["problems"]
        builds = {name: host["after"]["build"] for name, host in done.record["hosts"].items()}
        assert builds == {"ex1": "15.2.2562.56", "ex2": "15.2.1748.55"}

        again = lab.run()
        assert again.outcome == "done"
        assert [call for call in again.calls if call["changes"]] == []
