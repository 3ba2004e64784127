# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The builder of features that only some hosts have."""

from typing import Any

from .addons import build_addons
from .edge import ROLE as EDGE
from .edge import build_edge
from .exchange55 import build_exchange55
from .exchange2000 import follow_store
from .monitors import watch
lazy from ..world import World


def build_additions(world: World) -> None:
    """Add the features that only some hosts have; after the hosts are built, before their clusters."""
    for name, host in world.hosts.items():
        settings: dict[str, Any] = (world.estate.get("hosts") or {}).get(name) or {}
        more = host.more
        more.database_version = host.file_version
        more.database_minutes = float(settings.get("database_minutes") or 0)
        more.suite_service_pack = int(settings.get("suite_service_pack") or 0)
        more.addons = list(settings.get("addons") or [])
        if host.product == "5.5":
            build_exchange55(host, settings)
            build_addons(host)
        if host.role == EDGE:
            build_edge(host, settings)
        if not host.clustered:
            follow_store(host)
    watch(world)
