# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last checks before an installer starts on a server with Exchange 2013 or later."""

from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.directory_preparation import prepare
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install import install
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files import lock_file
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, session_to, unchanged

SECURITY = "exchange2019-cu15-kb5128896"
CUMULATIVE = "exchange2019-cu15"
ACCOUNT = r"CONTOSO\exsetup"
LINES = [r">>C:\runs.txt echo run", "ping -n 600 127.0.0.1 >nul"]


@pytest.fixture
def lab() -> Iterator[Lab]:
    with modern_lab(hosts={"ex1": {"product": "2019"}}) as running:
        yield running


def refused(lab: Lab, message: str, update: dict[str, Any], **options: Any) -> None:
    """Check that an installation is refused with this message, and changes nothing."""
    given = {"package": r"C:\update.msp", "account": ACCOUNT, "password": lab.password("exsetup"), **options}
    with session_to(lab) as session, unchanged(lab.world), pytest.raises(Refused, match=message):
        install(session, update, method="command", **given)


def start(lab: Lab, program: str) -> None:
    with lab.world.clock.lock:
        lab.world.hosts["ex1"].spawn(program, "SYSTEM")


@pytest.mark.parametrize("program", ["ExSetup.exe", "ExSetupUI.exe", "wusa.exe", "site-installer.exe"])
def test_no_installer_starts_beside_a_running_setup(lab: Lab, program: str) -> None:
    start(lab, program)
    refused(lab, f"was not installed: {program} is running", {**load()[SECURITY], "processes": ["Site-Installer.exe"]})


def test_no_installer_starts_without_a_command_line(lab: Lab) -> None:
    refused(lab, "no command line is known", {**load()[SECURITY], "command": None})


def test_no_installer_starts_without_its_package(lab: Lab) -> None:
    refused(lab, "is not on the host", load()[SECURITY], package=None)


def test_no_installer_starts_without_the_password_of_its_account(lab: Lab) -> None:
    refused(lab, "the password of .*exsetup is missing", load()[SECURITY], password=None)


@pytest.mark.parametrize("program", ["ExSetup.exe", "ExSetupUI.exe"])
def test_active_directory_is_not_prepared_beside_a_running_setup(lab: Lab, program: str) -> None:
    start(lab, program)
    numbers = {"schema": 17003, "organization": 16762, "domain": 13243, "unknown": []}
    with (
        session_to(lab) as session,
        unchanged(lab.world),
        pytest.raises(Refused, match=f"not started: {program} is running"),
    ):
        prepare(session, load()[CUMULATIVE], lambda: numbers, account=ACCOUNT, password=lab.password("exsetup"))


def test_a_running_job_is_neither_started_again_nor_removed(lab: Lab) -> None:
    with session_to(lab) as session:
        job = Job(session, session.run_path("update"), "update")
        job.start(LINES, ACCOUNT, lab.password("exsetup"))
        with unchanged(lab.world):
            with pytest.raises(Refused, match=r"was already started \(running\)"):
                job.start(LINES, ACCOUNT, lab.password("exsetup"))
            with pytest.raises(Refused, match="is running"):
                job.clear()


def test_a_job_that_another_run_has_just_started_is_not_started_again(
    lab: Lab, monkeypatch: pytest.MonkeyPatch
) -> None:
    with session_to(lab) as one, session_to(lab) as other:
        first, second = (Job(session, session.run_path("update"), "update") for session in (one, other))
        monkeypatch.setattr(second, "observe", iter([second.observe()]).__next__)
        first.start(LINES, ACCOUNT, lab.password("exsetup"))
        with pytest.raises(Refused, match="just been started by another run"):
            second.start(LINES, ACCOUNT, lab.password("exsetup"))
        assert first.observe().phase == "running"
    assert lab.world.hosts["ex1"].files.read(r"C:\runs.txt").split() == [b"run"]


def test_a_run_whose_lock_was_taken_over_does_not_go_on(lab: Lab) -> None:
    with session_to(lab) as session:
        assert lock_file.acquire(session, lock_file.Run("new"), lambda claim: False) is None
        with unchanged(lab.world):
            with pytest.raises(lock_file.LockLost, match="another run took over ex1"):
                lock_file.acquire(session, lock_file.Run("old"), lambda claim: True, held=True)
            with pytest.raises(lock_file.LockLost, match="another run took over ex1"):
                lock_file.update_heartbeat(session, "old")
