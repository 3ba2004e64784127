# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Single servers of modern Exchange, and their plan for a security update."""

from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.modern_exchange import product_and_cu
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import with_required
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan

KNOWN = load()
SU = with_required(KNOWN, update_keys("exchange-2026-10-su", KNOWN))
OLD = "15.2.1748.24"


def server(name: str, role: str = "edge", **more: Any) -> dict[str, Any]:
    exchange = {
        **{"installed": True, "computer_name": name.upper(), "product": "2019", "service_pack": 0, "build": OLD},
        **{
            "cumulative_update": product_and_cu(OLD)[1],
            "hotfixes": [],
            "clustered": False,
            "role": role,
            "domain": None,
        },
        "os": {"name": "server2022", "service_pack": 0},
    }
    return {"exchange": exchange, "packages": {}, "installations": {}, "note": None, "maintenance": None, **more}


def plan(hosts: dict[str, Any], sites: dict[str, str] | None = None, **options: Any) -> dict[str, Any]:
    servers = {name: {"role": "edge", "site": site} for name, site in (sites or {}).items()}
    return make_plan({"hosts": hosts, "directory": {"servers": servers}}, SU, options)
