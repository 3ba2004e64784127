# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The client for Exchange's cmdlets works with a real PowerShell instead of the lab's own model of one."""

import subprocess
import sys
import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import values
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import CmdletFailed
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.local_shell import LocalShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import Endpoint, RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.result_fields import fields
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers import cmdlet_rights
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost

from ...support.estates.exchange_site import ADMIN, PASSWORD, Site, served
from ...support.services.powershell_engine import Engine, program
from ...support.services.powershell_exchange import RealShells, answering
from .local import local_server

pytestmark = pytest.mark.skipif(program() is None, reason="no pwsh (make powershell, or PowerShell 7 on the PATH)")

NEEDED = {
    "Get-ServerComponentState": {"Identity": "EX1"},
    "Get-HealthReport": {"Identity": "EX1"},
    "Get-Mailbox": {"Monitoring": True, "Database": "DB 01", "IgnoreDefaultScope": True},
    "Get-MailboxDatabase": {"Status": True},
    "Get-MessageTrackingLog": {"MessageId": "<1@contoso.example>", "Start": datetime(2026, 12, 22, 3, 0, tzinfo=UTC)},
}
DRAIN = {"Identity": "EX2", "Component": "HubTransport", "Requester": "Maintenance", "State": "Draining"}


@pytest.fixture(scope="module")
def exchange() -> Iterator[tuple[Site, RealShells]]:
    engine = Engine()
    try:
        with answering(engine) as found:
            yield found
    finally:
        engine.close()


def session(exchange: tuple[Site, RealShells], **options: Any) -> ExchangeShell:
    site = exchange[0]
    way = Endpoint(site.addresses["ex1"], site.http, path="PowerShell", user=ADMIN, password=PASSWORD)
    return ExchangeShell(RemoteShell([way], **options))


@pytest.fixture(scope="module", params=["remote", "local"])
def shell(request: pytest.FixtureRequest, exchange: tuple[Site, RealShells]) -> Iterator[ExchangeShell]:
    """Return the same engine, over the network and by the script that runs on the server."""
    if request.param == "remote":
        with session(exchange) as opened:
            yield opened
        return
    with local_server() as server, ExchangeShell(LocalShell(server, "admin", "", limit=120)) as opened:
        yield opened


remote_alone = pytest.mark.parametrize("shell", ["remote"], indirect=True)


@pytest.mark.parametrize("cmdlet", fields())
def test_every_field_is_read(shell: ExchangeShell, cmdlet: str) -> None:
    found = shell.read(cmdlet, **NEEDED.get(cmdlet, {}))
    assert found
    for each in found:
        assert {name: each[name] for name in each}
        assert each.has_name


def test_cmdlet_results_are_parsed_into_values(shell: ExchangeShell) -> None:
    server = shell.one("Get-ExchangeServer", Identity="ex2")
    assert values.version(server["AdminDisplayVersion"]) == "15.2.2562.17"
    assert server["ServerRole"] == "Mailbox"
    assert server["Site"] == "contoso.example/Configuration/Sites/Rome"
    database = shell.one("Get-MailboxDatabase", Status=True)
    assert values.size(database["DatabaseSize"]) == 54_895_443_968
    assert values.pairs(database["ActivationPreference"]) == {"EX1": "1", "EX2": "2"}
    assert values.seconds(values.pairs(database["ReplayLagTimes"])["EX2"]) == 604800
    assert timedelta(hours=5) < datetime.now(UTC) - database["LastFullBackup"] < timedelta(hours=7)
    group = shell.one("Get-DatabaseAvailabilityGroup", Status=True)
    assert group["Servers"] == ["EX1", "EX2"]
    assert group["ServersInMaintenance"] == []
    assert values.seconds(group["PreferenceMoveFrequency"]) == 3600


@pytest.mark.parametrize(
    ("name", "given", "kind", "arrived"),
    [
        ("Text", " $(Get-Date) 'a' \"b\" `n & <äöü> 😀 ", "String", None),
        ("Text", "", "String", None),
        ("Text", "x" * 100_000, "String", None),
        ("Texts", [], "String[]", None),
        ("Texts", ["one"], "String[]", None),
        ("Texts", ["one", "two, three"], "String[]", None),
        ("When", datetime(2026, 12, 22, 3, 0, tzinfo=UTC), "DateTime", None),
        ("Long", values.format_time_span(604_800), "TimeSpan", 604_800),
        ("Long", "-00:00:00.0010000", "TimeSpan", -0.001),
        ("Number", 2**40, "Int64", None),
        ("Number", -3, "Int64", None),
        ("Truth", False, "Boolean", None),
        ("Truth", True, "Boolean", None),
        ("Flag", True, "SwitchParameter", None),
        ("Flag", False, "SwitchParameter", None),
        ("Word", "blocked", "Policy", "Blocked"),
    ],
)
def test_parameters_arrive(shell: ExchangeShell, name: str, given: Any, kind: str, arrived: Any) -> None:
    (found,) = shell.ask("Get-Received", **{name: given})
    assert found == {"Name": name, "Kind": kind, "Value": given if arrived is None else arrived}


@pytest.mark.parametrize(
    ("cmdlet", "parameters", "reason", "remedy"),
    [
        ("Get-Missing", {}, "CommandNotFoundException", "management role"),
        ("Get-Queue", {"Sever": "EX1"}, "ParameterBindingException", "management role"),
        ("Get-ExchangeServer", {"Identity": "EX9"}, "ManagementObjectNotFoundException", "correct the name"),
        ("Get-ServerComponentState", {"Identity": "EX9"}, "ManagementObjectNotFoundException", "correct the name"),
        ("Test-Behaviour", {"What": "denied"}, "UnauthorizedAccessException", ""),
        ("Test-Behaviour", {"What": "ending"}, "RuntimeException", ""),
        ("Test-Behaviour", {"What": "errors"}, "WriteErrorException", ""),
    ],
)
def test_errors_are_classified_by_kind(
    shell: ExchangeShell, cmdlet: str, parameters: dict[str, Any], reason: str, remedy: str
) -> None:
    with pytest.raises(CmdletFailed) as failed:
        shell.ask(cmdlet, **parameters)
    assert failed.value.reason == reason
    assert remedy in failed.value.remedy
    assert len(failed.value.details.get("others", [])) == (2 if parameters.get("What") == "errors" else 0)


@remote_alone
@pytest.mark.parametrize(
    ("cmdlet", "parameters"),
    [
        ("Get-Missing", {}),
        ("Get-Queue", {"Sever": "EX1"}),
        ("Get-ServerComponentState", {}),
        ("Set-ServerComponentState", {**DRAIN, "State": "Drowsy"}),
    ],
)
def test_the_lab_tells_errors_alike(shell: ExchangeShell, cmdlet: str, parameters: dict[str, Any]) -> None:
    told = []
    with served() as site:
        way = Endpoint(site.addresses["ex1"], site.http, path="PowerShell", user=ADMIN, password=PASSWORD)
        with ExchangeShell(RemoteShell([way])) as lab:
            for each in (shell, lab):
                with pytest.raises(CmdletFailed) as failed:
                    each.what_if(cmdlet, **parameters) if cmdlet.startswith("Set") else each.ask(cmdlet, **parameters)
                told.append((failed.value.reason, failed.value.details["category"], failed.value.details["id"]))
    assert told[0] == told[1]


def test_a_question_that_nobody_can_answer(shell: ExchangeShell) -> None:
    with pytest.raises(CmdletFailed, match=r"(?i)prompt"):
        shell.ask("Test-Behaviour", What="asking")


def test_a_change_needs_no_hand_and_a_trial_changes_nothing(shell: ExchangeShell) -> None:
    def state() -> Any:
        return shell.one("Get-ServerComponentState", Identity="EX2", Component="HubTransport")

    shell.what_if("Set-ServerComponentState", **DRAIN)
    assert state()["State"] == "Active"
    assert shell.mutated is False
    shell.change("Set-ServerComponentState", **DRAIN)
    assert state()["State"] == "Draining"
    assert values.requesters(state()["LocalStates"]) == {"Maintenance": "Draining"}


@pytest.mark.parametrize(
    ("cmdlet", "parameters", "arrived"),
    [
        (
            "Move-ActiveMailboxDatabase",
            {
                "Identity": "DB 01",
                "ActivateOnServer": "EX2",
                "MoveComment": "mailops.exchange, run 7",
                "SkipClientExperienceChecks": True,
            },
            [
                "ActivateOnServer=EX2",
                "Identity=DB 01",
                "MoveComment=mailops.exchange, run 7",
                "SkipClientExperienceChecks=True",
            ],
        ),
        (
            "Set-MailboxServer",
            {"Identity": "EX1", "DatabaseCopyAutoActivationPolicy": "Blocked"},
            ["DatabaseCopyAutoActivationPolicy=Blocked", "Identity=EX1"],
        ),
        (
            "Set-DatabaseAvailabilityGroup",
            {"Identity": "DAG1", "PreferenceMoveFrequency": values.format_time_span(3600)},
            ["Identity=DAG1", "PreferenceMoveFrequency=01:00:00"],
        ),
        ("Mount-Database", {"Identity": "DB 01"}, ["Identity=DB 01"]),
        ("Redirect-Message", {"Server": "EX1", "Target": "ex2.contoso.example"}, None),
    ],
)
def test_every_change_arrives(shell: ExchangeShell, cmdlet: str, parameters: dict[str, Any], arrived: Any) -> None:
    """The cmdlet gets its parameters in the real call, but not in the trial."""
    shell.what_if(cmdlet, **parameters)
    assert shell.ask("Get-Noted", Name=cmdlet) == [{"Name": cmdlet, "Given": None}]
    shell.change(cmdlet, **parameters)
    found = shell.ask("Get-Noted", Name=cmdlet)[0]["Given"]
    assert found == (arrived or [f"{name}={value}" for name, value in parameters.items()])


def test_the_rights_that_a_run_needs_are_checked(shell: ExchangeShell) -> None:
    assert cmdlet_rights.missing_cmdlets(shell, "EX1", "DAG1") == []


def test_extra_cmdlet_output_does_not_affect_the_result(shell: ExchangeShell) -> None:
    assert shell.ask("Test-Behaviour", What="noise") == [{"value": "done"}]
    # PowerShell loses the warnings of cmdlets that were imported from another session.
    assert shell.warnings == ([] if shell.server == "ex1" else ["first", "second\nline"])


def test_large_answers_and_odd_ones(shell: ExchangeShell) -> None:
    (large,) = shell.ask("Test-Behaviour", What="large")
    assert len(large["value"]) == 900 * 1024
    assert [each["Name"] for each in shell.ask("Test-Behaviour", What="many")] == [f"DB{n}" for n in range(1, 501)]
    (odd,) = shell.ask("Test-Behaviour", What="odd")
    assert odd.pop("Itself")["Name"] == "a"
    assert odd["Queue"] == [1, 2]
    assert odd["First"].year == 1
    assert odd["Last"].year == 9999
    assert odd["Text"] == "Umlaut äöü 😀\r\n<&> _x000D_"
    assert odd["Nothing"] is None


@remote_alone
def test_sessions_share_a_process_and_its_numbers(exchange: tuple[Site, RealShells], shell: ExchangeShell) -> None:
    """Message numbers continue over sessions, and a cmdlet's messages to other sessions count as well."""
    shell.ask("Get-AuthConfig")
    shell.close()
    for what in ("others", "noise"):
        with session(exchange) as opened:
            assert opened.ask("Test-Behaviour", What=what) == [{"value": "done"}]
    first, second = (each.numbers for each in exchange[1].sessions[-2:])
    assert 1 < first[0] < first[-1] < second[0]
    assert first[-1] - first[0] >= len(first), "one is left out"


@remote_alone
def test_a_session_that_ends_while_nobody_asks(exchange: tuple[Site, RealShells], shell: ExchangeShell) -> None:
    shell.close()
    with session(exchange) as opened:
        assert opened.ask("Get-AuthConfig")
        exchange[1].sessions[-1].end()
        assert opened.ask("Get-AuthConfig")


@remote_alone
def test_a_session_that_ends_in_the_middle(exchange: tuple[Site, RealShells], shell: ExchangeShell) -> None:
    """This happens when the application pool restarts. A new session reads what the cmdlet has done."""
    shell.close()
    name = "work"
    with session(exchange) as opened:
        opened.ask("Get-AuthConfig")
        there = exchange[1].sessions[-1]
        before = len(there.numbers)

        def cut() -> None:
            with there.changed:
                there.changed.wait_for(lambda: len(there.numbers) > before, 30)
            there.end()

        threading.Thread(target=cut).start()
        with pytest.raises(ConnectionLost, match="error 995") as lost:
            opened.change("Start-Work", Name=name)
        assert "next run" in lost.value.remedy
        assert opened.mutated
        assert opened.ask("Test-Work", Name=name) == [{"value": True}]


@remote_alone
def test_a_playbook_asks_twice(exchange: tuple[Site, RealShells], shell: ExchangeShell, tmp_path: Path) -> None:
    shell.close()
    site = exchange[0]
    way = {"servers": [site.addresses["ex1"]], "port": site.http, "transport": "negotiate", "scheme": "http"}
    defaults = {"group/mailops.exchange.shell": {**way, "user": ADMIN, "password": PASSWORD}}
    told = "{{ organization.msg }} {{ group.msg }}"
    tasks: list[dict[str, Any]] = [
        {"mailops.exchange.organization_info": {"aspects": ["components"]}, "register": "organization"},
        {"mailops.exchange.dag_info": {}, "register": "group"},
        {"ansible.builtin.debug": {"msg": told}},
    ]
    play = {"hosts": "localhost", "gather_facts": False, "module_defaults": defaults, "tasks": tasks}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")
    command = [str(Path(sys.executable).with_name("ansible-playbook")), str(tmp_path / "play.yml")]
    done = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    assert "2 Exchange servers" in done.stdout, done.stdout
    assert "DAG1: 2 members, 1 databases" in done.stdout, done.stdout
