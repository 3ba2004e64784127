# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lines that begin with a quote, from which the cmd.exe of a WinRM shell removes the first and the last one."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console import command_processor
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm import session as winrm
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession

pytestmark = pytest.mark.ci

PROGRAM = r"C:\Program Files\say.cmd"
LINE = rf'"{PROGRAM}" /x:"C:\a b" now!'


@contextmanager
def connected(processor: dict[str, object], codepage: int | None = None) -> Iterator[Session]:
    """Yield a WinRM session to a server on which PROGRAM prints its first argument, and ends with 7."""
    lab = Lab(complete({"speed": 0, "weather": "calm", "hosts": {"n1": {"command_processor": processor}}}))
    lab.start()
    try:
        host = lab.world.hosts["n1"]
        host.files.write(PROGRAM, b"@echo %1\r\n@exit 7\r\n")
        user = f"{lab.world.prefix}\\exadmin"
        password = lab.password("exadmin")
        endpoint = winrm.Endpoint(host.address, user=user, password=password, port=host.port, codepage=codepage)
        with WindowsSession(endpoint, host="n1", clock=SteppedClock()) as session:
            yield session
    finally:
        lab.stop()


@pytest.mark.parametrize("codepage", [None, 437])
@pytest.mark.parametrize("processor", [{}, {"autorun": "echo Welcome"}, {"delayed_expansion": True}], ids=str)
def test_a_quoted_program_runs_with_or_without_a_further_pair(
    processor: dict[str, object], codepage: int | None
) -> None:
    plain = LINE.removesuffix("!")
    with connected(processor, codepage) as session:
        for line in (f'"{plain}"', plain, f" {plain}", LINE, f'"{LINE}"'):
            output = session.run(line, changes=True)
            assert output.exit_code == 7, line
            assert output.stdout == '/x:"C:\\a b"\n', line
            assert output.stderr == "", line


@pytest.mark.parametrize("line", ['"my tool.exe" arg', r'"C:\Program Files"\x.exe'])
def test_the_workarounds_keep_a_single_pair_of_quotes(line: str) -> None:
    assert command_processor.add_marker(line, "M").endswith(f"& {line}")
    assert line in command_processor.protect_exclamation_marks(f"{line} now!").replace("^", "")


def test_a_whole_command_in_one_pair_of_quotes_runs() -> None:
    with connected({}) as session:
        assert session.run('"echo a b"', changes=True).stdout == "a b\n"
        assert session.run('"echo "a b""', changes=True).stdout == '"a b"\n'
        assert session.run(f'"{PROGRAM}" a', changes=True).stdout == "a\n"


@pytest.mark.parametrize(
    "line",
    [
        f'"{PROGRAM}"',
        r'"C:\Program Files (x86)\A & B\my tool.EXE" /q',
        r'"C:\Program Files\tool" /q',
        r'"%ProgramFiles%\tool.exe">nul',
        r'"\\fs\our tools\run.cmd" now',
        r'"C:\mailops\sp2.exe (1).exe" /x:"C:\files" /q',
        '"net" stop "a b"',
    ],
)
def test_a_quoted_program_is_sent_whole_behind_a_marker(line: str) -> None:
    usual = command_processor.ShellSettings(autorun=False, delayed=False)
    assert command_processor.adapt_line(line, usual, "M").endswith(f"& {line}")


@pytest.mark.parametrize(
    "line",
    [
        f'"{LINE}"',
        f"call {LINE}",
        '"net stop x"',
        '"net stop x" >nul',
        '"net stop "a b" /y"',
        '"tool /x:"a b""',
        '"taskkill /im a.exe"',
        r'"call C:\tools\run.cmd"',
        r'"C:\tools\run now"',
        r'"C:\tools\kill.exe store.exe"',
        r'"C:\tools\run D:\next.cmd"',
        '"%COMSPEC% /c run.cmd"',
    ],
)
def test_a_line_that_cmd_reads_rightly_is_sent_unchanged(line: str) -> None:
    usual = command_processor.ShellSettings(autorun=False, delayed=False)
    assert command_processor.adapt_line(line, usual, "M") == line


def test_the_lab_does_not_run_a_quoted_program_that_is_sent_bare(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(command_processor, "adapt_line", lambda line, _settings, _token: line)
    with connected({}) as session:
        assert "'C:\\Program' is not recognized" in session.run(LINE, changes=True).stderr
        output = session.run(r'"C:\WINDOWS\sp2.exe" /x:"C:\WINDOWS\files" /q', changes=True)
        assert output.exit_code == 1
        assert output.stderr


@pytest.mark.parametrize("codepage", [None, 437])
def test_a_quoted_line_without_room_for_the_marker_is_refused(codepage: int | None) -> None:
    with connected({}, codepage) as session, pytest.raises(Refused, match="too long"):
        session.run(f'"{PROGRAM}" '.ljust(winrm._MAX_LINE_LENGTH, "x"), changes=True)
