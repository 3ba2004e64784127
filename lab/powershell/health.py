# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health sets that an update leaves unhealthy, and components that it leaves inactive, as the estate describes.

Managed Availability takes components offline, and some stay so after an update [V, frankysweb.de, "Exchange 2016:
Server Component States"].
"""

from typing import Any

lazy from ..windows.host import Host
lazy from ..world import World
lazy from .organization import Server


def follow_update(world: World, host: Host, server: Server) -> None:
    """Make the health sets unhealthy and the components inactive when the server starts with another build."""
    found = host.exchange_build
    settings = world.estate["hosts"][host.name]
    sets = settings["health_sets"]
    components = list(settings["inactive_components"])

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "up" and facts["host"] is host and host.exchange_build != found:
            server.unhealthy |= {name: [f"{name}DeepTestMonitor"] for name in sets}
            while components:
                server.ask(component := components.pop(), "HealthAPI", "Inactive")
                world.emit("set_by_others", host=host, restriction=f"{component} is Inactive for HealthAPI")

    if sets or components:
        world.observers.append(observe)
