# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Security updates of Exchange 2013 and later: one name for a release, and a package for each kind of server."""

import re
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import fill_command_line, load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.modern_exchange import product_and_cu
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.security_updates import (
    builtin_entries,
    gets_no_more_updates,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates import security
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import title_for_builds, title_of

# A custom catalogue with next month's update
NEXT_MONTH = r"""
exchangese-rtm-kb5140001:
  release: exchange-2027-01-su
  kb: KB5140001
  result: {build: 15.2.2562.60}
  package: {path: '\\files\updates\ExchangeSubscriptionEdition-KB5140001-x64-en.exe', sha256: DIGEST}
""".replace("DIGEST", "ab" * 32)


def site(tmp_path: Path, text: str) -> str:
    (tmp_path / "site.yml").write_text(text, encoding="utf-8")
    return str(tmp_path / "site.yml")


def test_every_package_is_one_of_a_cumulative_update_that_is_known() -> None:
    updates = load()
    assert len(builtin_entries()) > 100
    for key in builtin_entries():
        entry = updates[key]
        product, name = product_and_cu(entry["result"]["build"])
        assert key.startswith(f"exchange{product}-{str(name).lower()}-")
        assert entry["product"] == product
        assert entry["restart"] == "always"
        assert entry["title"].startswith(("Security update of ", "Hotfix update of "))


def test_a_release_is_a_package_for_each_cumulative_update() -> None:
    updates = load()
    assert update_keys("Exchange 2026-10 SU", updates) == [
        "exchange2016-cu23-kb5128898",
        "exchange2019-cu14-kb5128897",
        "exchange2019-cu15-kb5128896",
        "exchangese-rtm-kb5128895",
    ]
    assert update_keys("kb5128896", updates) == ["exchange2019-cu15-kb5128896"]


def test_the_newest_is_none_for_what_gets_no_more() -> None:
    newest = update_keys("exchange-newest-su", load())
    assert {key.rpartition("-kb")[0] or key for key in newest} == {
        *("exchange2013-cu23", "exchange2016-cu23", "exchange2019-cu14", "exchange2019-cu15"),
        *("exchangese-rtm-2026-12-su", "exchangese-cu1-2026-12-su"),
    }


def test_the_newest_cumulative_update_is_never_left_behind(tmp_path: Path) -> None:
    """Its first security update may be newer than the table, or the last release may be only for its predecessor."""
    next_month = load([site(tmp_path, NEXT_MONTH)])
    assert "exchangese-cu1-2026-12-su" in update_keys("exchange-newest-su", next_month)
    found = {
        build: gets_no_more_updates(build) for build in ("15.2.1258.12", "15.2.1748.55", "15.2.2956.6", "15.2.3311.5")
    }
    assert found == {"15.2.1258.12": True, "15.2.1748.55": False, "15.2.2956.6": False, "15.2.3311.5": False}


def test_no_built_in_build_is_unsure() -> None:
    """A build decides which updates a plan has, and whether a server loses fixes."""
    unsure = [note["about"] for entry in load().values() for note in entry["notes"] if note["sureness"] == "U"]
    assert unsure
    assert [about for about in unsure if "build" in about or "result" in about] == []


def test_a_package_keeps_the_key_that_it_had_without_its_article() -> None:
    assert update_keys("kb5133456", load()) == ["exchangese-cu1-2026-12-su"]


def test_the_newest_are_called_by_what_is_for_the_servers() -> None:
    known = load()
    given = [known[key] for key in update_keys("exchange-newest-su", known)]
    assert title_for_builds(given, ["15.2.2562.17", 7638, None]) == "Security update of December 2026"
    assert title_for_builds(given, ["15.0.1497.2"]) == "Security update of March 2023"
    assert title_for_builds(given, []) == title_of(given)
    assert title_for_builds([known["exchangese-rtm"], *given], ["15.2.1748.24"]).startswith(
        known["exchangese-rtm"]["title"] + ", then "
    )


@pytest.mark.parametrize(
    ("written", "message", "remedy"),
    [
        ("exchange-2024-11-su", "was withdrawn: it stops transport rules", "Name exchange-2024-11-su-v2"),
        ("exchange2019-cu14-kb5044062", "was withdrawn", "exchange-2024-11-su-v2"),
        ("exchange-2031-01-su", "has no update exchange-2031-01-su", "exchange-2026-12-su"),
    ],
)
def test_an_invalid_update_is_refused_with_a_remedy(written: str, message: str, remedy: str) -> None:
    with pytest.raises(Refused, match=re.escape(message)) as refused:
        update_keys(written, load())
    assert remedy in refused.value.remedy


def test_a_site_adds_next_month_in_five_lines(tmp_path: Path) -> None:
    updates = load([site(tmp_path, NEXT_MONTH)])
    entry = updates["exchangese-rtm-kb5140001"]
    assert entry["title"] == "Security update of January 2027 for Exchange SE RTM"
    assert entry["product"] == "se"
    assert entry["kind"] == "hotfix"
    assert fill_command_line(entry["command"], entry, r"C:\a b.exe", "") == r'"C:\a b.exe" /passive'
    assert entry["id"] in update_keys("exchange-newest-su", updates)
    assert update_keys("exchange-2027-01-su", updates) == [entry["id"]]


def test_a_site_gives_the_package_of_one_that_is_known(tmp_path: Path) -> None:
    text = r"exchange2019-cu15-kb5128896: {package: {path: 'D:\su.msp', sha256: " + "cd" * 32 + "}}"
    entry = load([site(tmp_path, text)])["exchange2019-cu15-kb5128896"]
    expected = r'msiexec.exe /p "D:\su.msp" /qn /norestart /l*v "C:\Windows\mailops\one\update.log"'
    assert fill_command_line(entry["command"], entry, r"D:\su.msp", r"C:\Windows\mailops\one") == expected
    assert entry["release"] == "exchange-2026-10-su"


def test_a_release_has_a_name_of_its_form(tmp_path: Path) -> None:
    wrong = NEXT_MONTH.replace("exchange-2027-01-su", "january")
    with pytest.raises(CatalogueError, match=r"line 3: .*a name such as exchange-2026-10-su is expected"):
        load([site(tmp_path, wrong)])


@pytest.mark.parametrize(
    ("build", "key"),
    [
        ("15.2.1748.10", "exchange2019-cu15-kb5128896"),
        ("15.2.1748.55", "exchange2019-cu15-kb5128896"),
        ("15.2.1748.60", "exchange2019-cu15-kb5128896"),
        ("15.2.2562.17", "exchangese-rtm-kb5128895"),
        ("15.2.1118.40", None),
        ("15.2.2956.6", None),
    ],
)
def test_each_server_gets_its_own(build: str, key: str | None) -> None:
    updates = load()
    entries = [updates[each] for each in update_keys("exchange-2026-10-su", updates)]
    found = security.newest_for_build(entries, build)
    assert (found or {}).get("id") == key
    assert found is None or security.has_update(found, build) is (build >= found["result"]["build"])
    if key is None:
        what, remedy = security.wrong_cu_problem(entries, build, "CU12")
        assert "exchange-2026-10-su is for Exchange 2016 CU23 and Exchange 2019 CU14" in what
        assert "newer cumulative update" in remedy
