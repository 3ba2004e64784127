# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A group on a node that may not own it: what counts as stranded, and what modules, planner and record make of it."""

from dataclasses import replace

import pytest

from ansible_collections.mailops.exchange.plugins.action import (
    cluster_group,
    cluster_info,
    cluster_owners,
    cluster_resource,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.cluster_resources import shows_stranded
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.stranded_groups import StrandedGroups
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions.overtaken_plan import needs_rescue
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, two_nodes
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import node_session, run_task

ATTENDANT = "Exchange System Attendant (EVS1)"


def facts(state, owner, possible_owners, store=None):
    """Return a cluster with one group. With ``store``, that is a virtual server."""
    group = {"owner": owner, "state": state, "possible_owners": possible_owners, "virtual_server": bool(store)}
    resource = {"group": "G", "type": "Microsoft Exchange Information Store", "state": store}
    return {"name": "mail", "groups": {"G": group}, "resources": {"Store": resource} if store else {}}


GROUPS = {
    "offline": (facts("offline", "N1", ["N2"], "offline"), True),
    "partly online": (facts("partially_online", "N1", ["N2"], "offline"), True),
    "its disk has failed there": (facts("failed", "N1", ["N2"], "offline"), True),
    "offline on a possible owner": (facts("offline", "N1", ["N1", "N2"], "offline"), False),
    "in another spelling": (facts("offline", "n1", ["N1"], "offline"), False),
    "in the middle of a move": (facts("pending", "N1", ["N2"], "offline"), False),
    "in an unknown state": (facts("unknown", "N1", ["N2"], "offline"), False),
    "its resources have no node in common": (facts("offline", "N1", [], "offline"), False),
    "one resource is bound to another node": (facts("partially_online", "N1", ["N2"], "online"), False),
}


@pytest.mark.parametrize(("cluster", "expected"), GROUPS.values(), ids=GROUPS)
def test_whether_a_group_is_stranded(cluster, expected):
    assert shows_stranded(cluster, "G") is expected


AT_HOME = facts("online", "N2", ["N2"])
STRANDED = facts("offline", "N1", ["N2"])
READINGS = {
    "it was online": ([AT_HOME, STRANDED], True),
    "it was offline before the run": ([facts("offline", "N2", ["N2"]), STRANDED], False),
    "it has returned": ([AT_HOME, STRANDED, AT_HOME], False),
    "the last node that was read is out of the cluster": ([AT_HOME, STRANDED, {"name": None, "groups": {}}], True),
    "a virtual server has its own alarm": ([facts("online", "N2", ["N2"], "online"), GROUPS["offline"][0]], False),
}


@pytest.mark.parametrize(("readings", "has_task"), READINGS.values(), ids=READINGS)
def test_the_follow_up_task_for_another_group(readings, has_task):
    groups = StrandedGroups()
    for cluster in readings:
        groups.cluster_read(cluster)

    assert bool(groups.follow_up_tasks) is has_task


@pytest.fixture(params=["offline", "partially_online"])
def reading(request):
    return request.param


@pytest.fixture
def node(reading):
    """Return N2, which hosts EVS1 since the only possible owner has restarted."""
    session = node_session("n2")
    cluster = session.world.clusters["mail"]
    cluster.stranded_group = reading
    cluster.remove_possible_owner(ATTENDANT, "N2")
    session.world.hosts["n1"].crash()
    session.clock.sleep(900)
    return session


def test_the_modules_use_the_words_of_the_cluster(node, reading):
    read = run_task(node, cluster_info.ActionModule, {})["cluster"]
    moved = run_task(node, cluster_group.ActionModule, {"name": "EVS1", "node": "N1"})

    assert read["groups"]["EVS1"]["state"] == reading
    assert read["resources"][ATTENDANT]["state"] == "offline"
    assert moved["before"] == {"owner": "N2", "state": reading}
    assert moved["after"] == {"owner": "N1", "state": "online"}


@pytest.mark.parametrize(
    ("module", "options"), [(cluster_group, {"name": "EVS1"}), (cluster_resource, {"group": "EVS1", "keep_types": []})]
)
def test_it_is_taken_offline_once(node, module, options):
    run_task(node, module.ActionModule, {**options, "state": "offline"})
    again = run_task(node, module.ActionModule, {**options, "state": "offline"})

    assert not again["changed"]
    assert again["after"]["state"] == "offline"


def test_a_users_task_adds_its_host_and_starts_nothing(node, reading):
    result = run_task(node, cluster_owners.ActionModule, {"resource": ATTENDANT, "nodes": ["N1", "N2"]})

    assert not result.get("failed")
    assert node.changes == [f'cluster res "{ATTENDANT}" /addowner:"N2"']
    assert node.world.clusters["mail"].groups["EVS1"].state == reading


def test_its_restriction_can_be_repeated(node):
    result = run_task(node, cluster_owners.ActionModule, {"resource": ATTENDANT, "nodes": ["N1"]})

    assert not result.get("failed")
    assert not result["changed"]


def test_the_remedy_for_a_refused_start_is_a_move(node):
    result = run_task(node, cluster_group.ActionModule, {"name": "EVS1", "state": "online"})

    assert result["failed"]
    assert result["remedy"].startswith("Move the group to one of its possible owners")


@pytest.mark.parametrize("owner", ["N1", "N2"])
def test_the_rescue_waits_until_the_cluster_has_stranded_it(owner):
    session = node_session("n2")
    cluster = session.world.clusters["mail"]
    cluster.stranded_group = "partially_online"
    cluster.remove_possible_owner(ATTENDANT, "N2")
    state = read_cluster(session)
    session.world.hosts["n1"].crash(comes_back=False)
    nodes = {**state.nodes, "N1": replace(state.nodes["N1"], state="down")}
    pending = replace(state.groups["EVS1"], owner=owner, state="pending")

    assert needs_rescue(session, replace(state, nodes=nodes, groups={"EVS1": pending}), "EVS1", 600)


def stranded_world(state, *, by_run):
    """Return two nodes. EVS1 is upgraded and restricted to N2, but is on N1."""
    world = two_nodes()
    for step in make_plan(world.estate(), [SP2], {})["steps"]:
        if by_run or step["step"] != "note_owners":
            world.do(step, SP2)
        if step["step"] == "verify_virtual_server":
            break
    world.park("mail", "EVS1")
    world.clusters["mail"]["groups"]["EVS1"].update(owner="N1", state=state)
    return world


def test_a_rerun_moves_it_first(reading):
    steps = make_plan(stranded_world(reading, by_run=True).estate(), [SP2], {})["steps"]

    assert next((step["step"], step["node"]) for step in steps if step["object"] == "EVS1") == ("move_group", "N2")


def test_after_somebody_elses_restriction_the_refusal_advises_the_move():
    with pytest.raises(NoPlan) as caught:
        make_plan(stranded_world("offline", by_run=False).estate(), [SP2], {})

    (problem,) = caught.value.problems
    assert problem["what"] == "The virtual server EVS1 is offline on N1, which is not one of its possible owners."
    assert 'cluster group "EVS1" /moveto:"N2"' in problem["remedy"]
