# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The summary whether there is mail, from the servers' responses."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.failure_status import (
    StatusCollector,
    estate_status_lines,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.support.data.defaults import plan_with_virtual_servers

AT = "2026-11-22T02:41:00.000Z"


def single(exchange: str | None = "running", **more: Any) -> dict[str, Any]:
    return {"exchange": exchange, "stopped": [], "rotation": None, "cluster": None, "problem": "", **more}


def node(state: str = "online", service: str = "running") -> dict[str, Any]:
    servers = {"EVS1": {"owner": "N1", "state": state}} if service == "running" else {}
    name = "c" if service == "running" else None
    return single(None, cluster={"name": name, "node": "N", "service": service, "virtual_servers": servers})


def told(answers: dict[str, Any], hosts: list[str], sets: dict[str, list[str]] | None = None) -> list[str]:
    found = StatusCollector()
    for host, answer in answers.items():
        found.add_status(host, answer, AT)
    servers = ["c/EVS1"] if any(host.startswith("n") for host in hosts) else []
    return estate_status_lines(found.to_dict(hosts, servers, sets or {}, ["n1", "n2"]))


def test_there_is_no_status_if_no_server_was_queried() -> None:
    assert StatusCollector().to_dict(["n1"], ["c/EVS1"], {}) is None
    assert estate_status_lines(None) == []


def test_an_online_virtual_server_whose_store_has_failed_proves_no_mail() -> None:
    answers = {host: {**node(), "failed_stores": ["SG1\\Staff"]} for host in ("n1", "n2")}
    assert told(answers, ["n1", "n2"])[0].endswith("UTC: NOT MOUNTED: SG1\\Staff.")


def test_servers_that_could_not_be_read_prove_no_mail() -> None:
    lines = told(dict.fromkeys(("s1", "s2"), single(problem="the password was refused")), ["s1", "s2"])
    assert lines[0].endswith("UNKNOWN: s1, s2.")


@pytest.mark.parametrize("second", [False, True])
def test_mail_is_not_called_available_beside_a_dismounted_database(second: bool) -> None:
    answers = {
        "s1": single(today={"service": "in", "databases": {"DB1": False}}),
        "s2": single(today={"service": "in", "databases": {"DB2": second}}),
    }
    assert told(answers, ["s1", "s2"])[0].endswith("NOT MOUNTED: DB1." if second else "NOT MOUNTED: DB1, DB2.")


@pytest.mark.parametrize(
    ("answers", "lines"),
    [
        (
            {"n1": node(), "n2": node(), "mbx1": single()},
            ["Mail is available.", "c/EVS1: online on N1", "mbx1: Exchange is running", "n1, n2: in the cluster"],
        ),
        (
            {"n1": node("partially_online"), "n2": node(service="stopped"), "mbx1": single("stopped")},
            [
                "NO MAIL: c/EVS1, mbx1.",
                "c/EVS1: partially online on N1",
                "EXCHANGE IS STOPPED",
                "NOT IN THE CLUSTER",
            ],
        ),
        (
            {"n1": {"problem": "n1 does not answer"}, "mbx1": single(stopped=["SNMP", "Trend"])},
            [
                "UNKNOWN: c/EVS1.",
                "c/EVS1: unknown",
                "mbx1: Exchange is running; still stopped: SNMP, Trend",
                "n1: could not be read: n1 does not answer",
                "n2: could not be read: The run had lost contact with it",
            ],
        ),
    ],
)
def test_whether_there_is_mail_comes_first(answers: dict[str, Any], lines: list[str]) -> None:
    said = told(answers, ["mbx1", "n1", "n2"])
    assert said[0] == f"Status at 02:41 UTC: {lines[0]}"
    assert [line for line in lines[1:] if not any(line in each for each in said[1:])] == []


def test_a_load_balanced_set_of_which_nobody_serves() -> None:
    out, inside = single(rotation="out"), single(rotation="in")
    sets = {"web": ["fe1", "fe2"]}
    assert "NO MAIL: web." in told({"fe1": out, "fe2": out}, ["fe1", "fe2"], sets)[0]
    said = told({"fe1": out, "fe2": inside}, ["fe1", "fe2"], sets)
    assert said[0].endswith("Mail is available.")
    assert "fe1: Exchange is running; out of the rotation" in said


def test_many_servers_take_a_line() -> None:
    hosts = [f"mbx{number:03}" for number in range(100)]
    assert told(dict.fromkeys(hosts, single()), hosts)[1:] == ["mbx000 and 99 others: Exchange is running"]


def test_terminal_page_and_record_have_it() -> None:
    record = Record(AT)
    record.plan_made(plan_with_virtual_servers("c/EVS1"))
    record.status_read("n1", node("failed"), AT)
    record.run_finished(AT)
    found = record.to_dict()
    assert found["standing"]["away"] == ["c/EVS1"]
    # Users without mail come first, right below the outcome.
    assert summary(found, "record.html")[2] == "  Status at 02:41 UTC: NO MAIL: c/EVS1."
    assert "NO MAIL: c/EVS1." in render(found)


def test_recovery_steps_are_listed_among_the_steps() -> None:
    record = Record(AT)
    step = {"step": "bring_online", "host": "n2", "cluster": "c", "object": "EVS1", "phase": "put_back"}
    record.step_done("n2", {"step": step, "changed": True, "after": {"state": "online", "owner": "N1"}}, AT)
    record.step_done("n2", {"step": {**step, "object": "EVS2"}, "changed": False}, AT)
    record.run_finished(AT)
    found = record.to_dict()
    assert [(each["object"], each["phase"]) for each in found["steps"]] == [("EVS1", "put_back")]
    assert "Recovery after the failure on n2" in render(found)
    assert "Bring a virtual server online: EVS1 on N1" in render(found), "not where the command came from"


def test_a_database_with_one_copy_left_is_served() -> None:
    found = StatusCollector()
    found.add_status("ex1", single(), AT)
    standing = found.to_dict(["ex1"], [], {}) or {}
    first = estate_status_lines({**standing, "one_copy": ["DB01"]})[0]
    assert first.endswith("DOWN TO ONE HEALTHY COPY: DB01. Mail is available."), first


def test_a_failed_query_does_not_hide_the_known_status() -> None:
    """It is the only server, and its installer has stopped Exchange, so the cmdlets do not respond."""
    said = told({"ex1": single("stopped", problem="Exchange could not be queried: no answer.")}, ["ex1"])
    assert said[0].endswith(": NO MAIL: ex1."), said
    assert said[1] == "ex1: EXCHANGE IS STOPPED; Exchange could not be queried: no answer"


@pytest.mark.parametrize(("exchange", "first"), [("running", ""), ("stopped", ", once its services run")])
def test_manual_commands_to_end_maintenance_mode_start_no_services(exchange: str, first: str) -> None:
    out = {"service": "out", "by_hand": ["Set-ServerComponentState EX1"]}
    said = told({"ex1": single(exchange, today=out)}, ["ex1"])
    assert f"To return ex1 to service manually{first}: Set-ServerComponentState EX1" in said
