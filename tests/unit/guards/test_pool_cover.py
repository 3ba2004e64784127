# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last working front-end of an Exchange 2000 pool stays."""

from contextlib import nullcontext

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.guards.pool_cover import check_a_member_stays
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.front_ends import pool_members_to_read
from ansible_collections.mailops.exchange.tests.support.data.catalogue_entries import SP2, SP3_2000
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes


def reading(state, start_type="auto"):
    return {"exchange": {"services": {"W3SVC": {"state": state, "start_type": start_type}}}}


WORKS = reading("running")
STOPPED = reading("stopped")
READINGS = {
    "all partners are stopped": ([WORKS, STOPPED, STOPPED], True),
    "one partner works": ([WORKS, STOPPED, WORKS], False),
    "one partner is unread": ([WORKS, STOPPED, {"unreachable": True}], False),
    "it does not work itself": ([STOPPED, STOPPED], False),
    "a pool for SMTP": ([WORKS, reading("stopped", "disabled")], False),
    "no pool": ([], False),
}


@pytest.mark.parametrize(("members", "stays"), READINGS.values(), ids=READINGS)
def test_only_proof_keeps_a_member_in_its_pool(members, stays):
    with pytest.raises(Refused, match="W3SVC is stopped on fe2, fe3") if stays else nullcontext():
        check_a_member_stays("fe1", [{"item": f"fe{number}", **member} for number, member in enumerate(members, 1)])


POOLS = {
    "two members": (SP3_2000, ["in", "in"], [], ["fe1", "fe2"]),
    "one member": (SP3_2000, ["in"], [], None),
    "a dead partner": (SP3_2000, ["in", "in"], ["FE2.contoso.example"], None),
    "it is out already": (SP3_2000, ["out", "in"], [], None),
    "2003": (SP2, ["in", "in"], [], None),
}


@pytest.mark.parametrize(("update", "states", "dead", "expected"), POOLS.values(), ids=POOLS)
def test_the_members_that_are_read(update, states, dead, expected):
    world = two_nodes(update["product"])
    for number, state in enumerate(states, 1):
        world.server(f"fe{number}", front_end=True)["rotation"] = {"set": "web", "method": "nlb", "state": state}
    assert pool_members_to_read(make_plan(world.estate(), [update]), dead).get("fe1") == expected
