# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters in which virtual servers share a node without harm, so that no move is refused."""

from __future__ import annotations

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra

CLUSTER = ESTATES["2003 cluster"]
SHARED = {
    **CLUSTER,
    "hosts": dict.fromkeys(("n1", "n2", "n3"), CLUSTER["hosts"]["n1"]),
    "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}, "EVS2": {"owner": "n1"}}}},
}

ROWS = {"three_nodes_with_a_shared_one": Row(SHARED, commands=APPLY, settings=extra("2003 cluster"))}
