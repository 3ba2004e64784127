# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Strategies that draw estates with Exchange 5.5, and the planner's options."""

from typing import Any

from hypothesis import strategies as st

from ansible_collections.mailops.exchange.tests.support.data.planner_exchange55 import FIX, SP3, SP4, World55
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2

SERVICE = {"display_name": "SNMP", "start_type": "auto", "why": ""}


@st.composite
def worlds(draw: st.DrawFn) -> World55:
    """Draw up to three servers and up to two clusters with Exchange 5.5, and perhaps some Exchange 2003.

    A run has one or two service packs, or a hotfix; single servers may get both.
    """
    clusters = draw(st.integers(0, 2))
    fix = draw(st.booleans())
    both = not clusters and draw(st.booleans())
    updates = [SP4, FIX] if both else [FIX] if fix else draw(st.sampled_from([[SP4], [SP3, SP4]]))
    world = World55(updates)
    world.directory = {} if draw(st.booleans()) else None
    levels = [4] if updates == [FIX] else [2, 3, 4] if SP3 in updates else [3, 4]

    for number in range(1, clusters + 1):
        nodes = [f"n{number}{letter}" for letter in "ab"]
        owner = draw(st.sampled_from(nodes))
        preferred = draw(st.lists(st.sampled_from(nodes), max_size=1))
        world.cluster55(
            f"mail{number}", nodes, owner, draw(st.sampled_from(nodes)), service_pack=levels[0], preferred=preferred
        )
        if draw(st.booleans()):
            world.group(f"mail{number}", "File Share", draw(st.sampled_from(nodes)))
        if levels[0] < 4 and draw(st.integers(0, 3)) == 0:
            world.hosts[owner]["exchange"].update(service_pack=4, build=2653)

    for number in range(draw(st.integers(0 if clusters else 1, 3))):
        entry = world.server55(f"mbx{number}", draw(st.sampled_from(levels)), addons=draw(st.booleans()))
        if draw(st.booleans()):
            entry["exchange55"]["running"]["MSExchangeKMS"] = {"start_type": "manual"}

    if draw(st.booleans()) and world.directory is not None:
        world.updates = [*updates, SP2]
        world.server("fe1", front_end=True)
        world.server("mbx2003")
        if draw(st.booleans()):
            world.cluster("new", ["x1", "x2"], quorum="x1")
            world.evs("new", "EVS1", "x1", ["x1", "x2"])

    for entry in world.hosts.values():
        if draw(st.integers(0, 3)) == 0:
            entry["interfering"]["running"] = {"SNMP": SERVICE}
    return world


def options_of(draw: Any) -> dict[str, Any]:
    return {
        "home": draw(st.sampled_from(["preferred", "as_found"])),
        "failover_test": draw(st.sampled_from(["all", "none"])),
        "passive_cluster_service": draw(st.sampled_from(["stopped", "running"])),
        "addons": draw(st.sampled_from(["upgrade", "leave"])),
        "lanes": draw(st.integers(0, 2)),
        "canary": draw(st.booleans()),
    }
