# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A quorum that is not on a disk of its own: on that of a virtual server, or in a Majority Node Set."""

import copy

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster import operations
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import both, estate, judged, row
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

SHARE = r"\\fs1\witness"


@pytest.fixture
def node():
    settings = copy.deepcopy(CLUSTER)
    settings["clusters"]["mail"]["quorum"] = {"disk_of": "EVS1"}
    return LabSession(world_of(settings), "n1")


def test_the_quorum_stays_online_even_if_exchange_does_not_need_it(node):
    cluster = node.world.clusters["mail"]
    cluster.resources["Disk E:"].type = "Local Quorum"
    cluster.resources["Exchange System Attendant (EVS1)"].depends_on = ["EVS1 Name"]

    after = operations.take_offline(node, "EVS1")["after"]["resources"]

    assert {name for name in after if after[name] == "online"} == {"Disk E:", "EVS1 Name", "EVS1 IP Address"}


def test_the_whole_group_is_not_taken_offline(node):
    with pytest.raises(Refused, match="holds the quorum"):
        operations.take_offline(node, "EVS1", keep_types=())
    assert node.changes == []


def test_the_witness_is_read(node):
    assert "witness_share" not in read_cluster(node).to_dict()
    node.world.clusters["mail"].resources["Disk E:"].private["MNSFileShare"] = SHARE
    node.world.changed()
    assert read_cluster(node).to_dict()["witness_share"] == SHARE


@pytest.mark.parametrize(
    ("kind", "facts", "result"),
    [
        ("Majority Node Set", {}, "failed"),
        ("Majority Node Set", {"witness_share": SHARE}, "passed"),
        ("Majority Node Set", {"nodes": {name: {"state": "up"} for name in ("N1", "N2", "N3")}}, "passed"),
        ("Physical Disk", {}, "passed"),
    ],
)
def test_two_votes_fail_the_check(kind, facts, result):
    given = estate()
    for state in both(given):
        state["resources"]["Disk Q:"]["type"] = kind
        state.update(facts)

    assert row(judged(given), "quorum", "mail")["result"] == result
