# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A change that takes several runs: what fails ``ready``, ``verify`` and ``apply`` in between, and what does not."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.lab.health.changes import (
    DAY,
    OLD_BACKUPS,
    THREE,
    TWO,
    at_installer,
    blamed,
    blocked,
    break_pages,
    dag_of,
    database,
    dismount,
    repair_pages,
    singles,
    window,
    with_state_file,
)
from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.faults.administrator import type_commands, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage


def not_ready(stage: Stage, **options: Any) -> set[str]:
    """Return the updated servers that ``ready`` names. Another one may lack its cover because of them."""
    run = stage.run("ready", **options)
    assert run.record["readiness"]["ready"] is not bool(run.record["problems"])
    return blamed(run) & {*stage.installations}


def not_patched(stage: Stage, **options: Any) -> set[str]:
    """Return the updated servers that fail ``verify``."""
    verdicts = stage.run("verify", **options).record["verdicts"]
    return {host for host, verdict in verdicts.items() if verdict["verdict"] != "patched"} & {*stage.installations}


def assert_all_commands_fail_for(stage: Stage, host: str, **options: Any) -> Any:
    """Return the run of ``apply``, which must install nothing."""
    installations = list(stage.installations)
    assert not_ready(stage, **options) == {host}
    assert not_patched(stage, **options) == {host}
    run = stage.run(**options)
    assert blamed(run) & {*installations} == {host}
    assert stage.installations == installations
    return run


def deny_admin_center(stage: Stage) -> None:
    stage.world.estate["hosts"]["ex1"]["denied_pages"].append("ecp")


@pytest.mark.parametrize("broken", TWO, ids=["the first server", "the second server"])
def test_broken_pages_fail_every_command(tmp_path: Path, broken: str) -> None:
    with singles(tmp_path, THREE) as stage:
        window(stage, ends_at=2)
        break_pages(stage, broken)
        run = assert_all_commands_fail_for(stage, broken)
        assert run.outcome == "stopped"

        repair_pages(stage, broken)
        assert not_ready(stage) == set()
        assert stage.run().outcome == "done"
        assert with_state_file(stage) == []


@pytest.mark.parametrize("databases", [["Archive"], ["Archive", "DB-ex1"]], ids=["one", "all"])
def test_a_dismount_fails_every_command_until_the_site_accepts_it(tmp_path: Path, databases: list[str]) -> None:
    with singles(tmp_path) as stage:
        window(stage)
        for name in databases:
            dismount(stage, name)
        run = assert_all_commands_fail_for(stage, "ex1")
        assert "mailops_exchange_databases_failure: continue" in run.record["problems"][0]["remedy"]

        assert stage.run(extra={"mailops_exchange_databases_failure": "continue"}).outcome == "done"
        assert with_state_file(stage) == []


def fail_copy(stage: Stage) -> None:
    database(stage, "DB").copy_on("ex2").lasting = "Failed"


def disable_component(stage: Stage) -> None:
    command = "Set-ServerComponentState EX2 -Component OabProxy -Requester HealthAPI -State Inactive"
    type_commands(stage.lab, "ex2", [command])
    restriction = "OabProxy is Inactive for HealthAPI"
    stage.world.emit("set_by_others", host=stage.hosts["ex2"], restriction=restriction)


@pytest.mark.parametrize("damage", [fail_copy, disable_component])
def test_other_damage_of_a_member_stops_the_second_window(tmp_path: Path, damage: Callable[[Stage], None]) -> None:
    with dag_of(tmp_path, TWO) as stage:
        window(stage)
        damage(stage)
        assert "ex2" in not_ready(stage)
        assert not_patched(stage) == {"ex2"}
        assert stage.run().outcome != "done"
        assert stage.installations == ["ex2"]
        assert blocked(stage) == []


def test_stuck_mail_stops_the_second_window(tmp_path: Path) -> None:
    with singles(tmp_path) as stage:
        window(stage)
        stage.fault(stage.hosts["ex1"], "mail", "stay")
        run = stage.run()
        assert stage.installations == ["ex1"]
        assert blamed(run) == {"ex1"}
        assert run.outcome == "stopped"


def test_a_dismount_during_the_second_window_fails_it(tmp_path: Path) -> None:
    with singles(tmp_path) as stage:
        window(stage)
        at_installer(stage, 2, lambda: dismount(stage))
        assert blamed(stage.run()) == {"ex1"}


def test_a_page_that_refuses_the_control_node_is_only_reported(tmp_path: Path) -> None:
    with singles(tmp_path) as stage:
        window(stage)
        deny_admin_center(stage)
        assert not_ready(stage) == set()
        assert not_patched(stage) == set()
        run = stage.run()
        assert run.outcome == "done"
        assert sum("403" in task for task in run.record["due"]) == 1


def test_a_refusal_does_not_excuse_a_later_error_of_that_page(tmp_path: Path) -> None:
    with singles(tmp_path, THREE) as stage:
        window(stage)
        deny_admin_center(stage)
        assert blamed(window(stage, ends_at=2)) == set()

        stage.world.estate["hosts"]["ex1"]["denied_pages"].clear()
        stage.world.estate["hosts"]["ex1"]["protocols"]["ecp"] = 500
        assert blamed(stage.run()) == {"ex1"}
        assert stage.installations == ["ex1", "ex2"]


def test_a_manual_service_that_a_restart_between_the_windows_has_stopped_is_not_started(tmp_path: Path) -> None:
    with Stage(Topology("se", "single"), tmp_path) as stage:
        stage.build({"services": {"MSExchangePop3": {"state": "running", "start_type": "manual"}}})
        window(stage)
        assert stage.lacking("MSExchangePop3") == []
        with stage.world.clock.lock:
            stage.hosts["ex1"].crash()
        wait(stage.lab, 3600)
        assert stage.run().outcome == "done"
        assert stage.lacking("MSExchangePop3") == ["ex1"]


def test_a_server_in_maintenance_mode_is_called_that_by_every_command(tmp_path: Path) -> None:
    with singles(tmp_path) as stage:
        stage.lab.may_break(12, because="an administrator takes the server offline")
        window(stage)
        offline = "Set-ServerComponentState EX1 -Component ServerWideOffline -Requester Maintenance -State Inactive"
        type_commands(stage.lab, "ex1", [offline])
        (problem,) = [problem for problem in stage.run("ready").record["problems"] if problem["host"] == "ex1"]
        assert "maintenance mode" in problem["what"]
        assert "again" not in problem["remedy"]


def test_a_member_whose_store_has_not_run_since_its_update_is_not_patched(tmp_path: Path) -> None:
    with dag_of(tmp_path, TWO) as stage:
        stage.on("installer_ended", lambda host: stage.break_service(host, "MSExchangeIS"))
        assert stage.run().outcome == "stopped"
        assert not_patched(stage) == {"ex2"}


@pytest.mark.parametrize("damage", ["pages", "mail"])
def test_a_pilot_is_checked_until_the_whole_change_is_done(tmp_path: Path, damage: str) -> None:
    with singles(tmp_path) as stage:
        assert stage.run(limit=["ex1"]).outcome == "done"
        if damage == "pages":
            break_pages(stage, "ex1")
            assert_all_commands_fail_for(stage, "ex1")
        else:
            stage.fault(stage.hosts["ex1"], "mail", "undelivered")
            assert blamed(stage.run()) == {"ex1"}
            assert stage.installations == ["ex1"]

        repair_pages(stage, "ex1")
        stage.repair()
        assert stage.run().outcome == "done"
        assert with_state_file(stage) == []


def test_a_site_that_always_uses_a_limit_is_not_checked_between_its_runs(tmp_path: Path) -> None:
    with singles(tmp_path) as stage:
        assert stage.run(limit=["ex1"]).outcome == "done"
        dismount(stage)
        assert not_ready(stage, limit=["ex1"]) == set()
        assert not_patched(stage, limit=["ex1"]) == set()
        assert stage.run(limit=["ex1"]).outcome == "done"
        assert stage.run(limit=["ex2"]).outcome == "done"

        # No server lacks the update any more.
        assert not_patched(stage) == set()
        assert stage.run().outcome == "done"
        assert with_state_file(stage) == []


def test_a_pilot_is_not_checked_after_three_weeks(tmp_path: Path) -> None:
    with singles(tmp_path) as stage:
        stage.lab.may_break(6, because="the backups are as old as the pilot")
        assert stage.run(limit=["ex1"]).outcome == "done"
        dismount(stage)
        wait(stage.lab, 22 * DAY)
        run = stage.run(extra=OLD_BACKUPS)
        assert run.outcome == "done"
        assert not any("interrupted" in task for task in run.record["due"])
        assert with_state_file(stage) == []


@pytest.mark.parametrize("first", ["pilot", "window"])
def test_a_baseline_that_expires_during_the_same_window_three_weeks_later_stops_nothing(
    tmp_path: Path, first: str
) -> None:
    with singles(tmp_path, THREE) as stage:
        stage.lab.may_break(6, because="the backups are three weeks old")
        began = stage.world.clock.time
        if first == "pilot":
            stage.run(limit=["ex1"])
        else:
            window(stage)
        wait(stage.lab, began + 21 * DAY - stage.world.clock.time)
        run = stage.run(extra=OLD_BACKUPS)
        assert (run.outcome, stage.installations) == ("done", list(THREE))


def test_the_port_for_mail_may_be_turned_off_after_a_pilot(tmp_path: Path) -> None:
    with singles(tmp_path) as stage:
        assert stage.run(limit=["ex1"]).outcome == "done"
        assert stage.run(extra={"mailops_exchange_mail_port": 0}).outcome == "done"


def test_a_failure_of_the_pages_ends_when_their_check_is_turned_off(tmp_path: Path) -> None:
    with singles(tmp_path) as stage:
        stage.on("installer_ended", lambda host: host.name == "ex1" and break_pages(stage, "ex1"))
        assert stage.run().outcome == "stopped"
        stage.lab.may_break(21, because="the site has turned the check off")
        assert stage.run(extra={"mailops_exchange_web_port": 0}).outcome == "done"
        assert with_state_file(stage) == []
