# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each server has one verdict: the table of its cases, and what the report and the advice make of it."""

import re
from datetime import date

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.harmful import harmful
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_hosts
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.patches.patch_report import metrics, table
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.patches.verify_advice import advise_on_server
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import is_newest, update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patch_baseline import PatchBaseline
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patches import patch_rows
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.verdict import REASONS, VERDICT_NAMES
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import (
    AT,
    KNOWN,
    NEWEST,
    OCTOBER,
    USUAL,
    WINDOWS,
    offers,
    se,
    server,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT

DECEMBER = date(2026, 12, 20)
JANUARY = date(2027, 1, 20)
SU = {"title": "Security Update For Exchange Server Subscription Edition RTM SU9 (KB5999901)", "kb": ["5999901"]}
CU = {"title": "Cumulative Update (KB9900101)", "kb": ["9900101"]}


def rows_of(hosts, names, today=DECEMBER, **more):
    keys = {key: is_newest(name) for name in names for key in update_keys(name, KNOWN)}
    known = KNOWN | {key: {**KNOWN[key], "or_newer": newest} for key, newest in keys.items()}
    baseline = PatchBaseline(known, today, list(keys), date(2026, 12, 8), harmful())
    return patch_rows(hosts, read_hosts(hosts, "hosts"), baseline, **more)


FAILED_SEARCH = {"update_tasks": {WINDOWS: {"answer": {"problem": "0x8024401C"}}}}
MICROSOFT = {"microsoft_update": True}
CU1 = "15.2.2956.6"
FOR_CU14, FOR_CU15 = (
    next(key for key, entry in KNOWN.items() if entry["result"].get("build") == build)
    for build in ("15.2.1544.36", "15.2.1748.39")
)
HARMED = {"windows_build": "20348.5761"}
SWITCHED_OFF = {"role": "mailbox", "services": {"MSExchangeIS": {"state": "stopped", "start_type": "disabled"}}}
BY_PUBLISHED_BUILDS = {"old_windows", "old_cu", "unclear_row"}
"""test_published_builds.py has their cases."""
CASES = {
    "everything is installed": (se(), [NEWEST, WINDOWS], DECEMBER, ""),
    "a specified release is missing": (se(build="15.2.2562.53"), [OCTOBER], DECEMBER, "specified"),
    "only a later release is missing": (se(SU, build="15.2.2562.56"), [OCTOBER, WINDOWS], DECEMBER, ""),
    "the newest release is missing": (se(build="15.2.2562.57"), [NEWEST], DECEMBER, "specified"),
    "an unknown release is offered": (se(SU), [NEWEST], DECEMBER, "offered"),
    "it was not asked for": (se(SU), [WINDOWS], DECEMBER, ""),
    "its number is rejected": (se(SU, reject=["KB5999901"]), [NEWEST], DECEMBER, ""),
    "its release is rejected": (se(SU, reject=["Exchange.*SU9"]), [NEWEST], DECEMBER, ""),
    "every update of Exchange is rejected": (se(SU, reject=["Exchange", ".*"]), [NEWEST], DECEMBER, "offered"),
    "a Windows update is offered": (se(CU), [WINDOWS], DECEMBER, "specified"),
    "Windows updates were not asked for": (se(CU, {**CU, "categories": ["?"]}), [NEWEST], DECEMBER, ""),
    "a category is unknown": (se({**CU, "categories": ["Säkerhet"]}), [WINDOWS], DECEMBER, "category"),
    "updated on Patch Tuesday": (se(windows_updated="2026-12-08"), [WINDOWS], DECEMBER, ""),
    "updated by a WSUS, with whatever": (se(facts={"wsus": True}), [WINDOWS], DECEMBER, "empty_offer"),
    "updated the day before": (se(windows_updated="2026-12-07"), [WINDOWS], DECEMBER, "empty_offer"),
    "no update has a date": (se(windows_updated=None), [WINDOWS], DECEMBER, "empty_offer"),
    "only a rejected update is offered": (se(CU, reject=["KB9900101"]), [WINDOWS], JANUARY, "empty_offer"),
    "the repair of a harmful update is not offered": (se(**HARMED), [WINDOWS], DECEMBER, "harmful"),
    "the workaround is set": (
        se(**HARMED, facts={"against_harm": {"epmapsavedcontextcap": 65536}}), [WINDOWS], DECEMBER, ""
    ),
    "the search has failed": (se(facts=FAILED_SEARCH), [WINDOWS], DECEMBER, "unchecked"),
    "an earlier run's search counts": (se(searched=False), [WINDOWS], DECEMBER, "no_check"),
    "an old catalogue without a search": (se(searched=False, facts=MICROSOFT), [NEWEST], JANUARY, "old_catalogue"),
    "an old catalogue and a failed search": (se(facts=FAILED_SEARCH | MICROSOFT), [NEWEST], JANUARY, "old_catalogue"),
    "an old catalogue and a WSUS": (se(), [NEWEST], JANUARY, "old_catalogue"),
    "an old catalogue and Microsoft Update": (se(build=CU1, facts=MICROSOFT), [NEWEST], JANUARY, ""),
    "the same for the CU before the newest": (se(facts=MICROSOFT), [NEWEST], JANUARY, "old_catalogue"),
    "the same after half a year": (se(build=CU1, facts=MICROSOFT), [NEWEST], date(2027, 6, 10), "old_catalogue"),
    "Windows updates wait for a restart": (se(facts={"windows_restart": True}), [WINDOWS], DECEMBER, "restart"),
    "an old catalogue and one release": (se(searched=False), [OCTOBER], JANUARY, ""),
    "the last update of a product": (server("2019", "15.2.1748.55"), [NEWEST], JANUARY, ""),
    "the newest needs a contract": (server("2019", "15.2.1748.39"), [NEWEST], DECEMBER, "newer"),
    "the release needs a contract": (server("2019", "15.2.1748.39"), [OCTOBER], DECEMBER, "unavailable"),
    "the newest is not for its CU": (server("2019", "15.2.1258.39"), [NEWEST], DECEMBER, "newer"),
    "the release is not for its CU": (server("2019", "15.2.1258.39"), [OCTOBER], DECEMBER, "unavailable"),
    "only another CU's package": (server("2019", "15.2.1544.14"), [FOR_CU15], DECEMBER, "unavailable"),
    "it has that release for its own CU": (server("2019", "15.2.1544.36"), [FOR_CU15], DECEMBER, ""),
    "the package of an earlier CU": (server("2019", "15.2.1748.10"), [FOR_CU14], DECEMBER, "unavailable"),
    "its CU is later than the release": (se(build=CU1), [OCTOBER], JANUARY, ""),
    "left in maintenance mode": (se(facts={"maintenance": {"offline": True}}), [NEWEST], DECEMBER, "unfinished"),
    "the store is disabled": (se(**SWITCHED_OFF), [NEWEST], DECEMBER, "disabled"),
    "the server is retired": (se(**SWITCHED_OFF, facts={"retired": True}), [NEWEST], DECEMBER, ""),
    "unreachable": ({"unreachable": "no route"}, [NEWEST], DECEMBER, "unread"),
    "unreachable after it was read": (se(facts={"unreachable": "no route"}), [NEWEST], DECEMBER, "unread"),
    "Exchange is not installed": (se(installed=False), [NEWEST], DECEMBER, "unread"),
    "nothing is specified": (se(build="15.2.2562.57"), [], DECEMBER, "newer"),
    "nothing is specified, and nothing offered": (se(windows_updated=None), [], DECEMBER, "empty_offer"),
    "an old date beside an offer": (se(CU, windows_updated=None), [WINDOWS], DECEMBER, "specified"),
    "an old date without a search": (se(searched=False, windows_updated=None), [WINDOWS], DECEMBER, "no_check"),
    "an old CU that was not asked for": (server("2019", "15.2.1258.39"), ["pending-restart"], DECEMBER, ""),
    "an old CU with its last release": (server("2019", "15.2.1258.39"), ["exchange2019-cu13-kb5049233"], DECEMBER, ""),
    "a harmful update of Exchange says nothing of Windows": (se(build="15.2.2562.46"), [WINDOWS], DECEMBER, ""),
    "missing counts before not known": (se(SU), [NEWEST, WINDOWS], JANUARY, "offered old_catalogue empty_offer"),
}  # fmt: skip


@pytest.mark.parametrize(("facts", "names", "today", "codes"), CASES.values(), ids=CASES)
def test_cases(facts, names, today, codes):
    (row,) = rows_of({"ex1": facts}, names, today)
    assert [reason["code"] for reason in row["reasons"]] == codes.split()
    assert (row["verdict"], row["fails"]) == (REASONS[codes.split()[0]] if codes else ("patched", False))
    assert ("has the specified updates" in table([row])[-1]) == (not codes)


@pytest.mark.parametrize(
    ("facts", "names", "words"),
    [
        ({}, [NEWEST], "It could not be read: an earlier task failed for it."),
        (se(facts={"unreachable": "no route."}), [NEWEST], "It could not be read: no route."),
        (se(installed=False), [NEWEST], "Exchange is not installed."),
        (
            {"setup_at_work": {"words": "an installer is running.", "computer": "EX1"}},
            [NEWEST],
            "An installer is running.",
        ),
        (se(build="15.2.2562.53"), [OCTOBER], f"It needs {OCTOBER}: KB5128895."),
        (se(CU), [WINDOWS], ": KB9900101."),
        (se(build="15.2.2562.17"), [], "It lacks exchange-2026-12-su: KB5133455."),
        (se(searched=False), [WINDOWS], "its check has not answered in this run."),
    ],
)
def test_a_reason_says_what_is_wrong(facts, names, words):
    (row,) = rows_of({"ex1": facts}, names)
    assert [reason["text"][-len(words) :] for reason in row["reasons"]] == [words]


def test_the_manual_has_each_reason_with_its_verdict_and_exit_code():
    page = (ROOT / "docs/reference/verdicts.md").read_text(encoding="utf-8")
    listed = re.findall(r"^\| `(\w+)` \| ([a-z ]+) \| (fails|warns) \|", page, re.MULTILINE)
    assert listed == [
        (code, VERDICT_NAMES[word], "fails" if fails else "warns") for code, (word, fails) in REASONS.items()
    ]
    assert {code for case in CASES.values() for code in case[3].split()} == set(REASONS) - BY_PUBLISHED_BUILDS


@pytest.mark.parametrize(
    ("others", "selected", "reason"),
    [
        ([], USUAL, "unknown_category"),
        (["Sicherheitsupdates"], USUAL, "unknown_category"),
        (["Sicherheitsupdates"], ["SecurityUpdates"], "category"),
        (["Security Updates"], USUAL, "category"),
        (["Mise à jour de la sécurité"], USUAL, "category"),
        ([], ["Säkerhetsuppdateringar"], "category"),
    ],
)
def test_a_category_without_a_translation_is_doubtful_only_if_it_may_be_selected(others, selected, reason):
    rows = [{**CU, "categories": ["Something"]}, *({**SU, "categories": [name]} for name in others)]
    assert offers(*rows, selected=selected)[-1]["reason"] == reason


@pytest.mark.parametrize("name", ["Outil", "Feature Pack", "Service Pack", "Pilote"])
def test_french_categories_that_are_not_selected(name):
    assert offers({**CU, "categories": [name, "Windows Server 2022"]})[0]["reason"] == "category"


def test_an_empty_offer_shows_the_build_and_the_date_also_if_that_is_recent():
    for day in ("2026-10-17", "2026-12-12"):
        rows = rows_of({"ex1": se(windows_updated=day)}, [WINDOWS])
        (line,) = (each for each in table(rows) if "Windows Update offers nothing." in each)
        assert f"build 20348.6000, and was last updated on {day}" in line
    assert 'exchange_patch_windows_updated_timestamp_seconds{host="ex1"} 1797033600\n' in metrics(rows, AT)


def test_a_harmful_update_is_named_whatever_was_specified():
    rows = rows_of({"ex1": se(**HARMED)}, [OCTOBER])
    assert "It has KB5126655" in table(rows)[2]
    assert "See the remarks on ex1." in table(rows)[-1]
    assert 'exchange_patch_harmful_updates{host="ex1"} 1\n' in metrics(rows, AT)


def test_a_server_that_is_out_of_service_comes_first():
    hosts = {"away": {"unreachable": "no route"}, "ex1": se(SU), "out": se(facts={"maintenance": {"offline": True}})}
    assert [row["host"] for row in rows_of(hosts, [NEWEST])] == ["out", "away", "ex1"]


@pytest.mark.parametrize(
    ("other", "checks", "verdicts"),
    [
        (se(), {"steps_left": {"ex1": "Fail back DB01"}}, ["missing", "patched"]),
        (se(), {"problems": {"ex1": ["DB01 is not mounted."]}}, ["missing", "patched"]),
        (se(), {"unchecked": "No plan."}, ["not_known", "not_known"]),
        ({"unreachable": "no route"}, {"unchecked": "No plan."}, ["patched", "not_known"]),
    ],
)
def test_whatever_fails_verify_shows_in_a_verdict(other, checks, verdicts):
    rows = sorted(rows_of({"ex1": se(), "ex2": other}, [NEWEST], **checks), key=lambda row: row["host"])
    assert [(row["verdict"], row["fails"]) for row in rows] == [(each, each != "patched") for each in verdicts]


@pytest.mark.parametrize(
    ("offer", "launch", "words"),
    [
        (CU, "terminal", ""),
        (CU, "awx", ""),
        (CU, "awx_without_plan", "The plan job of this workflow has failed"),
        (SU, "terminal", "package folder."),
        (SU, "awx_without_plan", "with an entry in a catalogue file)."),
    ],
)
def test_the_advice_for_a_server_names_no_playbook(offer, launch, words):
    (row,) = rows_of({"ex1": se(offer)}, [NEWEST, WINDOWS])
    text = advise_on_server(row, launch, has_steps=offer is CU)
    assert words in text
    assert bool(text) == bool(words)
    assert "apply" not in text


@pytest.mark.parametrize(("path", "codes"), [("packages/su.msp", ["specified"]), (None, ["specified", "offered"])])
def test_nobody_is_asked_to_get_an_offered_update_whose_package_is_there(monkeypatch, path, codes):
    (key,) = (key for key, each in KNOWN.items() if each["result"].get("build") == "15.2.2562.58")
    monkeypatch.setitem(
        KNOWN, key, {**KNOWN[key], "kb": "KB5999901", "package": {**KNOWN[key]["package"], "path": path}}
    )
    (row,) = rows_of({"ex1": se(SU, build="15.2.2562.57")}, [NEWEST])
    assert [reason["code"] for reason in row["reasons"]] == codes
    assert ("package folder" in advise_on_server(row, "terminal", has_steps=True)) == (not path)
