# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The note of services and checks that were still unhealthy after an update."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.incomplete_recovery import (
    EXPIRY_SECONDS,
    IncompleteRecovery,
    is_current,
    is_kept_out,
    observe,
    read_current,
    reset_health_baseline,
    save_checks_passed,
    save_custom_result,
    save_health_baseline,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.json_files import write_json
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of
from ansible_collections.mailops.exchange.tests.unit.exchange.saved_server import NOW, server_with


def test_who_only_reads_leaves_it_as_it_is() -> None:
    world = world_of(CLUSTER)
    ill = {"at": world.clock.time, "found": {"web": {"owa": ""}}}
    save_health_baseline(LabSession(world, "n1"), ill)
    session = LabSession(world, "n1", read_only=True)
    save_health_baseline(session, None)
    assert (observe(session) or {})["before"] == ill


DAMAGED = {
    "before.ran must be a mapping": {"before": {"at": 1.8e9, "ran": None, "found": None, "last": None}},
    "before.found must be a mapping": {"before": {"found": "all"}},
    "before.at must be a time": {"before": {"at": 9e11, "found": {}}},
    "mail.at must be a time": {"mail": {"at": 9e11, "updates": ["sp2"], "servers": ["n1"]}},
}


@pytest.mark.parametrize("fault", DAMAGED)
def test_a_damaged_file_is_named_with_its_fault(fault: str) -> None:
    session = LabSession(world_of(CLUSTER), "n1")
    write_json(session, "unwell.json", DAMAGED[fault])
    with pytest.raises(Unreadable, match=f"unwell.json on n1 is not a valid state file: {fault}") as raised:
        observe(session)
    assert "delete the file" in raised.value.remedy


def test_the_same_damage_in_server_json_counts_as_nothing_saved() -> None:
    entry: Any = {"before": {"at": 9e11, "ran": None, "found": None, "last": None}}
    assert IncompleteRecovery.read(entry).before == {"at": 9e11}
    assert not is_current({"at": 9e11}, 1.8e9)


OF_1_10_0 = {"updates": ["exchange2003-sp2"], "excused": {}, "found": {"databases": {"Store": ""}}}
SAVED_CHECKS = {
    "saved": ({"found": {}, "last": {}, "unchecked": ["mail"]}, ["mail"]),
    "passed": ({**OF_1_10_0, "unchecked": []}, None),
    "no-installer-yet": ({**OF_1_10_0, "unchecked": ["mail"], "idle": {}}, None),
    "before-patch-tuesday": ({**OF_1_10_0, "unchecked": ["mail"], "last": {"services": {}}, "at": 1e9}, ["mail"]),
    "canary-of-2.0.0": ({"found": {}, "last": {}, "unchecked": ["mail", "canary"]}, ["verify_host", "mail"]),
    "1.10.0-has-stopped": (OF_1_10_0, ["verify_host", "mail"]),
    "1.10.0-has-continued": ({**OF_1_10_0, "excused": {"databases": ["Store"]}}, None),
    "1.10.0-has-read-nothing": ({**OF_1_10_0, "found": {"databases": None}}, None),
    "own-playbook": ({**OF_1_10_0, "updates": []}, None),
}


@pytest.mark.parametrize("case", SAVED_CHECKS)
def test_the_checks_that_are_due(case: str) -> None:
    saved, due = SAVED_CHECKS[case]
    session = LabSession(world_of(CLUSTER), "n1")
    write_json(session, "unwell.json", {"before": {"at": session.local_time(), **saved}})
    assert (observe(session) or {}).get("unchecked") == due


@pytest.fixture
def marked() -> LabSession:
    """Return a server with the file that release 1.11.0 has written when custom tasks for verify_host failed."""
    saved = json.loads(Path(__file__).with_name("unwell_of_1.11.0.json").read_text(encoding="utf-8"))
    session = LabSession(world_of(CLUSTER), "n1")
    saved["before"]["at"] = session.local_time()
    write_json(session, "unwell.json", saved)
    return session


def facts_of(session: LabSession) -> Any:
    return observe(session) or {}


def test_the_checks_of_1_11_0_are_due_and_have_no_result(marked: LabSession) -> None:
    assert facts_of(marked)["unchecked"] == ["verify_host", "mail"]
    assert "custom_result" not in facts_of(marked)


def test_each_result_of_custom_tasks_replaces_the_last_and_leaves_all_checks_due(marked: LabSession) -> None:
    for result in ("failed", "passed", None):
        save_custom_result(marked, result)
        assert facts_of(marked).get("custom_result") == result
        assert facts_of(marked)["unchecked"] == ["verify_host", "mail"]


def test_that_result_counts_until_an_installer_starts(marked: LabSession) -> None:
    save_custom_result(marked, "failed")
    reset_health_baseline(marked, keeps_custom_result=True)
    assert facts_of(marked)["custom_result"] == "failed"

    reset_health_baseline(marked)
    assert "custom_result" not in facts_of(marked)


def test_it_outlasts_the_baseline_of_an_update_that_has_not_begun(marked: LabSession) -> None:
    baseline = facts_of(marked)["before"]
    save_health_baseline(marked, {**baseline, "idle": {**baseline, "custom_result": "passed"}})
    assert facts_of(marked)["custom_result"] == "passed"


def test_passed_checks_leave_only_what_is_worse_than_before(marked: LabSession) -> None:
    save_custom_result(marked, "passed")
    save_checks_passed(marked)
    assert facts_of(marked).keys().isdisjoint({"unchecked", "custom_result"})

    save_health_baseline(marked, {**facts_of(marked)["before"], "found": {}, "unchecked": ["mail"]})
    save_checks_passed(marked)
    save_custom_result(marked, "passed")
    assert observe(marked) is None


@pytest.mark.parametrize(
    ("saved", "has_unrecovered", "stops_mail"),
    [
        ({"services": ["MSExchangeImap4", "msexchangeis"]}, True, True),
        ({"services": ["MSExchangeImap4"]}, True, False),
        ({"databases": ["DB1"]}, True, True),
        ({"member": {"policy": "Blocked"}}, True, False),
        ({"mail": {"at": 1.8e9, "servers": ["n1"]}}, False, False),
    ],
    ids=str,
)
def test_what_each_entry_means_for_the_users(saved: Any, has_unrecovered: bool, stops_mail: bool) -> None:
    recovery = IncompleteRecovery.read(IncompleteRecovery.read(saved).plain())
    assert recovery
    assert recovery.has_unrecovered is has_unrecovered
    assert recovery.stops_mail is stops_mail


@pytest.mark.parametrize(
    ("state", "health", "is_kept"),
    [("out", {"kept_out": ""}, True), ("in", {"kept_out": ""}, False), ("out", None, False)],
)
def test_a_server_is_kept_out_of_its_pool_only_while_it_is_out(state: str, health: Any, is_kept: bool) -> None:
    facts: Any = {"unwell": {"before": health}, "rotation": {"state": state}}
    assert is_kept_out(facts) is is_kept


BOOT = "20270102000000.000000+000"
EARLIER = {"at": NOW, "updates": ["earlier"]}
BEGUN = {"at": NOW, "updates": ["sp2"]}
IDLE = {**BEGUN, "idle": EARLIER}
CALLED = {**IDLE, "called": "sp2"}
EXPIRED = {"at": NOW - EXPIRY_SECONDS - 1}
#: The saved health, the state of the System Attendant, the Setups that are known to have started, and what counts.
UP_TO_2003 = {
    "no installer": (IDLE, "stopped", [], EARLIER),
    "nobody has come": (CALLED, "running", [], EARLIER),
    "the operator has stopped Exchange": ({**CALLED, "custom_result": "passed"}, "stopped", [], BEGUN),
    "his Setup is known": (CALLED, "running", ["sp2"], BEGUN),
    "three weeks old": ({"at": NOW - EXPIRY_SECONDS}, "running", [], {"at": NOW - EXPIRY_SECONDS}),
    "older": (EXPIRED, "running", [], None),
    "older, and failed": ({**EXPIRED, "last": {"web": {}}}, "running", [], {**EXPIRED, "last": {"web": {}}}),
}


@pytest.mark.parametrize(("saved", "attendant", "installed", "counts"), UP_TO_2003.values(), ids=UP_TO_2003)
def test_the_health_that_counts_up_to_2003(saved, attendant, installed, counts) -> None:
    files = {r"roll\unwell.json": {"before": saved}, r"sp2\by-hand.txt": f"{BOOT}\nstage: operator\nstops_exchange: 1"}
    assert read_current(server_with(files, {"MSExchangeSA": (attendant, "auto")}), installed).before == counts


@pytest.mark.parametrize(("entries", "counts"), [({}, EARLIER), ({"maintenance": {"offline": True}}, IDLE)])
def test_since_2013_a_baseline_without_an_installer_ends_with_its_maintenance(entries, counts) -> None:
    record = {"format": 2, "missing": {"before": IDLE}, **entries}
    assert read_current(server_with({r"roll\server.json": record})).before == counts


@pytest.mark.parametrize(("boot", "ran"), [(BOOT, {}), ("20270103000000.000000+000", {"POP3Svc": "manual"})])
def test_a_manual_service_is_due_again_after_a_restart(boot: str, ran: dict[str, str]) -> None:
    saved = {**BEGUN, "ran": {}, "manual": {"names": ["POP3Svc", "IMAP4Svc"], "boot_time": BOOT}}
    services = {"POP3Svc": ("stopped", "manual"), "IMAP4Svc": ("stopped", "disabled"), "SMTPSVC": ("stopped", "manual")}
    session = server_with({r"roll\unwell.json": {"before": saved}}, services, boot_time=lambda: boot)
    assert facts_of(session)["before"]["ran"] == ran


@pytest.mark.parametrize(
    ("saved", "member", "flags"),
    [
        ({"databases": ["DB1"]}, False, ["no_mail"]),
        ({"databases": ["DB1"]}, True, []),
        ({"mail": {"at": NOW, "servers": ["ex1"]}}, False, ["mail_failed"]),
        ({"mail": {"at": NOW - 40 * 86400, "servers": ["ex1"]}}, False, ["mail_failed"]),
        ({"mail": {"at": NOW, "servers": ["ex1"], "own_delivery": True}}, True, ["cannot_deliver", "mail_failed"]),
    ],
    ids=["standalone", "member", "mail-test", "that-of-last-month", "own-delivery"],
)
def test_what_the_facts_say_about_mail(saved: Any, member: bool, flags: list[str]) -> None:
    facts = observe(server_with({r"roll\server.json": {"format": 2, "missing": saved}}), member=member) or {}
    assert [key for key, value in facts.items() if value is True] == flags


def test_a_service_that_still_does_not_run_stays_saved_unless_it_was_disabled() -> None:
    session = server_with(
        {}, {"listed": ("stopped", "auto"), "down": ("stopped", "auto"), "off": ("stopped", "disabled")}
    )
    recovery = IncompleteRecovery(services=("listed",)).with_services(session, ["listed", "down", "off", "up"])
    assert recovery.services == ("listed", "down")
