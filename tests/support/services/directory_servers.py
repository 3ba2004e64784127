# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers in the form of the directory's data."""

from typing import Any


def server(name: str, **more: Any) -> dict[str, Any]:
    """Return a server in the form of the directory's data."""
    found = {
        "name": name,
        "fqdn": f"{name}.contoso.example",
        "product": "2019",
        "cumulative_update": "CU15",
        "service_pack": None,
        "full_build": "15.2.1748.10",
        "front_end": False,
        "role": "mailbox",
        "site": "Default-First-Site-Name",
        "dag": None,
    }
    return {**found, **more}
