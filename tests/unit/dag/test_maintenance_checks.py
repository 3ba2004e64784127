# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Conditions for activating a copy, and for putting a member of a database availability group into maintenance."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.activation import (
    activation_obstacle_reason,
    switchover_targets,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.maintenance_checks import keeps_majority, objections
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.state import Dag
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.dag import DagFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import database, member, plain


def group(found: dict[str, Any]) -> Dag:
    return Dag.read("DAG1", read_as(DagFacts, found, "DAG1"))


def with_member(name: str, **changes: Any) -> Dag:
    found = plain(3, {"DB01": "123", "DB02": "12"})
    found["members"][name] = member(**changes)
    return group(found)


def test_keys_of_a_later_release_do_no_harm() -> None:
    found = plain(2, {"DB01": "12"}, colour="red")
    found["members"]["EX1"]["colour"] = found["databases"]["DB01"]["copies"]["EX1"]["colour"] = "red"
    assert group(found).active_on("EX1") == ["DB01"]


@pytest.mark.parametrize(
    ("copy", "reason"),
    [
        ({"status": "FailedAndSuspended"}, "its status is FailedAndSuspended"),
        ({"copy_queue": 10}, "its copy queue has 10 logs"),
        ({"replay_queue": 50}, "its replay queue has 50 logs"),
        ({"lag": 604800.0}, "it is a lagged copy"),
        ({"activation_suspended": True}, "its activation is suspended"),
        ({"index": "Crawling"}, "its content index is Crawling"),
        ({"copy_queue": 9, "replay_queue": 49, "index": "Healthy"}, None),
    ],
)
def test_only_a_healthy_copy_may_become_active(copy: dict[str, Any], reason: str | None) -> None:
    found = plain(2, {})
    found["databases"]["DB01"] = database("12", EX2=copy)
    assert activation_obstacle_reason(group(found), "DB01", "EX2") == reason
    assert switchover_targets(group(found), "DB01") == ([] if reason else ["EX2"])


@pytest.mark.parametrize(
    ("changes", "fit"),
    [
        ({}, True),
        ({"policy": "Blocked"}, False),
        ({"policy": "IntrasiteOnly"}, True),
        ({"policy": "IntrasiteOnly", "site": "Milan"}, False),
        ({"move_now": True}, False),
        ({"max_active": 1}, True),
        ({"max_active": 0}, False),
        ({"up": False}, False),
        ({"node": "paused"}, False),
        ({"held": {"HubTransport": "Draining"}}, False),
    ],
)
def test_only_an_eligible_member_may_take_over_a_database(changes: dict[str, Any], fit: bool) -> None:
    assert ("EX2" in switchover_targets(with_member("EX2", **changes), "DB02")) is fit


def test_a_healthy_member_may_leave() -> None:
    assert objections(group(plain(3, {"DB01": "123", "DB02": "12"})), "EX1") == []


@pytest.mark.parametrize("changes", [{"node": "down"}, {"up": False}, {"node": "paused"}, {"held": {"X": "Inactive"}}])
def test_one_member_is_away_at_a_time(changes: dict[str, Any]) -> None:
    found = with_member("EX3", **changes)
    assert [each for each in objections(found, "EX1") if each.what.startswith("EX3 is out of service: ")]
    # Maintenance that has begun may continue.
    assert objections(found, "EX3") == []


@pytest.mark.parametrize(
    ("members", "witness", "works", "kept"),
    [
        (1, None, None, True),
        (2, "FS1", True, True),
        (2, "FS1", False, False),
        (2, None, None, False),
        (3, "FS1", None, True),
        (4, "FS1", False, True),
    ],
)
def test_the_majority_is_kept(members: int, witness: str | None, works: bool | None, kept: bool) -> None:
    found = group(plain(members, {}, witness=witness, witness_works=works))
    assert (not [each for each in objections(found, "EX1") if each.rule == "quorum"]) is kept


@pytest.mark.parametrize(("out", "kept"), [(("EX1",), True), (("EX1", "EX5", "EX6"), True), (("EX1", "EX2"), False)])
def test_a_vote_that_was_removed_is_not_counted(out: tuple[str, ...], kept: bool) -> None:
    """Four of the eight members have a vote, and so has the witness."""
    found = group(plain(8, {})).with_host_facts([{**no_facts(), "without_vote": ["ex5", "ex6", "ex7", "ex8"]}])
    assert keeps_majority(found, *out) is kept


def about(found: dict[str, Any], copies_left: int | None = None) -> list[str]:
    return [each.what for each in objections(group(found), "EX1", copies_left)]


def test_two_copies_stay_where_there_are_more_than_two() -> None:
    found = plain(3, {})
    found["databases"]["DB01"] = database("123", EX3={"status": "Failed"})
    told = ["DB01 would keep 1 of the 2 required copies (EX3: its status is Failed)."]
    assert about(found) == told
    assert about(found, copies_left=1) == []


def test_a_lagged_copy_is_not_counted_on() -> None:
    """Two copies can be activated and one is lagged. As with two copies, it is enough if one of them is left."""
    found = plain(3, {})
    found["databases"]["DB01"] = database("123", EX3={"lag": 86400.0})
    assert about(found) == []


@pytest.mark.parametrize("copies_left", [None, 0, 1])
def test_no_word_lets_a_database_go_without_any_copy_that_can_serve(copies_left: int | None) -> None:
    found = plain(3, {})
    found["databases"]["DB01"] = database("12", EX2={"status": "Seeding"})
    assert about(found, copies_left) == ["DB01 would keep no copy that can be activated (EX2: its status is Seeding)."]


def test_a_database_without_copies_is_away_by_the_word_of_the_operator_only() -> None:
    found = plain(3, {"Archive": "1"})
    assert (
        about(found)
        == about(found, 1)
        == ["Archive has its only copy on EX1: its users have no mail while EX1 is down."]
    )
    assert about(found, copies_left=0) == []


def test_a_database_needs_room_elsewhere() -> None:
    found = plain(2, {"DB01": "12", "DB02": "21"})
    found["members"]["EX2"]["max_active"] = 1
    assert about(found) == ["DB01 is active on EX1, and EX2 cannot take more active databases."]
    moved = group(found).change_member("EX2", max_active=2).move("DB01", "EX2")
    assert moved.active_on("EX2") == ["DB01", "DB02"]
    assert objections(moved, "EX1") == []


def test_a_member_that_never_comes_back_holds_nobody_up() -> None:
    """Neither its vote nor its copies count. If it has come back, it counts like any other member."""
    found = plain(4, {"DB01": "12"})
    found["members"]["EX3"] = member(up=False, node="down", dead=True)
    assert about(found) == []
    found["members"]["EX3"]["dead"] = False
    assert "EX3 is out of service" in about(found)[0]
    found["members"]["EX3"] = member(node="paused", dead=True)
    assert "EX3 is out of service" in about(found)[0]


@pytest.mark.parametrize(
    ("members", "copies", "reason"),
    [
        (4, "13", "DB01 would keep no copy that can be activated"),
        (4, "123", "DB01 would keep 1 of the 2 required copies"),
        (3, "12", "loses quorum"),
    ],
)
def test_nor_does_it_cost_the_majority_or_a_database(members: int, copies: str, reason: str) -> None:
    found = plain(members, {"DB01": copies})
    found["members"]["EX3"] = member(up=False, node="down", dead=True)
    (what,) = about(found)
    assert reason in what
