# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which updated servers are checked again before the outage of another one."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.run.later_checks import due_before_outage
from ansible_collections.mailops.exchange.tests.support.data.small_run import DONE, READY, seen_by, step, turn

SERVERS = ("idle", "ex1", "ex2")
EDGE = {"exchange": {"role": "edge"}}
KEPT = {"baseline": {"at": 1.0, "updates": ["su"], "passed": True}}


def due(target: str = "EX1", turns: tuple[str, ...] = SERVERS, in_dag: tuple[str, ...] = SERVERS, **run: Any) -> Any:
    """Return the checks before the outage of ex2, which is the last one, and switches a database over to ``target``."""
    planned = {host: turn(host, wave, shells=[], node=host.upper()) for wave, host in enumerate(turns)}
    planned["ex2"]["steps"].insert(0, step("move_database", "ex2", object="DB2", node=target))
    plan = {
        "updates": ["su"],
        "turns": planned,
        "waves": [[host] for host in turns],
        "members": dict.fromkeys(in_dag, "dag1"),
    }
    return due_before_outage(seen_by("ex2", plan=plan, **{"others": DONE, "ex2": READY, **run}))


CASES = {
    "the first server, and the one that takes the database": ({}, ["idle", "ex1"], ["ex1"]),
    "the first server takes it": ({"target": "IDLE"}, ["idle"], ["idle"]),
    "the first server of its own DAG": ({"in_dag": ("ex1", "ex2")}, ["ex1"], ["ex1"]),
    "an earlier run has updated the first": ({"turns": SERVERS[1:], "facts": {"idle": KEPT}}, ["idle", "ex1"], ["ex1"]),
    "a pilot is done": ({"turns": SERVERS[1:], "target": "IDLE"}, ["ex1"], []),
    "the first fails the run already": ({"idle": {**DONE, "problems": ["It failed."]}}, ["ex1"], ["ex1"]),
    "the first is an Edge Transport server": ({"facts": {"idle": EDGE}}, ["ex1"], ["ex1"]),
    "an earlier run has left it out of service": ({"facts": {"ex2": {"under_way": True}}}, [], []),
}


@pytest.mark.parametrize(("given", "others", "receivers"), CASES.values(), ids=CASES)
def test_who_is_checked(given: Any, others: list[str], receivers: list[str]) -> None:
    checks = due(**given)
    assert checks["others"] == others
    assert checks["receivers"] == receivers
    assert checks["is_due"] is bool(others)


@pytest.mark.parametrize("fault", ["broke_later", "cannot_deliver"])
def test_a_broken_member_keeps_the_outage_from_beginning(fault: str) -> None:
    checks = due(ex1={**DONE, fault: True, "problems": ["It failed."]})
    assert checks["broken"] == ["ex1"]
    assert [(move["object"], move["node"]) for move in checks["moves_back"]] == [("DB2", "EX2")]


def test_a_member_that_cannot_deliver_holds_no_server_that_does_not_need_it() -> None:
    assert due(idle={**DONE, "cannot_deliver": True, "problems": ["It failed."]})["broken"] == []
