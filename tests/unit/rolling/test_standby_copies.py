# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans use a standby copy only with the operator's consent, and only where a database has no other target."""

import random
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import active_on, plain
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld

SETTING = "mailops_exchange_standby_copies: true"


def world_of(dag: dict[str, Any]) -> DagWorld:
    world = DagWorld()
    world.dag("DAG1", dag)
    return world


def pair(member: dict[str, Any], copy: dict[str, Any]) -> DagWorld:
    dag = plain(2, {"DB01": "12", "DB02": "12"})
    dag["members"]["EX2"] |= {"site": "DR", **member}
    dag["databases"]["DB01"]["copies"]["EX2"] |= copy
    return world_of(dag)


def targets(plan: dict[str, Any]) -> list[str]:
    return [step["node"] for step in plan["steps"] if step["object"] == "DB01"]


def refusal(world: DagWorld, **options: Any) -> str:
    with pytest.raises(NoPlan) as caught:
        world.plan(**options)
    return str(caught.value.problems)


@pytest.mark.parametrize(
    ("member", "copy"),
    [
        ({"policy": "Blocked"}, {}),
        ({"policy": "IntrasiteOnly"}, {}),
        ({"max_preferred": 1}, {}),
        ({}, {"activation_suspended": True}),
    ],
)
def test_the_refusal_names_the_setting_that_gives_a_plan(member: dict[str, Any], copy: dict[str, Any]) -> None:
    world = pair(member, copy)
    assert SETTING in refusal(world)
    plan = world.plan(standby_copies=True)
    assert targets(plan) == ["EX2", "EX1"]
    assert any("will be served from EX2 in the site DR" in notice for notice in plan["notices"])


@pytest.mark.parametrize(
    ("member", "copy"),
    [({}, {"lag": 86400.0}), ({}, {"status": "Failed"}), ({"move_now": True}, {}), ({"max_active": 1}, {})],
)
def test_the_setting_lifts_nothing_else(member: dict[str, Any], copy: dict[str, Any]) -> None:
    assert SETTING not in refusal(pair({"policy": "Blocked", **member}, copy), standby_copies=True)


def test_a_standby_copy_is_not_used_beside_an_ordinary_one() -> None:
    dag = plain(3, {"DB01": "123"})
    dag["members"]["EX2"]["policy"] = "Blocked"
    assert targets(world_of(dag).plan(standby_copies=True)) == ["EX3", "EX1"]


def test_a_database_does_not_end_on_a_standby_copy_that_it_prefers() -> None:
    dag = plain(2, {"DB01": "21"})
    dag["members"]["EX2"]["policy"] = "Blocked"
    active_on(dag["databases"]["DB01"], "EX1")
    assert targets(world_of(dag).plan(standby_copies=True)) == ["EX2", "EX1"]


@pytest.mark.ci
@pytest.mark.parametrize("seed", range(40))
def test_a_healthy_dag_has_a_plan_whatever_keeps_exchange_from_choosing_its_copies(seed: int) -> None:
    dice = random.Random(seed)
    size = dice.randint(2, 6)
    names = "123456"[:size]
    dag = plain(size, {f"DB{number}": "".join(dice.sample(names, dice.randint(2, size))) for number in range(4)})
    for member in dag["members"].values():
        member |= dice.choice([{}, {"policy": "Blocked"}, {"policy": "IntrasiteOnly", "site": "DR"}])
        member["max_preferred"] = dice.choice([None, None, 1, 2])
    plan = world_of(dag).plan(standby_copies=True, copies_left=1, members_at_once=dice.choice([1, "most"]))
    assert len(plan["turns"]) == size
