# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build a complete world from an estate, with what all folders of the lab add to it."""

from typing import Any

from ..estate.build import build_world
from ..invariants.referee import Referee
from ..windows.unprivileged_user import UnprivilegedUser
from ..world import World


def make_world(estate: dict[str, Any], catalogue: dict[str, Any] | None = None, *, start: float | None = None) -> World:
    """Build the world of a completed estate. `catalogue` adds packages to the lab's own table.

    `start` is the time (epoch seconds) at which simulated time begins. Raises EstateError if something cannot be built.
    """
    world = build_world(estate, catalogue or {}, start)
    world.referee = Referee(world)
    world.observers.append(world.referee.observe)
    world.referee.begin()
    somebody = estate.get("neighbour", "none")
    if somebody != "none":
        neighbour = UnprivilegedUser(world)
        if somebody == "before":
            neighbour.come_before()
        world.observers.append(neighbour.observe)
    return world
