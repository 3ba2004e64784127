# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Strategies that draw clusters, their updates and the planner's options."""

from typing import Any

from hypothesis import strategies as st

from ansible_collections.mailops.exchange.tests.support.data.planner_world import (
    AFTER_ROLLUP,
    FOR_SP2,
    HOTFIX,
    IIS_FIX,
    ROLLUP,
    SP2,
    SP3_2000,
    WITH_FIX,
    World,
)

MOST = {"2003": (8, 16), "2000": (4, 8)}
"""Largest numbers of nodes and virtual servers in the tests. Windows 2000 has no larger clusters."""
PACKS = {"2003": SP2, "2000": SP3_2000}


@st.composite
def worlds(draw: st.DrawFn, product: str, updates: list[dict[str, Any]]) -> World:
    """Draw a cluster with virtual servers, and perhaps single servers, that need the updates.

    Some hosts have no Windows service pack, some have interfering services, and front-ends may be load-balanced.
    """
    world = World(product)
    if updates[0]["id"] == ROLLUP["id"]:
        world.least = 3
    nodes, servers = MOST[product]
    names = [f"n{number}" for number in range(1, draw(st.integers(2, nodes)) + 1)]
    world.cluster("mail", names, quorum=draw(st.sampled_from(names)))
    for number in range(draw(st.integers(1, servers))):
        owner = draw(st.sampled_from(names))
        others = draw(st.lists(st.sampled_from([n for n in names if n != owner]), min_size=1, unique=True))
        preferred = draw(st.lists(st.sampled_from(names), max_size=2, unique=True))
        world.evs("mail", f"EVS{number}", owner, [owner, *others], preferred)

    if draw(st.booleans()):
        world.group("mail", "File Share", draw(st.sampled_from(names)))
    for number in range(draw(st.integers(0, 2))):
        world.server(f"mbx{number}")

    for number in range(draw(st.integers(0, 3))):
        entry = world.server(f"fe{number}", front_end=True)
        if number:
            state = draw(st.sampled_from(["in", "in", "out", "draining"]))
            entry["rotation"] = {"set": "web", "method": draw(st.sampled_from(["nlb", "none"])), "state": state}

    for entry in world.hosts.values():
        if product == "2003" and draw(st.booleans()):
            entry["exchange"]["os"]["service_pack"] = 0
            entry["exchange"]["hotfixes"] = draw(st.sampled_from([[], ["KB831464"]]))
        if draw(st.integers(0, 3)) == 0:
            entry["interfering"]["running"] = {"SNMP": {"display_name": "SNMP", "start_type": "auto", "why": ""}}

    if draw(st.booleans()):
        host = world.hosts[draw(st.sampled_from(sorted(world.hosts)))]
        host["connector"] = {"installed": True, "due": True, "custom_maps": False, "maps_given": False}
    return world


UPDATES = {
    "2003": [
        [SP2],
        [HOTFIX],
        [SP2, FOR_SP2],
        [WITH_FIX, {**IIS_FIX, "prerequisite": True}],
        [IIS_FIX, WITH_FIX, FOR_SP2],
    ],
    "2000": [
        [SP3_2000],
        [ROLLUP],
        [SP3_2000, ROLLUP],
        [{**ROLLUP, "prerequisite": True}, AFTER_ROLLUP],
        [SP3_2000, ROLLUP, AFTER_ROLLUP],
    ],
}


@st.composite
def estates(draw: st.DrawFn, product: str, *, packs: bool = False) -> tuple[World, list[dict[str, Any]]]:
    """Draw a world, and updates that it needs. With ``packs`` there is only a service pack."""
    updates = [PACKS[product]] if packs else draw(st.sampled_from(UPDATES[product]))
    return draw(worlds(product, updates)), updates


def options_of(draw: Any) -> dict[str, Any]:
    return {
        "home": draw(st.sampled_from(["preferred", "as_found"])),
        "failover_test": draw(st.sampled_from(["all", "one", "none"])),
    }
