# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates through a shell of Exchange 2013, which does not name the requesters of a component's state."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell import estate as lab_estate
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    PAIR,
    SINGLE,
    SU,
    broken_rules,
    estate,
    interrupt,
    report,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, server, unavailable

LAST_SU = "exchange-2023-03-su"
CU = "exchange2013-cu23"
OLD = {"product": "2013", "setup": {"minutes": 5}}
ALONE = {"update": LAST_SU, "hosts": {"ex2": OLD}}
OF_SETUP = ("ServerWideOffline", "Monitoring", "RecoveryActionsEnabled")


def requested(component: str, requester: str) -> dict[str, Any]:
    return {**OLD, "components": {component: {requester: "Inactive"}}}


def pair(ex1: dict[str, Any]) -> dict[str, Any]:
    return {**PAIR, "update": LAST_SU, "hosts": {"ex1": ex1, "ex2": OLD}}


UPDATES = {
    "local_shell": (ALONE, {"mailops_exchange_cmdlets": "local"}),
    "beside_2016": ({"update": [SU, LAST_SU], "hosts": {"ex1": {"product": "2016"}, "ex2": OLD}}, {}),
    "left_offline": ({**ALONE, "hosts": {"ex2": requested("ServerWideOffline", "Functional")}}, {}),
    "cumulative": (
        {"update": CU, "directory": {"prepared_for": CU}, "hosts": {"ex2": {**OLD, "build": "15.0.1395.4"}}},
        {},
    ),
}


@pytest.mark.parametrize("case", UPDATES)
def test_each_server_is_updated_and_returns(tmp_path: Path, case: str) -> None:
    written, settings = UPDATES[case]
    with estate(written, tmp_path) as here:
        lab = here.bench
        before = {name: lab.world.hosts[name].exchange_build for name in written["hosts"]}
        run = lab.run(extra=settings)
        assert run.outcome == "done", report(run)
        assert all(lab.world.hosts[name].exchange_build != build for name, build in before.items())
        assert (unavailable(lab), broken_rules(lab)) == ([], [])
        assert "Set-ServerComponentState" not in report(run)


@pytest.mark.ci
def test_the_request_that_an_installer_leaves_is_withdrawn(tmp_path: Path) -> None:
    with estate(ALONE, tmp_path) as here:
        lab = here.bench
        after(
            lab,
            "installer_started",
            30,
            lambda: [server(lab, "ex2").ask(name, "Functional", "Inactive") for name in OF_SETUP],
        )
        run = lab.run()
        assert run.outcome == "done", report(run)
        assert unavailable(lab) == [], report(run)
        assert lab.world.hosts["ex2"].exchange_build == "15.0.1497.48"


def test_a_dag_with_a_failed_call_router_is_finished_after_a_kill(tmp_path: Path) -> None:
    with estate(pair(requested("UMCallRouter", "HealthAPI")), tmp_path) as here:
        lab = here.bench
        interrupt(lab)
        run = lab.run()
        assert run.outcome == "done", report(run)
        assert broken_rules(lab) == [], report(run)
        assert unavailable(lab) == ["ex1: UMCallRouter"]


@pytest.mark.parametrize(
    ("component", "requester", "check"),
    [("ServerWideOffline", "Maintenance", "in_service"), ("MapiProxy", "HealthAPI", "client_cover")],
)
def test_the_checks_know_the_requests_of_others(tmp_path: Path, component: str, requester: str, check: str) -> None:
    with estate(pair(requested(component, requester)), tmp_path) as here:
        run = here.bench.run("ready")
    assert run.status == 2
    (row,) = [row for row in run.record["gates"] if row["id"] == check and row["remedy"]]
    assert f"-Component {component} -Requester {requester}" in row["remedy"]


def test_the_doctor_reads_an_offline_server(tmp_path: Path) -> None:
    with estate(UPDATES["left_offline"][0], tmp_path) as here:
        assert here.bench.run("doctor").status == 0


def test_a_registry_of_another_form_stops_the_run_before_it_installs(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lab_estate, "STATES", {state: state for state in lab_estate.STATES})
    with estate(ALONE, tmp_path) as here:
        lab = here.bench
        before = lab.world.hosts["ex2"].exchange_build
        run = lab.run()
        assert run.outcome == "stopped"
        assert lab.world.hosts["ex2"].exchange_build == before
        assert unavailable(lab) == []
        assert "registry does not explain" in report(run)


def test_a_requester_that_was_typed_with_a_blank_is_not_the_run(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        lab = here.bench
        for requester in ("Maintenance", "Maintenance "):
            server(lab, "ex2").ask("ServerWideOffline", requester, "Active")
        run = lab.run()
        assert run.outcome == "done", report(run)
        assert unavailable(lab) == [], report(run)
