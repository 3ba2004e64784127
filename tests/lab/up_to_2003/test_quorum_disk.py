# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The disk of a virtual server also holds the quorum."""

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.larger_clusters import UPDATES, cluster_of
from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench

SHAPES = {**{update: (update, 1, 1) for update in UPDATES}, "2003 with three nodes": ("2003", 2, 1)}


@pytest.mark.explore(release=["2003", "5.5 hotfix"])
@pytest.mark.parametrize("shape", SHAPES)
def test_the_cluster_is_updated(tmp_path, shape):
    estate = cluster_of(*SHAPES[shape], quorum={"disk_of": "EVS1"})
    with calm_bench(tmp_path, estate, extra=QUICK | BY_TOOL) as lab:
        assert lab.world.clusters["mail"].quorum_group.name == "EVS1"
        assert lab.run().outcome == "done"
        assert lab.world.referee.report()["violations"] == []
