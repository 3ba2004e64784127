# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health sets that an update leaves unhealthy, as the estate describes. `Get-HealthReport` shows them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from ..windows.host import Host
    from ..world import World
    from .organization import Server


def follow_update(world: World, host: Host, server: Server) -> None:
    """Make the health sets unhealthy when the server starts with another build."""
    found, sets = host.exchange_build, world.estate["hosts"][host.name]["health_sets"]

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "up" and facts["host"] is host and host.exchange_build != found:
            server.unhealthy |= {name: [f"{name}DeepTestMonitor"] for name in sets}

    if sets:
        world.observers.append(observe)
