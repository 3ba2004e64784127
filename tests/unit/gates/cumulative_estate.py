# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An estate that gets a cumulative update, as plain data, for tests that close a gate of its setup."""

from typing import Any

from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import failing, judged
from ansible_collections.mailops.exchange.tests.unit.gates.modern_estate import KNOWN, SIGNED, STATEMENTS
from ansible_collections.mailops.exchange.tests.unit.gates.modern_estate import estate as of_today

EVERYTHING = ["vc2012", "vc2013", "ucma", "url_rewrite", "cluster_tool"]
NEW = 528449
OLD = 461814
GATES = ("prerequisites", "installer_packages", "open_files", "coexistence", "windows_level", "system_mailboxes")
RUNNING = {"state": "running", "start_type": "auto", "display_name": "..."}


def estate(key: str, build: str, system: str = "server2022", **setup: Any) -> dict[str, Any]:
    """Return an estate with a server that gets this cumulative update."""
    given = of_today()
    chosen = {"diagnostic_data": False, "extended_protection": True, "product_key": "manual"}
    update = {**KNOWN.get(key, KNOWN["exchange2019-cu15"]), "id": key, "package": given["updates"][0]["package"]}
    given["updates"] = [{**update, "choices": {name: chosen[name] for name in update["choices"]}}]
    host = given["hosts"]["ex1"]
    host["exchange"] |= {"product": key.removeprefix("exchange")[:4], "build": build, "os": {"name": system}}
    host["facts"] |= {"setup": {"framework": NEW, "found": EVERYTHING, "lost_packages": [], **setup}}
    given["directory"] = {"servers": {}, "preparation": update["directory"]}
    return given


def closed(given: dict[str, Any]) -> set[str]:
    """Return the closed gates among those of this file."""
    result = judged(given, [{**SIGNED, "gate": "release_notes"}, STATEMENTS[1]])
    return {gate for gate, unused in failing(result)} & set(GATES)


CU15 = ("exchange2019-cu15", "15.2.1544.25")
CU23 = ("exchange2016-cu23", "15.1.2308.8")
