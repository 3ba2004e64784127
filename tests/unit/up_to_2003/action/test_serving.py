# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rescue of a virtual server, on a cluster of the lab whose node N2 is updated."""

import copy

import pytest

from ansible_collections.mailops.exchange.lab.exchange.servers import set_virtual_server
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.waiting.absences import give_up_host
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions import rescue_nodes
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions.virtual_server_recovery import (
    restore_virtual_server,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster import operations
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.tests.support.estates.upgradable_cluster import WorldDirectory
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

SP2 = "exchange2003-sp2"
STORE = "Exchange Information Store (EVS1)"


class Cluster:
    """EVS1 runs on N1. ``forecast`` is that of N2's update."""

    def __init__(self):
        estate = copy.deepcopy(CLUSTER)
        estate["hosts"]["n2"]["service_pack"] = 2
        self.update = load()[SP2]
        self.session = LabSession(world_of(estate), "n2")
        self.group = self.session.world.clusters["mail"].groups["EVS1"]
        self.resources = self.group.cluster.resources
        self.directory = WorldDirectory(self.session)
        old = {"service_pack": self.group.virtual_server.service_pack, "lacks": [SP2]}
        self.forecast = {
            "product": self.update["product"],
            "nodes": {"N1": old, "N2": old},
            "virtual_servers": {"EVS1": old},
            "owners": {"EVS1": "N1"},
            "shared": [],
            "updating": "N2",
        }

    def park_on(self, node):
        operations.take_offline(self.session, "EVS1")
        operations.move_group(self.session, "EVS1", node, 900)

    def rescue(self, fallback="N1", **options):
        return restore_virtual_server(self.session, "EVS1", self.update, self.directory, fallback, 14400, **options)


def events_of(result):
    return [event["event"] for event in result["events"]]


def unreadable(*arguments, **options):
    raise Unreadable("access is denied")


@pytest.mark.ci
def test_an_online_virtual_server_is_left_alone():
    cluster = Cluster()
    assert cluster.rescue()["changed"] is False
    assert cluster.session.changes == []


@pytest.mark.parametrize("fallback", ["n1", None])
@pytest.mark.ci
def test_a_virtual_server_of_the_old_version_goes_back(fallback):
    cluster = Cluster()
    cluster.park_on("N2")
    result = cluster.rescue(fallback)
    assert result["before"] == {"owner": "N2", "state": "partially_online"}
    assert result["after"] == {"owner": "N1", "state": "online"}
    assert events_of(result) == ["moved", "online"]


@pytest.mark.ci
def test_a_virtual_server_upgraded_meanwhile_returns_to_the_updated_node(monkeypatch):
    cluster = Cluster()
    cluster.park_on("N2")
    answers = [cluster.directory.servers()]
    set_virtual_server(cluster.group, 2)
    current = cluster.directory.servers()
    monkeypatch.setattr(cluster.directory, "servers", lambda: answers.pop() if answers else current)

    result = cluster.rescue(forecast=cluster.forecast)

    assert result["after"] == {"owner": "N2", "state": "online"}
    assert events_of(result) == ["moved", "moved", "online"]


@pytest.mark.ci
def test_a_node_whose_version_cannot_be_read_is_tried(monkeypatch):
    cluster = Cluster()
    cluster.park_on("N1")
    set_virtual_server(cluster.group, 2)
    monkeypatch.setattr(rescue_nodes, "read_version_facts", unreadable)
    assert cluster.rescue(forecast=cluster.forecast)["after"] == {"owner": "N2", "state": "online"}


@pytest.mark.ci
def test_a_virtual_server_that_comes_online_nowhere_fails_with_its_events():
    cluster = Cluster()
    cluster.park_on("N2")
    cluster.resources[STORE].fails_on = {"N1"}
    with pytest.raises(CommandFailed) as caught:
        cluster.rescue()
    assert events_of(caught.value.details) == ["moved"]


@pytest.mark.ci
def test_without_a_directory_nothing_is_touched():
    cluster = Cluster()
    cluster.park_on("N2")
    cluster.directory = None
    with pytest.raises(Refused, match="without Active Directory"):
        cluster.rescue()
    assert cluster.group.owner == "N2"


@pytest.mark.ci
def test_a_neighbour_that_is_offline_on_purpose_stays_so():
    cluster = Cluster()
    cluster.park_on("N1")
    assert cluster.rescue(forecast=cluster.forecast, only_if_failed=True)["changed"] is False
    assert cluster.resources[STORE].state == "offline"


@pytest.mark.ci
def test_a_second_rescue_from_the_other_node_knows_what_the_first_has_read():
    cluster = Cluster()
    cluster.park_on("N1")
    cluster.resources[STORE].fails_on = {"N1"}
    peer = LabSession(cluster.session.world, "n1")
    peer.run_facts = cluster.session.run_facts

    for session in (cluster.session, peer):
        cluster.session = session
        with pytest.raises(CommandFailed):
            cluster.rescue(forecast=cluster.forecast)

    assert cluster.group.owner == "N1"


@pytest.mark.parametrize(("is_upgraded", "possible_owners"), [(False, ["N1", "N2"]), (True, ["N1"])])
def test_only_an_upgraded_virtual_server_is_kept_on_the_updated_nodes(is_upgraded, possible_owners):
    cluster = Cluster()
    if is_upgraded:
        set_virtual_server(cluster.group, 2)

    cluster.rescue(updated_nodes=["N1"])

    assert read_cluster(cluster.session).groups["EVS1"].possible_owners == possible_owners


def without_old_node(minutes):
    """Return a cluster in which EVS1 is offline on the updated node, and N1 is down: with None for ever."""
    cluster = Cluster()
    cluster.park_on("N2")
    world = cluster.session.world
    with world.clock.lock:
        if minutes is None:
            world.hosts["n1"].crash(comes_back=False)
        else:
            world.mishaps.crash(world.hosts["n1"], minutes)
    cluster.session.clock.sleep(60)
    return cluster


def waits_before_refusal(cluster, wait):
    """Return how many times five minutes the rescue takes before it gives up."""
    started = cluster.session.clock.now()
    with pytest.raises(Refused, match="no suitable node"):
        cluster.rescue(forecast=cluster.forecast | wait)
    return (cluster.session.clock.now() - started) // 300


WAIT = {"awaited": {"N1": "n1"}, "may_wait": True}


def test_the_rescue_waits_for_the_only_node_that_can_run_it():
    cluster = without_old_node(3)
    assert cluster.rescue(forecast=cluster.forecast | WAIT)["after"] == {"owner": "N1", "state": "online"}


def test_the_other_virtual_servers_come_before_that_wait():
    cluster = without_old_node(3)
    changes = len(cluster.session.changes)

    result = cluster.rescue(forecast=cluster.forecast | {"awaited": WAIT["awaited"]})

    assert result["postponed"]
    assert len(cluster.session.changes) == changes


def test_the_rescues_of_a_run_wait_five_minutes_in_all():
    cluster = without_old_node(None)
    assert waits_before_refusal(cluster, WAIT) == 1
    assert waits_before_refusal(cluster, WAIT | {"awaited": {"N1": "another host"}}) == 0


def test_no_wait_for_a_node_that_was_down_at_the_plan():
    assert waits_before_refusal(without_old_node(None), WAIT | {"awaited": {}}) == 0


def test_no_wait_for_a_node_that_could_not_run_it():
    cluster = without_old_node(None)
    cluster.group.cluster.remove_possible_owner(STORE, "N1")
    assert waits_before_refusal(cluster, WAIT) == 0


def test_no_wait_for_a_node_that_the_run_has_waited_for():
    cluster = without_old_node(None)
    give_up_host(cluster.session, "n1")
    assert waits_before_refusal(cluster, WAIT) == 0
