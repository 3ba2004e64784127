# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Properties of plans for any cluster and any interruption: the rules hold, and the result is the same."""

import copy
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import (
    BUILDS,
    FOR_SP2,
    HOTFIX,
    ROLLUP,
    SP2,
    SP3_2000,
    World,
    two_nodes,
)
from ansible_collections.mailops.exchange.tests.unit.rolling.random_worlds import (
    PACKS,
    estates,
    options_of,
)

pytestmark = pytest.mark.ci

PRODUCTS = pytest.mark.parametrize("product", ["2003", "2000"])


@PRODUCTS
@settings(max_examples=40, deadline=None)
@given(data=st.data())
def test_replanning_from_any_moment_ends_the_same(product: str, data: st.DataObject) -> None:
    """However often the run is interrupted, the world's own rules hold. They are assertions about each step."""
    world, updates = data.draw(estates(product))
    options = options_of(data.draw)
    plan = make_plan(world.estate(), updates, options)
    end, scope = plan["final"], plan["scope_digest"]
    for unused in range(data.draw(st.integers(0, 3), label="interruptions")):
        for step in plan["steps"][: data.draw(st.integers(0, len(plan["steps"])), label="done")]:
            world.do(step)
        _cut_in(world, plan, data)
        plan = make_plan(world.estate(), updates, options)
        if plan["changes"]:
            assert plan["final"] == end
            assert plan["resumes"] is False or plan["scope_digest"] == scope

    for step in plan["steps"]:
        world.do(step)
    last = make_plan(world.estate(), updates, options)
    assert last["changes"] is False
    assert last["steps"] == []
    assert last["waves"] == []
    assert last["turns"] == {}
    assert last["final"] == end

    for row in world.clusters["mail"]["groups"].values():
        if row["virtual_server"]:
            assert row["hold"]["possible_owners"] == row["possible_owners"]
    for entry in world.hosts.values():
        assert entry["interfering"]["note"] is None
        assert not entry["rotation"] or entry["rotation"]["method"] == "none" or entry["rotation"]["state"] == "in"


def _cut_in(world: World, plan: dict[str, Any], data: st.DataObject) -> None:
    """Leave an installation or the resources of a virtual server halfway, if the run has just reached such a step."""
    for entry in world.hosts.values():
        node = entry["exchange"]["computer_name"]
        state = next((c["nodes"][node] for c in world.clusters.values() if node in c["nodes"]), "down")
        turn = plan["turns"].get(next(name for name, each in world.hosts.items() if each is entry))
        chain = [step["object"] for step in turn["steps"] if step["step"] == "install_update"] if turn else []
        done = [key for key in chain if entry["installations"][key]["phase"] == "finished"]
        missing = [key for key in chain if key not in done]
        if state == "down" and entry["note"] and missing:
            installation = entry["installations"][missing[0]]
            installation["phase"] = data.draw(st.sampled_from(["none", "prepared", "armed", "running"]))
        elif state == "down" and entry["note"] and done:
            entry["installations"][done[-1]]["restart_pending"] = data.draw(st.booleans())

    for name, found in world.clusters.items():
        noted = any(world.hosts[world.host(node)]["note"] for node in found["nodes"])
        for group, row in found["groups"].items():
            if noted and row["virtual_server"] and row["state"] == "partially_online" and data.draw(st.booleans()):
                world.park(name, group, but="System Attendant")
            elif noted and row["network_name"] in world.unheld:
                # Only a service pack changes the version that the directory shows.
                _cut_in_upgrading(world, name, group, data, shown=bool(plan["virtual_servers"].get(name)))


def _cut_in_upgrading(world: World, cluster: str, group: str, data: st.DataObject, *, shown: bool) -> None:
    """Interrupt the run after an upgrade: leave it as it is, make the directory lag behind, or undo the upgrade."""
    seen = data.draw(st.sampled_from(["as it is", "offline", *(["not upgraded", "behind"] if shown else [])]))
    if seen == "behind":
        world.directory[group.upper()].update(service_pack=2, build=5762)  # type: ignore[index]
    elif seen == "offline":
        world.park(cluster, group)
    elif seen == "not upgraded":
        world.park(cluster, group)
        world.back(group)


@st.composite
def half_way(draw: st.DrawFn, product: str, hotfix: str) -> World:
    """Draw a cluster in which each node has no update, the service pack, or also the hotfix. No owners are limited."""
    world = World(product)
    new = world.least + 1
    names = [f"n{number}" for number in range(1, draw(st.integers(2, 4)) + 1)]
    world.cluster("mail", names, quorum=draw(st.sampled_from(names)))
    levels = {name: draw(st.sampled_from(["old", "old", "pack", "done"])) for name in names}
    for name, level in levels.items():
        exchange = world.hosts[name]["exchange"]
        if level != "old":
            exchange.update(service_pack=new, build=BUILDS[product][new])
        if level == "done":
            exchange["hotfixes"] = [*exchange["hotfixes"], hotfix]

    for number in range(draw(st.integers(1, max(1, len(names) - 1)))):
        group, owner = f"EVS{number}", draw(st.sampled_from(names))
        others = draw(st.lists(st.sampled_from([n for n in names if n != owner]), min_size=1, unique=True))
        world.evs("mail", group, owner, [owner, *others], service_pack=world.least if levels[owner] == "old" else new)
        world.stores[group] = (world.least if levels[owner] == "old" else new, int(levels[owner] == "done"))
        older = {"old": set(), "pack": {"old"}, "done": {"old", "pack"} if product == "2000" else {"old"}}[
            levels[owner]
        ]
        if older & {levels[name] for name in others}:
            world.unheld.add(group)

    return world


@PRODUCTS
@settings(max_examples=60, deadline=None)
@given(data=st.data())
def test_partly_updated_with_a_list_of_updates(product: str, data: st.DataObject) -> None:
    """Either each host has one turn and the goal is reached, or a run with only the service pack is needed first."""
    updates = [SP2, FOR_SP2] if product == "2003" else [SP3_2000, ROLLUP]
    world = data.draw(half_way(product, updates[1]["result"]["hotfix"]))
    try:
        plan = make_plan(world.estate(), updates, options_of(data.draw))
    except NoPlan as refusal:
        assert "in a separate run first" in refusal.remedy
        return
    assert len(make_schedule(plan, {entry["id"]: 5 for entry in plan["entries"]})["steps"]) == len(plan["steps"])
    for step in plan["steps"]:
        world.do(step)
    assert make_plan(world.estate(), updates, {})["changes"] is False


@PRODUCTS
@settings(max_examples=40, deadline=None)
@given(quorum=st.sampled_from(["n1", "n2"]), preferred=st.sampled_from([[], ["n1"], ["n2"]]), data=st.data())
def test_active_passive_is_offline_once(product: str, quorum: str, preferred: list[str], data: st.DataObject) -> None:
    """Up to the failover test, a virtual server of an active/passive pair is offline exactly once."""
    update = data.draw(st.sampled_from([PACKS[product], HOTFIX if product == "2003" else ROLLUP]))
    world = World(product)
    if update is ROLLUP:
        world.least = 3
    world.cluster("mail", ["n1", "n2"], quorum=quorum)
    world.evs("mail", "EVS1", "n1", preferred=preferred)
    plan = make_plan(world.estate(), [update], options_of(data.draw))
    assert plan["outages"]["mail/EVS1"]["roll"]["times"] == 1
    for step in plan["steps"]:
        if step["phase"] == "finish":
            break
        world.do(step)
    assert world.outages == {"mail/EVS1": 1}


@PRODUCTS
@settings(max_examples=40, deadline=None)
@given(data=st.data())
def test_counted_outages_are_those_that_happen(product: str, data: st.DataObject) -> None:
    """The plan announces exactly as many outages as its steps cause."""
    world, updates = data.draw(estates(product))
    plan = make_plan(world.estate(), updates, {})
    for step in plan["steps"]:
        world.do(step)
    assert {where: outage["times"] for where, outage in plan["outages"].items()} == world.outages


@PRODUCTS
@settings(max_examples=40, deadline=None)
@given(data=st.data())
def test_order_is_the_best_there_is(product: str, data: st.DataObject) -> None:
    """A search of all orders finds none with fewer moves to nodes that are not updated."""
    world, updates = data.draw(estates(product, packs=True))
    estate = world.estate()
    plan = make_plan(estate, updates, {"failover_test": "none", "home": "stay"})
    turns = [host for wave in plan["waves"] for host in wave if plan["turns"][host]["cluster"]]
    groups = [g for g in world.clusters["mail"]["groups"].values() if g["virtual_server"]]
    extra = _extra([host.upper() for host in turns], groups)
    total = sum(outage["roll"]["times"] for outage in plan["outages"].values())

    # An order decides which nodes are updated before others. This finds the fewest extra moves over all subsets.
    best = {frozenset(): 0}
    for size in range(len(turns)):
        for done in [done for done in best if len(done) == size]:
            for node in {host.upper() for host in turns} - done:
                cost = best[done] + sum(
                    1 for g in groups if g["owner"] == node and not set(g["possible_owners"]) & done
                )
                best[done | {node}] = min(cost, best.get(done | {node}, cost))

    fewest = best[frozenset(host.upper() for host in turns)]
    # If each node carries only one virtual server, another order or a move to make space may be needed.
    alone = len(world.clusters["mail"]["nodes"]) > 2 and len({g["owner"] for g in groups}) == len(groups)
    assert extra >= fewest if alone else extra == fewest
    assert total >= len(groups) + extra if alone else total == len(groups) + extra


@pytest.mark.release(ci=["2000"])
@PRODUCTS
@settings(max_examples=40, deadline=None)
@given(limit=st.integers(1, 6), data=st.data())
def test_the_limit_is_kept_or_refused(product: str, limit: int, data: st.DataObject) -> None:
    """No node exceeds the limit. A node that carried more at the start takes no other virtual server."""
    world, updates = data.draw(estates(product))
    try:
        plan = make_plan(world.estate(), updates, {"max_virtual_servers": limit})
    except NoPlan as refusal:
        assert "max_virtual_servers" in refusal.message
        assert refusal.remedy
        return
    groups = [row for row in world.clusters["mail"]["groups"].values() if row["virtual_server"]]
    for step in plan["steps"]:
        before = [row["owner"] for row in groups]
        world.do(step)
        owners = [row["owner"] for row in groups]
        for node in set(owners):
            assert owners.count(node) <= max(limit, before.count(node))


@PRODUCTS
@settings(max_examples=40, deadline=None)
@given(data=st.data())
def test_front_ends_come_first_and_together(product: str, data: st.DataObject) -> None:
    """The first waves have only front-ends, each set in one wave (with Exchange 2000, each member in its own)."""
    world, updates = data.draw(estates(product))
    plan = make_plan(world.estate(), updates, {})
    for number, wave in enumerate(plan["waves"]):
        assert {host.startswith("fe") for host in wave} == {number < plan["front_waves"]}
        assert len({plan["turns"][host]["set"] for host in wave}) == 1
        assert len([host for host in wave if plan["turns"][host]["cluster"]]) <= 1
    of_sets = [turn["wave"] for turn in plan["turns"].values() if turn["set"]]
    assert product == "2003" or (plan["sets"] == {} and len(set(of_sets)) == len(of_sets))
    for name, part in plan["sets"].items():
        turns = [turn for turn in plan["turns"].values() if turn["set"] == name]
        assert {turn["wave"] for turn in turns} == ({part["wave"]} if turns else set())


def _extra(order: list[str], groups: list[dict[str, Any]]) -> int:
    return sum(1 for g in groups if min(g["possible_owners"], key=order.index) == g["owner"])


@PRODUCTS
@settings(max_examples=40, deadline=None)
@given(data=st.data())
def test_same_estate_same_plan(product: str, data: st.DataObject) -> None:
    """The order in which hosts and groups were read does not matter."""
    world, updates = data.draw(estates(product))
    estate = world.estate()
    shuffled = copy.deepcopy(estate)
    shuffled["hosts"] = dict(data.draw(st.permutations(list(shuffled["hosts"].items()))))
    for entry in shuffled["hosts"].values():
        if entry["cluster"]:
            entry["cluster"]["groups"] = dict(reversed(entry["cluster"]["groups"].items()))
    assert make_plan(estate, updates, {}) == make_plan(shuffled, updates, {})
    assert estate == world.estate()


@PRODUCTS
@settings(max_examples=40, deadline=None)
@given(data=st.data())
def test_broken_estates_are_refused_never_crash(product: str, data: st.DataObject) -> None:
    """There is a plan, or a refusal with a remedy for each problem, whatever the state of groups and nodes."""
    world, updates = data.draw(estates(product, packs=True))
    for group in world.clusters["mail"]["groups"].values():
        group["state"] = data.draw(
            st.sampled_from(["online", "online", "online", "offline", "failed", "pending", "partially_online", "odd"])
        )
    if data.draw(st.booleans()):
        host = world.hosts[data.draw(st.sampled_from(sorted(world.hosts)))]
        host["installations"][updates[0]["id"]]["phase"] = data.draw(
            st.sampled_from(["armed", "running", "finished", "interrupted", "odd"])
        )
    if data.draw(st.booleans()):
        world.clusters["mail"]["nodes"]["N1"] = data.draw(st.sampled_from(["down", "paused", "joining", "odd"]))
    try:
        make_plan(world.estate(), updates, {})
    except NoPlan as refusal:
        assert refusal.problems
        assert all(problem["what"] and problem["remedy"] for problem in refusal.problems)


def test_an_active_passive_cluster_ends_on_its_home_node() -> None:
    """This is the plan that other tests vary: one outage for the upgrade, one for the failover test."""
    plan = make_plan(two_nodes().estate(), [SP2], {})
    assert plan["waves"] == [["n2"], ["n1"]]
    assert plan["final"]["clusters"]["mail"]["EVS1"] == {"owner": "N1", "state": "online"}
    assert plan["outages"]["mail/EVS1"]["times"] == 2
