# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The conformance tests that also hold for Windows 2000 and Server 2003, which have other channels and programs."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.account_options import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.conformance import test_files as files
from ansible_collections.mailops.exchange.tests.conformance import test_jobs as jobs
from ansible_collections.mailops.exchange.tests.conformance import test_logon as logon
from ansible_collections.mailops.exchange.tests.unit.gates.on_the_lab import session_to
from ansible_collections.mailops.exchange.tests.unit.hosts.lab_support import begin, opened

FOLDER = r"C:\work"

test_many_commands_in_one_shell = logon.test_many_commands_in_one_shell
test_exit_codes_and_streams = logon.test_exit_codes_and_streams
test_files = files.test_files
test_of_several_writers_one_succeeds = files.test_of_several_writers_one_succeeds
test_a_job_from_start_to_end = jobs.test_a_job_from_start_to_end
test_a_failing_line_ends_the_job = jobs.test_a_failing_line_ends_the_job
test_two_runs_at_the_same_time_start_it_once = jobs.test_two_runs_at_the_same_time_start_it_once
test_a_killed_job_is_an_interruption = jobs.test_a_killed_job_is_an_interruption
test_an_account_logs_on_as_for_a_job = jobs.test_an_account_logs_on_as_for_a_job


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    running = begin(tmp_path)
    yield running
    running.stop()
    assert running.trouble == []


@pytest.fixture
def connect(lab: Lab) -> Iterator[Callable[[], Session]]:
    with ExitStack() as stack:
        yield lambda: stack.enter_context(opened(lab, WindowsSession))


@pytest.fixture
def session(connect: Callable[[], Session]) -> Session:
    return connect()


@pytest.fixture
def folder(lab: Lab) -> str:
    lab.world.hosts["n1"].files.make_dirs(FOLDER)
    return FOLDER


@pytest.fixture
def account(lab: Lab) -> Account:
    return Account(rf"{lab.world.prefix}\exsetup", lab.password("exsetup"))


def test_of_several_writers_one_succeeds_over_smb() -> None:
    estate = complete({"speed": 0, "update": [], "hosts": {"old": {"os": "2000", "product": "2000"}}})
    with Lab(estate) as lab, ExitStack() as stack:
        files.test_of_several_writers_one_succeeds(
            lambda: stack.enter_context(session_to(lab, "old", read_only=False)), "C:"
        )
