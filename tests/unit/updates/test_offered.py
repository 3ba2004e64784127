# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An update of Exchange that only Windows Update knows is named in the plan, the report and the metrics."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.patches.patch_report import metrics, page, table
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.follow_up import missing_after_plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patches import describe_verdict
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_offers import Selection
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import AT, server
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import report as rows_of

SEARCH = "https://www.catalog.update.microsoft.com/Search.aspx?q="
TITLE = "Security Update For Exchange Server Subscription Edition"
DECEMBER = "15.2.2562.58"
OCTOBER = "15.2.2562.56"


def offered(build, number, title=TITLE):
    row = {"title": title, "kb": [number] if number else [], "categories": ["Security Updates"]}
    answer = {"needed": False, "left_out": Selection(["Drivers"]).offers({"filtered_updates": {"1": row}})}
    return {**server("se", build, cumulative_update="RTM"), "update_tasks": {"windows-updates": {"answer": answer}}}


def report(found):
    return rows_of(
        {"ex1": {**found, "exchange": {**found["exchange"], "windows_updated": "2027-01-13"}}},
        "2027-01-13",
        ["windows-updates"],
    )


def after_plan(found, build):
    return missing_after_plan({"ex1": {"product": "se", "build": build}}, catalogue.load(), {"ex1": found})


@pytest.mark.parametrize(
    ("number", "name", "query"),
    [("5999901", "KB5999901", "KB5999901"), ("", TITLE, "Exchange+Server+Subscription+Edition")],
)
def test_it_is_named_everywhere_with_its_download(number, name, query):
    found = offered(DECEMBER, number)
    rows, (lacks, (notice,)) = report(found), after_plan(found, DECEMBER)
    assert rows[0]["state"] == "behind"
    assert rows[0]["lacks"] == [name]
    assert rows[0]["complete"] is True
    assert lacks == {"ex1": [name]}
    for text in (notice, "\n".join(table(rows)), page(rows, AT), describe_verdict(rows[0])):
        assert name in text
        assert SEARCH + query in text
        assert "may already contain" not in text
    assert f'exchange_patch_lacking_update_info{{host="ex1",update="{name}",url="{SEARCH}{query}"}} 1' in metrics(
        rows, AT
    )
    assert 'exchange_patch_lacking_updates{host="ex1"} 1' in metrics(rows, AT)


def test_one_that_the_catalogue_knows_is_counted_once():
    (row,) = report(offered(OCTOBER, "5133453"))
    assert row["lacks"] == ["exchange-2026-11-su", "exchange-2026-12-su"]
    assert row["links"]["exchange-2026-11-su"] == f"{SEARCH}KB5133453"


def test_an_entry_with_its_number_and_the_build_of_the_server_does_not_hide_it():
    entry = {**catalogue.load()["exchangese-rtm-kb5133453"], "id": "misnamed", "release": None, "kb": "KB5999901"}
    known = {**catalogue.load(), "misnamed": {**entry, "result": {"build": DECEMBER}}}
    found = offered(DECEMBER, "5999901")
    assert rows_of({"ex1": found}, known=known)[0]["lacks"] == ["KB5999901"]
    assert missing_after_plan({"ex1": {"product": "se", "build": DECEMBER}}, known, {"ex1": found})[0] == {
        "ex1": ["KB5999901"]
    }


def test_it_may_be_the_release_whose_article_is_unknown():
    known = {key: {**each, "kb": None} for key, each in catalogue.load().items()}
    _lacks, (notice,) = missing_after_plan(
        {"ex1": {"product": "se", "build": DECEMBER}}, known, {"ex1": offered(OCTOBER, "5999901")}
    )
    assert "exchange-2026-12-su may already contain it." in notice
    assert notice.endswith("add the offered KB number to mailops_exchange_windows_reject instead.")


def test_nothing_is_named_for_windows_for_an_old_search_or_before_a_cumulative_update():
    saved = offered(DECEMBER, "5999901")
    saved["update_tasks"]["windows-updates"] = {
        "state": "finished",
        **saved["update_tasks"]["windows-updates"]["answer"],
    }
    for found in (offered(DECEMBER, "5999901", "Security Update for Windows"), saved):
        assert (report(found)[0]["lacks"], after_plan(found, DECEMBER)) == ([], ({}, []))
    assert after_plan(offered(DECEMBER, "5999901"), "15.2.2956.6") == ({}, [])
