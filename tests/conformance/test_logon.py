# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The logon, and command lines in a shell of WinRM."""

from collections.abc import Callable

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.own_connection import open_beside
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.combined_lines import split_answers
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import LOGON_REFUSED, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import WinrmSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.winrm_errors import translate
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession

from .machine import Machine
from .page import relied_on_by


@relied_on_by(WindowsSession.is_after_server_2003)
def test_the_logon(session: WindowsSession) -> None:
    """An administrator can log on, and the first response shows that Windows is newer than Server 2003."""
    assert session.is_after_server_2003()
    assert session.run("echo x", changes=False).stdout == "x\n"


@relied_on_by(open_beside)
@pytest.mark.parametrize("theirs", ["psrp", "winrm"])
def test_a_second_session_beside_ansibles(machine: Machine, session: WindowsSession, theirs: str) -> None:
    """An action opens its own session for a host with ansible_connection: {theirs}, while another session is open."""
    session.run("ver", changes=False)
    result = machine.do("exchange_info", **machine.by(theirs, session.endpoint))
    installed, system = result["exchange"]["installed"], result["exchange"]["os"]["name"]
    assert not installed
    assert system in ("server2016", "server2019", "server2022", "server2025")
    assert session.run("echo still", changes=False).stdout == "still\n"


@relied_on_by(translate)
def test_a_wrong_password(connect: Callable[..., WinrmSession]) -> None:
    """A wrong password is refused as a logon, not as a network failure, and the right one works afterwards."""
    wrong = connect(mailops_exchange_password="Wrong-one-1")
    if wrong.endpoint.auth == "certificate" or not wrong.endpoint.password:
        pytest.skip("the connection logs on without a password")
    with pytest.raises(Unreachable) as caught:
        wrong.run("ver", changes=False)
    assert caught.value.why == LOGON_REFUSED, caught.value.message
    assert "Wrong-one-1" not in caught.value.message + caught.value.remedy
    assert connect().run("ver", changes=False).exit_code == 0


@relied_on_by(WinrmSession._start)
def test_many_commands_in_one_shell(session: Session) -> None:
    """One shell runs many commands, one after the other."""
    assert [session.run(f"echo {number}", changes=False).stdout for number in range(12)] == [
        f"{number}\n" for number in range(12)
    ]


@relied_on_by(Session.run, split_answers)
def test_exit_codes_and_streams(session: Session) -> None:
    """Exit codes, output and errors arrive apart, also those of several commands in one line."""
    output = session.run("echo out& echo err>&2& exit 3", changes=False)
    assert output.exit_code == 3
    assert output.stdout == "out\n"
    assert output.stderr == "err\n"
    assert session.run("cmd /c exit -1056736444", changes=False).exit_code == -1056736444
    first, second, third = session.run_all(["cmd /c exit 5", "if exist C:\\nix echo x", "type C:\\nix"])
    assert first.exit_code == 5
    assert second.exit_code == 0
    assert third.exit_code != 0
    assert third.stdout
