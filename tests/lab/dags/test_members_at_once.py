# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Several members of an availability group are updated in parallel in the fewest rounds, whichever is faster."""

import random
from itertools import combinations
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import active_on, database, plain
from ansible_collections.mailops.exchange.tests.support.data.fewest_rounds import (
    Group,
    any_group,
    fewest,
    fewest_moves,
    fewest_of_many,
)
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld


def world_of(group: Group) -> DagWorld:
    """Return the group in the planner's form."""
    found = plain(group.members, {}, witness="FS1" if group.witness else None)
    for member, most in enumerate(group.most):
        found["members"][f"EX{member + 1}"]["max_active"] = most
    for number, holders in enumerate(group.copies):
        each = database([str(member + 1) for member in holders])
        found["databases"][f"DB{number}"] = active_on(each, f"EX{group.active[number] + 1}")
        for member in group.ill[number]:
            each["copies"][f"EX{member + 1}"]["status"] = "Failed"
    return of(found)


def of(found: dict[str, Any]) -> DagWorld:
    world = DagWorld()
    world.dag("DAG1", found)
    return world


def night(world: DagWorld, plan: dict[str, Any], draw: random.Random, until: int | None = None) -> None:
    """Carry out a plan, with the turns of a wave interleaved at random. ``until``: maximum number of their steps."""
    left = until if until is not None else len(plan["steps"])
    for steps in plan["prepare"].values():
        for step in steps:
            world.do(step)
    for wave in plan["waves"]:
        turns = [[*plan["turns"][host]["steps"], *plan["turns"][host]["after"]] for host in wave]
        while any(turns) and left:
            world.do(draw.choice([turn for turn in turns if turn]).pop(0))
            left -= 1
    if left:
        for step in plan["finish"]["DAG1"]["steps"]:
            world.do(step)


@pytest.mark.explore(release=["0"])
@pytest.mark.parametrize("first", range(0, 1200, 60))
def test_no_group_needs_fewer_rounds(first: int) -> None:
    for seed in range(first, first + 60):
        group = any_group(seed)
        world, least = world_of(group), fewest(group)
        options = {"members_at_once": group.at_once or "most", "copies_left": group.copies_left, "canary": False}
        try:
            plan = world.plan(**options)
        except NoPlan:
            assert least is None, seed
            continue
        assert least is not None, seed
        assert len(plan["waves"]) == least[0], seed
        world.at_once = max(map(len, plan["waves"]))
        night(world, plan, random.Random(seed))
        assert world.moves == sum(each["moves"] for each in plan["databases"].values())
        if not any(group.most):
            assert world.moves == least[1], seed
        elif len(group.copies) < 6:
            ends = tuple(int(member[2:]) - 1 for member in world.active().values())
            assert world.moves == fewest_moves(group, least[0], ends), seed


def large(members: int, databases: int, copies: int, draw: random.Random) -> dict[str, Any]:
    """Return a group whose databases have copies on random members, and are not always at home."""
    found = plain(members, {})
    for number in range(databases):
        holders = draw.sample(range(1, members + 1), copies)
        each = database(map(str, holders))
        if draw.random() < 0.2:
            active_on(each, f"EX{draw.choice(holders)}")
        found["databases"][f"DB{number:03}"] = each
    return found


@pytest.mark.parametrize(("copies", "left"), [(2, 1), (3, 2), (3, 1), (4, 2)])
def test_sixteen_members_with_a_hundred_databases(copies: int, left: int) -> None:
    """With a witness, seven members may be out of service, and one more could fail."""
    draw = random.Random(copies)
    found = large(16, 100, copies, draw)
    holders = [[int(member[2:]) - 1 for member in each["copies"]] for each in found["databases"].values()]
    forbidden = {each for members in holders for each in combinations(sorted(members), copies - left + 1)}
    world = of(found)
    plan = world.plan(members_at_once="most", copies_left=left, canary=False)
    assert len(plan["waves"]) == fewest_of_many(16, 7, forbidden)
    world.at_once = 7
    night(world, plan, draw)
    assert {f"DAG1/{name}": each["active"] for name, each in plan["final"]["dags"]["DAG1"].items()} == world.active()


def test_servers_left_out_of_service_by_a_run_are_returned_first() -> None:
    """They return together, wherever the run was interrupted, even if the next one may update only one at a time."""
    for seed in range(30):
        draw = random.Random(seed)
        world = of(large(8, 12, 4, draw))
        world.at_once = 3
        first = world.plan(members_at_once=3)
        night(world, first, draw, until=draw.randint(1, len(first["steps"]) - 30))
        out = sorted(name for name, host in world.hosts.items() if host["maintenance"])
        at_once = draw.choice([1, 2, "most"])
        plan = world.plan(members_at_once=at_once)
        assert not out or plan["waves"][0] == out
        assert at_once != 1 or all(len(wave) == 1 for wave in plan["waves"][bool(out) :])
        night(world, plan, draw)
        assert plan["final"] == first["final"]
        assert not world.plan()["changes"]


def test_of_a_load_balanced_set_somebody_serves_and_the_first_goes_alone() -> None:
    world = of(plain(6, {"DB01": "1234"}))
    for name in ("ex1", "ex2"):
        world.hosts[name]["rotation"] = {"set": "owa", "method": "hook", "state": "in"}
    waves = world.plan(members_at_once="most", canary=False)["waves"]
    assert len(waves) == 3
    assert ["ex1", "ex2"] not in waves
    for name in ("ex3", "ex4", "ex5", "ex6"):
        world.hosts[name]["rotation"] = {"set": "owa", "method": "hook", "state": "in"}
    assert [len(wave) for wave in world.plan(members_at_once="most", canary=False)["waves"]] == [2, 2, 2]
    assert [len(wave) for wave in world.plan(members_at_once="most")["waves"]] == [1, 1, 2, 2]
    assert [len(wave) for wave in world.plan()["waves"]] == [1] * 6


def test_of_those_with_a_vote_no_more_go_than_the_majority_can_do_without() -> None:
    """An administrator has removed the votes of half of the members."""
    world = of(plain(8, {}))
    assert max(map(len, world.plan(members_at_once="most", canary=False)["waves"])) == 3
    world.hosts["ex1"]["without_vote"] = ["EX5", "EX6", "EX7", "EX8"]
    waves = world.plan(members_at_once="most", canary=False)["waves"]
    assert [len({"ex1", "ex2", "ex3", "ex4"} & {*wave}) for wave in waves] == [1] * 4


def test_members_with_more_databases_than_they_may_have_take_none_back() -> None:
    """This was their initial state. Their databases are moved away as usual, from two members at a time if possible."""
    draw = random.Random(31)
    found = large(7, 14, 2, draw)
    for member in found["members"].values():
        member["max_active"] = draw.choice([None, 1, 2, 3])
    world = of(found)
    plan = world.plan(members_at_once="most", canary=False)
    assert len(plan["waves"]) == 5
    world.at_once = 2
    night(world, plan, draw)


def test_in_a_large_group_with_limits_hardly_a_database_moves_once_more() -> None:
    """Each database moves twice, or once if it was not at home. Each member has room for at most two more."""
    draw = random.Random(7)
    found = large(16, 100, 3, draw)
    databases = found["databases"].values()
    homes = [next(iter(each["copies"])) for each in databases]
    for name, member in found["members"].items():
        active = sum(each["active"] == name for each in databases)
        member["max_active"] = max(active, homes.count(name)) + draw.randint(0, 2)
    least = sum(2 - (each["active"] != home) for each, home in zip(databases, homes, strict=True))
    world = of(found)
    plan = world.plan(members_at_once=3)
    world.at_once = 3
    night(world, plan, draw)
    assert [each["active"] for each in databases] == homes
    assert world.moves <= 1.06 * least


def test_a_group_that_cannot_do_without_two_says_so() -> None:
    plan = of(plain(4, {"DB01": "12"})).plan(members_at_once=2)
    assert [len(wave) for wave in plan["waves"]] == [1] * 4
    assert any("one at a time: with two of them down" in notice for notice in plan["notices"])
    with pytest.raises(NoPlan, match="members_at_once cannot be '0'"):
        of(plain(4, {"DB01": "12"})).plan(members_at_once="0")
