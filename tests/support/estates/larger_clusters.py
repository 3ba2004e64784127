# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters of any size, for a service pack or a hotfix."""

from typing import Any

from ansible_collections.mailops.exchange.tests.support.estates.topologies import NT4, WINDOWS_2000

UPDATES: dict[str, tuple[str, dict[str, Any]]] = {
    "2003": ("exchange2003-sp2", {"hotfixes": ["KB831464"]}),
    "2003 hotfix": ("exchange2003-kb912442", {"service_pack": 2}),
    "2000": ("exchange2000-sp3", WINDOWS_2000),
    "2000 hotfix": ("exchange2000-kb870540", {**WINDOWS_2000, "service_pack": 3}),
    "5.5": ("exchange55-sp4", NT4),
    "5.5 hotfix": ("exchange55-kb894689", {**NT4, "service_pack": 4}),
}
"""Each update, and the node that needs it."""


def cluster_of(update: str, active: int, passive: int, *, restricted: bool = False, **keys: Any) -> dict[str, Any]:
    """Return an estate with EVS1 on n1, EVS2 on n2, and so on. ``restricted``: to that and the passive nodes."""
    key, node = UPDATES[update]
    nodes = [f"n{number}" for number in range(1, active + passive + 1)]
    servers = {
        f"EVS{number}": {"owner": owner, "possible_owners": [owner, *nodes[active:]] if restricted else nodes}
        for number, owner in enumerate(nodes[:active], 1)
    }
    return {
        "update": key,
        "hosts": {name: {**node, "cluster": "mail", "setup": {"minutes": 20}} for name in nodes},
        "clusters": {"mail": {"virtual_servers": servers, "other_groups": {"Files": {"owner": "n2"}}, **keys}},
        "operator": {"upgrades_virtual_servers": False},
    }
