# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The script of the local shell refuses, fails and ends as it should. Its cmdlets are in ``test_powershell.py``."""

import threading
import time
from collections.abc import Iterator
from pathlib import Path
from shutil import copy

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import local_shell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import CmdletFailed, NoAnswer
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.local_shell import FOLDER, LocalShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost

from ...support.services.powershell_engine import program
from .local import Server, Task, local_server

pytestmark = pytest.mark.skipif(program() is None, reason="no pwsh (make powershell, or PowerShell 7 on the PATH)")


@pytest.fixture
def server() -> Iterator[Server]:
    with local_server() as found:
        yield found


def opened(server: Server, **options: bool) -> ExchangeShell:
    return ExchangeShell(LocalShell(server, "admin", "", limit=120, **options))


def test_it_ends_and_leaves_nothing(server: Server) -> None:
    with opened(server) as shell:
        assert shell.ask("Get-Queue")
        (name,) = server.file_names(server.run_path(FOLDER)) or []
        with pytest.raises(CmdletFailed, match="not among the cmdlets"):
            shell.ask("Get-Process")
        process = Task.running[f"mailops-cmdlets-{name}"]
        # A shell that has ended before a cmdlet begins is replaced; one that ends later may have done its work.
        process.kill()
        assert shell.change("Mount-Database", Identity="DB 01") == []
        threading.Thread(target=kill_at_work, args=(server,)).start()
        with pytest.raises(ConnectionLost, match="ended while it was running Start-Work"):
            shell.change("Start-Work", Name="work")
        assert shell.ask("Get-Queue")
        (name,) = server.file_names(server.run_path(FOLDER)) or []
        process = Task.running[f"mailops-cmdlets-{name}"]
    assert process.wait(30) == 0
    assert server.file_names(server.run_path(FOLDER)) == []
    assert (server.root / "schtasks.txt").read_text("ascii") == f"/delete /tn mailops-cmdlets-{name} /f\n"


def kill_at_work(server: Server) -> None:
    while not list(server.root.glob("place/*/*/000002.run")):
        time.sleep(0.05)
    list(Task.running.values())[-1].kill()


def test_a_request_that_arrives_twice_runs_once(server: Server) -> None:
    with opened(server) as shell:
        shell.ask("Get-Queue")
        (ran,) = server.root.glob("place/cmdlets/*/000001.run")
        ran.with_suffix(".xml").unlink()
        copy(ran, ran.with_suffix(".ask"))
        shell.ask("Get-Queue")
        assert [each.name for each in ran.parent.glob("000001.*")] == [ran.name]


def test_the_snap_in_only_returns_a_server_to_service(server: Server) -> None:
    with opened(server, snap_in=True) as shell:
        assert shell.change("Mount-Database", Identity="DB 01") == []
        with pytest.raises(CmdletFailed, match="not among the cmdlets"):
            shell.change("Move-ActiveMailboxDatabase", Identity="DB 01")


def test_a_shell_that_does_not_open_says_why(server: Server) -> None:
    # Otherwise PowerShell would find the tests' cmdlets by itself.
    script = """$env:PSModulePath = "$PSHOME/Modules"
        function Connect-ExchangeServer([switch]$Auto, $ClientApplication) { Write-Error 'No server answers' }"""
    (server.root / "bin/RemoteExchange.ps1").write_text(script, "ascii")
    with opened(server) as shell, pytest.raises(NoAnswer, match="does not open on ex1: No server answers"):
        shell.ask("Get-Queue")
    assert server.file_names(server.run_path(FOLDER)) == []


def test_it_executes_no_input_and_ends_by_itself_without_requests(
    server: Server, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text, script = local_shell.SCRIPT.read_text("ascii"), tmp_path / local_shell.SCRIPT.name
    assert f"$Idle = {15 * 60}," in text
    script.write_text(text.replace("$Idle = 900,", "$Idle = 10,"), "ascii")
    monkeypatch.setattr(local_shell, "SCRIPT", script)
    code = f"$(New-Item {tmp_path}/executed); New-Item {tmp_path}/executed"
    with opened(server) as shell:
        assert [each["Value"] for each in shell.ask("Get-Received", Text=code)] == [code]
        (name,) = server.file_names(server.run_path(FOLDER)) or []
        assert Task.running[f"mailops-cmdlets-{name}"].wait(120) == 0
        assert server.file_names(server.run_path(FOLDER)) == []
        assert not (tmp_path / "executed").exists()
