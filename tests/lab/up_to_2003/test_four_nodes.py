# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans for clusters of four nodes have the fewest possible outages before the failover test and the moves home.

Whole plans are tested for up to three virtual servers without updated nodes, and for a sample of the others. The routes
from which plans are made (``routes``) are tested for up to four virtual servers and any number of updated nodes.
``make least-outages`` compares all plans.
"""

from itertools import islice

import pytest

from ansible_collections.mailops.exchange.tests.support.data.least_outages import cases, fewest
from ansible_collections.mailops.exchange.tests.support.data.planned_outages import differing, way
from ansible_collections.mailops.exchange.tests.support.data.planner_world import FOR_SP2, SP2


@pytest.mark.parametrize("servers", [1, 2, 3, 4])
def test_all_clusters_of_four_nodes(servers: int) -> None:
    """Cases alternate between a service pack and a hotfix, as both use the same routes."""
    step = 4 if servers < 4 else 9
    for number, update in enumerate((SP2, FOR_SP2)):
        assert differing(islice(cases(4, servers, 0), number, None, step), updates=(update,)) == []


@pytest.mark.parametrize("ready", [1, 2, 3])
def test_clusters_of_four_nodes_some_of_which_are_updated(ready: int) -> None:
    assert differing(cases(4, 2, ready)) == []
    assert differing(islice(cases(4, 3, ready), 0, None, 31)) == []
    assert differing(islice(cases(4, 4, ready), 0, None, 127)) == []


@pytest.mark.explore(release=["1-0", "2-1", "3-2"])
@pytest.mark.parametrize("ready", [0, 1, 2, 3, 4])
@pytest.mark.parametrize("servers", [1, 2, 3, 4])
def test_the_ways_of_all_clusters_of_four_nodes(servers: int, ready: int) -> None:
    wrong = []
    for case in cases(4, servers, ready, least_possible=1):
        found, least = way(case, tuple(owner for owner, unused in case[2])), fewest(case)
        if (None if found is None else found[0]) != least:
            wrong.append((case, least, found))
    assert wrong == []
