# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters in which virtual servers share a node, or a store has failed, without harm, so that no move is refused."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

CLUSTER = ESTATES["2003 cluster"]
SHARED = {
    **CLUSTER,
    "hosts": dict.fromkeys(("n1", "n2", "n3"), CLUSTER["hosts"]["n1"]),
    "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}, "EVS2": {"owner": "n1"}}}},
}

TWO_AND_ONE = {**SHARED, "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}, "EVS2": {"owner": "n2"}}}}}


def fail_the_stores_once(lab: Bench) -> None:
    """Let each store crash just before the run. The cluster starts it again on its node."""
    with lab.world.clock.lock:
        for server in ("EVS1", "EVS2"):
            lab.world.clusters["mail"].fail_resource(f"Exchange Information Store ({server})")
        lab.world.clock.sleep(120)


ROWS = {
    "three_nodes_with_a_shared_one": Row(SHARED, commands=APPLY, settings=extra("2003 cluster")),
    "stores_that_were_restarted": Row(
        TWO_AND_ONE, fail_the_stores_once, commands=APPLY, settings=extra("2003 cluster")
    ),
}
