# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The client for Exchange's cmdlets, against the lab's endpoints over the network."""

import re
from collections.abc import Iterator
from contextlib import nullcontext
from datetime import timedelta
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell import cmdlets as lab_cmdlets
from ansible_collections.mailops.exchange.lab.powershell import pools, shells
from ansible_collections.mailops.exchange.lab.powershell.calls import Calls
from ansible_collections.mailops.exchange.lab.powershell.pools import Pool
from ansible_collections.mailops.exchange.lab.powershell.server import DOWN, POOL_STOPPED, UP
from ansible_collections.mailops.exchange.lab.protocols import soap
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.lockout_guard import try_on_one_host_first
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import runspace_pool, values
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import (
    CmdletFailed,
    from_error_records,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    ConnectionLost,
    ReadOnlyViolation,
    Refused,
    Unreachable,
)
from ansible_collections.mailops.exchange.tests.unit.cmdlets.lab_shell import DRAIN, endpoint, shell

from ...support.estates.exchange_site import ADMIN, NOW, READER, Site, served

pytestmark = pytest.mark.ci


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with served() as running:
        yield running


def test_one_pool_serves_many_cmdlets(site: Site) -> None:
    with shell(site) as opened:
        servers = opened.ask("Get-ExchangeServer")
        states = opened.ask("Get-ServerComponentState", Identity="ex2")
        assert site.endpoints["ex1"].shells.open_shells(ADMIN) == 1
    assert site.endpoints["ex1"].shells.open_shells(ADMIN) == 0
    assert [values.version(each["AdminDisplayVersion"]) for each in servers] == ["15.2.2562.17"] * 2 + ["15.2.1748.24"]
    assert len(states) == 34
    assert states[0]["State"] == "Active"


@pytest.mark.parametrize(
    ("cmdlet", "parameters"),
    [
        ("Get-ExchangeServer", {}),
        ("Get-MailboxServer", {}),
        ("Get-ServerComponentState", {"Identity": "ex3"}),
        ("Get-MailboxDatabase", {"Status": True}),
        ("Get-Queue", {"Server": "ex1"}),
        ("Get-HealthReport", {"Identity": "ex1"}),
        ("Get-ServerHealth", {"Identity": "ex1"}),
        ("Test-ServiceHealth", {"Server": "ex1"}),
        ("Get-ExchangeCertificate", {"Server": "ex1"}),
        ("Get-TransportService", {"Identity": "ex1"}),
        ("Get-AuthConfig", {}),
    ],
)
def test_both_levels_read_the_same(site: Site, cmdlet: str, parameters: Any) -> None:
    site.organization.servers["ex3"].ask("HubTransport", "Sidelined", "Inactive")
    with shell(site) as text, shell(site, path="PowerShell/?SerializationLevel=Full") as typed:
        found = text.ask(cmdlet, **parameters)
        assert found
        assert found == typed.ask(cmdlet, **parameters)


def test_values_are_plain(site: Site) -> None:
    with shell(site) as opened:
        database = opened.ask("Get-MailboxDatabase", Identity="DB01", Status=True)[0]
        role = opened.ask("Test-ServiceHealth")[0]
    assert values.size(database["DatabaseSize"]) == 54_895_443_968
    assert database["LastFullBackup"] == NOW - timedelta(hours=6)
    assert "MSExchangeIS" in role["ServicesRunning"]
    assert role["RequiredServicesRunning"] is True


def test_a_change_needs_no_hand_and_check_mode_sends_none(site: Site) -> None:
    with shell(site, read_only=True) as checking, pytest.raises(ReadOnlyViolation):
        checking.change("Redirect-Message", Server="ex1", Target="ex2.contoso.example")
    with shell(site) as opened:
        waiting = sum(queue["MessageCount"] for queue in opened.ask("Get-Queue", Server="ex1"))
        assert not opened.mutated
        assert opened.change("Redirect-Message", Server="ex1", Target="ex2.contoso.example") == []
        assert opened.mutated
        left = [sum(queue["MessageCount"] for queue in opened.ask("Get-Queue", Server="ex1")) for _reading in range(2)]
    assert waiting == 12, "the shadow queue stays"
    assert left == [12, 5], "the shadow queue stays"


def test_cmdlet_errors_are_classified_by_kind(site: Site) -> None:
    site.organization.roles[READER] = {"Get-ExchangeServer"}
    with shell(site) as opened, pytest.raises(CmdletFailed, match="'ex9' couldn't be found") as missing:
        opened.ask("Get-ServerComponentState", Identity="ex9")
    assert missing.value.reason == "ManagementObjectNotFoundException"
    with shell(site, user=READER) as opened:
        with pytest.raises(CmdletFailed) as hidden:
            opened.ask("Get-Queue")
        assert "Get-ManagementRole -Cmdlet Get-Queue" in hidden.value.remedy
        assert len(opened.ask("Get-ExchangeServer")) == 3, "an error is no end of the pool"
    site.organization.roles[READER] = None
    with shell(site, user=READER) as opened, pytest.raises(Unreachable, match="management roles") as barred:
        opened.ask("Get-ExchangeServer")
    assert "role group" in barred.value.remedy


@pytest.mark.parametrize(
    ("left_out", "reason", "told"),
    [
        ("", "ManagementObjectNotFoundException", "'ex9' couldn't be found"),
        (r'<\w+ N="ErrorCategory_\w+">[^<]*</\w+>', "", ""),
        (r'<S N="Message">[^<]*</S>', "ManagementObjectNotFoundException", ""),
    ],
)
def test_an_error_that_lacks_something_is_an_error(
    site: Site, monkeypatch: pytest.MonkeyPatch, left_out: str, reason: str, told: str
) -> None:
    """It is never an exception of Python."""
    send = Pool.send

    def lacking(pool: Pool, target: str, room: int) -> Iterator[bytes]:
        for fragment in send(pool, target, room):
            data = re.sub(left_out.encode() or b"^$", b"", fragment[21:]) if target else fragment[21:]
            yield fragment[:17] + len(data).to_bytes(4, "big") + data

    with shell(site) as opened:
        opened.ask("Get-ExchangeServer")
        monkeypatch.setattr(Pool, "send", lacking)
        with pytest.raises((CmdletFailed, Unreachable)) as failed:
            opened.ask("Get-ServerComponentState", Identity="ex9")
    assert told in str(failed.value)
    assert reason == getattr(failed.value, "reason", "")


def test_a_failure_without_a_reason_is_reported_with_a_remedy(site: Site) -> None:
    ended = from_error_records([], "Get-Queue", "ex1")
    assert "gives no reason" in ended.message
    assert ended.remedy


@pytest.mark.parametrize(("older", "knows"), [(2, True), (9, False)])
def test_a_shell_that_was_handed_to_an_older_server_is_left(
    site: Site, monkeypatch: pytest.MonkeyPatch, older: int, knows: bool
) -> None:
    """The front end chooses the server for each shell. The first ``older`` shells are on one without the parameter."""
    asked = []

    def bind(name: str, given: Any, here: Any) -> Any:
        asked.append(name)
        known = SimpleNamespace(version=(15, 0, 0, 0)) if len(asked) <= older else here
        return lab_cmdlets.bind(name, given, known)

    monkeypatch.setattr(pools, "bind", bind)
    # The group does not exist, which only a server with the parameter can report.
    said = "couldn't be found on" if knows else "cannot be found that matches"
    with shell(site) as opened, pytest.raises(CmdletFailed, match=said):
        opened.ask("Get-MailboxServerRedundancy", DatabaseAvailabilityGroup="DAG1")
    assert len(asked) == (3 if knows else 4)
    assert site.endpoints["ex1"].shells.open_shells(ADMIN) == 0


@pytest.mark.parametrize("older", [1, 9])
def test_a_missing_cmdlet_is_tried_in_one_more_shell(site: Site, monkeypatch: pytest.MonkeyPatch, older: int) -> None:
    """An older server may lack the cmdlet. If the account lacks the role, every server has the same response."""
    asked = []

    def bind(name: str, given: Any, here: Any) -> Any:
        asked.append(name)
        if len(asked) <= older:
            raise lab_cmdlets.unknown(name)
        return lab_cmdlets.bind(name, given, here)

    monkeypatch.setattr(pools, "bind", bind)
    with shell(site) as opened, pytest.raises(CmdletFailed) if older > 1 else nullcontext() as failed:
        assert opened.ask("Get-ExchangeServer")
    assert len(asked) == 2
    assert failed is None or failed.value.reason == "CommandNotFoundException"


def test_ask_refuses_cmdlets_that_are_not_read_only(site: Site) -> None:
    with shell(site) as opened, pytest.raises(ValueError):
        opened.ask("Set-ServerComponentState", Identity="ex1", **DRAIN)
    with shell(site) as opened, pytest.raises(ValueError):
        opened.change("Get-Queue")
    with pytest.raises(Refused, match="no Exchange server"):
        ExchangeShell(RemoteShell([]))


def test_a_shell_that_gets_free_is_waited_for(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """With several forks, as many hosts are read in parallel with the same account."""
    monkeypatch.setattr(shells, "MAX_SHELLS", 1)
    monkeypatch.setattr(runspace_pool, "_RETRY_SECONDS", 0.0)
    with shell(site) as first:
        first.ask("Get-ExchangeServer", Identity="ex1")
        said: list[str] = []

        def hear(text: str) -> None:
            said.append(text)
            if len(said) == 3:
                first.close()

        with ExchangeShell(RemoteShell([endpoint(site)], trace=hear)) as late:
            assert late.ask("Get-ExchangeServer", Identity="ex1")
    assert any("free shell" in each for each in said)


def test_the_shell_limit_is_reported(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shells, "MAX_SHELLS", 2)
    monkeypatch.setattr(runspace_pool, "_FREE_SHELL_SECONDS", 0.0)
    crowd = [shell(site) for _number in range(2)]
    for each in crowd:
        each.ask("Get-ExchangeServer", Identity="ex1")
    with shell(site) as late, pytest.raises(Unreachable, match="concurrent shells") as full:
        late.ask("Get-ExchangeServer")
    assert "15 minutes" in full.value.remedy
    for each in crowd:
        each.close()


def test_a_shell_whose_opening_was_given_up_is_deleted(site: Site) -> None:
    opened = ExchangeShell(RemoteShell([endpoint(site)], limit=0))
    with opened, pytest.raises(Unreachable, match="did not open its remote shell"):
        opened.ask("Get-ExchangeServer")
    assert site.endpoints["ex1"].shells.open_shells(ADMIN) == 0


@pytest.mark.parametrize("renewed", [3, 250])
def test_finished_cmdlets_do_not_fill_a_shell(site: Site, monkeypatch: pytest.MonkeyPatch, renewed: int) -> None:
    """It does not matter whether a new shell is opened in time, or the server allows fewer cmdlets than expected."""
    monkeypatch.setattr(shells, "MAX_COMMANDS", 4)
    monkeypatch.setattr(runspace_pool, "_MAX_CMDLETS_PER_SHELL", renewed)
    said: list[str] = []
    with ExchangeShell(RemoteShell([endpoint(site)], trace=said.append)) as opened:
        for _again in range(8):
            opened.ask("Get-ExchangeServer", Identity="ex1")
        assert site.endpoints["ex1"].shells.open_shells(ADMIN) == 1
    assert bool(said) == (renewed > 4), "in time nothing is refused"


def test_a_session_ended_by_the_server_is_reported(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """A restart of its application pool has this effect while a cmdlet runs."""

    def gone(*unused: Any) -> bool:
        raise soap.Fault(995, "w:InternalError", "The I/O operation has been aborted. ")

    with shell(site) as opened:
        opened.ask("Get-ExchangeServer")
        monkeypatch.setattr(Pool, "send", gone)
        with pytest.raises(ConnectionLost, match="error 995") as ended:
            opened.change("Set-ServerComponentState", Identity="ex2", **DRAIN)
    site.organization.servers["ex2"].components.clear()
    assert "next run" in ended.value.remedy


def interrupted(fates: dict[int, str]) -> Calls:
    return Calls(lambda number: fates.get(number, ""))


@pytest.mark.parametrize("fate", ["drop", "refuse"])
def test_a_question_whose_answer_got_lost_is_asked_again(fate: str) -> None:
    with served(calls=interrupted({2: fate})) as site, shell(site) as opened:
        for _again in range(3):
            assert len(opened.ask("Get-ExchangeServer")) == 3
        there = site.endpoints["ex1"].shells
        assert there.calls.number == 4, "the broken pool is not left open"
        assert there.open_shells(ADMIN) == 1, "the broken pool is not left open"


def test_a_change_with_a_lost_connection_is_reported() -> None:
    with served(calls=interrupted({1: "drop"})) as site, shell(site) as opened:
        with pytest.raises(ConnectionLost):
            opened.change("Set-ServerComponentState", Identity="ex2", **DRAIN)
        assert opened.mutated


@pytest.mark.parametrize("state", [DOWN, POOL_STOPPED])
def test_another_server_answers_for_one_that_is_being_updated(state: str) -> None:
    states = {"ex1": state}
    with served() as site:
        for name, each in site.endpoints.items():
            each._state = lambda name=name: states.get(name, UP)  # type: ignore[misc]
        with shell(site, "ex1", "ex2") as opened:
            assert len(opened.ask("Get-ExchangeServer")) == 3
            assert opened.server == site.addresses["ex2"]
        with shell(site, "ex1") as alone, pytest.raises(Unreachable) as gone:
            alone.ask("Get-ExchangeServer")
    assert "another Exchange server" in gone.value.remedy


def test_a_refused_password_is_tried_once(site: Site) -> None:
    with shell(site, "ex1", "ex2", password="wrong") as opened, pytest.raises(Unreachable) as refused:
        opened.ask("Get-ExchangeServer")
    assert "user and password" in refused.value.remedy
    assert "wrong" not in str(refused.value)
    assert opened.server == site.addresses["ex1"]


def test_logons_that_exchange_does_not_offer(tmp_path: Path) -> None:
    with served(offered=("Kerberos", "Basic")) as site:
        with (
            shell(site) as opened,
            pytest.raises(Unreachable, match="does not offer ntlm authentication over http") as told,
        ):
            opened.ask("Get-ExchangeServer")

        assert "Kerberos" in told.value.remedy
        secure = {"port": site.https, "scheme": "https", "auth": "basic"}
        with shell(site, **secure, cert_validation=False) as opened:
            assert len(opened.ask("Get-ExchangeServer")) == 3

        for name, words in (("ex1", "does not accept user"), ("ex2", "was not tried for cmdlets after ex1 had")):
            trying = partial(
                try_on_one_host_first, tmp_path, ADMIN, "wrong", name, max_refusing_hosts=1, where="for cmdlets"
            )
            mistyped = shell(site, name, **secure, cert_validation=False, password="wrong", trying=trying)
            with mistyped as opened, pytest.raises(Unreachable, match=words):
                opened.ask("Get-ExchangeServer")

        with shell(site, **secure) as opened, pytest.raises(Unreachable, match="an untrusted CA") as unknown:
            opened.ask("Get-ExchangeServer")
        assert "ca_file" in unknown.value.remedy
        with shell(site, path="owa") as opened, pytest.raises(Unreachable, match="no Exchange remote PowerShell"):
            opened.ask("Get-ExchangeServer")
