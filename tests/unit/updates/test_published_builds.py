# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verdicts by Microsoft's published builds, the fixes that a cumulative update takes away, and links."""

from dataclasses import replace
from datetime import date

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.guide_file import published_update
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_hosts
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.downloads import download_link, where_to_find
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.guide import with_published
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.lost_fixes import find_lost_fixes
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.missing_releases import has_fixes_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patch_baseline import PatchBaseline
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.unclear_rows import describe_unclear_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.verdict import judge
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import KNOWN, NEWEST, se

from ...support.data.update_guide import CU1, CU2, JUNE, RTM, SINCE, WEDNESDAY, WINDOWS, document, guide_of, half_year

GUIDE = guide_of(half_year(Jun=[*JUNE, (WINDOWS, "9900206", "10.0.20348.6550")]))
WITH_CU2 = guide_of(half_year(Jun=[JUNE[1], (CU2, "5999907", "15.02.3311.009")]))
UNCLEAR_RTM = guide_of(half_year(Jun=[(RTM, "5999905", "soon"), JUNE[1]]))
UNCLEAR_CU1 = guide_of(half_year(Jun=[JUNE[0], (CU1, "5999906", "soon")]))
UNCLEAR_WINDOWS = guide_of(
    half_year()
    | {"2027-Jun": document("2027-Jun", [*JUNE, (WINDOWS, "9900105", "10.0.20348.6500"), (WINDOWS, "9900106", "")])}
)
JULY = date(2027, 7, 14)


def baseline(guide, today=WEDNESDAY):
    keys = update_keys(NEWEST, KNOWN)
    known = with_published(KNOWN | {key: {**KNOWN[key], "or_newer": True} for key in keys}, guide)
    return PatchBaseline(known, today, [*keys, "windows-updates"], guide.checked if guide else SINCE, guide=guide)


def reasons(guide=GUIDE, today=WEDNESDAY, **exchange):
    facts = se(**{"build": "15.2.2562.64", "windows_build": "20348.6600", **exchange})
    facts["exchange"]["os"] = {"name": "server2022"}
    return judge(read_hosts({"ex1": facts}, "hosts")["ex1"], baseline(guide, today))["reasons"]


CASES = {
    "both builds are current, whatever the dates": ({}, ""),
    "a later hotfix update": ({"build": "15.2.2562.65"}, ""),
    "February's update": ({"build": "15.2.2562.60"}, "newer"),
    "an old Windows update of yesterday": (
        {"windows_build": "20348.6500", "windows_updated": "2027-06-08"},
        "old_windows",
    ),
    "revisions are numbers": ({"windows_build": "20348.700"}, "old_windows"),
    "a hotpatch by its build": ({"windows_build": "20348.6550"}, ""),
    "a hotpatch by its KB number": ({"windows_build": "20348.6400", "hotfixes": ["KB9900206"]}, ""),
    "no revision": ({"windows_build": None}, "empty_offer"),
    "the file is outdated": ({"today": JULY}, "old_catalogue empty_offer"),
    "it still shows what is missing": (
        {"today": JULY, "build": "15.2.2562.60", "windows_build": "20348.6500"},
        "newer old_catalogue old_windows",
    ),
    "two CUs behind": ({"guide": WITH_CU2}, "newer"),
    "one CU behind": ({"guide": WITH_CU2, "build": "15.2.2956.12"}, ""),
    "an unknown CU without its update": ({"guide": WITH_CU2, "build": "15.2.3311.5"}, "newer"),
    "an unknown CU with it": ({"guide": WITH_CU2, "build": "15.2.3311.9"}, ""),
    "the last update is only for the next CU": ({"guide": guide_of(half_year(Jun=JUNE[1:]))}, "old_cu"),
    "an unclear row for its CU": ({"guide": UNCLEAR_RTM, "build": "15.2.2562.60"}, "unclear_row"),
    "an unclear row for another CU": ({"guide": UNCLEAR_RTM, "build": "15.2.2956.12", "cumulative_update": "CU1"}, ""),
    "an unclear row for its Windows": ({"guide": UNCLEAR_WINDOWS, "windows_build": "20348.6500"}, "old_windows"),
    "the KB number of that row": ({"guide": UNCLEAR_WINDOWS, "hotfixes": ["KB9900106"]}, ""),
}


@pytest.mark.parametrize(("given", "codes"), CASES.values(), ids=CASES)
def test_verdicts(given, codes):
    assert [reason["code"] for reason in reasons(**given)] == codes.split()


def test_the_package_of_an_unclear_row_tells_its_build():
    asked = baseline(UNCLEAR_RTM)
    entry = asked.catalogue["exchangese-rtm-kb5999901"]
    package = {**entry, "kb": "KB5999905", "package": {**entry["package"], "path": "/packages/su.exe"}}
    exchange = read_hosts({"ex1": se(build="15.2.2562.64")}, "hosts")["ex1"]["exchange"]
    assert "KB5999905 (2027-06)" in describe_unclear_exchange(exchange, asked)
    assert describe_unclear_exchange(exchange, replace(asked, catalogue={**asked.catalogue, "june": package})) is None


def test_a_published_kb_number_fills_the_catalogues_gap():
    guide = replace(GUIDE, exchange=(published_update("15.2.2562.58", "KB5999812", "2026-12"),))
    key = "exchangese-rtm-2026-12-su"
    assert with_published(KNOWN | {key: {**KNOWN[key], "kb": None}}, guide)[key]["kb"] == "KB5999812"


@pytest.mark.parametrize(
    ("before", "after", "guide", "is_certain"),
    [
        ("1544.4", "1748.10", None, None),
        ("1544.25", "1748.10", None, None),
        ("1544.36", "1748.10", None, True),
        ("1544.36", "1748.39", None, None),
        ("1748.55", "2562.53", None, True),
        ("986.5", "1748.10", None, None),
        ("1748.55", "2956.4", None, None),
        ("2562.56", "2956.4", None, None),
        ("2562.57", "2956.4", None, True),
        ("2562.58", "2956.4", None, True),
        ("2562.57", "2956.6", None, None),
        ("2562.58", "2956.6", None, None),
        ("2562.64", "2956.8", UNCLEAR_CU1, True),
        ("2562.58", "3311.5", None, None),
        ("2562.64", "2956.6", None, True),
        ("2562.64", "2956.8", None, False),
        ("2562.64", "2956.8", GUIDE, True),
        ("2562.60", "2956.8", GUIDE, None),
        ("2562.64", "2956.12", GUIDE, None),
        ("2562.65", "2956.12", GUIDE, False),
    ],
)
def test_the_fixes_that_a_cumulative_update_takes_away(before, after, guide, is_certain):
    loss = find_lost_fixes(f"15.2.{before}", f"15.2.{after}", baseline(guide))
    assert (loss and "may lack" not in loss.what) == is_certain


@pytest.mark.parametrize(
    ("kb", "build", "has_them"),
    [("kb5128895", "15.2.2956.4", True), ("kb5133453", "15.2.2956.4", False), ("kb5133453", "15.2.2956.6", True)],
)
def test_cu1_has_the_fixes_up_to_october(kb, build, has_them):
    assert has_fixes_of(KNOWN[f"exchangese-rtm-{kb}"], build, KNOWN) == has_them


@pytest.mark.parametrize(
    ("kb", "is_listed"),
    [("KB5081755", False), ("KB5050672", False), ("KB5128896", False), ("KB5066367", True), ("KB5128895", True)],
)
def test_only_a_public_security_update_is_looked_for_in_the_update_catalog(kb, is_listed):
    (entry,) = (each for each in KNOWN.values() if each["kb"] == kb)
    for text in (download_link(entry), where_to_find(entry)):
        assert kb[2:] in text
        assert ("catalog.update" in text) == is_listed
