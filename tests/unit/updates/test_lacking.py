# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""For which servers apply fails after a plan whose steps all succeed."""

from datetime import date

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import is_newest, update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.lacking import why_lacking
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patch_baseline import PatchBaseline
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import (
    KNOWN,
    NEWEST,
    OCTOBER,
    WINDOWS,
    se,
    server,
)

DECEMBER = date(2026, 12, 20)
JANUARY = date(2027, 1, 20)
NOVEMBERS = "15.2.2562.57"
DECEMBERS = "15.2.2562.58"
CU1 = "15.2.2956.8"
OWN_BUILD = "15.2.2956.20"
MICROSOFT = {"microsoft_update": True}
OLD_CU = server("2019", "15.2.1258.39")
NO_CONTRACT = server("2019", "15.2.1748.39")
(_OF_DECEMBER,) = (entry for entry in KNOWN.values() if entry["result"].get("build") == DECEMBERS)
CATALOGUE = {**KNOWN, _OF_DECEMBER["id"]: {**_OF_DECEMBER, "kb": "KB5999900"}}
OWN_PACKAGE = {**_OF_DECEMBER, "id": "own", "release": None, "kb": "KB5999902", "result": {"build": OWN_BUILD}}


def offer(number):
    return {"title": f"Security Update For Exchange Server Subscription Edition SU9 (KB{number})", "kb": [number]}


def lacking(facts, build, names, today):
    known = {**CATALOGUE, "own": OWN_PACKAGE} if build == OWN_BUILD else CATALOGUE
    keys = {key: is_newest(name) for name in names for key in update_keys(name, known)}
    known = known | {key: {**known[key], "or_newer": newest} for key, newest in keys.items()}
    baseline = PatchBaseline(known, today, list(keys), date(2026, 12, 8))
    final = {"product": facts["exchange"]["product"], "build": build or facts["exchange"]["build"]}
    return why_lacking(read_host_facts(facts, "ex1"), final, baseline)


#: The server, its build after the plan (None: as before), the updates, the day, and words of the failure.
CASES = {
    "it gets the newest": (se(build=NOVEMBERS), DECEMBERS, [NEWEST], DECEMBER, ""),
    "a named month, long ago": (se(build="15.2.2562.17"), "15.2.2562.56", [OCTOBER], date(2028, 1, 20), ""),
    "the month is not for its CU": (OLD_CU, None, [OCTOBER], DECEMBER, "--limit"),
    "the newest is not for its CU": (OLD_CU, None, [NEWEST], DECEMBER, "a later cumulative update"),
    "the newest needs a contract": (NO_CONTRACT, None, [NEWEST], DECEMBER, "It lacks"),
    "reinstall is not asked for the newest": ({**NO_CONTRACT, "reinstall": {"jobs": []}}, None, [NEWEST], DECEMBER, ""),
    "Windows updates are delayed": (se(windows_updated="2026-10-01"), None, [WINDOWS], DECEMBER, ""),
    "a category is unknown": (se({"title": "U", "categories": ["Säkerhet"]}), None, [WINDOWS], DECEMBER, "left out"),
    "an old catalogue": (se(build=NOVEMBERS), DECEMBERS, [NEWEST], JANUARY, "current builds"),
    "an old catalogue and Microsoft Update": (se(build=CU1, facts=MICROSOFT), None, [NEWEST], JANUARY, ""),
    "its silence was for the earlier CU": (se(facts=MICROSOFT), CU1, [NEWEST], JANUARY, "current builds"),
    "an unknown update is offered": (se(offer("5999901")), None, [NEWEST], DECEMBER, "KB5999901"),
    "it gets an older one": (se(offer("5999901"), build=NOVEMBERS), DECEMBERS, [NEWEST], DECEMBER, "KB5999901"),
    "it gets what is offered": (se(offer("5999902"), build=CU1, facts=MICROSOFT), OWN_BUILD, [NEWEST], JANUARY, ""),
    "it gets something else": (
        se(offer("5999903"), build=CU1, facts=MICROSOFT), OWN_BUILD, [NEWEST], JANUARY, "current builds"
    ),
}  # fmt: skip


@pytest.mark.parametrize(("facts", "build", "names", "today", "words"), CASES.values(), ids=CASES)
def test_cases(facts, build, names, today, words):
    why = lacking(facts, build, names, today)
    assert words in why
    assert bool(why) == bool(words)
