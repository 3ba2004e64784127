# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs and local shells that have ended while no run was watching, on a server with Exchange 2013 or later.

Windows stores the password of an account as long as its scheduled task exists, and only a run deletes that task.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from ...cmdlets import local_shell
from ...formats.host import BrokenUpdate
from ...formats.update import unknown_update
from ...hosts.console.commands import quote
from ...hosts.jobs import JobState
from ...hosts.session import Session
from ...hosts.winrm.wmi.session import WindowsSession
from ...hosts.winrm.wmi.tasks import WindowsTask
from . import directory_preparation, medium
from .broken_jobs import find_broken_updates, list_marks_command, update_folders
from .installer import Installer
from .setup_job import SetupJob


@dataclass(frozen=True)
class EndedJobs:
    """Jobs and tasks that are left on a server."""

    updates: tuple[str, ...] = ()
    """Keys of the updates whose job has files, and does not run."""
    tasks: tuple[str, ...] = ()
    """Names of the scheduled tasks of all jobs and shells that do not run."""
    broken: tuple[BrokenUpdate, ...] = ()
    """Security updates that have broken off. They are not among ``updates``, because their jobs are the evidence."""


def commands_to_prefetch(session: Session) -> list[str]:
    """Return the command lines that ``read`` needs first, to prefetch them."""
    return [list_jobs_command(session), list_marks_command(session), local_shell.list_shells_command(session)]


def read(session: Session) -> EndedJobs:
    """Return what is left. Nothing is changed."""
    if not isinstance(session, WindowsSession):
        return EndedJobs()
    observed = observe_jobs(session)
    ended = {key: setup for key, setup, state in observed if state.phase != "running"}
    broken = find_broken_updates(session, observed)
    must_stay = {directory_preparation.FOLDER, *(broken_update["update"] for broken_update in broken)}
    job_tasks = [WindowsTask(session, setup.job.folder, setup.job.task_name) for setup in ended.values()]
    all_tasks = [*job_tasks, *local_shell.dead_shells(session)]
    return EndedJobs(
        updates=tuple(key for key in ended if key not in must_stay),
        tasks=tuple(task.name for task in all_tasks if not task.is_gone()),
        broken=tuple(broken),
    )


def clear(session: Session, updates: Iterable[str]) -> None:
    """Delete the scheduled tasks of all jobs and shells that do not run, and the jobs of these updates entirely."""
    if not isinstance(session, WindowsSession):
        return
    local_shell.remove_dead_shells(session)
    for key, setup, state in observe_jobs(session):
        if state.phase == "running":
            continue
        if key in updates:
            setup.forget()
            medium.forget(session, setup.job.folder)
        else:
            setup.job.forget_account(state)


def list_jobs_command(session: Session) -> str:
    """Return the command line that lists the jobs."""
    return f"dir /b /s {quote(session.run_path('run.cmd'))} 2>nul"


def observe_jobs(session: Session) -> list[tuple[str, SetupJob, JobState]]:
    """Return each job with its key and its state."""
    return [(key, setup, setup.job.observe()) for key, setup in jobs(session)]


def jobs(session: Session) -> Iterator[tuple[str, SetupJob]]:
    """Yield the jobs by the names of their folders."""
    for key in update_folders(session, list_jobs_command(session)):
        installer = Installer(unknown_update(key), session.run_folder)
        yield key, SetupJob(session, installer.folder, installer.task, key)
