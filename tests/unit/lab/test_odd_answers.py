# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Odd answers among the lab's faults: each changes only the property and the host that it names."""

from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import EstateError, load_estate, load_faults
from ansible_collections.mailops.exchange.lab.powershell.answer_faults import OddAnswers
from ansible_collections.mailops.exchange.lab.powershell.cmdlets import CMDLETS
from ansible_collections.mailops.exchange.lab.powershell.error_records import Problem
from ansible_collections.mailops.exchange.lab.powershell.organization import Tracked
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.tests.unit.lab.exchange_shell import Shell, estate
from ansible_collections.mailops.exchange.tests.unit.lab.pypsrp_client import client, listed, refusal

GROUP = {
    "hosts": {name: {"product": "2019"} for name in ("ex1", "ex2", "ex3")},
    "dags": {"DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {"copies": ["ex1", "ex2"]}}}},
}
#: Parameters of the reading cmdlets that cannot run without any.
ASKED = {
    "Get-Mailbox": {"Monitoring": True},
    "Get-ServerComponentState": {"Identity": "ex1"},
    "Get-HealthReport": {"Identity": "ex1"},
    "Get-ServerHealth": {"Identity": "ex1"},
    "Get-MailboxServerRedundancy": {"DatabaseAvailabilityGroup": "DAG1"},
    "Get-MailboxDatabaseCopyStatus": {"Identity": "*"},
}


def ask(shell: Shell, cmdlet: str, **parameters: Any) -> list[dict[str, Any]]:
    """Return the objects that a client of ex1's endpoint receives."""
    shell.organization.refresh()
    results = CMDLETS[cmdlet].run(shell.organization, shell.here, parameters)
    told = OddAnswers(shell.world, shell.organization, shell.here).change(cmdlet, parameters, iter(results))
    return [dict(each.properties) for each in told if not isinstance(each, Problem)]


def shell_with(**fault: Any) -> Shell:
    return Shell(make_world(estate(**GROUP)), [{"host": "ex2", **fault}])


@pytest.mark.parametrize("cmdlet", [name for name in CMDLETS if name.startswith(("Get-", "Test-"))])
def test_the_table_has_what_cmdlets_answer_with(cmdlet: str) -> None:
    shell = Shell(make_world(estate(**GROUP)))
    here = shell.here.name
    shell.organization.overrides["EnableRouteThroughMSGraphFeature"] = ["Enabled=true"]
    shell.organization.send_connectors["Internet"] = [here]
    shell.organization.tracking.append(Tracked(here, shell.organization.now, "RECEIVE", "SMTP", "<1@a>", here))
    told = shell(cmdlet, **ASKED.get(cmdlet, {}))
    assert {name for each in told for name in each} == set(table("answers")["cmdlets"][cmdlet])


def test_the_table_has_every_cmdlet() -> None:
    assert set(table("answers")["cmdlets"]) == set(CMDLETS)


@pytest.mark.parametrize(
    ("do", "more", "found"),
    [
        ("missing", {}, "gone"),
        (None, {}, None),
        ("other", {}, "Unknown"),
        ("other", {"value": 12}, 12),
    ],
)
def test_a_property_about_one_server(do: str | None, more: dict[str, Any], found: Any) -> None:
    shell = shell_with(on="answer get-queue messagecount", do=do, **more)
    assert all(isinstance(queue["MessageCount"], int) for queue in ask(shell, "Get-Queue", Server="EX1"))
    first, *others = ask(shell, "Get-Queue", Server="ex2.contoso.example")
    assert [queue.get("MessageCount", "gone") for queue in (first, *others)] == [found] * (1 + len(others))
    assert first["Status"]
    # The fault applies to a single response, however many queues are in it.
    assert all(isinstance(queue["MessageCount"], int) for queue in ask(shell, "Get-Queue", Server="EX2"))


def test_an_odd_answer_affects_one_of_several_servers() -> None:
    shell = shell_with(on="answer Get-MailboxServer DatabaseCopyAutoActivationPolicy", do="other", times=9)
    told = {each["Name"]: each["DatabaseCopyAutoActivationPolicy"] for each in ask(shell, "Get-MailboxServer")}
    assert told["EX2"] == 7
    assert told["EX1"].text == "Unrestricted"
    shell = shell_with(on="answer Get-MailboxDatabaseCopyStatus", do="missing", times=9)
    told = ask(shell, "Get-MailboxDatabaseCopyStatus", Identity="DB01")
    assert [each["MailboxServer"] for each in told] == ["EX1"]


def test_an_odd_answer_without_a_host_applies_to_all() -> None:
    shell = shell_with(on="answer Get-DatabaseAvailabilityGroup Servers", do="null")
    assert [each["Servers"] for each in ask(shell, "Get-DatabaseAvailabilityGroup")] == [None]


def test_refused_like_a_cmdlet_that_does_not_exist() -> None:
    shell = shell_with(on="answer Set-ServerComponentState", do="refused")
    given = {"Component": "HubTransport", "State": "Draining", "Requester": "Maintenance"}
    ask(shell, "Set-ServerComponentState", Identity="EX1", **given)
    with pytest.raises(Problem, match="'Set-ServerComponentState' is not recognized") as caught:
        ask(shell, "Set-ServerComponentState", Identity="EX2", **given)
    assert caught.value.kind == "CommandNotFoundException"
    states = {name: server.state("HubTransport") for name, server in shell.organization.servers.items()}
    assert states == {"ex1": "Draining", "ex2": "Active", "ex3": "Active"}


def test_a_third_party_client_gets_the_odd_answer() -> None:
    """A refusal is a response like any other over the network, and the shell stays open."""
    written = estate(hosts={"ex1": {"product": "2019"}})
    faults = [{"host": "ex1", "on": "answer Get-Queue", "do": "refused"}]
    faults += [{"host": "ex1", "on": "answer Get-Queue Status", "do": "other", "value": ["Ready", "Retry"]}]
    with Lab(written, faults) as lab, ExitStack() as stack:
        ask_there = client(lab, "ex1", stack)
        assert "'Get-Queue' is not recognized" in refusal(ask_there("Get-Queue"))
        first = ask_there("Get-Queue").output[0]
        assert listed(first.adapted_properties["Status"]) == ["Ready", "Retry"]
        assert isinstance(ask_there("Get-Queue").output[0].adapted_properties["Status"], str)
        assert lab.trouble == []


def test_only_once_the_server_is_out_of_service() -> None:
    shell = shell_with(on="answer Get-Queue Status", do="missing", after="out", times=99)
    given = {"Component": "HubTransport", "Requester": "Maintenance"}
    for name, state in (("EX1", "Draining"), ("EX2", "Active")):
        ask(shell, "Set-ServerComponentState", Identity=name, State=state, **given)
        assert "Status" in ask(shell, "Get-Queue", Server="EX2")[0]
    ask(shell, "Set-ServerComponentState", Identity="EX2", State="Draining", **given)
    assert "Status" not in ask(shell, "Get-Queue", Server="EX2")[0]


ESTATE = """
update: [exchange-2026-10-su]
hosts: {ex1: {product: "2019"}, fe1: {product: "2003"}}
"""


@pytest.mark.parametrize(
    ("row", "said"),
    [
        ("on: answer, do: missing", 'on: found "", expected the source of an answer, such as Get-Queue'),
        ("on: answer Get-Queues, do: missing", "(did you mean Get-Queue?)"),
        ("on: answer Get-Queue MessagesCount, do: missing", "(did you mean MessageCount?)"),
        ("on: answer Get-Queue MessageCount, do: refused", "MessageCount alone: one of missing, null, other"),
        ("on: answer Get-Queue, do: null", "the whole answer of Get-Queue: one of missing, refused"),
        ("on: answer Get-Queue, do: exit, code: 1", "the whole answer of Get-Queue: one of missing, refused"),
        ("on: answer Get-Queue Status, do: missing, value: 1", "value: is only used with do: other"),
        ("on: answer Mount-Database Name, do: missing", 'does not return "Name"; expected nothing here'),
        ("on: answer Win32_Service Stat, do: missing", "(did you mean State?)"),
        ("on: answer HKXX\\Software, do: missing", "expected a key below HKLM"),
        ("on: answer ipconfig.exe, do: missing", "expected answer followed by only a Windows program"),
        ("on: answer sc.exe State, do: missing", "expected answer followed by only a Windows program"),
        ("on: answer ldap rangeUpper, do: missing", "ldap returns nothing about ex1; expected dc1"),
        ("on: restart, do: stay_down, after: out", "after: is only used with on: answer"),
        ("on: answer Get-Queue, do: missing, after: noon", "expected one of out, install, restart"),
    ],
)
def test_an_impossible_odd_answer_is_refused(tmp_path: Path, row: str, said: str) -> None:
    with pytest.raises(EstateError) as caught:
        read(tmp_path, f"host: ex1, {row}")
    assert len(caught.value.problems) == 1
    assert said in caught.value.problems[0]


def test_no_cmdlet_tells_of_an_older_server(tmp_path: Path) -> None:
    with pytest.raises(EstateError, match="Get-Queue returns nothing about fe1; expected ex1"):
        read(tmp_path, "host: fe1, on: answer Get-Queue, do: missing")


@pytest.mark.parametrize(
    "row",
    [
        "host: ex1, on: answer Get-Queue MessageCount, do: null, times: 99",
        "host: ex1, on: answer Win32_Service State, do: other, value: [Running, Stopped], after: restart",
        r"host: ex1, on: answer HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion /v ProductName, do: null",
        "host: fe1, on: answer sc.exe, do: exit, code: 5",
        "host: dc1, on: answer ldap rangeUpper, do: other",
        "host: ex1, on: answer Mount-Database, do: refused",
    ],
)
def test_a_possible_odd_answer_is_accepted(tmp_path: Path, row: str) -> None:
    assert len(read(tmp_path, row)) == 1


def read(folder: Path, row: str) -> list[dict[str, Any]]:
    for name, text in (("my.yml", ESTATE), ("faults.yml", f"- {{{row}}}\n")):
        (folder / name).write_text(text, encoding="utf-8")
    loaded = load_estate(folder / "my.yml")
    faults = load_faults(folder / "faults.yml", loaded)
    make_world(loaded).faults.load(faults)
    return faults


def test_the_rows_of_the_guide(tmp_path: Path) -> None:
    guide = (Path(__file__).parents[3] / "docs" / "development" / "lab.md").read_text(encoding="utf-8")
    rows = guide.partition("## Odd answers")[2].partition("```yaml\n")[2].partition("```")[0]
    (tmp_path / "my.yml").write_text(ESTATE, encoding="utf-8")
    (tmp_path / "faults.yml").write_text(rows, encoding="utf-8")
    assert len(load_faults(tmp_path / "faults.yml", load_estate(tmp_path / "my.yml"))) == rows.count("\n") > 9
