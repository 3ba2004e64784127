# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run ends well while its DAG fails databases back by itself, and pauses that only for a limit."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell.active_manager import carry_out
from ansible_collections.mailops.exchange.lab.powershell.dags import Dag
from ansible_collections.mailops.exchange.plugins.action import dag_hold, database_move, server_maintenance
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.final_locations import (
    list_final_locations,
)
from ansible_collections.mailops.exchange.tests.support.estates import three_members as actions
from ansible_collections.mailops.exchange.tests.support.estates.ordinary_dags import (
    assert_done,
    estate,
    members,
    with_limits,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench

SETS_DAG = "Set-DatabaseAvailabilityGroup"
TWO = {"Staff": {"copies": ["mx1", "mx2"]}, "Sales": {"copies": ["mx2", "mx1"]}}
MOVE = {"step": "move_database", "host": "ex1", "object": "DB01", "node": "EX2", "blocks": "EX1"}


def dag_of(lab: Bench) -> Dag:
    return next(iter(lab.lab.organizations.values())).dags["MAIL"]


def calls(run: Ended, text: str) -> list[str]:
    return [call["call"] for call in run.calls if text in call["call"]]


def count_switchovers(lab: Bench, run: Ended) -> tuple[int, int, int]:
    """Return the switchovers in the plan, in the record, and those that users have had."""
    planned = sum(database["moves"] for database in run.plan["databases"].values())
    recorded = sum(database["moves"] for database in run.record["databases"].values())
    return planned, recorded, sum(map(len, lab.world.referee.today.dags.outages.values()))


def test_a_failback_at_every_moment_costs_no_further_switchover(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with bench(estate(members(2), databases=TWO), tmp_path) as lab:

        def fail_back(kind: str, facts: dict[str, Any]) -> None:
            if kind == "call":
                carry_out(lab.world, dag_of(lab).going_home())

        lab.world.observers.append(fail_back)
        run = lab.run()
        assert_done(lab, run)
        assert count_switchovers(lab, run) == (4, 4, 4)
    assert not calls(run, SETS_DAG)
    assert not calls(run, 'sc stop "MSExchangeRepl"')
    shown = [line for line in list_final_locations(run.record) if "automatic failback" in line]
    assert len(shown) == len(calls(run, "becomes active (home)")) == 2
    screen = capsys.readouterr().out
    moves = [step for step in run.record["steps"] if step["step"].startswith("move_database")]
    assert {(step["changed"], step["words"] in screen) for step in moves} == {(True, True), (False, False)}
    assert sum("1 switchover not measured" in line for line in summary(run.record, "")) == 2


@pytest.mark.parametrize("ends", ["left", "saved", "released", "whole maintenance"])
def test_the_block_before_the_switchovers_ends_with_the_member_s_own_policy(ends: str) -> None:
    with actions.estate(every=60, activation_policy="IntrasiteOnly") as lab:
        assert actions.perform(lab, dag_hold, dag="DAG1", state="saved")["changed"]
        assert not actions.perform(lab, database_move, steps=[MOVE])["failed"]
        assert actions.group(lab)["members"]["EX1"]["policy"] == "Blocked"
        if ends == "whole maintenance":
            entered = actions.perform(lab, server_maintenance, state="entered")
            assert any(line.endswith("IntrasiteOnly") for line in entered["by_hand"])
        if ends in ("saved", "released"):
            done = actions.perform(lab, dag_hold, dag="DAG1", state=ends)
        else:
            done = actions.perform(lab, server_maintenance, state="left")
        assert done["changed"]
        assert not done["failed"]
        assert actions.group(lab)["members"]["EX1"]["policy"] == "IntrasiteOnly"


def test_a_switchover_that_exchange_refuses_ends_the_block() -> None:
    with actions.estate(every=60, databases={"DB01": {"states": {"ex3": "Seeding"}}}) as lab:
        actions.perform(lab, dag_hold, dag="DAG1", state="saved")
        assert "seeding source" in actions.perform(lab, database_move, steps=[MOVE])["msg"]
        assert actions.group(lab)["members"]["EX1"]["policy"] == "Unrestricted"


def test_a_rerun_unblocks_the_member_at_whose_switchovers_a_run_was_killed(tmp_path: Path) -> None:
    with bench(estate(members(2), databases=TWO), tmp_path) as lab:

        def kill_when_blocked(kill: Callable[[], None]) -> None:
            if any(dag_of(lab).server(name).activation_policy == "Blocked" for name in dag_of(lab).members):
                kill()

        killed = lab.run(between=kill_when_blocked)
        assert killed.killed
        assert not calls(killed, "Draining")
        assert_done(lab, lab.run())


def test_a_database_that_fails_back_before_its_member_s_update_leaves_again(tmp_path: Path) -> None:
    databases = {"Staff": {"copies": ["mx1", "mx2"], "active": "mx2"}}
    with bench(estate(members(2), databases=databases), tmp_path) as lab:

        def fail_back(kind: str, facts: dict[str, Any]) -> None:
            if kind == "call" and dag_of(lab).server("mx1").state("HubTransport") == "Draining":
                carry_out(lab.world, dag_of(lab).going_home())

        lab.world.observers.append(fail_back)
        run = lab.run()
        assert_done(lab, run)
        assert count_switchovers(lab, run) == (1, 3, 3)


@pytest.mark.parametrize("read_at_start", [False, True])
def test_a_limit_of_active_databases_needs_the_pause(tmp_path: Path, read_at_start: bool) -> None:
    """It is unsure whether Exchange reads PreferenceMoveFrequency at once, or when the Replication service starts."""
    minutes = 600 if read_at_start else 1
    with bench(with_limits(moves_home_every=minutes, moves_home_read_at_start=read_at_start), tmp_path) as lab:
        run = lab.run()
        assert_done(lab, run)
        assert {dag_of(lab).interval_of(member) for member in dag_of(lab).members} == {60.0 * minutes}
    assert calls(run, SETS_DAG)
    assert any("is paused during the run" in notice for notice in run.plan["notices"])


def test_a_refused_pause_does_not_stop_the_run(tmp_path: Path) -> None:
    faults = [{"host": host, "on": f"answer {SETS_DAG}", "do": "refused", "times": 99} for host in members(3)]
    with bench(with_limits(moves_home_every=600), tmp_path, faults=faults) as lab:
        run = lab.run()
        assert_done(lab, run)
    assert calls(run, SETS_DAG)


def test_a_pause_of_an_earlier_release_ends_also_on_members_that_are_updated_together(tmp_path: Path) -> None:
    """``dag_hold`` leaves the same state file and the same pause as a killed run of release 1.3.0."""
    found = estate(members(7), databases={"Staff": {}}, moves_home_read_at_start=True)
    found["operator"] = {**found["operator"], "members_at_once": 2}
    with bench(found, tmp_path, side_by_side=True) as lab:
        with actions.handed_over(lab.lab):
            assert not actions.perform(lab.lab, dag_hold, host="mx3", dag="MAIL")["failed"]
        assert dag_of(lab).moves_home_every is None
        run = lab.run()
        assert_done(lab, run)
        assert max(map(len, run.plan["waves"])) == 2
        assert {dag_of(lab).interval_of(member) for member in dag_of(lab).members} == {3600.0}
