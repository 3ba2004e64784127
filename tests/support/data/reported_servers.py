# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers in the form of host_info, and the report of their missing updates."""

from datetime import date
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_hosts
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.paid_updates import needs_contract
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patch_baseline import PatchBaseline
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patches import Row, patch_rows
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_offers import Selection

AT = "2026-10-20T04:00:00+00:00"


def server(product: str, build: Any, **more: Any) -> dict[str, Any]:
    """Return a server in the form of host_info."""
    exchange = {
        "installed": True,
        "product": product,
        "build": build,
        "service_pack": 0,
        "hotfixes": [],
        "services": {},
    }
    return {"exchange": {**exchange, **more}}


def report(hosts, today="2026-10-20", keys=(), known=None, **more) -> list[Row]:
    baseline = PatchBaseline(catalogue.load() if known is None else known, date.fromisoformat(today), keys, **more)
    return patch_rows(hosts, read_hosts(hosts, "hosts"), baseline)


KNOWN = {key: {**each, "out_of_reach": needs_contract(each)} for key, each in load().items()}
NEWEST = "exchange-newest-su"
WINDOWS = "windows-updates"
OCTOBER = "exchange-2026-10-su"
USUAL = ["CriticalUpdates", "SecurityUpdates", "UpdateRollups"]


def offers(*rows, reject=(), selected=USUAL):
    result = {"filtered_updates": {at: {"categories": ["Security Updates"], **row} for at, row in enumerate(rows)}}
    return Selection(selected, reject=reject).offers(result)


def se(*rows, build="15.2.2562.58", searched=True, reject=(), facts=None, **exchange):
    """Return a server with December's updates, to which Windows Update offers these."""
    listed = offers(*rows, reject=reject)
    articles = [each for each in listed if not each["reason"]]
    answer = {"needed": bool(articles), "articles": articles, "left_out": [each for each in listed if each["reason"]]}
    exchange = {"windows_updated": "2026-12-12", "windows_build": "20348.6000", **exchange}
    tasks = {"update_tasks": {WINDOWS: {"answer": answer}}} if searched else {}
    return {**server("se", build, **exchange), **tasks, **(facts or {})}
