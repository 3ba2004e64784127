# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stopping and starting the Cluster service of N2, as in KB 328839."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.caller import Caller
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.computer import COMPUTER_NAME_KEY
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.joint_stop import Batch
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.service import (
    start_cluster_service,
    stop_cluster_service,
)
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of
from ansible_collections.mailops.exchange.tests.unit.up_to_2003.cluster.scripted_cluster import (
    ScriptedNode,
    group,
    node,
)


def service(state):
    return lambda cluster: setattr(cluster.nodes["N2"].host.services["ClusSvc"], "state", state)


def setup_runs(cluster):
    cluster.nodes["N2"].host.spawn("update.exe", "SYSTEM")


STARTING = service("start_pending")
#: Case -> the state before, the states that follow by themselves, and words of the outcome.
STOPS = {
    "it owns only a file share": ([], [], "changed"),
    "already stopped": ([service("stopped")], [], "as it was"),
    "already stopping": ([service("stop_pending")], [service("stopped")], "changed"),
    "it owns a virtual server": ([group(owner="N2")], [], "owns EVS1"),
    "it owns the quorum": ([group(owner="N2", name="Cluster Group")], [], "owns Cluster Group"),
    "another node is down": ([node("N3", "down")], [], "N3 is down"),
    "another node is joining": ([node("N3", "joining")], [], "N3 is joining"),
    "another node is paused": ([node("N3", "paused")], [], "changed"),
    "it is joining itself": ([node("N2", "joining")], [], "changed"),
    "an installer runs": ([setup_runs], [], "an installer is running"),
    "it gets a group while it starts": ([STARTING], [group(owner="N2"), service("running")], "owns EVS1"),
    "its start fails": ([STARTING], [service("stopped")], "changed"),
}


@pytest.mark.parametrize(("before", "later", "words"), STOPS.values(), ids=STOPS)
def test_stop(before, later, words):
    session = ScriptedNode(before, later=later, host="n2")
    outcome, _events = session.attempt(stop_cluster_service)
    assert words in outcome
    assert session.world.hosts["n2"].service_running("ClusSvc") == (words not in ("changed", "as it was"))


JOINING = node("N2", "joining")
STARTS = {
    "stopped": ([service("stopped"), node("N2", "down")], [], "changed"),
    "already up": ([], [], "as it was"),
    "it joins": ([JOINING], [STARTING, service("running"), node("N2", "up")], "as it was"),
    "it stops again": ([JOINING], [service("stopped")], "stopped again"),
    "it is paused": ([node("N2", "paused")], [], "as it was"),
}


@pytest.mark.parametrize(("before", "later", "words"), STARTS.values(), ids=STARTS)
def test_start(before, later, words):
    outcome, _events = ScriptedNode(before, later=later, host="n2").attempt(start_cluster_service)
    assert words in outcome


@pytest.mark.parametrize(
    ("state", "in_role", "fails", "warns"),
    [("paused", True, True, False), ("paused", False, False, True), ("up", True, False, False)],
)
def test_a_paused_node_fails_the_start_in_a_role_and_warns_elsewhere(state, in_role, fails, warns):
    session = ScriptedNode([node("N2", state)], host="n2")
    session.caller = Caller(is_ours=in_role)
    outcome, _events = session.attempt(start_cluster_service)
    assert ("/resume" in outcome) == fails
    assert bool(session.caller.warnings) == warns


def test_one_task_stops_only_one_of_two_nodes_that_see_each_other_up(tmp_path):
    def stop(host, other):
        session = ScriptedNode(host=host)
        session.run_facts = RunFacts(tmp_path)
        return session.attempt(stop_cluster_service, batch=Batch("stop", host, [other]))[0]

    assert stop("n2", "n3") == "changed"
    assert "serial: 1" in stop("n3", "n2")


@pytest.mark.parametrize("operation", [start_cluster_service, stop_cluster_service])
def test_a_host_that_is_no_node_is_refused(operation):
    with pytest.raises(Refused, match="Cluster service is not installed"):
        operation(LabSession(world_of(CLUSTER), "mbx1"), 300)


def test_a_host_with_another_name_than_its_node_is_not_stopped():
    session = ScriptedNode(host="n2")
    session.world.hosts["n2"].registry.set(COMPUTER_NAME_KEY, "ComputerName", "REG_SZ", "N9")
    outcome, _events = session.attempt(stop_cluster_service)
    assert "does not include this host (N9)" in outcome


@pytest.mark.parametrize(("word", "is_advised"), [("Down", True), ("Giu?", False)])
def test_a_start_is_advised_only_for_a_node_that_is_down(word, is_advised):
    session = ScriptedNode([node("N3", "down")], host="n2", words={"Down": word})
    session.caller = Caller(is_custom=True)
    outcome, _events = session.attempt(stop_cluster_service)
    assert "only one node" in outcome
    assert ("Use mailops.exchange.cluster_service" in outcome) == is_advised
