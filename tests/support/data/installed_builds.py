# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server of modern Exchange with a given build, as plain data."""

from typing import Any


def server(product: str, build: str, role: str = "mailbox") -> dict[str, Any]:
    exchange = {
        **{"installed": True, "computer_name": "EX1", "product": product, "service_pack": 0, "build": build},
        **{"cumulative_update": None, "hotfixes": [], "clustered": False, "role": role, "domain": None},
        "os": {"name": "server2022", "service_pack": 0},
    }
    return {"exchange": exchange, "packages": {}, "installations": {}, "note": None, "maintenance": None}
