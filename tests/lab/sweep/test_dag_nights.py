# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A DAG loses a member or its witness during a run."""

from collections.abc import Callable
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.sweep.observations import Observations
from ansible_collections.mailops.exchange.tests.sweep.oracle import Clause, find_faults
from ansible_collections.mailops.exchange.tests.sweep.report import describe_night
from ansible_collections.mailops.exchange.tests.sweep.space import split_name
from ansible_collections.mailops.exchange.tests.sweep.stage import play
from ansible_collections.mailops.exchange.tests.sweep.topologies import TOPOLOGIES
from ansible_collections.mailops.exchange.tests.sweep.verdicts import judge

Play = Callable[..., Observations]
UPDATED_MEMBER_DIES = "dag2/down/ex2/ex1.begin_maintenance"
NEVER = 86400
RING = {
    "members": ["ex1", "ex2", "ex3", "ex4"],
    "databases": {f"DB{number}": {"copies": [f"ex{number}", f"ex{number % 4 + 1}"]} for number in range(1, 5)},
}
"""Each database has two copies. A run begins with ex2, whose database goes to ex3."""


@pytest.fixture
def night(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Play:
    """Return a function that plays a night. Its other arguments change the DAG of that night's topology."""

    def play_with(name: str, **changes: Any) -> Observations:
        wanted = split_name(name)
        topology = deepcopy(TOPOLOGIES[wanted.topology])
        dag = topology.estate["dags"]["DAG1"]
        dag.update(changes)
        topology.estate["hosts"] = {member: deepcopy(topology.estate["hosts"]["ex1"]) for member in dag["members"]}
        monkeypatch.setitem(TOPOLOGIES, wanted.topology, topology)
        seen = play(wanted, tmp_path)
        print(describe_night(seen, judge(seen)))
        assert not seen["is_impossible"]
        assert seen["errors"] == []
        return seen

    return play_with


def outcomes(seen: Observations) -> list[str]:
    return [run["outcome"] for run in seen["runs"]]


def after_the_mishap(seen: Observations) -> list[str]:
    """Return the events of the first run that follow the mishap, without their minutes."""
    events = [line.partition(" ")[2] for line in seen["story"]]
    mishap = next(number for number, event in enumerate(events) if event.startswith("MISHAP"))
    return events[mishap + 1 : events.index("CURE")]


@pytest.mark.parametrize(
    ("loses_open_log", "retry_seconds", "may_have_lost"),
    [(False, NEVER, False), (True, 30, True)],
    ids=["the run's own move", "Exchange's failover"],
)
def test_the_fit_member_takes_over_after_ten_minutes(
    night: Play, loses_open_log: bool, retry_seconds: int, may_have_lost: bool
) -> None:
    seen = night(UPDATED_MEMBER_DIES, loses_open_log=loses_open_log, failover_retry_seconds=retry_seconds)
    last_lines = seen["runs"][0]["last_lines"]

    # The run's own move counts towards Exchange's three in an hour, which can stop a prompt rerun.
    assert outcomes(seen)[-1] == "done"
    assert 10 < max(seen["lost_minutes"].values()) < 14
    assert "ex1 installer_started" not in after_the_mishap(seen)
    assert "BestEffort" not in last_lines
    assert ("keep its disks" in last_lines) is may_have_lost


def test_a_failover_after_the_rescue_withdraws_the_advice_to_lose_logs(night: Play) -> None:
    first_run = night(UPDATED_MEMBER_DIES, failover_retry_seconds=200)["runs"][0]

    assert first_run["offline"] == {}
    assert "NO MAIL" not in first_run["last_lines"]
    assert "BestEffort" not in first_run["last_lines"]
    assert "keep its disks" in first_run["last_lines"]


def test_only_a_person_mounts_a_copy_that_exchange_refuses(night: Play) -> None:
    first_run = night(UPDATED_MEMBER_DIES, failover_retry_seconds=NEVER)["runs"][0]

    assert {name: each["is_announced"] for name, each in first_run["offline"].items()} == {"DB1": True, "DB2": True}
    assert "BestEffort" in first_run["last_lines"]
    assert "Mail is available" not in first_run["last_lines"]


def test_the_alarm_does_not_wait_for_the_dead_member(night: Play) -> None:
    seen = night("dag2/down/ex2/ex1.install_update+250")

    assert seen["runs"][0]["offline"]["DB1"]["is_announced"]
    assert seen["runs"][0]["seconds_since_mishap"] < 25 * 60
    assert find_faults(seen) == []


@pytest.mark.parametrize("moment", ["ex1.begin_maintenance", "ex2.end_maintenance"])
def test_a_restart_of_eight_minutes_stops_no_run(night: Play, moment: str) -> None:
    assert outcomes(night(f"dag2/slow/ex2/{moment}")) == ["done"]


def test_a_slow_restart_stops_no_run_while_all_databases_are_mounted(night: Play) -> None:
    assert outcomes(night("dag/slow15/ex2/ex2.end_maintenance")) == ["done"]


def test_no_installer_starts_on_the_only_copy_that_is_left(night: Play) -> None:
    seen = night("dag/down/ex3/ex2.begin_maintenance", **RING)

    assert "ex2 installer_started" not in after_the_mishap(seen)
    assert seen["lost_minutes"]["DB2"] < 4
    assert outcomes(seen) == ["stopped", "done"]


def test_a_failover_to_a_third_member_stops_no_run(night: Play) -> None:
    ring = {**RING, "databases": {"DB1": {"copies": ["ex3", "ex1", "ex2", "ex4"]}, "DB2": {"copies": ["ex1", "ex4"]}}}
    seen = night("dag/crash/ex3/ex2.stop_services", **ring)

    assert "DB1 goes to ex1 (failover)" in after_the_mishap(seen)
    assert outcomes(seen) == ["done"]


def test_no_database_is_moved_for_an_update_that_will_be_refused(night: Play) -> None:
    seen = night("dag/down/ex2/ex2.end_maintenance")

    assert [event for event in after_the_mishap(seen) if "(command)" in event] == []
    assert outcomes(seen) == ["stopped", "done"]


@pytest.mark.parametrize("member", ["ex2", "ex1"])
def test_the_record_knows_that_a_restart_of_the_witness_has_cost_mail(night: Play, member: str) -> None:
    seen = night(f"dag2/witness/-/{member}.install_update+250")

    assert seen["lost_minutes"]["DB1"] > 3
    assert "downtime unknown, because the DAG lost quorum" in seen["runs"][0]["last_lines"]
    assert Clause.SHORT_RECORD not in [finding.clause for finding in find_faults(seen)]


def test_a_restart_of_the_witness_between_two_members_is_waited_for(night: Play) -> None:
    seen = night("dag2/witness/-/ex2.end_maintenance")

    assert outcomes(seen) == ["done"]
    assert "unknown" not in seen["runs"][0]["last_lines"]
