# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report of missing updates for each server: as table, page, JSON and metrics."""

from datetime import date
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_hosts
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.patches.patch_report import metrics, page, table
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patch_baseline import PatchBaseline
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patches import Row, describe_verdict, patch_rows
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import AT, report, server

BROKEN = {"MSExchangeIS": {"state": "stopped", "start_type": "disabled"}}


HOSTS = {
    "ex1": server("se", "15.2.2562.53", cumulative_update="RTM", security_update="exchange-2026-09-su-v2"),
    "ex2": server("2019", "15.2.1258.38", cumulative_update="CU13", security_update="exchange-2024-11-su"),
    "ex3": server(
        "2019", "15.2.1748.55", cumulative_update="CU15", role="mailbox", services=BROKEN, pending_restart=True
    ),
    "old": server("2003", 7638, service_pack=2),
    "away": {"unreachable": "no route to host"},
}


def rows(today: str = "2026-10-20", known: dict[str, Any] | None = None) -> dict[str, Row]:
    baseline = PatchBaseline(known or catalogue.load(), date.fromisoformat(today))
    found = patch_rows([*HOSTS, "lost"], read_hosts(HOSTS, "hosts"), baseline)
    return {row["host"]: row for row in found}


def test_missing_updates_are_listed_per_server() -> None:
    found = rows()
    assert {name: row["state"] for name, row in found.items()} == {
        "away": "unknown",
        "lost": "unknown",
        "ex2": "behind",
        "ex1": "behind",
        "ex3": "current",
        "old": "current",
    }
    assert found["ex1"]["lacks"][0] == "exchange-2026-10-su"
    # The update of November 2024 was withdrawn and replaced by its second version.
    assert found["ex2"]["lacks"] == ["exchange-2024-11-su-v2"]
    assert found["ex2"]["newest"] == "exchange-2024-11-su-v2"
    assert "no longer releases security updates for CU13" in found["ex2"]["remarks"][0]


@pytest.mark.parametrize("build", ["15.2.2956.6", "15.2.3311.5"])
def test_the_newest_of_a_product_wants_no_newer_one(build: str) -> None:
    (row,) = report({"ex1": server("se", build)}, "2026-12-22")
    assert row["state"] == "current"
    assert row["remarks"] == []


@pytest.mark.parametrize(("product", "build", "pack"), [("5.5", 2653, 4), ("2000", 6249, 3), ("2003", 7638, 2)])
def test_the_last_service_pack_is_not_said_to_lack_nothing(product: str, build: int, pack: int) -> None:
    (row,) = report({"old": server(product, build, service_pack=pack)})
    assert row["verdict"] == "patched"
    assert row["fails"] is False
    assert row["state"] == "current"
    assert row["lacks"] == []
    assert "other hotfixes not checked" in table([row])[1]
    assert "other hotfixes not checked" in page([row], AT)
    assert describe_verdict(row) == "is patched as specified. Other hotfixes were not checked."


def test_disabled_services_and_pending_restarts_are_reported() -> None:
    disabled, restart = rows()["ex3"]["remarks"]
    assert "MSExchangeIS" in disabled
    assert "restart" in restart


@pytest.mark.parametrize(("today", "supported"), [("2025-10-14", True), ("2025-10-15", False)])
def test_support_ends_with_its_last_day(today: str, supported: bool) -> None:
    found = rows(today)
    assert found["ex3"]["supported"] == supported
    assert found["ex1"]["supported"] is True


def test_an_update_that_the_site_has_added_counts(tmp_path: Path) -> None:
    own = tmp_path / "site.yml"
    own.write_text(
        "exchangese-rtm-own: {release: exchange-2027-01-su, kb: KB5200000, result: {build: 15.2.2562.99},"
        " package: {path: '\\\\files\\updates\\own.msp', sha256: " + "0" * 64 + "}}\n",
        encoding="utf-8",
    )
    assert rows(known=catalogue.load([str(own)]))["ex1"]["newest"] == "exchange-2027-01-su"


def test_the_table_begins_with_what_wants_a_person() -> None:
    lines = table(list(rows().values()))
    assert [line.split()[0] for line in lines[1:] if line and line[0] != " "][:3] == ["ex3", "away", "lost"]
    assert lines[-1] == "1 of 6 servers patched, 3 missing something, 2 not known."


def test_an_update_missing_on_several_servers_is_listed_once_for_download() -> None:
    hosts = {name: HOSTS["ex1"] for name in ("ex1", "ex9")}
    lines = table(report(hosts), 80)
    (to_get,) = (line for line in lines if "Download from Microsoft" in line)
    assert all(len(part) <= 80 or "https://" in part for part in to_get.split("\n"))


def test_after_a_run_who_has_its_updates_is_not_behind() -> None:
    """A newer update was released meanwhile, or the operator has chosen this one."""
    known = catalogue.load()
    hosts = {"ex1": HOSTS["ex1"], "ex2": server("se", "15.2.2562.58")}
    for wanted, complete in (("exchange-2026-09-su-v2", True), ("exchange-2026-10-su", False)):
        keys = [key for key, entry in known.items() if entry["release"] == wanted]
        found = report(hosts, keys=keys)
        assert {row["host"]: row["complete"] for row in found} == {"ex1": complete, "ex2": True}
        said = (
            "All 2 servers have the specified updates, and are patched."
            " Newer updates are available for ex1: see the column Missing."
        )
        assert (table(found)[-1] == said) == complete
        assert ("tag bad" in page(found, AT)) == (not complete)


def test_metrics_are_text_that_prometheus_reads() -> None:
    """Names may contain characters with a meaning in this format."""
    odd = 'ex"1\\x'
    text = metrics(report({odd: HOSTS["ex1"], "away": {}}), AT)
    assert 'exchange_patch_read{host="ex\\"1\\\\x"} 1\n' in text
    assert 'exchange_patch_read{host="away"} 0\n' in text
    assert "exchange_patch_looked_timestamp_seconds 1792468800\n" in text
    assert 'exchange_patch_supported{host="away"}' not in text


def test_users_text_stays_text_on_the_page() -> None:
    shown = page(report({"<b>": {"unreachable": "<script>"}}), AT)
    assert "<script>" not in shown
    assert "&lt;script&gt;" in shown


def test_a_missing_update_is_listed_by_its_searchable_name() -> None:
    """The text has name, article and file, or says that there are no more updates."""
    hosts = {
        "new": server("se", "15.2.2562.56", cumulative_update="RTM"),
        "last": server("2019", "15.2.1748.55", cumulative_update="CU15"),
        "late": server("2019", "15.2.1748.39", cumulative_update="CU15"),
        "bare": server("2019", "15.2.1748.10", cumulative_update="CU15"),
    }
    known = {key: each for key, each in catalogue.load().items() if each["release"] != "exchange-2026-12-su"}
    found = {row["host"]: row for row in report(hosts, "2026-12-22", known=known)}
    assert (
        "(the .msp from https://www.catalog.update.microsoft.com/Search.aspx?q=KB5133453, or " in found["new"]["to_get"]
    )
    assert (
        "ExchangeSubscriptionEdition-KB5133453-x64-en.exe, https://support.microsoft.com/help/5133453)"
        in (found["new"]["to_get"])
    )
    assert found["last"]["state"] == "current"
    assert describe_verdict(found["last"]) == "is patched, and gets no more updates."
    assert "updates needed a paid contract" in found["late"]["to_get"]
    assert "Exchange2019-KB5066367-x64-en.exe" in found["bare"]["to_get"].partition("The last public one")[2]
    assert any("nothing (no more updates)" in line for line in table(list(found.values())))


def test_a_package_that_is_newer_than_the_collection_is_not_asked_for_again(tmp_path: Path) -> None:
    key, path = "exchangese-rtm-kb5140002", r"D:\updates\next.msp"
    site = tmp_path / "site.yml"
    site.write_text(f"{key}: {{result: {{build: 15.2.2562.60}}, package: {{path: '{path}'}}}}", encoding="utf-8")
    hosts = {"old": server("se", "15.2.2562.58"), "new": server("se", "15.2.2562.60")}
    old, new = report(hosts, "2027-01-20", [key], catalogue.load([str(site)]))
    assert old["complete"] is False
    assert old["lacks"] == [key]
    assert old["to_get"] == f"Its package is {path}."
    assert new["complete"] is True
    assert new["state"] == "current"
    assert new["has"] == key
