# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks before a node is taken out or an outage begins, and the plan of the rerun."""

from contextlib import nullcontext
from dataclasses import replace
from types import SimpleNamespace

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.caller import Caller
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions import overtaken_plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.model import (
    ClusterState,
    Group,
    Node,
    Resource,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, World
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeSession

NODES = ["N1", "N2", "N3", "N4"]
OLD = {"service_pack": 1, "lacks": ["sp2"]}
NEW = {"service_pack": 2, "lacks": []}
FORECAST = {
    "product": "2003",
    "nodes": {"N1": OLD, "N2": OLD, "N3": NEW, "N4": NEW},
    "virtual_servers": {"EVS1": OLD, "EVS2": OLD},
    "owners": {"EVS1": "N1", "EVS2": "N2"},
    "shared": [],
}
STOP = {"object": "N4", "forecast": FORECAST}
STATES = {
    "online": ("online", "online", "online"),
    "offline": ("partially_online", "offline", "offline"),
    "failed": ("failed", "failed", "offline"),
    "without search": ("failed", "online", "failed"),
    "failing over": ("pending", "failed", "offline_pending"),
}
"""The states of a group, its store and its search."""


def move(**changes):
    return {"object": "EVS1", "group": "EVS1", "forecast": {**FORECAST, "target": "N3", **changes}}


def cluster(evs2, evs1="online on N1"):
    """Return a cluster that also has a failed group without Exchange."""
    groups = {"Files": Group("N3", "failed", [], NODES, virtual_server=False, quorum=False, network_name=None)}
    resources = {"Share": Resource("Files", "N3", "failed", "File Share", NODES, [])}
    for name, description in {"EVS1": evs1, "EVS2": evs2}.items():
        word, node = description.split(" on ")
        group, store, search = STATES[word]
        groups[name] = Group(node, group, [], NODES, virtual_server=True, quorum=False, network_name=name)
        resources[f"{name} store"] = Resource(name, node, store, "Microsoft Exchange Information Store", NODES, [])
        resources[f"{name} search"] = Resource(name, node, search, "Microsoft Search Service Instance", NODES, [])
    nodes = {node: Node(number, "up") for number, node in enumerate(NODES, 1)}
    return ClusterState("running", "mail", nodes=nodes, groups=groups, resources=resources)


def only_on(node, state):
    return replace(state, groups={**state.groups, "EVS2": replace(state.groups["EVS2"], possible_owners=[node])})


def without_n2(state):
    return replace(state, nodes={**state.nodes, "N2": Node(2, "down")})


def objection(state, step, is_ours=True):
    session = SimpleNamespace(caller=Caller(is_ours=is_ours))
    check = overtaken_plan.plan_check(session, {"step": step, "timeout": 600})
    try:
        return check and check(state)
    except Refused as error:
        return error.message


TAKEN = (
    "EVS1 is not moved to N3: EVS2 has come there since the plan was made, and in a cluster of more than two nodes a"
    " node runs only one virtual server"
)
FAILED = "EVS2 has failed on N4 (failed: EVS2 store), and its mail comes before the update"
STRANDED = (
    "EVS2 is partially online on N4, which is not one of its possible owners, and its mail comes before the update"
)
CHECKS = {
    "as planned": (cluster("online on N2"), move(), None),
    "the target is taken": (cluster("online on N3"), move(), TAKEN),
    "by a store whose search has failed": (cluster("without search on N3"), move(), TAKEN),
    "also for a failed one": (cluster("online on N3", "failed on N3"), move(), TAKEN),
    "the plan shares the target": (cluster("online on N3"), move(shared=["N3"]), None),
    "Exchange 2000": (cluster("online on N3"), move(product="2000"), None),
    "it is on the target already": (cluster("online on N2", "online on N3"), move(), None),
    "a neighbour has failed before a move": (cluster("failed on N4"), move(), FAILED),
    "before a node is taken out": (cluster("failed on N4"), STOP, FAILED),
    "it has no node, and takes no room": (without_n2(cluster("failed on N3")), move(), None),
    "it is offline": (cluster("offline on N3"), move(), None),
    "it is stranded": (only_on("N2", cluster("offline on N4")), move(), STRANDED),
    "it is stranded, and its node is down": (without_n2(only_on("N2", cluster("offline on N4"))), move(), None),
    "it is failing over": (cluster("failing over on N4"), move(), None),
    "only its search has failed": (cluster("without search on N2"), STOP, None),
    "the failed one itself moves": (cluster("failed on N4", "failed on N4"), move(), None),
    "the outage has begun": (cluster("failed on N4", "offline on N1"), move(), None),
    "a step without a forecast": (cluster("failed on N4"), {"object": "Files"}, None),
}


@pytest.mark.parametrize(("state", "step", "expected"), CHECKS.values(), ids=CHECKS)
def test_the_checks(state, step, expected):
    assert objection(state, step) == expected


NODES_WITH_FAILED_STORE = {
    "it has left N2 after its store has failed": ("offline on N1", ["EVS2 store"], "N2", True),
    "the next one goes elsewhere": ("offline on N1", ["EVS2 store"], "N4", False),
    "N2 has crashed": ("offline on N1", [], "N2", False),
    "the store was restarted on N2": ("offline on N2", ["EVS2 store"], "N2", False),
    "it moves with its users": ("online on N4", ["EVS2 store"], "N2", False),
}


@pytest.mark.parametrize(
    ("evs2", "logged", "target", "is_refused"), NODES_WITH_FAILED_STORE.values(), ids=NODES_WITH_FAILED_STORE
)
def test_no_upgrade_on_a_node_whose_store_has_failed(monkeypatch, evs2, logged, target, is_refused):
    monkeypatch.setattr(overtaken_plan, "read_resource_failures", lambda *unused: logged)
    session = FakeSession()
    session.caller.is_ours = True
    moved = {**move(), "step": "move_group", "object": "EVS2", "group": "EVS2", "before": {"owner": "N2"}}
    overtaken_plan.plan_check(session, {"step": moved, "timeout": 600})(cluster(evs2))
    check = overtaken_plan.plan_check(session, {"step": {**move(target=target), "step": "take_offline"}})

    with pytest.raises(Refused, match="has failed there") if is_refused else nullcontext():
        check(cluster("online on N3"))


def test_a_task_of_the_user_is_not_refused():
    assert objection(cluster("online on N3"), move(), is_ours=False) is None


@pytest.mark.parametrize(
    ("end", "expected"), [("online on N3", TAKEN), ("online on N2", None)], ids=["stays", "passes"]
)
def test_a_failover_to_the_target_is_awaited(monkeypatch, end, expected):
    monkeypatch.setattr(overtaken_plan, "read_settled_group", lambda *arguments: (cluster(end),))
    assert objection(cluster("failing over on N3"), move()) == expected


def with_evs1_offline_beside_another(nodes):
    """Return a cluster whose run was killed after the upgrade of EVS2."""
    world = World("2003")
    world.cluster("mail", [f"n{number}" for number in range(1, nodes + 1)], quorum="n1")
    for number in (1, 2):
        world.evs("mail", f"EVS{number}", f"n{number}")
    steps = make_plan(world.estate(), [SP2], {})["steps"]
    last = next(step for step in steps if step["step"] == "verify_virtual_server")
    for step in steps[: last["index"] + 1]:
        world.do(step, SP2)

    groups = world.clusters["mail"]["groups"]
    groups["EVS1"]["owner"] = groups["EVS2"]["owner"]
    world.park("mail", "EVS1")
    return world


def first_steps_of_evs1(world):
    steps = make_plan(world.estate(), [SP2], {})["steps"]
    return [step["step"] for step in steps if step["object"] == "EVS1"][:2]


def test_a_rerun_moves_an_offline_server_to_a_free_node_before_its_upgrade():
    assert first_steps_of_evs1(with_evs1_offline_beside_another(nodes=4)) == ["move_group", "upgrade_virtual_server"]


def test_without_a_free_updated_node_it_prints_the_move_back():
    with pytest.raises(NoPlan) as caught:
        first_steps_of_evs1(with_evs1_offline_beside_another(nodes=3))
    assert 'cluster group "EVS1" /moveto:"N1"' in caught.value.problems[0]["remedy"]


def test_a_plan_that_has_to_share_a_node_is_continued_from_every_step():
    world = World("2003")
    world.cluster("mail", ["n1", "n2", "n3"], quorum="n1")
    world.evs("mail", "EVS1", "n1", possible=["n1", "n2"])
    world.evs("mail", "EVS2", "n2", possible=["n1", "n2"])
    plan = make_plan(world.estate(), [SP2], {})

    for step in plan["steps"]:
        world.do(step, SP2)
        if step["phase"] == "bring_over":
            assert make_plan(world.estate(), [SP2], {})["final"] == plan["final"]
        if "forecast" in step:
            assert step["forecast"]["shared"] == ["N1", "N2"]
