# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the health record of a server changes, and what a reading means in each phase."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.health.comparison import compare
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.record import (
    Baseline,
    HealthRecord,
    MailFailure,
    Phase,
    is_of_this_month,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.update_steps import (
    binds_virtual_server,
    record_for_update,
)

SATURDAY = datetime(2026, 10, 17, 22, tzinfo=UTC).timestamp()
DAY = 86400
STOPS = ("services", "web", "databases", "copies", "components")
BEFORE: Any = {"web": {"owa": "", "ecp": "", "oab": "404"}, "databases": {"DB1": "", "DB2": ""}}
AFTER: Any = {"web": {"owa": "500", "ecp": "", "oab": "404"}, "databases": {"DB1": "not mounted", "DB2": ""}}
SINCE = {"web": {"owa": "500"}, "databases": {"DB1": "not mounted"}}
BEGUN = HealthRecord(Phase.INSTALLING, Baseline(SATURDAY, BEFORE), ["october"], due=["mail"])
FAILED = replace(BEGUN, phase=Phase.CHECKED, failed=SINCE)
PASSED = replace(BEGUN, phase=Phase.PASSED, due=())


def checked(record: HealthRecord, reading: Any, stops: Any = STOPS, stopped: Any = ()) -> HealthRecord:
    return record.after_check(reading, compare(record, reading).since, stops, stopped)


def test_the_baseline_stays_whole_in_every_phase() -> None:
    failed = checked(BEGUN, AFTER)
    passed = checked(failed, BEFORE).passed()
    pilot = passed.done(["ex2"])
    records = [failed, passed, pilot, pilot.resumed()]
    assert [record.phase for record in records] == [Phase.CHECKED, Phase.PASSED, Phase.PILOT, Phase.PASSED]
    assert all(record.before == BEGUN.before for record in records)
    assert [record.failed for record in records] == [SINCE, {}, {}, {}]
    assert not passed.done()


def test_after_its_change_only_what_has_failed_counts() -> None:
    now = {"web": {"owa": "503", "ecp": "", "oab": "404"}, "databases": {"DB1": "", "DB2": "not mounted"}}
    assert compare(FAILED, now).since == {"web": {"owa": "503"}, "databases": {"DB2": "not mounted"}}
    afterwards = compare(FAILED.done(), now)
    assert afterwards.since == {"web": {"owa": "503"}}
    assert afterwards.unrelated == {"databases": {"DB2": "not mounted"}}


def test_a_check_that_a_run_has_passed_with_continue_stays_accepted() -> None:
    assert checked(checked(FAILED, AFTER, ["web"]), AFTER).accepted == {"databases": ["DB1"]}


def test_a_failed_check_is_forgotten_when_it_passes_and_not_when_it_is_unreadable() -> None:
    assert checked(FAILED, BEFORE).failed == {}
    assert checked(FAILED, {**BEFORE, "databases": None}).failed.keys() == {"databases"}
    assert checked(BEGUN, {"web": None}).failed == {}


@pytest.mark.parametrize(
    ("record", "kept"),
    [
        (FAILED, {"web", "databases"}),
        (replace(PASSED, failed=SINCE), {"web"}),
        (replace(PASSED, failed=SINCE, accepted={"databases": ["DB1"]}), {"web", "databases"}),
    ],
    ids=["after the update", "at a later check", "it was accepted after the update"],
)
def test_the_setting_continue_withdraws_only_the_failure_of_a_later_check(record: HealthRecord, kept: Any) -> None:
    assert checked(record, AFTER, ["web"]).failed.keys() == kept


def test_a_check_of_one_aspect_leaves_the_other_failures() -> None:
    record = FAILED.with_failures({"databases": {"DB2": "not mounted"}}, STOPS)
    assert record.failed == {"web": SINCE["web"], "databases": {"DB2": "not mounted"}}


@pytest.mark.parametrize(("reading", "stays_out"), [(AFTER, True), (BEFORE, False)], ids=["broken", "repaired"])
def test_a_server_is_kept_out_until_its_pages_work(reading: Any, stays_out: bool) -> None:
    assert bool(checked(replace(FAILED, kept_out="boot"), reading).kept_out) is stays_out


@pytest.mark.parametrize(
    ("smtp", "stopped", "retries"),
    [("", [], False), ("", ["POP3Svc"], False), ("", ["IMAP4Svc"], True), ("not running", [], True)],
    ids=["all-run", "manual", "automatic", "for-mail"],
)
def test_a_rerun_retries_only_automatic_services(smtp: str, stopped: list[str], retries: bool) -> None:
    ran: Any = {"IMAP4Svc": "auto", "POP3Svc": "manual"}
    begun = HealthRecord(Phase.INSTALLING, Baseline(found={"services": {"SMTPSVC": ""}}, ran=ran), services_due=ran)
    record = checked(begun, {"services": {"SMTPSVC": smtp}}, stopped=stopped)
    assert record.services_due == ({"IMAP4Svc": "auto"} if retries else {})


def test_a_failed_mail_test_outlasts_the_next_installer() -> None:
    failure = MailFailure(SATURDAY, ["ex1"])
    record = replace(FAILED, mail_failure=failure, upcoming=HealthRecord(Phase.BEFORE_UPDATE, updates=["november"]))
    assert record.started() == HealthRecord(Phase.INSTALLING, updates=["november"], mail_failure=failure)


#: Aspect, thing and problem -> whether it fails no later check.
HARMLESS = {
    ("services", "MSExchangeThrottling", "not running"): True,
    ("services", "MSExchangeTransport", "not running"): False,
    ("web", "ecp", "302 Found"): True,
    ("web", "ecp", "401 Unauthorized"): True,
    ("web", "ecp", "403 Forbidden"): True,
    ("web", "ecp", "404 Not Found"): False,
    ("web", "owa", "500 Internal Server Error"): False,
    ("web", "owa", "503 Service Unavailable"): False,
    ("web", "owa", "no answer (timed out)"): False,
    ("copies", "DB1", "has a copy queue length of 40"): True,
    ("copies", "DB1", "has a replay queue length of 90"): True,
    ("copies", "DB1", "is Seeding"): True,
    ("copies", "DB1", "is SeedingSource"): True,
    ("copies", "DB1", "is FailedAndSuspended"): False,
    ("databases", "DB1", "not mounted"): False,
    ("components", "OwaProxy", "HealthAPI"): False,
    ("edition", "Exchange", "StandardEvaluation"): False,
}


@pytest.mark.parametrize(("problem", "expected"), HARMLESS.items(), ids=[" ".join(key) for key in HARMLESS])
def test_what_is_harmless_at_a_later_check(problem: tuple[str, str, str], expected: bool) -> None:
    aspect, thing, why = problem
    before = Baseline(found={aspect: {thing: ""}})
    reading: Any = {aspect: {thing: why}}
    assert bool(compare(HealthRecord(Phase.PASSED, before), reading, ["MSExchangeThrottling"]).harmless) is expected
    assert compare(HealthRecord(Phase.INSTALLING, before), reading, ["MSExchangeThrottling"]).since == reading


@pytest.mark.parametrize(
    ("aspect", "before", "now", "is_worse"),
    [
        ("web", "403 Forbidden", "403 Forbidden", False),
        ("web", "403 Forbidden", "500 Internal Server Error", True),
        ("web", "503 Service Unavailable", "500 Internal Server Error", False),
        ("copies", "has a copy queue length of 12", "has a copy queue length of 90", False),
        ("copies", "has a copy queue length of 12", "is Failed", True),
        ("copies", "is Seeding", "is FailedAndSuspended", False),
    ],
)
def test_a_refusal_or_a_queue_before_the_update_excuses_no_failure(
    aspect: str, before: str, now: str, is_worse: bool
) -> None:
    record = HealthRecord(Phase.INSTALLING, Baseline(found={aspect: {"it": before}}))
    assert bool(compare(record, {aspect: {"it": now}}).since) is is_worse


@pytest.mark.parametrize(("now", "is_worse"), [("404 Not Found", False), ("503 Service Unavailable", True)])
def test_a_front_end_without_outlook_web_access_still_has_to_answer(now: str, is_worse: bool) -> None:
    record = HealthRecord(Phase.INSTALLING, Baseline(found={"web": {"exchange": "404 Not Found"}}))
    assert bool(compare(record, {"web": {"exchange": now}}).since) is is_worse


@pytest.mark.parametrize(("days", "counts"), [(0, True), (23, True), (24, False)])
def test_a_month_ends_on_patch_tuesday(days: int, counts: bool) -> None:
    assert is_of_this_month(SATURDAY, SATURDAY + days * DAY) is counts


# -- the next update


def install(key: str, before: str, after: str, **more: Any) -> Any:
    return {"step": "install_update", "object": key, "before": {"build": before}, "after": {"build": after}, **more}


OCTOBER = install("october", "15.2.2562.17", "15.2.2562.56")
AGAIN = install("october", "15.2.2562.56", "15.2.2562.56", again=True)
NOVEMBER = install("november", "15.2.2562.56", "15.2.2562.57")
WINDOWS = install("windows", "15.2.2562.56", "15.2.2562.56", tasks=True)
CUMULATIVE = install("cu", "15.2.1748.10", "15.2.2562.17")


def next_record(steps: Any, days: int = 1, earlier: HealthRecord = FAILED) -> HealthRecord:
    return record_for_update(earlier, dict(earlier.failed), steps, Baseline(SATURDAY + days * DAY))


@pytest.mark.parametrize(
    ("steps", "days", "is_accepted"),
    [
        ([AGAIN], 1, False),
        ([WINDOWS], 1, False),
        ([WINDOWS], 28, False),
        ([OCTOBER], 28, False),
        ([NOVEMBER], 1, True),
        ([OCTOBER, NOVEMBER], 1, True),
    ],
    ids=["reinstalled", "windows-updates", "next-month", "second-attempt", "new-package", "one-more"],
)
def test_only_a_newer_package_excuses_the_damage_of_an_earlier_change(steps: Any, days: int, is_accepted: bool) -> None:
    record = next_record(steps, days)
    assert bool(record.accepted) is is_accepted
    assert is_accepted or "october" in record.updates


@pytest.mark.parametrize(("days", "older"), [(1, {}), (28, {"web": ["owa"], "databases": ["DB1"]})])
def test_next_months_windows_updates_are_not_blamed_for_old_damage(days: int, older: Any) -> None:
    assert next_record([WINDOWS], days).older == older


@pytest.mark.parametrize(
    ("steps", "reinstallable"),
    [
        ([OCTOBER], True),
        ([CUMULATIVE, OCTOBER, WINDOWS], True),
        ([CUMULATIVE], False),
        ([WINDOWS], False),
        ([AGAIN], False),
    ],
    ids=["su", "cu-su-windows", "cu", "windows", "again"],
)
def test_only_a_first_security_update_is_worth_installing_again(steps: Any, reinstallable: bool) -> None:
    record = next_record(steps, earlier=HealthRecord())
    assert record.reinstallable is reinstallable
    assert record.is_reinstalled is (steps == [AGAIN])


@pytest.mark.parametrize(("steps", "is_out"), [([{"step": "leave_rotation"}, NOVEMBER], False), ([NOVEMBER], True)])
def test_a_server_that_was_in_its_pool_is_no_longer_kept_out(steps: Any, is_out: bool) -> None:
    assert bool(next_record(steps, earlier=replace(FAILED, kept_out="boot")).kept_out) is is_out


@pytest.mark.parametrize(("after", "upgrades"), [(1, False), (2, True)], ids=["hotfix", "service-pack"])
def test_no_virtual_server_moves_back_after_a_service_pack(after: int, upgrades: bool) -> None:
    step: Any = {"step": "install_update", "before": {"service_pack": 1}, "after": {"service_pack": after}}
    assert binds_virtual_server([step]) is upgrades
