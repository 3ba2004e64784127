# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let every installer end before a server with Exchange 2013 or later is restarted, or its services are started."""

from collections.abc import Sequence
from contextlib import suppress

from ...formats.host import RunningInstaller
from ...hosts.errors import Refused, Unreadable
from ...hosts.jobs import JobState
from ...hosts.session import Session
from ..installer import broken_jobs, ended_jobs, task_update_progress
from ..installer.setup_job import SetupJob
from ..maintenance.installer_wait import wait_before_return, wait_for_installers
from ..maintenance.running_installers import IN_PROGRESS_KEY, in_progress_command, read_installer
from ..state_files.server_record import MAINTENANCE, TASKS, commands_to_prefetch

Jobs = list[tuple[str, SetupJob, JobState]]


def wait_until_idle(
    session: Session, *, to_return: bool = False, keys: Sequence[str] = (), services: Sequence[str] = ()
) -> Jobs:
    """Wait for the installers of runs and of anybody else, and return the jobs. Raises Refused if one does not end.

    ``to_return``: the caller only returns the server to service, which another product's installer may allow.
    ``keys`` and ``services``: what the caller reads next. It is prefetched, because users may be waiting.
    """
    jobs: Jobs = []
    problems: list[str] = []

    def find_all(session: Session) -> RunningInstaller | None:
        # If others can write to the folder of the runs, nothing in it is believed.
        with suppress(Refused, Unreadable):
            lines = [
                ended_jobs.list_jobs_command(session),
                *commands_to_prefetch(session, TASKS),
                in_progress_command(session),
            ]
            if to_return:
                # A prefetched answer is used once, and the guard of the return reads the marks twice.
                lines += [broken_jobs.list_marks_command(session)] * 2
                lines += commands_to_prefetch(session, MAINTENANCE)
            session.ask_ahead(lines, values=[IN_PROGRESS_KEY, *keys], services=services)
            jobs[:] = read_jobs(session)
            if running := running_updates(jobs):
                return {"sign": "setup", "programs": [f"the installer of {key}" for key in running]}
            if task_update_progress.is_windows_installing(session):
                return {"sign": "setup", "programs": ["Windows Update"]}
        problems.clear()
        return read_installer(session, problems=problems)

    wait = wait_before_return if to_return else wait_for_installers
    wait(session, find_all)
    session.caller.warnings += [f"{session.host}: Its processes were not checked for Setup: {why}" for why in problems]
    return jobs


def running_updates(jobs: Jobs) -> list[str]:
    """Return the updates whose installer is running."""
    return [key for key, _job, state in jobs if state.phase == "running"]


def read_jobs(session: Session) -> Jobs:
    """Return the jobs of runs, or none if they cannot be read: that is no proof against the server."""
    with suppress(Unreadable):
        return ended_jobs.observe_jobs(session)
    return []
