# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that a run has left out of service: every result names them, whatever is known about them."""

import json
import os
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.folder import RecordFolder
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.out_of_service import out_of_service_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.result_readers import (
    FinishedTask,
    read_result,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.saved_records import read_record
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import read_step, read_turn

AT = "2026-10-14T22:54:00.000Z"
LATER = "2026-10-14T23:10:00.000Z"


def step(word: str, status: str = "ok", **more: Any) -> dict[str, Any]:
    return {"step": word, "host": "ex2", "status": status, "changed": True, "started": LATER, **more}


@pytest.mark.parametrize(
    ("look", "since"),
    [
        ({"maintenance": None, "rotation": None}, None),
        ({"maintenance": {"offline": True, "since": 1791932040.0}}, "2026-10-13T22:54:00.000Z"),
        ({"maintenance": {"offline": True, "since": None}}, ""),
        ({"maintenance": {"offline": False, "leaving": True, "since": None}}, ""),
        ({"maintenance": {"offline": False}}, None),
        # Its maintenance mode has ended, but its node has not joined the cluster yet.
        ({"maintenance": {"offline": False, "apart": True}}, ""),
        ({"rotation": {"state": "out", "held": True}}, ""),
        ({"rotation": {"state": "out", "held": False}}, None),
    ],
)
def test_by_what_was_read(look: dict[str, Any], since: str | None) -> None:
    record = Record(AT)
    record.server_state_seen("ex2", read_host_facts(look, "facts"))
    assert record.to_dict()["out_of_service"].get("ex2") == since


@pytest.mark.parametrize(
    ("steps", "service", "found"),
    [
        ([], None, {"ex2": AT}),
        ([step("begin_maintenance")], None, {"ex2": AT}),
        ([step("end_maintenance")], None, {}),
        ([step("end_maintenance", "failed")], None, {"ex2": AT}),
        ([step("end_maintenance", "failed", after={"serving": True})], None, {}),
        ([], "in", {}),
        ([step("end_maintenance"), step("begin_maintenance")], "out", {"ex2": LATER}),
    ],
)
def test_the_newest_answer_counts(steps: list[dict[str, Any]], service: str | None, found: dict[str, str]) -> None:
    record = Record(AT, out_of_service_since={"ex2": AT})
    for each in steps:
        record.servers.step_taken(each, for_update=True)
    record.status_read("ex2", {"today": {"service": service}}, LATER)
    assert record.to_dict()["out_of_service"] == found


def test_a_server_that_is_back_when_its_step_fails_was_missed_until_then() -> None:
    """Its users have mail while the run still waits for a service that they do not need."""
    record = Record(AT)
    planned = {"step": "end_maintenance", "index": 0, "host": "ex2"}
    result = {"step": planned, "details": {"serving": True, "switched": 1791932040.0}}
    record.step_done("ex2", result, LATER, status="failed")
    assert record.to_dict()["steps"][0]["switched"] == "2026-10-13T22:54:00.000Z"


@pytest.mark.parametrize("no_mail", [False, True])
def test_an_outage_begins_where_an_earlier_run_has_begun_it_and_ends_when_there_is_mail(no_mail: bool) -> None:
    """The store of a single server may not start after its update, although the server is back in service."""
    record = Record(AT)
    record.server_state_seen("s1", read_host_facts({"maintenance": {"offline": True, "since": 1791932040.0}}, "facts"))
    planned = {"step": "end_maintenance", "index": 0, "host": "s1"}
    record.plan_made(
        {"digest": "x", "steps": [read_step(planned, "step")], "turns": {"s1": read_turn({"host": "s1"}, "turn")}}
    )
    result = {"step": planned, "changed": True, "ended": LATER, "details": {"serving": True, "no_mail": no_mail}}
    record.step_done("s1", result, LATER, status="failed")
    found = record.to_dict()["servers"]["s1"]["outages"]
    assert found == [{"from": "2026-10-13T22:54:00.000Z", "to": None if no_mail else LATER}]


def test_a_server_that_cannot_be_read_counts_as_the_last_run_has_left_it(tmp_path: Path) -> None:
    folder = RecordFolder(str(tmp_path))
    assert folder.out_of_service_since() == {}
    folder.write({"record.json": json.dumps({"out_of_service": {"s1": AT, "s2": ""}})})
    record = Record(LATER, out_of_service_since=folder.out_of_service_since())
    record.plan_made({"digest": "0", "steps": [], "turns": {}})
    assert record.to_dict()["out_of_service"] == {}
    record.task_failed("s1", "s1 does not respond")
    assert record.to_dict()["out_of_service"] == {"s1": AT}
    record.server_state_seen("s1", read_host_facts({}, "facts"))
    assert record.to_dict()["out_of_service"] == {}


@pytest.mark.parametrize(("age", "named"), [(-60, ["ex1", "ex2"]), (60, ["ex1"])], ids=["later", "earlier"])
def test_what_a_read_only_run_has_found_counts_until_the_next_change(
    tmp_path: Path, age: int, named: list[str]
) -> None:
    for name, host, written in (("record", "ex1", 1000), ("checked", "ex2", 1000 - age)):
        file = tmp_path / f"{name}.json"
        file.write_text(json.dumps({"out_of_service": {host: "2027-01-16T21:55:23.000Z"}}))
        file.chmod(0o644)
        os.utime(file, (written, written))
    assert RecordFolder(str(tmp_path)).out_of_service_since() == dict.fromkeys(named, "2027-01-16T21:55:23.000Z")


def test_a_run_that_is_refused_before_it_reads_a_server_repeats_the_last_record() -> None:
    record = Record(LATER, out_of_service_since={"s1": AT})
    record.task_failed("", "mailops_exchange_canery is not known", refusal=True)
    record.run_finished(LATER)
    assert record.to_dict()["outcome"] == "refused"
    assert record.to_dict()["out_of_service"] == {"s1": AT}
    assert summary(record.to_dict(), "record.html")[2].startswith("  OUT OF SERVICE: s1 since ")


def test_maintenance_mode_set_by_others_is_not_attributed_to_a_run() -> None:
    record = Record(AT)
    record.status_read("ex2", {"today": {"service": "out"}}, LATER)
    assert record.to_dict()["out_of_service"] == {}


def test_a_server_that_a_limit_leaves_out_counts_as_the_last_run_has_left_it() -> None:
    record = Record(LATER, out_of_service_since={"a1": AT, "removed": AT})
    record.plan_made({"digest": "0", "steps": [], "turns": {}, "left_out": ["a1"]})
    assert record.to_dict()["out_of_service"] == {"a1": AT}


def test_no_manual_action_is_advised_for_a_server_with_an_active_run() -> None:
    record, other = (
        Record("2026-11-20T10:00:00.000Z"),
        {"run": "1", "over": False, "out": "", "words": "rossi is at work"},
    )
    record.server_state_seen(
        "ex2", read_host_facts({"maintenance": {"offline": True, "since": 1791932040.0}, "at_work": other}, "facts")
    )
    assert out_of_service_lines(record.to_dict()) == [
        "OUT OF SERVICE: ex2 since 13 October 2026, 22:54 UTC. rossi is at work."
    ]


def test_a_status_does_not_outlast_a_change() -> None:
    record = Record(AT)
    record.status_read("ex2", {"exchange": "running", "today": {"service": "out"}}, AT)
    record.step_done("ex2", {"changed": True}, LATER)
    assert record.to_dict()["standing"] is None


def test_in_words() -> None:
    assert out_of_service_lines(read_record({}, "record")) == []
    assert out_of_service_lines(
        read_record({"out_of_service": {"ex2": AT, "s1": ""}, "without_mail": {"s2": "MSExchangeIS"}}, "record")
    ) == [
        "NO MAIL: s2 (not running or not mounted: MSExchangeIS).",
        "OUT OF SERVICE: s2. Services or databases have not recovered since the update.",
        "OUT OF SERVICE: ex2 since 22:54 UTC, s1 since an earlier run. A run has not finished its work.",
    ]


def first_line(record: Record) -> str:
    return summary(record.to_dict(), "record.html")[2]


def test_a_maintenance_mode_that_no_run_has_begun_is_named_first() -> None:
    record = Record(AT)
    for host, held in (("ex1", False), ("ex2", True)):
        record.server_state_seen(host, read_host_facts({"manual_maintenance": held}, "facts"))
    assert first_line(record).startswith("  OUT OF SERVICE: ex2. No run has a state file")
    assert record.to_dict()["out_of_service"] == {}


def test_an_unreachable_server_is_named_first_until_it_responds() -> None:
    record = Record(AT)
    record.servers.not_reached("ex1")
    assert first_line(record) == "  UNREACHABLE: ex1."
    record.server_state_seen("ex1", read_host_facts({}, "facts"))
    assert record.to_dict()["unreachable"] == []


@pytest.mark.parametrize(("check_mode", "out"), [(False, {"ex2": LATER}), (True, {})])
def test_a_server_is_out_of_service_if_the_run_ends_while_it_enters_maintenance_mode(check_mode, out) -> None:
    record = Record(AT, check_mode=check_mode)
    record.server_state_seen("ex2", read_host_facts({}, "facts"))
    record.cut_off_while_leaving("ex2", LATER)
    assert record.to_dict()["out_of_service"] == out


ENTERED, LEFT = ({"changed": True, "after": {"serving": serving}} for serving in (False, True))
HALF_DONE = {"failed": True, "changed": True}


@pytest.mark.parametrize(
    ("results", "out"),
    [
        ([ENTERED], ["ex2"]),
        ([{**ENTERED, "changed": False}], ["ex2"]),
        ([ENTERED, LEFT], []),
        ([LEFT, ENTERED], ["ex2"]),
        ([{"failed": True}], []),
        ([HALF_DONE], ["ex2"]),
        ([ENTERED, HALF_DONE], ["ex2"]),
        ([ENTERED, {**HALF_DONE, "details": {"serving": True}}], []),
    ],
)
def test_maintenance_mode_without_a_plan(results, out) -> None:
    record = Record(AT)
    for result in results:
        record.maintenance_switched("ex2", result, LATER)
    assert list(record.to_dict()["out_of_service"]) == record.to_dict()["held_in_maintenance"] == out


@pytest.mark.parametrize(
    ("job", "taken_over", "playbook"),
    [
        ("", False, "maintenance --limit ex2 -e maintenance=left"),
        ("17", False, 'server_maintenance, and answer "Server" with "ex2", "Action" with "left"'),
        ("", True, "apply --limit ex2"),
    ],
)
def test_the_way_back_from_the_maintenance_of_an_administrator(job, taken_over, playbook) -> None:
    record = Record(AT, origin={"job": job}, out_of_service_since={"ex2": AT})
    lock = {"out": "EX2.contoso.example", "over": taken_over, "words": "rossi is at work"}
    record.server_state_seen("ex2", read_host_facts({"maintenance": {"offline": True}, "at_work": lock}, "facts"))
    record.run_finished(LATER)
    assert record.to_dict()["next_step"].endswith(f"{playbook}.")


@pytest.mark.parametrize(
    ("keys", "state"),
    [
        ({}, "interrupted"),
        ({"held_in_maintenance": ["ex2"]}, "held"),
        ({"server_states": {"ex2": "half_installed"}}, "half_installed"),
        ({"server_states": {"ex2": "of a later release"}}, "interrupted"),
        ({"server_states": ["damaged"]}, "interrupted"),
    ],
)
def test_a_server_that_is_not_read_keeps_its_state_from_the_last_record(tmp_path: Path, keys, state) -> None:
    folder = RecordFolder(str(tmp_path))
    folder.write({"record.json": json.dumps({"out_of_service": {"ex2": AT}, **keys})})
    record = Record(
        LATER, out_of_service_since=folder.out_of_service_since(), earlier_states=folder.out_of_service_states()
    )
    assert record.to_dict()["server_states"] == {"ex2": state}


@pytest.mark.parametrize(
    ("readings", "no_mail"),
    [
        pytest.param([("down", None)], ["A"], id="dead"),
        pytest.param([("up", None)], [], id="only_replication_is_stopped"),
        pytest.param([("down", None), ("up", True)], [], id="returned"),
    ],
)
def test_a_database_has_no_mail_while_its_server_is_down(readings: list[Any], no_mail: list[str]) -> None:
    record = Record(AT)
    for node, mounted in readings:
        databases = {"A": {"active": "EX1", "mounted": mounted}, "B": {"active": "EX2", "mounted": True}}
        members = {"EX1": {"up": bool(mounted), "node": node}}
        record.servers.dags_read({"DAG1": {"members": members, "databases": databases}})
    assert list(record.to_dict()["no_mail"]) == no_mail


def test_a_stranded_database_has_no_mail_until_it_is_read_as_mounted() -> None:
    record = Record(AT)
    task = FinishedTask(
        "server_maintenance", "ex2", delegate=None, status="ok", arguments={}, check_mode=False, received=AT
    )
    read_result(record, task, {"stranded": ["A", "Sales 2"]})
    assert list(record.to_dict()["no_mail"]) == ["A", "Sales 2"]
    record.databases_seen({"A": {"active": "EX1", "mounted": True}})
    assert list(record.to_dict()["no_mail"]) == ["Sales 2"]
