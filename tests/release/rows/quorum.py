# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Majority Node Sets, which have to keep their majority while one node is updated."""

from ansible_collections.mailops.exchange.tests.release.comparison import USUAL, Row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

TWO_NODES = ESTATES["2003 cluster"]
THREE_NODES = {**TWO_NODES, "hosts": {**TWO_NODES["hosts"], "n3": {"cluster": "mail"}}}
READY = {"ready": USUAL["ready"]}


def use_a_majority(lab: Bench) -> None:
    lab.world.clusters["mail"].resources["Disk Q:"].type = "Majority Node Set"


def use_a_majority_with_a_witness(lab: Bench) -> None:
    use_a_majority(lab)
    lab.world.clusters["mail"].resources["Disk Q:"].private["MNSFileShare"] = r"\\fs1\witness"


ROWS = {
    "majority_of_two_nodes": Row(
        TWO_NODES,
        use_a_majority,
        READY,
        extra("2003 cluster"),
    ),
    "majority_of_three_nodes": Row(THREE_NODES, use_a_majority, READY, extra("2003 cluster")),
    "majority_with_a_witness": Row(TWO_NODES, use_a_majority_with_a_witness, READY, extra("2003 cluster")),
}
