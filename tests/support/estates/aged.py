# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates of a chosen age, whose servers are reached over RPC."""

import math
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete

WINDOWS_2000 = {"os": "2000", "os_service_pack": 4, "product": "2003", "hotfixes": []}
"""A node of Exchange 2003 without reg.exe."""
_CALM = {"speed": 0, "weather": "calm"}


def age(times: float) -> dict[str, Any]:
    """Return the key ``age`` of a host. Once the age is that of the nodes in the example estate."""
    return {"windows_updates": int(200 * times), "programs": int(40 * times), "setup_log_mb": times}


def aged_server(times: float, update: str = "exchange2003-sp2", **host: Any) -> dict[str, Any]:
    """Return a completed estate with the server n1."""
    return complete({**_CALM, "update": update, "hosts": {"n1": {"channel": "rpc", "age": age(times), **host}}})


def aged_cluster(times: float, **node: Any) -> dict[str, Any]:
    """Return a completed estate with the nodes n1 and n2, which lack SP2 of Exchange 2003."""
    settings = {"hotfixes": ["KB831464"], "cluster": "mail", "channel": "rpc", "age": age(times), **node}
    cluster = {
        "quorum": {"owner": "n1"},
        "virtual_servers": {"EVS1": {"owner": "n1", "preferred_owners": ["n1"]}},
        **({"resources": math.ceil(60 * times)} if times else {}),
    }
    hosts = {name: dict(settings) for name in ("n1", "n2")}
    return complete({**_CALM, "update": "exchange2003-sp2", "hosts": hosts, "clusters": {"mail": cluster}})
