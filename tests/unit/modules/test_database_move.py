# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module database_move, from its options to the switchovers in a DAG of the lab."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import (
    dag_hold,
    database_move,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import changes
from ansible_collections.mailops.exchange.tests.support.estates.modern import unchanged
from ansible_collections.mailops.exchange.tests.support.estates.three_members import (
    DATABASES,
    active,
    estate,
    group,
    perform,
)
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    add_fault,
    both_timeouts,
    passing_fault,
    pauses,
)

pytestmark = pytest.mark.ci


def test_databases_move_where_they_are_named() -> None:
    wanted = [{"database": "db01", "to": "ex2"}, {"database": "DB03", "to": "EX2"}, {"database": "DB02", "to": "EX3"}]
    with estate() as lab:
        would = perform(lab, database_move, moves=wanted, check=True)
        assert would["changed"] is True, would
        assert active(lab)["DB01"] == "EX1", would
        done = perform(lab, database_move, moves=wanted)
        assert done["failed"] is False, done
        assert done["msg"] == "2 databases switched over.", done
        assert [row["changed"] for row in done["steps"]] == [True, False, True]
        assert done["changed"] is True
        assert done["before"]["DB02"] == "EX1"
        assert done["after"]["DB02"] == "EX3"
        assert would["after"] == done["after"]
        assert active(lab) == {"DB01": "EX2", "DB02": "EX3", "DB03": "EX2", "DB04": "EX3"}
        assert not perform(lab, database_move, moves=wanted)["changed"]

        first, second = changes(lab.world)
        assert first.startswith("Move-ActiveMailboxDatabase")
        assert "-ActivateOnServer EX2" in first
        assert "DB02" in second
        assert "-ActivateOnServer EX3" in second
        assert "-Skip" not in first


def test_a_database_dismounted_after_planning_is_not_switched_over() -> None:
    old = "Chief's old mail"
    steps = [
        {
            "step": "move_database",
            "object": name,
            "node": "EX2",
            "host": "ex1",
            "before": {},
            "after": {"active": "EX2"},
        }
        for name in (old, "DB01")
    ]
    with estate(databases={**DATABASES, old: {"mounted": False}}) as lab:
        done = perform(lab, database_move, steps=steps)
        assert done["failed"] is False, done
        assert [row["changed"] for row in done["steps"]] == [False, True], done
        assert active(lab)[old] == "EX1"
        assert active(lab)["DB01"] == "EX2"


@pytest.mark.parametrize(("step", "due"), [("move_database", False), ("move_database_home", True)])
def test_only_a_database_that_does_not_fail_back_gets_a_follow_up_task(step: str, *, due: bool) -> None:
    away = {"step": step, "object": "DB03", "node": "EX1", "host": "ex2", "before": {}, "after": {"active": "EX1"}}
    with estate() as lab:
        (organization,) = lab.organizations.values()
        next(each for each in organization.databases if each.name == "DB03").copy_on("ex1").lasting = "Suspended"
        done = perform(lab, database_move, steps=[away])
        assert not done["failed"], done
        assert bool(done["due"]) is due, done


@pytest.mark.parametrize(
    ("do", "times", "said"),
    [("fail", 1, ""), ("fail", 2, "could not be mounted"), ("suppressed", 1, "moved too often recently")],
)
def test_a_move_that_is_refused_is_explained(do: str, times: int, said: str) -> None:
    moves = [{"database": name, "to": "EX2"} for name in ("DB01", "DB02")]
    with estate([{"dag": "DAG1", "on": "move DB01", "do": do, "times": times}]) as lab:
        done = perform(lab, database_move, moves=moves)
        assert done["failed"] is bool(said), done
        assert said in done["msg"], done
        assert bool(done.get("remedy")) is bool(said), done
        assert active(lab)["DB02"] == ("EX1" if said else "EX2"), "nothing moves after a failure"


@pytest.mark.parametrize(
    ("database", "to", "message"),
    [
        ("DB09", "ex2", "there is no database DB09"),
        ("DB01", "ex9", "EX9 has no copy of DB01"),
        ("DB01", "ex3", "EX3 has no copy of DB01"),
        ("DB01", "ex2", "DB01 was not switched over: its copy on EX2 is Failed"),
    ],
)
def test_a_database_moves_to_a_healthy_copy_only(database: str, to: str, message: str) -> None:
    with (
        estate(databases={"DB01": {"copies": ["ex1", "ex2"], "states": {"ex2": "Failed"}}}) as lab,
        unchanged(lab.world),
    ):
        result = perform(lab, database_move, moves=[{"database": database, "to": to}], timeout=10)
    assert result["failed"] is True
    assert result["changed"] is False
    assert message in result["msg"]
    assert result["remedy"]
    assert "Move-ActiveMailboxDatabase" not in str(lab.world.journal.entries)


@both_timeouts
def test_a_copy_that_is_catching_up_is_waited_for(timeout: int, in_time: bool) -> None:
    with estate() as lab:
        passing_fault(
            lab.world.hosts["ex2"], "answer Get-MailboxDatabaseCopyStatus CopyQueueLength", "other", value=500
        )

        result = perform(lab, database_move, moves=[{"database": "DB01", "to": "EX2"}], timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert len(changes(lab.world)) == int(in_time)


@both_timeouts
def test_a_database_that_is_mounted_late_is_waited_for(timeout: int, in_time: bool) -> None:
    with estate() as lab:
        passing_fault(lab.world.hosts["ex2"], "answer Get-MailboxDatabaseCopyStatus Status", "other", value="Healthy")

        result = perform(lab, database_move, moves=[{"database": "DB01", "to": "EX2"}], timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert ("to be mounted on EX2" in result["msg"]) is not in_time


def test_a_switchover_in_progress_is_waited_for() -> None:
    with estate() as lab:
        fault = passing_fault(
            lab.world.hosts["ex3"], "answer Get-MailboxDatabaseCopyStatus Status", "other", value="Mounting", seconds=90
        )

        result = perform(lab, database_move, moves=[{"database": "DB01", "to": "EX2"}])

    assert result["failed"] is False
    assert fault.left is False


def planned_move(**details: Any) -> list[dict[str, Any]]:
    """Return the option ``steps`` for the switchover of DB01 to EX2."""
    change = {"before": {"active": "EX1"}, "after": {"active": "EX2"}}
    return [{"step": "move_database", "object": "DB01", "node": "EX2", "host": "ex1", **change, **details}]


@pytest.mark.release
def test_a_step_blocks_its_member_and_may_exceed_the_preferred_limit() -> None:
    steps = planned_move(blocks="EX1", exceeds_preferred=True, before={"active": "EX3"})
    with estate() as lab:
        assert perform(lab, database_move, steps=steps, check=True)["changed"]
        assert lab.world.journal.entries == []
        perform(lab, dag_hold, dag="DAG1")
        (row,) = perform(lab, database_move, steps=steps)["steps"]
        assert row["before"] == {"active": "EX1", "planned": "EX3"}
        assert "-SkipMaximumActiveDatabasesChecks" in changes(lab.world)[-1]
        assert group(lab)["members"]["EX1"]["policy"] == "Blocked"


@pytest.mark.release
@pytest.mark.parametrize(("step", "fails"), [("move_database", True), ("move_database_home", False)])
def test_only_a_suppressed_failback_is_postponed(step: str, fails: bool) -> None:
    with estate([{"dag": "DAG1", "on": "move DB01", "do": "suppressed", "times": 1}]) as lab:
        perform(lab, dag_hold, dag="DAG1")
        result = perform(lab, database_move, steps=planned_move(step=step, blocks="EX1" if fails else None))
        assert result["failed"] == fails
        assert bool(result["due"]) == (not fails)
        assert result["after"] == {"DB01": "EX1"}
        assert group(lab)["members"]["EX1"]["policy"] == "Unrestricted"


@pytest.mark.release
def test_a_failed_switchover_is_repeated_after_a_minute() -> None:
    with estate([{"dag": "DAG1", "on": "move DB01", "do": "fail", "times": 1}]) as lab, pauses() as seconds:
        assert not perform(lab, database_move, steps=planned_move())["failed"]
    assert 60 in seconds


@pytest.mark.release
@pytest.mark.parametrize(
    ("field", "value", "reason"),
    [("ReplayQueueLength", 5000, "replay queue"), ("ContentIndexState", "Failed", "content index")],
)
def test_no_switchover_to_a_copy_that_is_not_ready(field: str, value: Any, reason: str) -> None:
    with estate(product="2016") as lab, unchanged(lab.world):
        add_fault(lab.world.hosts["ex2"], f"answer Get-MailboxDatabaseCopyStatus {field}", "other", value=value)
        result = perform(lab, database_move, steps=planned_move(), timeout=10)
    assert result["failed"]
    assert reason in result["msg"]
