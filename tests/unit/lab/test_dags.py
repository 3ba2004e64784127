# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The choice of the database copy that becomes active."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell.copies import Copy, Database
from ansible_collections.mailops.exchange.lab.powershell.dags import Dag
from ansible_collections.mailops.exchange.lab.powershell.error_records import Problem

from ...support.estates.exchange_site import contoso_dag

OLDER = (15, 1, 2507, 77)
"""Exchange 2016, which has a content index for each copy."""


@pytest.fixture
def dag() -> Dag:
    return contoso_dag().dags["DAG1"]


def database(dag: Dag, name: str = "DB02") -> Database:
    return next(each for each in dag.databases if each.name == name)


def copy(dag: Dag, server: str) -> Copy:
    found = database(dag).copy_on(server)
    assert found is not None
    return found


def move(dag: Dag, name: str = "DB02", target: str = "", *skip: str) -> float:
    """Move a database, and return how long that took."""
    return sum(dag.moving(database(dag, name), target, skip))


def test_without_a_target_the_preferred_copy_is_taken(dag: Dag) -> None:
    told: list[tuple[str, str, str]] = []
    dag.tell = lambda kind, moved, cause: told.append((kind, moved.server, cause))
    assert move(dag) == 12
    assert told == [
        ("database_away", "EX2", "command"),
        ("database_moved", "EX3", "command"),
        ("database_back", "EX3", "command"),
    ]


@pytest.mark.parametrize(
    "spoil",
    [
        lambda dag: setattr(copy(dag, "EX3"), "lasting", "Suspended"),
        lambda dag: setattr(copy(dag, "EX3"), "activation_suspended", True),
        lambda dag: setattr(copy(dag, "EX3"), "looked_over", 10.0),
        lambda dag: setattr(copy(dag, "EX3"), "copy_queue", 10.0),
        lambda dag: setattr(copy(dag, "EX3"), "replay_queue", 50.0),
        lambda dag: (setattr(copy(dag, "EX3"), "indexing", 60.0), setattr(dag.server("EX3"), "version", OLDER)),
        lambda dag: setattr(dag.server("EX3"), "activation_policy", "Blocked"),
        lambda dag: setattr(dag.server("EX3"), "max_active", 1),
        lambda dag: setattr(dag.server("EX3"), "move_now", True),
        lambda dag: dag.server("EX3").ask("HighAvailability", "Maintenance", "Inactive"),
        lambda dag: dag.server("EX3").services.update(MSExchangeRepl=False),
        lambda dag: (
            setattr(dag.server("EX3"), "site", "Rome"),
            setattr(dag.server("EX3"), "activation_policy", "IntrasiteOnly"),
        ),
    ],
)
def test_what_keeps_a_copy_from_being_chosen(dag: Dag, spoil: Callable[[Dag], Any]) -> None:
    spoil(dag)
    move(dag)
    assert database(dag).server == "EX1"


def test_a_named_server_takes_what_only_keeps_it_from_being_chosen(dag: Dag) -> None:
    dag.server("EX3").activation_policy = "Blocked"
    copy(dag, "EX3").activation_suspended = True
    move(dag, "DB02", "EX3")
    assert database(dag).server == "EX3"


@pytest.mark.parametrize(
    ("spoil", "switch", "text"),
    [
        ({"lasting": "Failed"}, "SkipHealthChecks", "following state: 'Failed'"),
        ({"copy_queue": 900.0}, "SkipLagChecks", "copy queue length of 900 logs"),
        ({"indexing": 60.0}, "SkipClientExperienceChecks", "following state: 'Crawling'"),
        ({}, "SkipMaximumActiveDatabasesChecks", "preferred maximum of 1 active"),
    ],
)
def test_a_named_server_is_refused_unless_a_check_is_left_out(dag: Dag, spoil: Any, switch: str, text: str) -> None:
    vars(copy(dag, "EX3")).update(spoil)
    dag.server("EX3").max_preferred, dag.server("EX3").version = None if spoil else 1, OLDER
    with pytest.raises(Problem, match=text):
        move(dag, "DB02", "EX3")
    assert database(dag).server == "EX2"
    assert database(dag).mounted is True
    assert move(dag, "DB02", "EX3", switch) >= 12
    assert database(dag).server == "EX3"


def test_a_full_server_takes_no_more_whatever_is_left_out(dag: Dag) -> None:
    dag.server("EX3").max_active = 1
    with pytest.raises(Problem, match="reached its maximum of 1 active"):
        move(dag, "DB02", "EX3", "SkipAllChecks")


def test_where_none_fits_the_database_stays_and_every_copy_has_its_reason(dag: Dag) -> None:
    dag.server("EX1").activation_policy = "Blocked"
    copy(dag, "EX3").lasting = "Suspended"
    with pytest.raises(Problem) as caught:
        move(dag)
    assert "EX1:\nThe auto activation policy of server 'EX1' is 'Blocked'" in caught.value.text
    assert "EX3:\nDatabase copy 'DB02' on server 'EX3' is in the following state: 'Suspended'" in caught.value.text
    assert database(dag).server == "EX2"
    assert database(dag).mounted is True
    with pytest.raises(Problem, match="only one copy"):
        move(dag, "Archive")


def test_the_fourth_move_within_an_hour_is_suppressed(dag: Dag) -> None:
    for _ in range(3):
        move(dag)
    with pytest.raises(Problem) as caught:
        move(dag)
    assert caught.value.kind == "AmDbMoveMoveSuppressedException"
    assert move(dag, "DB01"), "each database has its own count"
    assert move(dag, "DB02", "", "SkipMoveSuppressionChecks")
    assert sum(dag.moving(database(dag), cause="failover"))
    dag.organization.now += timedelta(hours=1)
    assert move(dag)


def test_a_move_that_was_suppressed(dag: Dag) -> None:
    dag.trouble = lambda name: "suppressed"
    with pytest.raises(Problem, match="moved too often") as caught:
        move(dag)
    assert caught.value.kind == "AmDbMoveMoveSuppressedBlackoutException"
    move(dag, "DB02", "EX3", "SkipMoveSuppressionChecks")
    assert database(dag).server == "EX3"


def test_without_a_majority_nothing_moves(dag: Dag) -> None:
    dag.witness = None
    for name in ("EX1", "EX3"):
        dag.server(name).services["MSExchangeRepl"] = False
    with pytest.raises(Problem, match="must have quorum"):
        move(dag)


def test_a_copy_that_was_away_catches_up(dag: Dag) -> None:
    away, services = copy(dag, "EX3"), dag.server("EX3").services
    services["MSExchangeRepl"] = False
    dag.pass_time(1800)
    assert away.copy_queue == 1800
    assert away.replay_queue == 0
    services["MSExchangeRepl"] = True
    needs = away.behind()
    dag.pass_time(60)
    assert away.copy_queue == 0
    assert away.replay_queue > 50
    dag.pass_time(needs)
    assert away.copy_queue == 0
    assert away.replay_queue == 0


def test_after_a_server_has_died_a_copy_that_lacks_logs_is_none(dag: Dag) -> None:
    dag.server("EX2").services["MSExchangeRepl"] = False
    copy(dag, "EX3").copy_queue = 7
    move(dag)
    assert database(dag).server == "EX1"


def test_databases_go_home_where_they_can(dag: Dag) -> None:
    move(dag, "DB01", "EX2")
    move(dag, "DB02", "EX3")
    dag.server("EX2").activation_policy = "Blocked"
    assert sum(dag.going_home()) == 12
    assert {each.name: each.server for each in dag.databases} == {"DB01": "EX1", "DB02": "EX3", "Archive": "EX3"}


@pytest.mark.parametrize(
    ("dial", "most"), [("Lossless", 0), ("None", 6), ("GoodAvailability", 6), ("BestAvailability", 12)]
)
def test_the_mount_dial_limits_the_logs_that_a_move_loses(dag: Dag, dial: str, most: int) -> None:
    source = dag.server("EX2")
    source.runs = lambda service: False
    copy(dag, "EX3").copy_queue = most + 1
    with pytest.raises(Problem, match=f"lacks {most + 1} logs"):
        move(dag, "DB02", "EX3", "SkipLagChecks", dial)
    copy(dag, "EX3").copy_queue = most
    move(dag, "DB02", "EX3", "SkipLagChecks", dial)
    assert database(dag).server == "EX3"
