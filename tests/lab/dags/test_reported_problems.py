# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs on estates with the problems that administrators report from ordinary maintenance windows."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell.mail import TodayReceiver
from ansible_collections.mailops.exchange.tests.support.estates.ordinary_dags import (
    SECURITY,
    assert_done,
    check,
    estate,
    members,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench


@pytest.mark.parametrize(("percent", "result"), [(80, "passed"), (88.9, "failed"), (93, "warning")])
def test_the_queue_drive_stays_below_the_back_pressure_limit(tmp_path: Path, percent: float, result: str) -> None:
    moved = {r"Bin\EdgeTransport.exe.config": {"appSettings": {"QueueDatabasePath": r"Q:\Queue"}}}
    server = {"product": "2016", "site_settings": moved, "free_mb": {"Q": 6000}, "used_percent": {"Q": percent}}
    with bench(estate({"mx1": server}), tmp_path) as lab:
        said = check(lab.run("preflight"), "disk_space", result)
        (organization,) = lab.lab.organizations.values()
        receiver = TodayReceiver(lab.world, organization, lab.world.hosts["mx1"], organization.servers["mx1"])
        assert receiver.refuses() == (result == "warning")
    assert "Q:" in said
    assert ("back pressure" in said) == (result != "passed")


def test_bursts_of_logs_do_not_stop_the_run(tmp_path: Path) -> None:
    databases = {"Staff": {"burst_seconds": 40}, "Sales": {"copies": ["mx2", "mx1"], "burst_seconds": 25}}
    with bench(estate(members(2), databases=databases), tmp_path) as lab:
        assert_done(lab, lab.run())


def test_a_copy_that_stays_behind_fails_the_preflight_check(tmp_path: Path) -> None:
    with bench(estate(members(2), databases={"Staff": {"burst_seconds": 60}}), tmp_path) as lab:
        assert "its copy queue has 14 logs" in check(lab.run("preflight"), "dag_copies", "failed")


def test_a_dag_without_any_healthy_content_index_is_updated(tmp_path: Path) -> None:
    databases = {"Staff": {"failed_indexes": ["mx1", "mx2", "mx3"]}, "Sales": {"copies": ["mx3", "mx1"]}}
    with bench(estate(members(3, "2016"), databases=databases), tmp_path) as lab:
        run = lab.run()
        assert_done(lab, run)
        assert lab.world.referee.report()["final"]["MAIL"]["databases"] == {"Staff": "mx1", "Sales": "mx3"}
    assert "no copy of Staff has a healthy content index" in check(run, "dag_copies", "warning")
    skipped = [call["call"] for call in run.calls if "SkipClientExperienceChecks" in call["call"]]
    assert skipped
    assert all("Staff" in call for call in skipped)


def test_a_suspended_copy_is_a_warning(tmp_path: Path) -> None:
    with bench(estate(members(4), databases={"Staff": {"states": {"mx4": "Suspended"}}}), tmp_path) as lab:
        said = check(lab.run("preflight"), "dag_copies", "warning")
    assert "Staff on MX4 is Suspended" in said
    assert "Resume-MailboxDatabaseCopy" in said


def test_a_script_policy_is_a_warning_before_a_security_update(tmp_path: Path) -> None:
    with bench(estate({"mx1": {"product": "2016", "script_policy": True}}), tmp_path) as lab:
        run = lab.run("preflight")
    assert "Turn on Script Execution" in check(run, "prerequisites", "warning")


def test_a_setup_that_is_rerun_finds_a_service_to_stop(tmp_path: Path) -> None:
    found = estate({"mx1": {"product": "2019", "build": "15.2.1544.25"}}, "exchange2019-cu15")
    with bench(found, tmp_path, faults=[{"host": "mx1", "on": "install", "do": "services_disabled"}]) as lab:
        assert lab.run().outcome != "done"
        assert_done(lab, lab.run())


WINDOWS = "windows2019-kb5066586"
MEMBER = {"product": "2019", "os": "server2019"}


def test_a_disabled_windows_update_service_fails_the_preflight_check(tmp_path: Path) -> None:
    with bench(estate({"mx1": MEMBER | {"start_types": {"wuauserv": "disabled"}}}, WINDOWS), tmp_path) as lab:
        run = lab.run()
    assert run.outcome == "refused"
    assert "sc config wuauserv start= demand" in check(run, "services_enabled", "failed")


def test_a_superseded_windows_update_is_skipped_and_not_tried_again(tmp_path: Path) -> None:
    server = MEMBER | {"hotfixes": ["KB5131085"], "superseded": ["KB5066586"]}
    with bench(estate({"mx1": server}, [SECURITY, WINDOWS]), tmp_path) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert "the newer KB5131085" in check(run, "windows_level", "warning")
        assert "was not installed on mx1: Windows declined it (0x80240017)" in str(run.record["due"])
        assert not lab.world.hosts["mx1"].pending_restart
        assert lab.run(check=True).steps == []
        assert f"Windows has declined {WINDOWS}" in str(lab.run("verify").record["due"])
        # Another update may be the prerequisite that was missing.
        lab.world.hosts["mx1"].hotfixes.append("KB5005112")
        assert ("mx1", "install_update", WINDOWS, True) in lab.run(check=True).steps


@pytest.mark.parametrize("rolls_back", [False, True], ids=["takes effect", "rolls back"])
def test_a_cumulative_windows_update_replaces_its_predecessor(tmp_path: Path, *, rolls_back: bool) -> None:
    server = MEMBER | {"hotfixes": ["KB5065428"], "windows_updates": [{"kb": "KB5066586", "replaces": "KB5065428"}]}
    with bench(estate({"mx1": server, "mx2": server}, WINDOWS, databases={"Staff": {}}), tmp_path) as lab:

        def roll_back(kind: str, facts: dict[str, Any]) -> None:
            if kind == "shutdown" and rolls_back:
                facts["host"].more.hotfixes_after_restart.clear()

        lab.world.observers.append(roll_back)
        run = lab.run()
        listed = [lab.world.hosts[name].hotfixes for name in ("mx1", "mx2")]
    if rolls_back:
        assert "hotfix KB5066586 is missing" in str(run.record["problems"])
        assert listed == [["KB5065428"]] * 2
    else:
        assert run.outcome == "done", run.record["problems"]
        assert listed == [["KB5066586"]] * 2, run.record["problems"]


def test_a_declined_windows_update_fails_without_a_newer_one(tmp_path: Path) -> None:
    with bench(estate({"mx1": MEMBER | {"superseded": ["KB5066586"]}}, WINDOWS), tmp_path) as lab:
        run = lab.run()
    (problem,) = run.record["problems"]
    assert "exit code 0x80240017" in problem["what"]
    assert "Setup event log" in problem["remedy"]


@pytest.mark.parametrize("order", [[SECURITY, WINDOWS], [WINDOWS, SECURITY]], ids=["Exchange first", "Windows first"])
def test_the_first_update_gets_its_restart_if_the_second_one_fails(tmp_path: Path, order: list[str]) -> None:
    with bench(estate({"mx1": MEMBER, "mx2": MEMBER}, order, databases={"Staff": {}}), tmp_path) as lab:
        updated = []

        def fail_the_next_installer(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_ended" and not updated:
                updated.append((facts["host"], facts["host"].boot_time))
                lab.world.faults.load([{"host": facts["host"].name, "on": "install", "do": "exit", "code": 1603}])

        lab.world.observers.append(fail_the_next_installer)
        run = lab.run()
        lab.settle()
        ((host, started),) = updated
        assert run.outcome != "done"
        assert "although" not in str(run.record["problems"])
        assert host.boot_time != started
        assert not host.pending_restart
        assert lab.world.referee.report()["violations"] == []
        put_back = [step["step"] for step in run.record["steps"] if step["phase"] == "put_back"]
        assert put_back.index("restart_host") < put_back.index("end_maintenance")


def test_an_inactive_component_stops_the_run_before_the_next_member(tmp_path: Path) -> None:
    hosts = {name: each | {"inactive_components": ["FrontendTransport"]} for name, each in members(2).items()}
    with bench(estate(hosts, databases={"Staff": {}}), tmp_path) as lab:
        run = lab.run()
        assert len(lab.world.referee.report()["installations"]) == 1
    assert "-Component FrontendTransport -Requester HealthAPI -State Active" in str(run.record["problems"])
