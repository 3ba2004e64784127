# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server with a given level of security updates, as plain data."""

from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.modern_exchange import product_and_cu


def server(build: str, name: str = "EX1", **more: Any) -> dict[str, Any]:
    product, update = product_and_cu(build)
    exchange = {
        "installed": True,
        "computer_name": name,
        "domain": "contoso.example",
        "product": product,
        "service_pack": 0,
        "build": build,
        "cumulative_update": update,
        "hotfixes": [],
        "os": {"name": "server2022", "service_pack": 0},
        "clustered": False,
    }
    return {"exchange": exchange | more, "packages": {}, "installations": {}, "note": None, "maintenance": None}
