# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Normal features of servers in use block no update, and are reported in suitable words."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench


def told(run: Ended, gate: str) -> list[tuple[str, str]]:
    return [(row["result"], row["observed"]) for row in run.record["gates"] if row["id"] == gate]


def night(folder: Path, **server: Any) -> Ended:
    estate = {"update": "exchange-2026-10-su", "speed": 0, "hosts": {"ex1": {"product": "se", **server}}}
    with bench(complete(estate), folder) as lab:
        return lab.run()


def test_consoles_browsers_and_old_files_keep_back_no_security_update(tmp_path: Path) -> None:
    images = ["mmc.exe", "setup.exe", "TrustedInstaller.exe"]
    run = night(tmp_path, processes=images, pending_restart="left_over")
    assert run.outcome == "done", run.record["problems"]
    gates = ("setup_running", "pending_restart")
    assert [result for gate in gates for result, unused in told(run, gate)] == ["warning", "information"]


def test_current_agents_are_reported_and_do_not_stop_the_run(tmp_path: Path) -> None:
    services = {"CSFalconService": "running", "GxCVD(Instance001)": "running"}
    run = night(tmp_path, services=services)
    assert run.outcome == "done", run.record["problems"]
    ((result, words),) = told(run, "interfering_services")
    assert result == "information"
    assert "restarted afterwards: GxCVD(Instance001); keeps running" in words
    assert "CrowdStrike Falcon" in words
