# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The next step beside an unreachable server: a rerun only where that can return another one."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import Cause, Situation, next_step
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.update_units import UpdateUnits
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.server_state import ServerState

DEAD = ServerState.UNREACHABLE
CLUSTER = {"name": "mail", "nodes": {"N1": {}, "N2": {}}}
#: The states, the nodes of a cluster with an unreachable one, and the beginning of the step.
STEPS = {
    "a node": ({"n1": DEAD, "n2": ServerState.NOT_RECOVERED}, ["n1", "n2"], "Bring n1 up"),
    "a DAG member": ({"ex1": DEAD, "ex2": ServerState.INTERRUPTED}, [], "To return ex2 to service"),
    "a server outside that cluster": (
        {"n1": DEAD, "n2": ServerState.INTERRUPTED, "s1": ServerState.INTERRUPTED},
        ["n1", "n2"],
        "To return s1 to service",
    ),
}
#: The nodes that were read, the unreachable hosts, and the nodes on which no run works.
CLUSTERS = {
    "a node dies during the run": (["n1", "n2"], ["n1"], {"n1", "n2"}),
    "a node was never read, and has an alias": (["n2"], ["first"], {"first", "n2"}),
    "another server is dead": (["n1", "n2"], ["s1"], set()),
    "the limit excludes a node": (["n2"], [], set()),
}


@pytest.mark.parametrize(("states", "halted_nodes", "lead"), STEPS.values(), ids=STEPS)
def test_the_step_does_not_lead_to_a_refusal(states, halted_nodes, lead):
    step = next_step(Situation("apply", Cause.CUT_OFF, states, halted_nodes=halted_nodes))
    assert step.lead.startswith(lead)


@pytest.mark.parametrize(("read", "unreachable", "expected"), CLUSTERS.values(), ids=CLUSTERS)
def test_an_unreachable_node_halts_its_cluster(read, unreachable, expected):
    units = UpdateUnits()
    for host in read:
        exchange = {"computer_name": host.upper(), "product": "2003", "build": 7226, "clustered": True}
        units.server_read(host, {"exchange": exchange, "rotation": None, "cluster": CLUSTER})
    assert units.halted_nodes(unreachable) == expected
