# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs: scheduled tasks with a password, which outlive the connection."""

import re
from collections.abc import Callable

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.account_options import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.job_starter import ScheduledTask, Trial
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    CommandFailed,
    Refused,
    refuses_password,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.tasks import WindowsTask

from .footprint import NAME
from .machine import Machine
from .page import relied_on_by

LIMIT = 600


def lines(folder: str) -> list[str]:
    return [
        rf">>{folder}\runs.txt echo run",
        "ping -n 3 127.0.0.1 >nul",
        rf">>{folder}\setup.log echo [10:00:00] FileInUse:: Added to FileList: store.exe",
        "cmd /c exit 3010",
    ]


def runs(session: Session, folder: str) -> str | None:
    return session.read_text(rf"{folder}\runs.txt")


def waiting(session: Session, folder: str) -> str:
    """Return a program that runs until ``release.txt`` exists, for five minutes at most."""
    wait = rf"if not exist {folder}\release.txt ping -n 3 127.0.0.1 >nul"
    session.write_text(rf"{folder}\wait.cmd", [f"for /l %%i in (1,1,150) do {wait}"])
    return rf"{folder}\wait.cmd"


@relied_on_by(Job.start, Job.log_lines, WindowsTask.create)
def test_a_job_from_start_to_end(session: Session, folder: str, account: Account) -> None:
    """A task with a password runs once, leaves its exit code and its log, and is gone afterwards."""
    job, log = Job(session, folder, NAME), rf"{folder}\setup.log"
    assert job.observe().phase == "none"
    session.write_text(log, ["FileInUse:: of an earlier try", "x"])
    job.start(lines(folder), *account, log)
    state = job.wait(LIMIT, "the job")
    assert state.phase == "finished"
    assert state.exit_code == 3010
    assert state.restart_since is False
    assert session.starter(folder, NAME).is_gone()
    assert job.log_lines(["fileinuse::", "nothing"]) == ["[10:00:00] FileInUse:: Added to FileList: store.exe"]
    with pytest.raises(Refused, match="was already started"):
        job.start(lines(folder), *account, log)
    assert runs(session, folder) == "run\n"
    job.clear()
    assert job.observe().phase == "none"
    job.start(lines(folder), *account, log)
    job.wait(LIMIT, "the job")
    assert runs(session, folder) == "run\nrun\n"


@relied_on_by(Job._script)
def test_a_failing_line_ends_the_job(session: Session, folder: str, account: Account) -> None:
    """In a command file, ERRORLEVEL is the exit code of the line before."""
    job = Job(session, folder, NAME)
    job.start(["cmd /c exit 7", *lines(folder)], *account)
    assert job.wait(LIMIT, "the job").exit_code == 7
    assert runs(session, folder) is None


@relied_on_by(Job.observe, WindowsTask.read_status)
def test_a_job_survives_its_connection(connect: Callable[..., Session], folder: str, account: Account) -> None:
    """A job goes on after its connection and its shell have ended, and another session sees that it is running."""
    first, second = connect(), connect()
    Job(first, folder, NAME).start([waiting(first, folder), *lines(folder)], *account)
    first.reconnect()
    # This deletes the shell that has started the job.
    first.run("ver", changes=False)
    first.close()
    job = Job(second, folder, NAME)
    assert job.observe().phase == "running"
    second.write_text(rf"{folder}\release.txt", ["go"])
    assert job.wait(LIMIT, "the job").exit_code == 3010
    assert runs(second, folder) == "run\n"


@relied_on_by(Job.start, ScheduledTask.arm)
def test_two_runs_at_the_same_time_start_it_once(
    connect: Callable[..., Session], folder: str, account: Account
) -> None:
    """A job is never started twice: not by another run, and not by starting its task again."""
    one = connect()
    first, second = Job(one, folder, NAME), Job(connect(), folder, NAME)
    # The second run has checked before the first one has started the job, and starts its own afterwards.
    second.observe = iter([second.observe()]).__next__
    first.start(lines(folder), *account)
    with pytest.raises(Refused, match="another run"):
        second.start(lines(folder), *account)
    one.wait(lambda: first.observe().exit_code, what="the job", timeout=LIMIT)
    one.clock.sleep(3)
    task = one.starter(folder, NAME)
    task.run()
    one.wait(lambda: task._last_result() == 9 or None, what="the second start to end with 9", timeout=60)
    assert first.wait(LIMIT, "the job").exit_code == 3010
    assert runs(one, folder) == "run\n"


@relied_on_by(Job.observe, WindowsTask.is_running)
def test_a_killed_job_is_an_interruption(session: Session, folder: str, account: Account) -> None:
    """The state of a task shows that its program has ended without an exit code."""
    job = Job(session, folder, NAME)
    job.start([waiting(session, folder)], *account)
    session.change(f"schtasks /end /tn {NAME}", "ending the task")
    state = job.wait(LIMIT, "the job")
    assert state.phase == "interrupted"
    assert state.restart_since is False


@relied_on_by(ScheduledTask.log_on, refuses_password)
def test_an_account_logs_on_as_for_a_job(session: Session, folder: str, account: Account) -> None:
    """A task is elevated, its last result is its exit code, and a wrong password is refused with error 1326."""
    starter = session.starter(folder, NAME)
    with pytest.raises(CommandFailed) as refused:
        starter.log_on(account.user, "Wrong-one-1")
    assert refused.value.details["exit_code"] & 0xFFFF == 1326
    assert starter.log_on(*account) == Trial(administrator=True)
    assert starter.log_on(*account, rf"{folder}\no.exe") == Trial(administrator=True, can_read_file=False)
    assert starter.is_gone()


@relied_on_by(WindowsTask.run)
def test_a_task_that_is_not_there(session: Session, folder: str) -> None:
    """WMI refuses to start a missing task with the code 0x80070002."""
    with pytest.raises(CommandFailed) as caught:
        session.starter(folder, NAME).run()
    assert caught.value.exit_code == 0x80070002


@relied_on_by(WindowsTask.create)
def test_a_member_of_protected_users(machine: Machine, session: Session, folder: str, account: Account) -> None:
    """A scheduled task with a password starts for a member of Protected Users."""
    # The group has the number 525 in every domain [V, Microsoft's page on it].
    groups = session.run("whoami /groups /fo csv /nh", changes=False).stdout
    if machine.setup_account.user != machine.logon.user or not re.search(r'"S-1-5-21-[\d-]+-525"', groups):
        pytest.skip("this needs an ansible_user in that group, and no other mailops_exchange_setup_user")
    assert session.starter(folder, NAME).log_on(*account) == Trial(administrator=True)
