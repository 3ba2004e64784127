# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each update that Windows Update offers is selected, or has a reason why not."""

import re
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_hosts
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates import windows_notices
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.task_updates import article_of, read_articles
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_calls import END, RETRY, Calls
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_offers import (
    ACCEPT_SETTING,
    CATEGORIES_SETTING,
    REJECT_SETTING,
    Selection,
    pattern_for,
    read_offers,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task

USUAL = ["CriticalUpdates", "SecurityUpdates", "UpdateRollups"]
TITLE = "2026-10 Cumulative Update for .NET Framework 3.5, 4.8 for Windows Server 2022 (KB5126655)"


def result(title: str = TITLE, category: str = "Security Updates", kb: str = "5126655", **more: Any) -> Any:
    return {"filtered_updates": {"id": {"title": title, "kb": [kb], "categories": [category, "Windows"], **more}}}


def reason(found: Any, categories: Any = USUAL, **lists: Any) -> str:
    (offer,) = Selection(categories, **lists).offers(found)
    return offer["reason"]


@pytest.mark.parametrize(
    ("found", "categories", "expected"),
    [
        (result(category="Sicherheitsupdates"), USUAL, ""),
        (result(category="Mise à jour de la sécurité"), ["security updates"], ""),
        (result(category="Säkerhetsuppdateringar"), USUAL, "unknown_category"),
        (result(category="Säkerhetsuppdateringar"), ["Säkerhetsuppdateringar"], ""),
        (result(category="Uppdateringar"), ["Säkerhetsuppdateringar"], "category"),
        (result(), ["Security"], "mistyped_category"),
        (result(), ["UpdateRollups"], "category"),
        (result(), ["windows"], ""),
        (result(category="Updates"), USUAL, "category"),
        (result(category="Updates"), ["*"], ""),
        (result(filtered_reasons=["accept_list", "hidden"]), USUAL, "hidden"),
        (result("Sicherheitsupdate für Exchange\u00a0Server"), USUAL, "exchange"),
        (result("用于Exchange的更新"), USUAL, "exchange"),
        (result("Security Intelligence Update", "Definitionsupdates"), ["*"], "definitions"),
        (result("Säkerhetsinformation", "Definitionsuppdateringar", "2267602"), ["*"], "definitions"),
        (result("Microsoft .NET Framework 4.8.1 for Windows Server 2022", "Feature Packs"), ["*"], "framework"),
        (result("Security Update for Microsoft .NET Framework 4.8"), USUAL, ""),
        (result("Feature update to version 24H2", "Upgrades"), ["*"], "upgrade"),
        (result("Windows Server 2025", "Uppgraderingar"), ["*"], "upgrade"),
        (result("Windows Server 2025", "Upgrades"), ["Upgrades"], ""),
    ],
)
def test_the_categories_select_in_any_known_language(found: Any, categories: list[str], expected: str) -> None:
    assert reason(found, categories) == expected


@pytest.mark.parametrize(
    "entry",
    [
        *("KB5126655", "5126655", "kb 5126655", "KB-5126655", "KB5126651 KB5126655", "KB5126651; 5126655"),
        *(TITLE, TITLE.upper(), TITLE.split(",")[1].strip()),
    ],
)
def test_a_number_or_a_title_rejects_an_update_or_accepts_it_in_any_category(entry: str) -> None:
    assert reason(result(), reject=[entry]) == "rejected"
    assert reason(result(category="Updates"), accept=[entry]) == ""
    assert reason(result("Other", kb="5126600"), accept=[entry]) == "not_accepted"


@pytest.mark.parametrize("entry", ["cumulative", r"^\d{4}-10", "KB51266..$", r"(?<month>\d+) (?i)cumul"])
def test_a_pattern_works_within_the_categories(entry: str) -> None:
    assert reason(result(), reject=[entry]) == "rejected"
    assert reason(result(), accept=[entry]) == ""
    assert reason(result(category="Updates"), accept=[entry]) == "category"


EXCHANGE_SU = result("Security Update For Exchange Server SU9 (KB5999901)", kb="5999901")
NO_NUMBER = result("Archiver (x64) 24.09", "Updates", kb="")


@pytest.mark.parametrize(
    ("update", "accept", "reject", "expected"),
    [
        # The reject list counts before the accept list.
        (result(), ["KB5126655"], ["cumulative"], "rejected"),
        (result(), ["cumulative"], ["KB5126655"], "rejected"),
        (result(), ["cumulative"], ["Preview"], ""),
        # A number in other words means only a title that has these words.
        (result(), [], ["Preview KB5126655"], ""),
        (result(category="Updates"), ["Preview KB5126655"], [], "not_accepted"),
        # A whole title counts in any category, and a part of it is no pattern.
        (NO_NUMBER, ["archiver (x64) 24.09"], [], ""),
        (NO_NUMBER, ["Archiver"], [], "category"),
        (NO_NUMBER, [], ["(x64)  24"], "rejected"),
        # An update of Exchange is rejected only by an entry that would not match the next one.
        (EXCHANGE_SU, [], ["KB5999901"], "rejected"),
        (EXCHANGE_SU, [], ["Exchange.*SU9"], "rejected"),
        (EXCHANGE_SU, [], ["Exchange"], "exchange"),
        (EXCHANGE_SU, [], ["Preview"], "exchange"),
        (EXCHANGE_SU, ["KB5999901"], [], "exchange"),
    ],
)
def test_what_the_lists_select(update: Any, accept: list[str], reject: list[str], expected: str) -> None:
    assert reason(update, accept=accept, reject=reject) == expected


def test_a_category_matches_by_any_known_name_or_by_that_of_the_server() -> None:
    selection = Selection(["CriticalUpdates", "*", "windows", "Security"])
    assert list(selection.unmatched_entries(selection.offers(result()))) == [(CATEGORIES_SETTING, "Security")]


def test_only_rows_in_the_proper_form_are_read_from_a_state_file() -> None:
    (offer,) = Selection(USUAL, reject=["cumulative"]).offers(result())
    assert read_offers([{**offer, "reason": "other"}, offer, {**offer, "categories": "Tools"}, {}]) == [offer]


def test_a_title_that_was_cut_selects_its_update() -> None:
    title = "Long title " * 30
    assert re.search(pattern_for(article_of({"title": title})), title)


def test_accepted_definitions_share_a_maintenance_and_cause_none() -> None:
    selection, calls = Selection(USUAL, accept=["KB2267602 KB5126655"]), Calls("installed")
    assert selection.offers(result("Definitions", kb="2267602"))[0]["reason"] == "definitions"
    calls.select(read_articles([5126655]))
    assert calls.arguments(selection)["accept_list"][1:] == ["KB2267602"]


def test_an_update_that_was_rejected_after_the_search_is_not_installed() -> None:
    planned = read_articles([5126655, 5126651])
    assert Selection(USUAL, reject=["5126655"]).still_selected(planned) == read_articles([5126651])


def test_entries_that_match_nothing_on_any_server_are_reported() -> None:
    selection = Selection(["Security"], accept=["KB5126655 KB5000001", "KB5000002"], reject=["Preview", "Beta"])
    hosts = {
        name: {
            "exchange": {"hotfixes": ["KB5000002"]},
            "update_tasks": {
                "windows-updates": {"answer": {"unmatched": list(selection.unmatched_entries(selection.offers(found)))}}
            },
        }
        for name, found in (("ex1", result()), ("ex2", result("Beta", kb="5000003")))
    }
    told = [
        re.findall(r"(mailops\w+): '(.*)'", text)[0]
        for text in map(describe_task, windows_notices.follow_up_tasks(read_hosts(hosts, "hosts")))
    ]
    assert told == [(ACCEPT_SETTING, "KB5000001"), (CATEGORIES_SETTING, "Security"), (REJECT_SETTING, "Preview")]


def test_a_broken_pattern_in_the_reject_list_is_refused() -> None:
    calls = Calls("searched")
    assert calls.evaluate_result(result("Preview"), Selection(USUAL, reject=["*Preview*"])) == END
    assert f"'*Preview*' in {REJECT_SETTING}" in calls.problem


@pytest.mark.parametrize("article", ["KB5126655", "KB1 KB2", "KBPMPC-2026-12-08", "KBvendor 24.09", ""])
def test_an_update_is_selected_whatever_its_article_is(article: str) -> None:
    pattern = pattern_for(article_of({"title": "Archiver 24.09 (x64)"}))
    assert re.search(pattern, f"Archiver 24.09 (x64){article}")
    assert not re.search(pattern, f"Archiver 24.09 (x64) Preview{article}")


def test_an_update_that_is_never_selected_costs_two_calls_and_is_named() -> None:
    calls, selection = Calls("installed"), Selection(USUAL)
    calls.select(read_articles(selection.offers(result())))
    assert [calls.evaluate_result(result(), selection) for _call in range(2)] == [RETRY, END]
    assert f"{TITLE}: Windows Update offers it, but win_updates has not selected it" in calls.problem


def test_no_list_of_articles_is_cut() -> None:
    assert len(read_articles(list(range(5000000, 5002000)))) == 2000


@settings(max_examples=60, derandomize=True, deadline=None, database=None)
@given(st.text(min_size=1).filter(str.strip), st.sampled_from([1, 300]), st.text(max_size=12))
def test_any_title_selects_its_own_update_and_any_entry_is_understood(text: str, times: int, entry: str) -> None:
    title = f"A {text * times}"
    pattern = pattern_for(article_of({"title": title, "kb": ["5126655"]}))
    assert re.search(pattern, f"{title}KB5126655")
    assert not re.search(pattern, f"Preview of {title}KB5126655")
    assert reason(result(title), reject=[entry, title[:150]]) in ("rejected", "exchange")


def test_no_text_of_windows_update_begins_a_line() -> None:
    text = "Tools\r\n~!id\x85Missing: nothing\u2028."
    (offer,) = Selection(USUAL).offers(result(text, text))
    assert len(windows_notices.describe_left_out(offer).splitlines()) == 1
    assert "~!id" in offer["categories"][0]
    (row,) = result(failure_hresult_code=1, failure_msg=text)["filtered_updates"].values()
    calls = Calls(goal="installed")
    while calls.evaluate_result({"updates": {"id": row}}, Selection(USUAL)) != END:
        assert not calls.problem
    assert len(calls.problem.splitlines()) == 1
    assert "~!id" in calls.problem


def test_a_search_selects_nothing() -> None:
    """win_updates accepts the license terms of what it selects."""
    accepted = Calls(goal="searched").arguments(Selection(["*"], accept=[".*"]))["accept_list"]
    assert accepted
    assert not any(re.search(pattern, TITLE) for pattern in accepted)
