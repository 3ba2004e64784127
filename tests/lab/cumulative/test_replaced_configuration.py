# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Custom settings that a cumulative update replaces are saved before, reported afterwards, and never restored."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench

OWA = r"FrontEnd\HttpProxy\owa\web.config"
EWS = r"ClientAccess\exchweb\ews\web.config"
ROOT = r"C:\Program Files\Microsoft\Exchange Server\V15"
SAVED = r"C:\Windows\mailops\configuration\15.2.1544.25"
SECRET = "s3cr3t-of-the-site"
SITE = {
    # Setup keeps maxRequestLength and appSettings itself.
    OWA: {"httpRuntime": {"executionTimeout": "901", "maxRequestLength": "65536"}},
    EWS: {"httpRuntime": {"executionTimeout": SECRET}, "appSettings": {"ApiKey": SECRET}},
}


def estate() -> dict[str, Any]:
    server = {"product": "2019", "build": "15.2.1544.25", "site_settings": SITE}
    prepared = {"prepared_for": "exchange2019-cu15"}
    return complete({"speed": 0, "update": "exchange2019-cu15", "directory": prepared, "hosts": {"ex1": server}})


def told(run: Ended) -> list[str]:
    return [text for text in run.record["due"] if "Setup replaced" in text]


def text(lab: Bench, path: str) -> str:
    return str(lab.world.hosts["ex1"].files.read(path).decode("utf-8-sig"))


def judge(lab: Bench, run: Ended) -> None:
    assert run.outcome == "done", run.record["problems"]
    first, second = sorted(told(run))
    for said, name in ((first, EWS), (second, OWA)):
        assert f"{ROOT}\\{name}, and these settings changed: system.web/httpRuntime exec" in said
        assert f"{SAVED}\\{name}." in said
    assert SECRET not in str(run.record)
    assert "901" in text(lab, f"{SAVED}\\{OWA}")
    assert "901" not in text(lab, f"{ROOT}\\{OWA}")


def test_configuration_is_compared_with_the_state_before_the_first_attempt(tmp_path: Path) -> None:
    with bench(estate(), tmp_path, faults=[{"host": "ex1", "on": "install", "do": "exit", "at": "mailbox"}]) as lab:
        failed = lab.run()
        assert failed.outcome == "stopped"
        assert told(failed) == []
        done = lab.run()
        judge(lab, done)
        assert len([entry for run in (failed, done) for entry in run.calls if "xcopy" in entry["call"]]) == 1
        assert told(lab.run()) == [], "it is told once"
    # The report is the same if setup ends while no run is active.
    began = max(index for index, entry in enumerate(failed.calls) if "StartByPath" in entry["call"])
    fault = {"controller": "run", "on": f"call {began + 10}", "do": "kill"}
    with bench(estate(), tmp_path / "killed", faults=[fault]) as lab:
        assert lab.run().killed
        lab.world.clock.sleep(4 * 3600)
        done = lab.run()
        judge(lab, done)
        assert "install_update" not in [step[1] for step in done.steps]
