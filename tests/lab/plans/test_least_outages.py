# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans for clusters have the fewest possible outages before the failover test and the moves home.

All clusters with up to three nodes and three virtual servers are tested. The outages are counted from the steps of a
plan (``walked``), not read from its own numbers. Four nodes take longer: ``tests/lab/up_to_2003/test_four_nodes.py``.
"""

import random
from itertools import islice

import pytest

from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.least_outages import (
    alone,
    cases,
    estate_of,
    fewest,
    fewest_and_home,
)
from ansible_collections.mailops.exchange.tests.support.data.planned_outages import OPTIONS, differing, way
from ansible_collections.mailops.exchange.tests.support.data.planner_world import HOTFIX, SP3_2000


def fewest_outages(*owners: str, nodes: str, updated: int = 0) -> int | None:
    """Search a cluster whose nodes are letters. Each virtual server is its possible owners, the present one first."""
    servers = tuple((nodes.index(names[0]), sum(1 << nodes.index(name) for name in names)) for names in owners)
    return fewest((len(nodes), updated, servers))


def test_the_search_knows_what_the_article_says() -> None:
    """Active/passive has one outage, and active/active has one more. Without a second owner there is no plan."""
    assert fewest_outages("AB", nodes="AB") == 1
    assert fewest_outages("AB", "BA", nodes="AB") == 3
    assert fewest_outages("A", nodes="AB") is None
    assert fewest_outages("AB", "BA", nodes="AB", updated=1) == 1
    # With one virtual server on each of three nodes, none can be moved alone, so two share a node for some time.
    assert fewest_outages("ABC", "BAC", "CAB", nodes="ABC") == 4
    # All three can only be moved to node B, which can own one. Each except the last has to return before the next one
    # is moved.
    assert fewest_outages("AB", "CB", "DB", nodes="ABCD") == 5


@pytest.mark.parametrize("nodes", [1, 2, 3])
def test_all_clusters_of_up_to_three_nodes_and_virtual_servers(nodes: int) -> None:
    for servers in range(1, 4):
        for ready in range(nodes + 1):
            assert differing(cases(nodes, servers, ready, least_possible=1)) == []


@pytest.mark.parametrize("nodes", [3, 4])
def test_of_the_shortest_ways_the_one_that_leaves_fewest_to_be_brought_home(nodes: int) -> None:
    """Each node owns at most one virtual server, and one node is free. Homes are the present owners, or random."""
    draw = random.Random(nodes)
    wrong, tried = [], 0
    for servers in range(1, nodes):
        for ready in range(nodes):
            for case in filter(alone, cases(nodes, servers, ready)):
                as_found = tuple(owner for owner, unused in case[2])
                drawn = tuple(draw.choice([n for n in range(nodes) if owners >> n & 1]) for unused, owners in case[2])
                for homes in (as_found, drawn):
                    least = fewest_and_home(case, homes)
                    if least is None or len(set(homes)) < servers:
                        continue
                    tried += 1
                    if way(case, homes) != least:
                        wrong.append((case, homes, least, way(case, homes)))
    assert wrong == []
    assert tried > (70 if nodes == 3 else 1000)


@pytest.mark.parametrize("limit", [1, 2])
def test_all_clusters_with_a_limit(limit: int) -> None:
    """With max_virtual_servers, clusters of two and three nodes are tested, and a sample of those with four."""
    for servers in range(1, 4):
        assert differing(cases(2, servers, 0), limit) == []
        assert differing(cases(3, servers, 0), limit) == []
    assert differing(cases(3, 4, 1), limit) == []
    assert differing(islice(cases(4, 4, 0), 0, None, 37), limit) == []


def test_virtual_servers_that_upgrade_themselves() -> None:
    """With Exchange 2000, clusters of two and three nodes are tested, and a sample of those with four."""
    for nodes in (2, 3):
        for servers in (1, 2):
            for ready in range(nodes + 1):
                assert differing(cases(nodes, servers, ready), updates=(SP3_2000,)) == []
    assert differing(islice(cases(4, 3, 0), 0, None, 37), updates=(SP3_2000,)) == []


def test_a_hotfix_that_upgrades_nothing_needs_no_directory() -> None:
    estate = estate_of((2, 0, ((0, 0b11), (1, 0b11))))
    estate["directory"] = None
    plan = make_plan(estate, [HOTFIX], OPTIONS)
    assert sum(outage["roll"]["times"] for outage in plan["outages"].values()) == 3
