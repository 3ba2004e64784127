# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server of Exchange 2013 or later that breaks after it has passed the check of its own update."""

from collections.abc import Callable, Iterator
from datetime import datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    kill,
    organization,
    type_commands,
    wait,
)
from ansible_collections.mailops.exchange.tests.support.faults.closing_window import END, OPEN
from ansible_collections.mailops.exchange.tests.support.playbooks import templates
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.own_plays import playbook as own_playbook
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage, last_lines

TWO = ("ex1", "ex2")
THREE = ("ex1", "ex2", "ex3")
DAY = 86400
OLD_BACKUPS = {"mailops_exchange_backup_age": 9999}
UNNEEDED_SERVICE = "MSExchangeThrottling"


@pytest.fixture
def single(tmp_path: Path) -> Iterator[Stage]:
    """Two servers without a DAG. ex1 is updated first, and has a second database."""
    with Stage(Topology("se", "single"), tmp_path) as stage:
        stage.build(databases={"Archive": {"host": "ex1"}})
        yield stage


def dag_of(folder: Path, names: tuple[str, ...], *, imitated: bool = True) -> Stage:
    """Return a DAG in which each member is the preferred server of one database."""
    stage = Stage(Topology("se", "dag"), folder)
    copies = [list(names[number:] + names[:number]) for number in range(len(names))]
    databases = {"DB": {"copies": copies[0]}} | {f"DB-{order[0]}": {"copies": order} for order in copies[1:]}
    stage.build(names=names, imitated=imitated, dags={"DAG1": {"databases": databases, "witness": "fs1"}})
    return stage


def at_installer(stage: Stage, number: int, act: Callable[[], object]) -> None:
    stage.on("installer_started", lambda _host: len(stage.installations) == number and act())


def dismount(stage: Stage, name: str = "Archive") -> None:
    next(database for database in organization(stage.lab).databases if database.name == name).mounted = False


def break_pages(stage: Stage, host: str) -> None:
    stage.world.estate["hosts"][host]["protocols"].update(owa=500, mapi=500)


def repair_pages(stage: Stage, host: str) -> None:
    stage.world.estate["hosts"][host]["protocols"].update(owa=200, mapi=200)


def stop_service(stage: Stage, service: str) -> None:
    stage.hosts["ex1"].service_manager.set_at_once(service, "stopped", "itself")


def break_delivery(stage: Stage, number: int) -> None:
    """Let the server that gets this installer of the test fail to deliver to its databases."""
    at_installer(stage, number, lambda: stage.fault(stage.hosts[stage.installations[-1]], "mail", "undelivered"))


def blamed(run: Ended) -> set[str]:
    return {problem["host"] for problem in run.record["problems"]}


def final_state(stage: Stage) -> dict[str, Any]:
    return stage.world.referee.report()["final"]["DAG1"]


def blocked(stage: Stage) -> list[str]:
    members = organization(stage.lab).servers
    return [name.lower() for name, member in members.items() if member.activation_policy == "Blocked"]


def with_state_file(stage: Stage) -> list[str]:
    path = r"\mailops\roll\server.json"
    return [name for name, host in stage.hosts.items() if host.files.exists(host.system_root + path)]


def first_window(stage: Stage) -> None:
    """Update one server, after which the maintenance window ends."""
    later = SimpleNamespace(now=lambda zone=None: datetime(2100, 1, 1, tzinfo=zone))
    with pytest.MonkeyPatch.context() as night:
        at_installer(stage, 1, lambda: night.setattr(templates, "CLOCK", later))
        assert stage.run(extra={END: OPEN}).outcome == "stopped"
    assert len(stage.installations) == 1


def test_a_calm_dag_is_done_and_keeps_no_baseline(tmp_path: Path) -> None:
    with dag_of(tmp_path, THREE) as stage:
        assert stage.run().outcome == "done"
        assert with_state_file(stage) == []


def test_a_database_that_dismounts_during_the_next_update_fails_every_run_until_it_is_mounted(single: Stage) -> None:
    at_installer(single, 2, lambda: dismount(single))
    run = single.run()
    assert run.outcome == "stopped"
    assert blamed(run) == {"ex1"}
    assert "mailops_exchange_databases_failure: continue" in run.record["problems"][0]["remedy"]
    assert blamed(single.run("verify")) == {"ex1"}
    assert blamed(single.run()) == {"ex1"}

    single.repair()
    assert single.run().outcome == "done"
    assert with_state_file(single) == []


def test_the_rerun_after_a_kill_checks_the_servers_of_the_killed_run(single: Stage) -> None:
    at_installer(single, 2, lambda: single.world.clock.after(30, lambda: kill(single.lab)))
    assert single.run().killed
    dismount(single)
    wait(single.lab, 1800)
    assert blamed(single.run()) == {"ex1"}
    assert single.run(extra={"mailops_exchange_databases_failure": "continue"}).outcome == "done"


def test_a_server_that_gets_its_first_check_in_the_rerun_is_checked_again(single: Stage) -> None:
    single.on(
        "installer_started", lambda host: host.name == "ex1" and single.break_service(host, "MSExchangeTransport")
    )
    assert blamed(single.run()) == {"ex1"}
    single.repair()
    at_installer(single, 2, lambda: dismount(single))
    assert blamed(single.run()) == {"ex1"}

    single.repair()
    assert single.run().outcome == "done"
    assert with_state_file(single) == []


def test_pages_that_fail_on_the_first_member_keep_the_update_from_the_third(tmp_path: Path) -> None:
    with dag_of(tmp_path, THREE) as stage:
        at_installer(stage, 2, lambda: break_pages(stage, stage.installations[0]))
        run = stage.run()
        broken = stage.installations[0]
        assert len(stage.installations) == 2
        assert run.outcome == "stopped"
        assert blamed(run) == {broken}

        repair_pages(stage, broken)
        assert stage.run().outcome == "done"
        assert with_state_file(stage) == []


def test_a_crash_alone_fails_nothing(single: Stage) -> None:
    at_installer(single, 2, lambda: single.hosts["ex1"].crash())
    assert single.run().outcome == "done"


def test_a_service_that_mail_does_not_need_is_reported_and_left_stopped(single: Stage) -> None:
    at_installer(single, 2, lambda: stop_service(single, UNNEEDED_SERVICE))
    run = single.run()
    assert run.outcome == "done"
    assert sum(UNNEEDED_SERVICE in task for task in run.record["due"]) == 1
    assert single.lacking(UNNEEDED_SERVICE) == ["ex1"]


def test_a_stopped_transport_fails_the_run_and_the_rerun_starts_it(single: Stage) -> None:
    at_installer(single, 2, lambda: stop_service(single, "MSExchangeTransport"))
    assert blamed(single.run()) == {"ex1"}
    assert single.run().outcome == "done"


def test_an_updated_server_that_somebody_puts_into_maintenance_mode_fails_the_run(single: Stage) -> None:
    single.lab.may_break(12, because="an administrator takes a server offline during the update of another")
    offline = "Set-ServerComponentState EX1 -Component ServerWideOffline -Requester Maintenance -State Inactive"
    at_installer(single, 2, lambda: type_commands(single.lab, "ex1", [offline]))
    run = single.run()
    assert blamed(run) == {"ex1"}
    assert "maintenance mode" in run.record["problems"][0]["what"]


def test_the_role_fails_in_an_own_play_for_a_server_that_is_held_back(tmp_path: Path) -> None:
    with Stage(Topology("se", "single"), tmp_path) as stage:
        stage.build(names=THREE, imitated=False)
        at_installer(stage, 2, lambda: dismount(stage, "DB-ex1"))
        run = stage.lab.run(own_playbook(tmp_path, "exchange_mailbox_server"))
        assert run.status == 2
        assert stage.installations == ["ex1", "ex2"]
        assert "ex1" in blamed(run)


def test_a_pilot_that_is_done_is_not_checked_again(single: Stage) -> None:
    assert single.run(limit=["ex1"]).outcome == "done"
    dismount(single)
    assert single.run().outcome == "done"


@pytest.mark.parametrize("databases", [["Archive"], ["Archive", "DB-ex1"]], ids=["one", "all"])
def test_a_dismount_between_two_windows_is_only_reported(single: Stage, databases: list[str]) -> None:
    first_window(single)
    for name in databases:
        dismount(single, name)
    run = single.run()
    assert run.outcome == "done"
    assert any("since its last health check" in task and "Archive" in task for task in run.record["due"])


@pytest.mark.parametrize("damage", ["pages", "mail"])
def test_broken_pages_and_stuck_mail_stop_the_second_window(single: Stage, damage: str) -> None:
    first_window(single)
    if damage == "pages":
        break_pages(single, "ex1")
    else:
        single.fault(single.hosts["ex1"], "mail", "stay")
    run = single.run()
    assert single.installations == ["ex1"]
    assert blamed(run) == {"ex1"}
    assert run.outcome == "stopped"


def test_a_dismount_during_the_second_window_fails_it(single: Stage) -> None:
    first_window(single)
    at_installer(single, 2, lambda: dismount(single))
    assert blamed(single.run()) == {"ex1"}


def test_no_patch_tuesday_passes_a_failed_mail_test(single: Stage) -> None:
    single.on("installer_ended", lambda host: single.fault(host, "mail", "stay"))
    assert blamed(single.run()) == {"ex1"}
    assert "ex1" in blamed(single.run("verify", limit=["ex1"]))
    wait(single.lab, 35 * DAY)
    assert "ex1" in blamed(single.run("verify", limit=["ex1"]))
    assert blamed(single.run(extra=OLD_BACKUPS)) == {"ex1"}
    assert single.installations == ["ex1"]

    single.repair()
    assert single.run(limit=["ex1"], extra=OLD_BACKUPS).outcome == "done"
    assert blamed(single.run("verify", limit=["ex1"], extra=OLD_BACKUPS)) == set()


@pytest.mark.parametrize(
    ("names", "victim"), [(TWO, 1), (TWO, 2), (THREE, 2)], ids=["first", "last", "second of three"]
)
def test_a_member_that_cannot_deliver_loses_its_databases_until_a_rerun_has_tested_it(
    tmp_path: Path, names: tuple[str, ...], victim: int
) -> None:
    with dag_of(tmp_path, names) as stage:
        at_first = final_state(stage)["databases"]
        break_delivery(stage, victim)
        for _run in range(2):
            run = stage.run()
            broken = stage.installations[victim - 1]
            assert blamed(run) == {broken}
            assert blocked(stage) == [broken]
            assert "blocked for activation" in last_lines(run)
            wait(stage.lab, 3 * 3600)
            assert broken not in final_state(stage)["databases"].values()

        stage.repair()
        assert stage.run().outcome == "done"
        assert blocked(stage) == []
        assert final_state(stage)["databases"] == at_first
        assert with_state_file(stage) == []


def test_an_immediate_rerun_finishes_a_dag_whose_member_delivers_again(tmp_path: Path) -> None:
    with dag_of(tmp_path, TWO, imitated=False) as stage:
        break_delivery(stage, 1)
        run = stage.run()
        assert len(stage.installations) == 1
        assert [problem["host"] for problem in run.record["problems"]] == stage.installations
        assert run.record["problems"][0]["remedy"]
        moves_back = [step for step in run.record["steps"] if step["phase"] == "put_back" and step["changed"]]
        assert {step["object"] for step in moves_back} == {"DB", "DB-ex2"}
        stage.world.faults.faults.clear()
        assert stage.run().outcome == "done"


def test_accepting_a_failed_mail_test_unblocks_the_member(tmp_path: Path) -> None:
    with dag_of(tmp_path, TWO) as stage:
        break_delivery(stage, 1)
        assert stage.run().outcome == "stopped"
        wait(stage.lab, 3600)
        assert stage.run(extra={"mailops_exchange_mail_failure": "continue"}).outcome == "done"
        assert blocked(stage) == []


def test_no_member_is_blocked_if_none_can_deliver(tmp_path: Path) -> None:
    with dag_of(tmp_path, TWO) as stage:
        break_delivery(stage, 2)
        # The first member breaks when the failback has begun, after all of its tests before the end of the run.
        with pytest.MonkeyPatch.context() as night:
            step_done = Record.step_done

            def break_first(record: Record, host: str, result: Any, at: str, **more: Any) -> None:
                if (result.get("step") or {}).get("step") == "move_database_home":
                    stage.fault(stage.hosts[stage.installations[0]], "mail", "undelivered")
                step_done(record, host, result, at, **more)

            night.setattr(Record, "step_done", break_first)
            run = stage.run()
        assert blamed(run) == set(TWO)
        assert blocked(stage) == []
        assert set(final_state(stage)["databases"].values()) == set(TWO)
