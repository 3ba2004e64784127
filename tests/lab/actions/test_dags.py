# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A member leaves its availability group and returns unchanged, and databases are moved where they should."""

from __future__ import annotations

import json

import pytest

from ansible_collections.mailops.exchange.lab.powershell.organization import Queue
from ansible_collections.mailops.exchange.plugins.action import (
    dag_hold,
    database_move,
    server_check,
    server_maintenance,
)
from ansible_collections.mailops.exchange.tests.lab.actions.three_members import (
    DATABASES,
    active,
    estate,
    group,
    perform,
)

pytestmark = pytest.mark.ci


def test_a_group_is_read_by_a_handful_of_cmdlets() -> None:
    with estate(every=60) as lab:
        found = group(lab)
        calls = [entry["call"] for entry in lab.world.journal.entries if entry["channel"] == "shell"]
    assert len(calls) == 5 + 3, calls
    assert found["manager"] == "EX1" and found["moves_home_every"] == 3600
    assert found["members"]["EX2"] == {
        "up": True,
        "node": "up",
        "site": "Default-First-Site-Name",
        "fqdn": "ex2.contoso.example",
        "policy": "Unrestricted",
        "move_now": False,
        "max_active": None,
        "max_preferred": None,
        "held": {},
        "dead": False,
    }
    assert found["databases"]["DB04"] == {
        "active": "EX3",
        "mounted": True,
        "recovery": False,
        "copies": {
            "EX3": {**COPY, "preference": 1, "status": "Mounted"},
            "EX1": {**COPY, "preference": 2, "status": "Healthy"},
        },
    }


def test_each_copy_has_its_own_preference_on_exchange_2016() -> None:
    with estate(product="2016") as lab:
        copies = group(lab)["databases"]["DB03"]["copies"]
    assert {member: copy["preference"] for member, copy in copies.items()} == {"EX2": 1, "EX3": 2, "EX1": 3}


COPY = {"copy_queue": 0, "replay_queue": 0, "activation_suspended": False, "lag": 0.0, "index": "NotApplicable"}


def test_a_member_leaves_and_comes_back_as_it_was() -> None:
    with estate(activation_policy="IntrasiteOnly") as lab:
        before = group(lab)
        gone = perform(lab, server_maintenance, state="entered")
        assert (gone["failed"], gone["changed"]) == (False, True), gone
        meanwhile = group(lab)
        assert "EX1" not in active(lab).values() and meanwhile["manager"] != "EX1"
        here = meanwhile["members"]["EX1"]
        assert here["policy"] == "Blocked" and set(here["held"]) == {
            "HubTransport",
            "HighAvailability",
            "ServerWideOffline",
        }
        assert not perform(lab, server_maintenance, state="entered")["changed"]

        other = perform(lab, server_maintenance, host="ex2", state="entered")
        assert other["failed"] and "EX1 is out of service" in other["msg"], other
        assert other["rule"] == "one-away"

        back = perform(lab, server_maintenance, state="left")
        assert (back["failed"], back["changed"]) == (False, True), back
        after = group(lab)
        assert after["members"] == before["members"]
        assert {name: each["active"] for name, each in after["databases"].items()} == {
            name: each["active"] for name, each in before["databases"].items()
        }
        assert not perform(lab, server_maintenance, state="left")["changed"]


def test_its_messages_go_to_a_member_of_its_site() -> None:
    with estate() as lab:
        (organization,) = lab.organizations.values()
        organization.servers["ex2"].site = "Rome"
        organization.servers["ex1"].queues.append(Queue("Submission", "Undefined", 3))
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        (call,) = (entry["call"] for entry in lab.world.journal.entries if "Redirect-Message" in entry["call"])
    assert "ex3.contoso.example" in call and "ex2.contoso.example" not in call


@pytest.mark.release(ci=["refuse-21", "refuse-27"])
@pytest.mark.parametrize("number", range(9, 32, 6))
@pytest.mark.parametrize("do", ["drop", "refuse"])
def test_maintenance_mode_survives_the_loss_of_any_cmdlet_response(do: str, number: int) -> None:
    with estate([{"host": "ex2", "on": f"shell call {number}", "do": do}]) as lab:
        for state in ("entered", "left"):
            done = perform(lab, server_maintenance, state=state)
            assert not done["failed"], done
        here = group(lab)["members"]["EX1"]
        assert (here["policy"], here["node"], here["held"]) == ("Unrestricted", "up", {})


def test_the_cluster_says_itself_whether_it_can_do_without_a_member() -> None:
    """An administrator has removed the votes of the other members, though all of them are up."""
    with estate() as lab:
        with lab.world.clock.lock:
            lab.world.failover["DAG1"].found(weights={"ex2": 0, "ex3": 0})
        stays = perform(lab, server_maintenance, state="entered")
        assert stays["failed"] and stays["rule"] == "quorum", stays
        assert "Get-ClusterNode" in stays["remedy"]
        assert not perform(lab, server_maintenance, host="ex2", state="entered")["failed"]


def test_an_activation_block_set_by_an_operator_is_kept() -> None:
    with estate(activation_policy="Blocked", node_state="paused") as lab:
        perform(lab, database_move, moves=[{"database": name, "to": "EX2"} for name in ("DB01", "DB02")])
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        assert not perform(lab, server_maintenance, state="left")["failed"]
        assert group(lab)["members"]["EX1"]["policy"] == "Blocked"
        assert lab.world.failover["DAG1"].state(lab.world.hosts["ex1"]) == "paused"


def test_a_database_that_returned_to_a_drained_member_is_switched_over_again() -> None:
    with estate() as lab:
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        perform(lab, database_move, moves=[{"database": "DB01", "to": "EX1"}])
        assert active(lab)["DB01"] == "EX1"
        again = perform(lab, server_maintenance, state="entered")
        assert (again["failed"], again["changed"]) == (False, True) and active(lab)["DB01"] != "EX1", again


@pytest.mark.release(ci=["FailedAndSuspended-0"])
@pytest.mark.parametrize(("status", "hours"), [("Failed", 0), ("FailedAndSuspended", 0), ("FailedAndSuspended", 24)])
def test_an_unhealthy_member_is_reported_and_returned_to_service(status: str, hours: int) -> None:
    """This includes lagged copies, which always have logs to replay."""
    with estate(databases={**DATABASES, "DB03": {**DATABASES["DB03"], "lag_hours": {"ex1": hours}}}) as lab:
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        (organization,) = lab.organizations.values()
        ill = next(each for each in organization.databases if each.name == "DB03").copy_on("ex1")
        ill.lasting = status
        back = perform(lab, server_maintenance, state="left", copies_timeout=60)
        assert (
            back["failed"]
            and f"its copy of DB03 is {status}" in back["msg"]
            and "Test-ReplicationHealth EX1" in back["remedy"]
        )
        assert (r"Update-MailboxDatabaseCopy DB03\EX1" in back["remedy"]) is (status != "Failed"), back["remedy"]
        assert group(lab)["members"]["EX1"]["held"] == {}
        assert "its copy of DB03" in perform(lab, server_maintenance, state="left", copies_timeout=60)["msg"]
        ill.lasting = "Healthy"
        for unused in range(2):
            assert not perform(lab, server_maintenance, state="left")["failed"]


def test_a_lagged_copy_with_only_a_replay_queue_counts_as_healthy() -> None:
    with estate(databases={"DB01": {"copies": ["ex2", "ex3", "ex1"], "lag_hours": {"ex1": 24}}}) as lab:
        before = perform(lab, server_check, web_port=0)["look"]
        assert before["found"]["copies"] == {"DB01": ""}, before
        (organization,) = lab.organizations.values()
        organization.databases[0].copy_on("ex1").lasting = "FailedAndSuspended"
        after = perform(lab, server_check, web_port=0, before=before, settle_timeout=60)
    assert after["failed"] and "its copy of DB01 is FailedAndSuspended" in after["msg"], after


def test_a_member_is_back_when_its_content_indexes_are() -> None:
    """An index that was incomplete before is not waited for, but other problems of that copy are still reported."""
    with estate(product="2016") as lab:
        (organization,) = lab.organizations.values()
        copies = {each.name: each.copy_on("ex1") for each in organization.databases}
        copies["DB03"].indexing = 1e6
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        copies["DB04"].indexing = 900.0
        back = perform(lab, server_maintenance, state="left")
        assert not back["failed"] and copies["DB04"].indexing == 0 < copies["DB03"].indexing, back
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        copies["DB03"].lasting = "FailedAndSuspended"
        assert "its copy of DB03 is FailedAndSuspended" in perform(lab, server_maintenance, state="left")["msg"]


def test_a_database_fails_back_with_its_previous_content_index_state() -> None:
    """Exchange refuses to activate a copy without a complete index, unless that check is skipped."""
    with estate(product="2016") as lab:
        (organization,) = lab.organizations.values()
        database = next(each for each in organization.databases if each.name == "DB01")
        database.copy_on("ex1").indexing = 1e6
        assert database.server.lower() == "ex1"
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        assert database.server.lower() != "ex1"
        back = perform(lab, server_maintenance, state="left")
        assert not back["failed"] and database.server.lower() == "ex1", back


@pytest.mark.parametrize("state", ["Failed", "FailedAndSuspended"])
def test_a_content_index_that_stays_failed_is_reported_with_a_remedy(state: str) -> None:
    """The run waits for indexes that are not complete yet, and some minutes for one that has failed."""
    with estate(product="2016") as lab:
        (organization,) = lab.organizations.values()
        copies = {each.name: each.copy_on("ex1") for each in organization.databases}
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        copies["DB03"].broken_index, copies["DB04"].indexing = state, 1500.0
        begun = lab.world.clock.time
        back = perform(lab, server_maintenance, state="left")
        assert back["failed"] and f"its copy of DB03 has a content index that is {state}" in back["msg"], back
        assert r"; Update-MailboxDatabaseCopy DB03\EX1 -CatalogOnly; " in back["remedy"] and "DB04" not in back["msg"]
        assert 1500 < lab.world.clock.time - begun < 2400
        copies["DB03"].broken_index = ""
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        copies["DB03"].broken_index = state
        lab.world.clock.after(600, lambda: setattr(copies["DB03"], "broken_index", ""))
        back = perform(lab, server_maintenance, state="left")
        assert not back["failed"] and not copies["DB03"].broken_index, back


def test_databases_move_where_they_are_named() -> None:
    wanted = [{"database": "db01", "to": "ex2"}, {"database": "DB03", "to": "EX2"}, {"database": "DB02", "to": "EX3"}]
    with estate() as lab:
        would = perform(lab, database_move, moves=wanted, check=True)
        assert (would["changed"], active(lab)["DB01"]) == (True, "EX1"), would
        done = perform(lab, database_move, moves=wanted)
        assert (done["failed"], done["msg"]) == (False, "2 databases switched over."), done
        assert [row["changed"] for row in done["steps"]] == [True, False, True]
        assert active(lab) == {"DB01": "EX2", "DB02": "EX3", "DB03": "EX2", "DB04": "EX3"}
        assert not perform(lab, database_move, moves=wanted)["changed"]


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
        assert (done["failed"], [row["changed"] for row in done["steps"]]) == (False, [False, True]), done
        assert active(lab)[old] == "EX1" and active(lab)["DB01"] == "EX2"


@pytest.mark.parametrize(("step", "due"), [("move_database", False), ("move_database_home", True)])
def test_only_a_database_that_does_not_fail_back_gets_a_follow_up_task(step: str, *, due: bool) -> None:
    away = {"step": step, "object": "DB03", "node": "EX1", "host": "ex2", "before": {}, "after": {"active": "EX1"}}
    with estate() as lab:
        (organization,) = lab.organizations.values()
        next(each for each in organization.databases if each.name == "DB03").copy_on("ex1").lasting = "Suspended"
        done = perform(lab, database_move, steps=[away])
        assert not done["failed"] and bool(done["due"]) is due, done


def test_the_dag_state_file_lists_only_databases_in_use() -> None:
    with estate(databases={"DB01": {}, "OLD02": {"mounted": False}, "RDB": {"recovery": True}}) as lab:
        held = perform(lab, dag_hold, dag="dag1")
        assert held["after"]["databases"] == {"DB01": "EX1"}, held
        assert not perform(lab, dag_hold, dag="DAG1")["failed"]


@pytest.mark.parametrize(
    ("do", "times", "said"),
    [("fail", 1, ""), ("fail", 2, "could not be mounted"), ("suppressed", 1, "moved too often recently")],
)
def test_a_move_that_is_refused_is_explained(do: str, times: int, said: str) -> None:
    moves = [{"database": name, "to": "EX2"} for name in ("DB01", "DB02")]
    with estate([{"dag": "DAG1", "on": "move DB01", "do": do, "times": times}]) as lab:
        done = perform(lab, database_move, moves=moves)
        assert done["failed"] is bool(said) and said in done["msg"] and bool(done.get("remedy")) is bool(said), done
        assert active(lab)["DB02"] == ("EX1" if said else "EX2"), "nothing moves after a failure"


def test_an_unknown_database_is_named_in_the_error() -> None:
    with estate() as lab:
        for database, to in (("DB99", "EX2"), ("DB04", "EX2")):
            done = perform(lab, database_move, moves=[{"database": database, "to": to}])
            assert done["failed"] and database in done["msg"] and done["remedy"], done


def test_the_group_rests_and_does_as_before_again() -> None:
    with estate(every=60) as lab:
        assert perform(lab, dag_hold, dag="DAG1", check=True)["changed"]
        assert group(lab)["moves_home_every"] == 3600
        for host in ("ex1", "ex2"):
            # The second member gets what the first one has recorded, because automatic moves are off by now.
            noted = {} if host == "ex1" else {"moves_home_every": 3600.0, "databases": {"DB01": "EX1"}}
            held = perform(lab, dag_hold, dag="DAG1", host=host, **noted)
            assert (held["failed"], held["changed"], held["before"]) == (False, True, {"databases": None}), held
            assert (held["after"]["databases"]["DB01"], held["after"]["moves_home_every"]) == ("EX1", 3600.0)
        assert group(lab)["moves_home_every"] is None
        assert not perform(lab, dag_hold, dag="DAG1")["changed"]

        kept = perform(lab, dag_hold, dag="DAG1", state="released", keep_note=True)
        assert kept["after"]["dag"] == "DAG1" and group(lab)["moves_home_every"] == 3600
        for host in ("ex1", "ex2"):
            assert perform(lab, dag_hold, dag="DAG1", host=host, state="released")["after"] == {"databases": None}
        assert group(lab)["moves_home_every"] == 3600


@pytest.mark.parametrize(("times", "leaves"), [(3, True), (99, False)])
def test_a_database_on_its_way_to_another_member_is_waited_for(times: int, *, leaves: bool) -> None:
    moving = {"host": "ex2", "on": "answer Get-MailboxDatabaseCopyStatus Status", "do": "other", "value": "Mounting"}
    with estate([{**moving, "times": times}]) as lab:
        gone = perform(lab, server_maintenance, state="entered")
    assert gone["failed"] is not leaves, gone
    assert leaves or "its status is Mounting" in gone["msg"], gone


@pytest.mark.parametrize(("seconds", "behind"), [(40, False), (60, True)])
def test_a_copy_is_behind_only_if_it_stays_so(seconds: int, behind: bool) -> None:
    """Only a copy that was behind all the time is not waited for after the update."""
    with estate(databases={"DB01": {"copies": ["ex2", "ex3", "ex1"], "burst_seconds": seconds}}) as lab:
        with lab.world.clock.lock:
            lab.world.clock.sleep(60 - lab.world.clock.now() % 60)
        entered = perform(lab, server_maintenance, state="entered", copies_left=1)
        assert not entered["failed"], entered
        saved = json.loads(lab.world.hosts["ex1"].files.read(r"C:\Windows\mailops\roll\server.json"))
    assert saved["maintenance"]["member"]["not_ready"] == ["DB01"] * behind
