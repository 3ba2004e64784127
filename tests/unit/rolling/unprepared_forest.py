# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A plan for a cumulative update that needs Active Directory prepared."""

from typing import Any

from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.single_servers import KNOWN, server

KEY = "exchange2019-cu15"
CU = [{**KNOWN[KEY], "id": KEY, "choices": {"diagnostic_data": False, "extended_protection": False}}]
OLD = {"schema": 17003, "organization": 16762, "domain": 13243}
HOME = "contoso.example"
SITES = {"EX1": "Milan", "EX2": "Rome"}


def plan(
    first: dict[str, int], second: dict[str, int], sites: dict[str, str] | None = None, **options: Any
) -> dict[str, Any]:
    """Return a plan. ``first`` and ``second`` are the versions on the schema master and another domain controller."""
    hosts = {name: server(name, "mailbox") for name in ("ex1", "ex2")}
    for name, host in hosts.items():
        host["exchange"] |= {"build": "15.2.1544.25", "cumulative_update": "CU14", "domain": HOME}
        host["packages"] = {KEY: {"needed": True, "staged": False}} if name == "ex1" else {}
    controllers = [
        {"name": f"{name}.{HOME}", "site": "Rome", "domain": HOME, "numbers": numbers, "problem": None}
        for name, numbers in (("dc1", first), ("dc2", second))
    ]
    found = {**first, "master": controllers[0], "sites": SITES if sites is None else sites, "controllers": controllers}
    return make_plan({"hosts": hosts, "directory": {"servers": {}, "preparation": found}}, CU, options)
