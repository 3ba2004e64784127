# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A plugin of pytest that gives the conformance tests an old Windows of the lab, instead of their own harness."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.account_options import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import session_to
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import begin, opened

FOLDER = r"C:\work"


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Run each test on Server 2003 over WinRM, and that of the locks also on Windows 2000 over SMB."""
    is_about_locks = metafunc.function.__name__ == "test_of_several_writers_one_succeeds"
    metafunc.parametrize("channel", ["winrm", "smb"] if is_about_locks else ["winrm"])


@pytest.fixture
def lab(tmp_path: Path, channel: str) -> Iterator[Lab]:
    if channel == "smb":
        with Lab(complete({"speed": 0, "update": [], "hosts": {"old": {"os": "2000", "product": "2000"}}})) as running:
            yield running
        return
    running = begin(tmp_path)
    yield running
    running.stop()
    assert running.trouble == []


@pytest.fixture
def connect(lab: Lab, channel: str) -> Iterator[Callable[[], Session]]:
    with ExitStack() as stack:
        if channel == "smb":
            yield lambda: stack.enter_context(session_to(lab, "old", read_only=False))
        else:
            yield lambda: stack.enter_context(opened(lab, WindowsSession))


@pytest.fixture
def session(connect: Callable[[], Session]) -> Session:
    return connect()


@pytest.fixture
def folder(lab: Lab, channel: str) -> str:
    if channel == "smb":
        return "C:"
    lab.world.hosts["n1"].files.make_dirs(FOLDER)
    return FOLDER


@pytest.fixture
def account(lab: Lab) -> Account:
    return Account(rf"{lab.world.prefix}\exsetup", lab.password("exsetup"))
