# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The local shell under Windows PowerShell 5.1, with stand-ins for Exchange's cmdlets behind proxy functions.

The collection's script loads ``bin/RemoteExchange.ps1`` from the folder that ExchangeInstallPath names. The tests set
that variable for the one process, so no setting of the machine is changed.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.account_options import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import local_shell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import (
    CmdletFailed,
    from_error_records,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.local_shell import LocalShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.tasks import WindowsTask

from .page import ROOT, relied_on_by

STAND_INS = (
    Path(__file__).with_name("data") / "RemoteExchange.ps1",
    ROOT / "tests/support/services/powershell_modules/Exchange/Exchange.psm1",
)
REQUEST = {"Identity": "EX1", "Component": "HubTransport"}


@pytest.fixture
def shell(
    account: Account, session: Session, state_folder: None, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> Iterator[ExchangeShell]:
    start = WindowsTask.start_program

    def with_stand_ins(task: WindowsTask, program: str, arguments: str, *logon: str) -> None:
        session.make_dir(task.path("bin"))
        with session.open_smb_session() as copying:
            for file in STAND_INS:
                # Without a byte-order mark, Windows PowerShell would read it in the ANSI code page.
                (tmp_path / file.name).write_text(file.read_text(encoding="utf-8"), encoding="utf-8-sig")
                copying.put_file(str(tmp_path / file.name), task.path(rf"bin\{file.name}"))
        variable = f"$env:ExchangeInstallPath = '{task.path('')}'"
        start(task, program, arguments.replace('-Command "', f'-Command "{variable}; '), *logon)

    monkeypatch.setattr(WindowsTask, "start_program", with_stand_ins)
    with ExchangeShell(LocalShell(session, *account, limit=300)) as opened:
        yield opened


@relied_on_by(LocalShell.run, local_shell.SCRIPT)
def test_objects_come_back(shell: ExchangeShell, session: Session) -> None:
    """A task runs the script in Windows PowerShell, objects come back, and the script removes task and folder."""
    server = shell.one("Get-ExchangeServer", Identity="EX1")
    assert server["Name"] == "EX1"
    assert server["AdminDisplayVersion"] == "Version 15.2 (Build 2562.17)"
    assert any(map(local_shell.is_command_line, session.command_lines(local_shell.PROGRAM).values()))
    task = shell._runner._task
    session.write_text(task.path("end.txt"), ["end"])
    session.wait(
        lambda: session.file_names(task.folder) is None or None, what="the script to end", timeout=60, interval=2
    )
    assert task.is_gone()


@relied_on_by(ExchangeShell.change, ExchangeShell.what_if)
def test_confirm_and_what_if(shell: ExchangeShell) -> None:
    """Windows PowerShell passes -Confirm:$false and -WhatIf through proxy functions."""
    change = {**REQUEST, "Requester": "Maintenance", "State": "Draining"}
    shell.what_if("Set-ServerComponentState", **change)
    assert shell.one("Get-ServerComponentState", **REQUEST)["State"] == "Active"
    shell.change("Set-ServerComponentState", **change)
    assert shell.one("Get-ServerComponentState", **REQUEST)["State"] == "Draining"


@relied_on_by(from_error_records, local_shell.SCRIPT)
def test_errors_come_back(shell: ExchangeShell) -> None:
    """Windows PowerShell passes errors through proxy functions, with their type and with letters beyond ASCII."""
    # The first error lets its cmdlet go on, and the second one ends it.
    for cmdlet in ("Get-ExchangeServer", "Get-ServerComponentState"):
        with pytest.raises(CmdletFailed, match="Müller東") as caught:
            shell.ask(cmdlet, Identity="Müller東")
        assert caught.value.reason == "ManagementObjectNotFoundException"
