# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Of the nodes of one cluster that reach a task together, only the first stops."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster import joint_stop
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.model import ClusterState

CLUSTERS = {name: ClusterState("running", name, nodes=dict.fromkeys([f"{name}1", f"{name}2"])) for name in "AB"}


def may_stop(folder, node, batch, task="stop"):
    others = [host for host in batch.split() if host != node]
    try:
        joint_stop.reserve_stop(RunFacts(folder), joint_stop.Batch(task, node, others), CLUSTERS[node[0]], node)
    except Refused:
        return False
    return True


SECOND_STOPS = {
    "the same cluster": ("A1 A2", ("A2", "A1 A2"), False),
    "another cluster": ("A1 B1", ("B1", "A1 B1"), True),
    "the next batch": ("A1 B1", ("A2", "A2 B2"), True),
    "a later task": ("A1 A2", ("A2", "A1 A2", "later"), True),
    "a retry": ("A1 A2", ("A1", "A1 A2"), True),
}


@pytest.mark.parametrize(("first_batch", "second", "expected"), SECOND_STOPS.values(), ids=SECOND_STOPS)
def test_a_second_stop(tmp_path, first_batch, second, expected):
    assert may_stop(tmp_path, "A1", first_batch)
    assert may_stop(tmp_path, *second) is expected


def test_a_node_that_has_started_again_holds_up_no_other(tmp_path):
    assert may_stop(tmp_path, "A1", "A1 A2")
    joint_stop.release_stop(RunFacts(tmp_path), "a1")
    assert may_stop(tmp_path, "A2", "A1 A2")
