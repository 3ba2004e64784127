# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The switchovers for a DAG member that cannot deliver mail to its databases."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.state import BLOCKED, Copy, Dag, Database, Member
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.member_block import (
    database_for_test,
    databases_to_return,
    moves_away,
)


def dag_with(active: str = "A", **members: Any) -> Dag:
    """Return a DAG of three, in which DB1 prefers A, and DB2 prefers B. Both are ``active`` on the same member."""
    orders = {"DB1": "ABC", "DB2": "BCA"}
    databases = {
        name: Database(name, active, copies={member: Copy(preference) for preference, member in enumerate(order, 1)})
        for name, order in orders.items()
    }
    return Dag("DAG1", {name: Member(name, **members.get(name, {})) for name in "ABC"}, databases)


AWAY = {
    "the preferred copy": ({}, [], None, {"DB1": "B", "DB2": "B"}),
    "that one cannot deliver either": ({}, ["B"], None, {"DB1": "C", "DB2": "C"}),
    "it is down": ({"B": {"node": "down"}}, [], None, {"DB1": "C", "DB2": "C"}),
    "an administrator has blocked it": ({"B": {"policy": BLOCKED}}, [], None, {"DB1": "C", "DB2": "C"}),
    "it is blocked for its own update": ({"B": {"policy": BLOCKED}}, [], "B", {"DB1": "B", "DB2": "B"}),
    "it reaches its limit": ({"B": {"max_active": 1}}, [], None, {"DB1": "B", "DB2": "C"}),
    "no member delivers": ({}, ["B", "C"], None, None),
    "one database has no place": ({"B": {"max_active": 1}}, ["C"], None, None),
}


@pytest.mark.parametrize(("members", "avoid", "waiting", "moves"), AWAY.values(), ids=AWAY)
def test_databases_leave_only_if_others_can_serve_them_all(members: Any, avoid: Any, waiting: Any, moves: Any) -> None:
    assert moves_away(dag_with(**members), "A", avoid, waiting) == moves


@pytest.mark.parametrize(
    ("active", "lost", "database"),
    [("B", ["DB1", "DB2"], "DB1"), ("B", ["DB2"], "DB2"), ("B", [], "DB1"), ("A", ["DB1"], None)],
    ids=["the preferred one", "one that it has lost", "an administrator has moved them", "it has one"],
)
def test_the_database_for_the_test(active: str, lost: list[str], database: str | None) -> None:
    assert database_for_test(dag_with(active), "A", lost) == database


def test_only_databases_that_it_has_lost_return() -> None:
    assert databases_to_return(dag_with("B"), "A", ["DB2", "removed"]) == ["DB2"]
