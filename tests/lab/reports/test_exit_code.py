# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exit code 0 of apply and verify means that every server has what was specified, whatever the date."""

from datetime import date
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.lab.rehearsal import inventory
from ansible_collections.mailops.exchange.tests.lab.reports.verdicts import (
    NEWEST,
    OCTOBER,
    WINDOWS,
    codes,
    estate,
    problems,
)
from ansible_collections.mailops.exchange.tests.support.data import update_guide
from ansible_collections.mailops.exchange.tests.support.estates.monthly_updates import kill_when
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import left_behind
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import last_lines
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

CALM = {"speed": 0, "weather": "calm"}
WITH_OLD_SERVER = {
    **CALM,
    "update": OCTOBER,
    "hosts": {"ex1": {"product": "se"}, "old": {"product": "2019", "build": "15.2.1258.12"}},
}
DECEMBER = "exchangese-rtm-2026-12-su"
NEXT_YEAR = date(2028, 1, 20)


def blamed(run: Ended) -> set[str]:
    return {problem["host"] for problem in run.record["problems"]}


def test_a_server_that_cannot_get_the_update_fails_last_and_alone(tmp_path: Path) -> None:
    with bench(complete(WITH_OLD_SERVER), tmp_path, extra=QUICK) as lab:
        ready = lab.run("ready")
        assert ready.status == 0
        assert "ready, but apply will fail for old" in last_lines(ready)
        assert "--limit" in last_lines(ready)
        assert lab.run(check=True).status == 0

        run = lab.run()
        assert (run.status, run.outcome, run.record["lacking"]) == (2, "stopped", ["old"])
        assert blamed(run) == {"old"}
        assert lab.world.referee.report()["installations"] == {"ex1": 1}
        assert left_behind(lab) == []

        assert lab.run().record["lacking"] == ["old"]
        assert blamed(lab.run("verify")) == {"old"}
        assert [lab.run(playbook, limit=["ex1"]).status for playbook in ("apply", "verify")] == [0, 0]


def test_another_failure_is_not_taken_for_a_lacking_update(tmp_path: Path) -> None:
    fault = {"host": "ex1", "on": "install", "do": "roll_back", "code": 1603}
    with bench(complete(WITH_OLD_SERVER), tmp_path, faults=[fault], extra=QUICK, imitated=True) as lab:
        run = lab.run()
    assert (run.outcome, run.record["lacking"]) == ("stopped", [])
    assert blamed(run) == {"ex1"}


@pytest.mark.parametrize(("update", "status"), [([OCTOBER, WINDOWS], 0), (NEWEST, 2)], ids=["a month", "the newest"])
def test_a_year_after_the_catalogue(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, update: Any, status: int) -> None:
    update_guide.set_today(monkeypatch, NEXT_YEAR)
    build = "15.2.2562.58" if update == NEWEST else "15.2.2562.17"
    with bench(estate(OCTOBER, build=build), tmp_path, extra={**QUICK, "mailops_exchange_update": update}) as lab:
        assert [lab.run(playbook).status for playbook in ("ready", "apply", "verify")] == [0, status, status]


def test_the_demonstration_has_the_current_builds_of_every_day(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    update_guide.set_today(monkeypatch, NEXT_YEAR)
    monkeypatch.setattr(inventory, "datetime", update_guide.clock_of(NEXT_YEAR))
    with bench(load_estate(ESTATES / "demo.yml"), tmp_path, imitated=True) as lab:
        assert lab.run("plan").plan["lacking"] == {}


@pytest.mark.parametrize(("source", "status"), [("microsoft_update", 0), ("wsus", 2)])
def test_apply_asks_microsoft_update_as_verify_does(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, source: str, status: int
) -> None:
    update_guide.set_today(monkeypatch, date(2027, 1, 20))
    server = estate(OCTOBER, build="15.2.2956.8", update_source=source, windows_updates=[{"kb": "KB9900101"}])
    with bench(server, tmp_path, extra={"mailops_exchange_update": NEWEST}) as lab:
        run = lab.run()
        assert [run.status, lab.run("verify").status] == [status, status]
    assert "KB9900101" not in str(run.plan["notices"])


@pytest.mark.parametrize(
    ("update", "is_rerun", "is_newer"),
    [(NEWEST, True, True), (NEWEST, False, True), ([NEWEST, WINDOWS], True, True), ([NEWEST, WINDOWS], False, False)],
    ids=["a rerun", "one run", "a rerun with Windows updates", "the installed one"],
)
def test_an_offer_counts_if_it_outlasts_the_update(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, update: Any, is_rerun: bool, is_newer: bool
) -> None:
    update_guide.set_today(monkeypatch, date(2026, 12, 20))
    kb, build = ("KB5999901", "15.2.2562.70") if is_newer else ("KB5133455", "15.2.2562.58")
    offer = {"kb": kb, "title": f"Security Update For Exchange Server Subscription Edition ({kb})", "build": build}
    server = estate(DECEMBER, build="15.2.2562.17", update_source="microsoft_update", windows_updates=[offer])
    with bench(server, tmp_path, extra={**QUICK, "mailops_exchange_update": update}) as lab:
        host = lab.world.hosts["ex1"]
        if is_rerun:
            assert lab.run(between=kill_when(lambda: lab.world.referee.today.final(host)["components"])).killed

        run = lab.run()
        assert (run.status, run.record["lacking"]) == ((2, ["ex1"]) if is_newer else (0, [])), problems(run)
        assert ("q=KB5999901" in problems(run)) == is_newer
        assert lab.world.referee.report()["installations"] == {"ex1": 1}
        assert left_behind(lab) == []


def test_a_later_release_of_an_installed_hotfix_fails(tmp_path: Path) -> None:
    key = "exchange2003-kb912442"
    hosts = {"ex1": {"hotfixes": ["KB831464", "KB912442"]}, "ex2": {"hotfixes": ["KB831464"]}}
    site = {
        **CALM,
        "update": key,
        "packages": {key: {"file": "Exchange2003-KB912442-v2-x86-ENU.exe"}},
        "hosts": {name: {**host, "service_pack": 2} for name, host in hosts.items()},
    }
    with bench(complete(site), tmp_path, extra=QUICK, imitated=True) as lab:
        assert lab.run().record["lacking"] == ["ex1"]
        verified = lab.run("verify")
        assert codes(verified) == ["unavailable"]
        assert blamed(verified) == {"ex1"}


def test_the_metrics_are_written_although_no_server_is_reached(tmp_path: Path) -> None:
    metrics = tmp_path / "exchange.prom"
    with bench(estate(OCTOBER), tmp_path, extra={"mailops_exchange_metrics": str(metrics)}) as lab:
        with lab.world.clock.lock:
            lab.world.hosts["ex1"].crash(comes_back=False)
        assert lab.run("verify").status == 2
    assert 'exchange_patch_read{host="ex1"} 0' in metrics.read_text(encoding="utf-8")
