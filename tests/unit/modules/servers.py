# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers of the lab that the tests of several modules use, and the commands that they have received."""

from __future__ import annotations

from typing import Any

from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.tests.unit.cluster.lab_session import LabSession, world_of


def pool_session(name: str = "fe1") -> LabSession:
    """Return a session to an estate with the front-ends fe1 and fe2 in the pool web, and the back-end mbx1."""
    hosts: dict[str, Any] = {each: {"role": "front_end", "load_balanced": "web"} for each in ("fe1", "fe2")}
    return LabSession(world_of({"update": "exchange2003-sp2", "hosts": {**hosts, "mbx1": {}}}), name)


def changes(world: World) -> list[str]:
    """Return the calls that have changed a server."""
    return [entry["call"] for entry in world.journal.entries if entry["changes"]]
