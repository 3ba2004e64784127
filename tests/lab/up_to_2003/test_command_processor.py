# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts whose registry makes cmd.exe run a command before each line, and treat ``!`` as the mark of a variable."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.preflight import _command_processor
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.command_processor import (
    MACHINE_KEY,
    USER_KEY,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import RegistryReading, Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm import session as winrm
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import session as rpc
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import row
from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import judged, running

pytestmark = pytest.mark.ci

# The command prints to both outputs, and sets ERRORLEVEL.
AUTORUN = "echo Welcome 4711& dir C:\\nowhere"
ESTATE = """
speed: 0
hosts:
  n1: {{os: {system}, channel: {channel}, command_processor: {processor}}}
"""
TEXTS = [
    'Wow! 100% of %PATH%! a^b ^^ !PATH! "quoted ! & ^" <x> | y & z (b)',
    "!",
    "!!",
    "on",
    "plain ^ & text",
    "ends with !",
]
PASSWORD = 'Sommer! "2026" 100%PATH% ^!x! \\'


def _lab(folder: Path, system: str, channel: str, processor: dict[str, object]) -> Lab:
    path = folder / "estate.yml"
    path.write_text(ESTATE.format(system=system, channel=channel, processor=processor))
    lab = Lab(load_estate(path))
    lab.start()
    return lab


def _open(lab: Lab, channel: str, **options: object) -> Session:
    host = lab.world.hosts["n1"]
    who = {"user": f"{lab.world.prefix}\\exadmin", "password": lab.password("exadmin"), "port": host.port, **options}
    common = {"host": "n1", "clock": SteppedClock()}
    if channel == "rpc":
        return rpc.RpcSession(rpc.Endpoint(host.address, **who, signing="when_possible"), **common)  # type: ignore[arg-type]
    return WindowsSession(winrm.Endpoint(host.address, **who), **common)  # type: ignore[arg-type]


@pytest.fixture(
    scope="module",
    params=[
        (system, channel, processor)
        for system, channel in (("server2003", "winrm"), ("server2019", "winrm"), ("server2003", "rpc"))
        for processor in (
            {"autorun": AUTORUN, "delayed_expansion": True},
            {"autorun": AUTORUN},
            {"delayed_expansion": True},
        )
    ],
    ids=lambda row: f"{row[0]}-{row[1]}-{'-'.join(row[2])}",
)
def odd(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Lab, str]]:
    system, channel, processor = request.param
    lab = _lab(tmp_path_factory.mktemp("odd"), system, channel, processor)
    yield lab, channel
    lab.stop()


def test_texts_are_written_and_read_as_they_are(odd: tuple[Lab, str]) -> None:
    lab, channel = odd
    with _open(lab, channel) as session:
        # The first request of this session is a change.
        session.write_text("C:\\x.txt", TEXTS)
        assert lab.world.hosts["n1"].files.read("C:\\x.txt").decode("cp437") == "".join(f"{t}\r\n" for t in TEXTS)
        assert session.read_text("C:\\x.txt") == "".join(f"{text}\n" for text in TEXTS)


def test_a_long_text_is_written_whole(odd: tuple[Lab, str]) -> None:
    lab, channel = odd
    lines = [f"{number}: {'a^b & ! ' * 40}" for number in range(40)]
    with _open(lab, channel) as session:
        session.write_text("C:\\long.txt", lines)
        assert session.read_text("C:\\long.txt") == "".join(f"{line}\n" for line in lines)


def test_answers_are_those_of_the_lines(odd: tuple[Lab, str]) -> None:
    lab, channel = odd
    for first in range(2):
        with _open(lab, channel) as session:
            if first:
                session.make_dir("C:\\made")
            output = session.run("echo one", changes=False)
            assert output.exit_code == 0
            assert output.stdout == "one\n"
            assert output.stderr == ""
            output = session.run("echo two! & echo three>&2", changes=False)
            assert output.exit_code == 0
            assert output.stdout.rstrip() == "two!"
            assert output.stderr == "three\n"
            assert session.run("exit 7", changes=False).exit_code == 7
            assert session.run("(echo a!) & exit 9", changes=False).exit_code == 9
            answers = session.run_all(["echo four", "ver >nul", "echo five!"])
            assert [(each.exit_code, each.text.rstrip()) for each in answers] == [(0, "four"), (0, ""), (0, "five!")]
            assert session.file_size("C:\\nowhere.txt") is None


def test_a_size_is_no_greeting(odd: tuple[Lab, str]) -> None:
    lab, channel = odd
    with _open(lab, channel) as session:
        session.write_text("C:\\size.txt", ["12345678"])
        assert session.file_size("C:\\size.txt") == 10
        assert session.file_names("C:\\nowhere") is None


def test_a_job_runs_with_its_password_and_its_lines(odd: tuple[Lab, str]) -> None:
    lab, channel = odd
    lab.world.accounts[lab.world.account_key("exsetup")].password = PASSWORD
    with _open(lab, channel) as session:
        job = Job(session, "C:\\mailops\\odd", "mailops-odd")
        job.start(["echo Wow! ^&^& !PATH!>C:\\job.txt"], f"{lab.world.prefix}\\exsetup", PASSWORD)
        assert job.wait(600, "the job").exit_code == 0
        assert session.read_text("C:\\job.txt") == "Wow! && !PATH!\n"


def test_it_costs_no_round_trip(tmp_path: Path) -> None:
    trips = []
    for number, processor in enumerate(({}, {"autorun": AUTORUN, "delayed_expansion": True})):
        folder = tmp_path / str(number)
        folder.mkdir()
        lab = _lab(folder, "server2003", "winrm", processor)
        try:
            for options in ({}, {"codepage": 437}):
                with _open(lab, "winrm", **options) as session:
                    assert isinstance(session, WindowsSession)
                    session.run("ver", changes=False)
                    session.write_text("C:\\x.txt", ["x!"])
                    session.read_text("C:\\x.txt")
                    trips.append(session.exchanges)
        finally:
            lab.stop()
    assert trips[:2] == trips[2:]


@pytest.mark.parametrize("system", ["server2003", "2000"])
def test_the_preflight_says_what_it_is_and_how_to_lift_it(tmp_path: Path, system: str) -> None:
    update = {"server2003": "exchange2003-sp2", "2000": "exchange2000-sp3"}[system]
    processor = {"autorun": "net use Z: \\\\fs1\\x s3cr3t", "delayed_expansion": True}
    hosts = {"mbx1": {"os": system, "command_processor": processor}, "mbx2": {"os": system}}
    with running(tmp_path, complete({"speed": 0, "update": update, "hosts": hosts})) as lab:
        report = judged(lab, tmp_path)
    odd, usual = row(report, "channel", "mbx1"), row(report, "channel", "mbx2")
    assert odd["result"] == "warning"
    assert usual["result"] == "passed"
    for name in ("AutoRun", "DelayedExpansion"):
        assert name in odd["observed"]
        assert f'reg delete "{MACHINE_KEY}" /v {name}' in odd["remedy"]
    assert "s3cr3t" not in str(odd)


def test_a_user_s_own_switch_goes_before_that_of_the_machine() -> None:
    def told(machine: dict[str, int], user: dict[str, int]) -> dict[str, list[str]]:
        both = {MACHINE_KEY: machine, USER_KEY: user}
        values = {key: {name: ("REG_DWORD", data) for name, data in some.items()} for key, some in both.items()}
        return _command_processor(RegistryReading(values=values, trees={}, subkeys={}))

    on, off = {"DelayedExpansion": 1}, {"delayedexpansion": 0}
    assert told(on, {}) == {"DelayedExpansion": [MACHINE_KEY]}
    assert told(on, off) == {}
    assert told(off, on) == {"DelayedExpansion": [USER_KEY]}
