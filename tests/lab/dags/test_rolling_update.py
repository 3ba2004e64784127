# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The members of an availability group are updated one after the other despite mishaps, and one is restarted alone."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench

ESTATE: dict[str, Any] = {"speed": 0, **ESTATES["availability group"]}


def final(lab: Bench, *, but: str = "") -> dict[str, Any]:
    """Return the final state, and check that there are no violations except ``but``."""
    lab.settle()
    report = lab.world.referee.report()
    assert [each for each in report["violations"] if each["what"] != but] == []
    found: dict[str, Any] = report["final"]
    return found


def problems(run: Ended) -> str:
    return str(run.record["problems"])


@pytest.mark.parametrize("member", ["ex1", "ex3"])
def test_one_member_is_restarted_while_the_others_serve(tmp_path: Path, member: str) -> None:
    with bench(complete({**ESTATE, "update": []}), tmp_path) as lab:
        lab.may_break(8, because="the administrator asks for a restart without an update")
        before = lab.world.referee.report()["final"]
        run = lab.run("maintenance", limit=[member])
        assert not run.record["problems"], problems(run)
        assert any("shutdown" in call["call"] for call in run.calls if call["host"] == member)
        after = final(lab, but="a restart is requested that no installer required")
        # Another member now owns the core group, which does not matter.
        before["DAG1"]["core_owner"] = after["DAG1"]["core_owner"]
        assert after == before


TOGETHER = {"mailops_exchange_canary": False}
"""Both DAGs begin in the first wave."""
TWO_GROUPS: dict[str, Any] = {
    **ESTATE,
    "hosts": {name: {"product": "se"} for name in ("ex1", "ex2", "ex3", "ex4")},
    "dags": {
        "DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {}, "DB02": {"copies": ["ex2", "ex1"]}}},
        "DAG2": {"members": ["ex3", "ex4"], "databases": {"DB03": {}}},
    },
}


def test_after_a_broken_installer_the_member_serves_and_the_next_run_completes_all_groups(tmp_path: Path) -> None:
    broken = {"host": "ex4", "on": "install", "do": "services_disabled", "code": 1603, "times": 1}
    with bench(complete(TWO_GROUPS), tmp_path, faults=[broken], extra=TOGETHER) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert "1603" in problems(run)
        # The other group has completed the current turn, and no new turn has started.
        installed = {host for host, step, *unused in run.steps if step == "install_update"}
        assert len(installed) == 2, run.steps
        assert "ex4" in installed, run.steps
        assert "ex3" not in installed, run.steps
        assert ("ex4", "end_maintenance", "ex4", True) in run.steps
        found = final(lab)
        assert found["ex4"]["components"] == {}
        assert found["ex4"]["services_down"] == []
        assert found["DAG2"]["paused"] == []
        done = lab.run()
        assert done.outcome == "done", problems(done)
        assert {each["build"] for name, each in final(lab).items() if name.startswith("ex")} == {"15.2.2562.56"}


def test_databases_of_a_finished_dag_fail_back_although_another_dag_has_stopped(tmp_path: Path) -> None:
    larger = {"members": ["ex1", "ex2", "ex5"], "databases": {"DB01": {"copies": ["ex1", "ex2"]}}}
    written = {
        **TWO_GROUPS,
        "hosts": {**TWO_GROUPS["hosts"], "ex5": {"product": "se"}},
        "dags": {**TWO_GROUPS["dags"], "DAG1": larger},
    }
    stays = {"dag": "DAG1", "on": "move DB01", "do": "suppressed", "times": 1}
    with bench(complete(written), tmp_path, faults=[stays], extra=TOGETHER) as lab:
        run = lab.run()
        assert run.outcome == "stopped", problems(run)
        assert "DB01 was not switched over" in problems(run), problems(run)
        assert {host for host, step, *unused in run.steps if step == "install_update"} == {"ex2", "ex3", "ex4", "ex5"}
        assert [each for unused, step, *each in run.steps if step == "move_database_home"] == [["DB03", True]]
        assert final(lab)["DAG2"]["databases"] == {"DB03": "ex3"}
        done = lab.run()
        assert done.outcome == "done", problems(done)
        assert {host for host, step, *unused in done.steps if step == "install_update"} == {"ex1"}
        final(lab)


def test_a_failback_that_exchange_suppresses_is_a_follow_up_task(tmp_path: Path) -> None:
    """A trial of maintenance mode makes two moves, so the pilot's failback is the fourth within an hour."""
    hosts = {name: {"product": "se"} for name in ("ex1", "ex2")}
    dag = {"members": [*hosts], "databases": {"DB01": {"copies": [*hosts]}}}
    with bench(complete({**ESTATE, "hosts": hosts, "dags": {"DAG1": dag}}), tmp_path) as lab:
        for state in ("entered", "left"):
            assert lab.run("maintenance", limit=["ex1"], extra={"maintenance": state}).status == 0
        pilot = lab.run(limit=["ex1"])
        assert pilot.outcome == "done", problems(pilot)
        assert pilot.status == 0, problems(pilot)
        (task,) = [task for task in pilot.record["due"] if "DB01" in task]
        assert "mounted on EX2" in task
        assert "-SkipMoveSuppressionChecks" in task
        assert final(lab)["DAG1"]["databases"] == {"DB01": "ex2"}


def test_a_failed_switchover_stops_the_update_before_maintenance_mode(tmp_path: Path) -> None:
    stays = {"dag": "DAG1", "on": "move DB02", "do": "suppressed", "times": 1}
    with bench(complete(ESTATE), tmp_path, faults=[stays]) as lab:
        run = lab.run()
        assert run.outcome == "stopped", problems(run)
        assert "DB02 was not switched over" in problems(run), problems(run)
        assert "SkipMoveSuppressionChecks" in problems(run)
        assert not any(step in ("begin_maintenance", "install_update") for unused_host, step, *unused in run.steps)
        final(lab)
        done = lab.run()
        assert done.outcome == "done", problems(done)
        final(lab)


@pytest.mark.parametrize(("named", "refused"), [("EX2", False), ("ex2, @servers.txt", True)])
def test_the_survey_of_awx_names_the_server_in_place_of_a_limit(tmp_path: Path, named: str, refused: bool) -> None:
    estate = {"speed": 0, "update": [], "hosts": {name: {"product": "se"} for name in ("ex1", "ex2")}}
    with bench(complete(estate), tmp_path, extra={"maintenance_server": named, "maintenance": "entered"}) as lab:
        run = lab.run("maintenance")
    assert ("has @servers.txt; expected one of ex1, ex2" in problems(run)) is refused, problems(run)
    changed = [call["call"] for call in run.calls if "Set-ServerComponentState" in call["call"] and call["changes"]]
    assert bool(changed) is not refused
    assert all("EX2" in call for call in changed)


def test_maintenance_does_not_take_the_setting_rehearsal_for_check_mode(tmp_path: Path) -> None:
    extra = {"maintenance": "restarted", "mailops_exchange_rehearsal": True}
    with bench(complete({**ESTATE, "update": []}), tmp_path, extra=extra) as lab:
        run = lab.run("maintenance", limit=["ex1"])
    assert "needs --check for check mode" in problems(run)
    assert not any(call["changes"] for call in run.calls)


def test_a_mistyped_word_for_maintenance_changes_nothing(tmp_path: Path) -> None:
    extra = {"maintenance": "enter"}
    with bench(complete({**ESTATE, "update": []}), tmp_path, extra=extra) as lab:
        run = lab.run("maintenance", limit=["ex1"])
        assert "expected restarted, entered or left" in problems(run)
        assert not any(call["changes"] for call in run.calls)


@pytest.mark.parametrize(
    ("number", "said", "outcome"), [(4, True, "done"), (4, False, "refused"), (3, True, "refused")]
)
def test_a_dag_is_updated_without_a_member_declared_dead_if_it_keeps_quorum(
    tmp_path: Path, number: int, said: bool, outcome: str
) -> None:
    """If the operator declares it dead, the others are updated without it as long as they keep the majority."""
    *others, dead = hosts = [f"ex{each}" for each in range(1, number + 1)]
    # All others have the update, so one turn is enough.
    servers = {name: {"product": "se", "build": "15.2.2562.56"} for name in hosts} | {"ex1": {"product": "se"}}
    databases = {"DB01": {"copies": ["ex1", "ex2"]}, "DB02": {"copies": ["ex2", "ex1"]}}
    found = {**ESTATE, "hosts": servers, "dags": {"DAG1": {"members": hosts, "databases": databases}}}
    extra = {"mailops_exchange_dead_members": dead.upper()} if said else {}
    with bench(complete(found), tmp_path, extra=extra) as lab:
        if outcome == "done":
            lab.may_break(12, because="the run does not wait for a member that is declared dead")
        lab.world.hosts[dead].crash(comes_back=False)
        lab.settle()
        run = lab.run(limit=others)
        assert run.outcome == outcome, problems(run)
        if outcome == "refused":
            remedy = "Remove-DatabaseAvailabilityGroupServer" if said else "mailops_exchange_dead_members"
            assert remedy in problems(run)


def test_when_one_of_several_fails_the_others_come_back_and_nothing_new_begins(tmp_path: Path) -> None:
    """The installer on the other member is already running, so the run waits for it."""
    group = ESTATES["members at once"]
    estate = complete({"speed": 0, **group, "hosts": {**group["hosts"], "ex5": {"product": "2019"}}})
    broken = {"host": "ex5", "on": "install", "do": "services_disabled", "code": 1603, "times": 1}
    with bench(estate, tmp_path, faults=[broken], side_by_side=True) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert "1603" in problems(run)
        assert run.plan["waves"] == [["bari", "ex1", "ex5", "turin"], ["ex2"]]
        assert not [step for host, step, *unused in run.steps if host == "ex2" and step == "begin_maintenance"]
        found = final(lab)
        assert [found[name]["components"] for name in run.plan["waves"][0]] == [{}] * 4
        assert found["DAG1"]["paused"] == []
        done = lab.run()
        assert done.outcome == "done", problems(done)
        final(lab)
