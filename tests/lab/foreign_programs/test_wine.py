# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Command lines work with Wine's cmd.exe, which is independent of this project and was tested against Windows.

Before version 10, Wine parsed lines differently. It lacks AutoRun and the effects of delayed expansion on carets.
"""

import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryFile

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.command_processor import (
    add_marker,
    after_marker,
    protect_exclamation_marks,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.commands import command, quote, secret
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output, Session, _Call

OLDEST = 10
LIMIT = 120.0
"""Seconds for one call. This is a timeout of the test, not a measurement."""
# Lines that need `echo(`, such as empty ones, are left out, because Wine prints the bracket and Windows does not.
TEXTS = [
    "plain",
    "100% of %PATH% & %PATH:C=D% %",
    "a^b ^^ ^% ends with ^",
    "Wow! !PATH! !",
    '"quoted & ^" <x> | y && z || (b) "',
    " blanks  in   it ",
    r"C:\Program Files\x\ ,;= 7",
]
NAMES = ["R&D (Test) 'x'", "100 ^ a^b", "a,b;c=d", "[x] {y} ~ + @ #"]
PASSWORDS = ["simple", 'Som"mer', "100%PATH%!", 'ends with \\"', "a^b&c|d<e>f(g)", "^!x! %", 'blank and "quote" \\']


def _missing() -> str:
    """Return why Wine cannot be used, or an empty text if it can."""
    if shutil.which("wine") is None:
        return "not installed: wine (Debian package wine)"
    told = subprocess.run(["wine", "--version"], capture_output=True, text=True, timeout=LIMIT, check=False).stdout
    version = re.search(r"wine-(\d+)", told)
    return "" if version and int(version[1]) >= OLDEST else f"wine {OLDEST} or newer is needed, not {told.strip()!r}"


MISSING = _missing()
pytestmark = pytest.mark.skipif(bool(MISSING), reason=MISSING)


class WineSession(Session):
    """A session that runs each line as if typed at a prompt, in a separate cmd.exe."""

    def __init__(self, prefix: Path) -> None:
        super().__init__("wine", clock=SteppedClock())
        self.drive = prefix / "drive_c"
        # Other variables are left out, because some of those that make sets crash version 10.0, and others would open
        # windows. Without the overrides, Wine would offer to install components for web pages and .NET.
        self.environment = {name: os.environ[name] for name in ("PATH", "HOME") if name in os.environ} | {
            "WINEPREFIX": str(prefix),
            "WINEDEBUG": "-all",
            "WINEDLLOVERRIDES": "mscoree,mshtml=",
        }

    def wine(self, *arguments: str, typed: str = "") -> subprocess.CompletedProcess[bytes]:
        # Files are used instead of pipes. cmd.exe reads ahead of a pipe, which would lose the next line, and Wine's
        # background programs would keep the output pipes open.
        with TemporaryFile() as source, TemporaryFile() as out, TemporaryFile() as err:
            source.write(typed.encode(self.encoding))
            source.seek(0)
            line = ["wine", *arguments]
            ended = subprocess.run(
                line, stdin=source, stdout=out, stderr=err, env=self.environment, timeout=LIMIT, check=False
            )
            for each in (out, err):
                each.seek(0)
            return subprocess.CompletedProcess(line, ended.returncode, out.read(), err.read())

    def _send(self, call: _Call) -> Output:
        self._about_to_change(call)
        # cmd.exe prints its banner before the first line, like an AutoRun command.
        ended = self.wine("cmd", "/d", "/q", typed=f"{add_marker(call.line, self.token)}\r\nexit %ERRORLEVEL%\r\n")
        out, err = (after_marker(each, self.token).decode(self.encoding) for each in (ended.stdout, ended.stderr))
        return Output(ended.returncode, out.replace("\r\n", "\n"), err.replace("\r\n", "\n"))

    def boot_time(self) -> str:
        return "20261122101500.500000+060"

    def reconnect(self) -> None:
        """Do nothing, because there is no connection."""

    def close(self) -> None:
        """Do nothing, because there is nothing to close."""


@pytest.fixture(scope="module")
def session(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WineSession]:
    opened = WineSession(tmp_path_factory.mktemp("wine"))
    opened.wine("wineboot", "--init")
    # While one program is running, Wine's own processes stay, so the next programs start faster.
    with subprocess.Popen(
        ["wine", "cmd", "/d", "/q"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, env=opened.environment
    ) as waiting:
        yield opened
        waiting.communicate(b"exit\n", timeout=LIMIT)
    opened.wine("wineboot", "--kill")


def test_texts_are_written_byte_for_byte(session: WineSession) -> None:
    session.write_text("C:\\texts.txt", TEXTS)
    assert (session.drive / "texts.txt").read_bytes() == "".join(f"{text}\r\n" for text in TEXTS).encode()
    assert session.read_text("C:\\texts.txt") == "".join(f"{text}\n" for text in TEXTS)


def test_a_long_text_is_written_in_parts(session: WineSession) -> None:
    lines = [f"{number} {'50% & ^ ' * 60}" for number in range(30)]
    session.write_text("C:\\long.txt", lines)
    assert (session.drive / "long.txt").read_bytes() == "".join(f"{line}\r\n" for line in lines).encode()


@pytest.mark.parametrize("name", NAMES)
def test_names_arrive_whole(session: WineSession, name: str) -> None:
    folder = f"C:\\names\\{name}"
    session.make_dir(folder)
    session.write_text(f"{folder}\\{name}.txt", ["1234"])
    assert (session.drive / "names" / name / f"{name}.txt").read_bytes() == b"1234\r\n"
    assert session.file_names(folder) == [f"{name}.txt"]
    assert session.file_size(f"{folder}\\{name}.txt") == 6
    session.delete(f"{folder}\\{name}.txt")
    assert session.file_names(folder) == []


@pytest.mark.parametrize("password", PASSWORDS)
def test_passwords_reach_a_program_whole(session: WineSession, password: str) -> None:
    key = "HKCU\\Software\\Peer"
    line = command("reg", "add", quote(key), "/v", "it", "/t", "REG_SZ", "/d", secret(password), "/f")
    session.change(line, "handing a password to reg.exe", secrets=[password])
    assert (session.registry_values(key) or {})["it"] == ("REG_SZ", password)


def test_a_second_cmd_gets_the_line_as_it_stands(session: WineSession) -> None:
    # Without delayed expansion, exclamation marks and carets are doubled.
    output = session.run(protect_exclamation_marks('echo a "b & c" 100%^PATH% & echo Wow!'), changes=False)
    assert output.stdout == 'a "b & c" 100%^PATH% \nWow!\n'


def test_answers_are_told_apart(session: WineSession) -> None:
    answers = session.run_all(["echo one", "type C:\\nowhere.txt", "ver >nul"])
    assert [answer.exit_code for answer in answers] == [0, 1, 0]
    assert answers[0].stdout == "one\n"


def test_what_cannot_be_written_is_said(session: WineSession) -> None:
    with pytest.raises(CommandFailed, match="exit code 1"):
        session.write_text("C:\\nowhere\\x.txt", ["x"])


def test_a_job_file_runs_once(session: WineSession) -> None:
    job = Job(session, "C:\\mailops\\peer", "mailops-peer")
    lines = ["echo Wow! 100%% ^& more>C:\\done.txt", "cmd /c exit 7", "echo never>C:\\never.txt"]
    job._prepare(lines, None)
    written = (session.drive / "mailops" / "peer" / "run.cmd").read_bytes()
    assert written == "".join(f"{line}\r\n" for line in job._script(lines, None)).encode()
    job._starter.arm()
    assert session.run("C:\\mailops\\peer\\run.cmd", changes=True).exit_code == 0
    assert (session.drive / "done.txt").read_bytes() == b"Wow! 100% & more\r\n"
    assert not (session.drive / "never.txt").exists()
    assert session.read_text(job.path("exit.txt")) == "7\n"
    assert session.run("C:\\mailops\\peer\\run.cmd", changes=True).exit_code == 9
