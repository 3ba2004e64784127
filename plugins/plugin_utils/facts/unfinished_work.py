# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the work that has to end, or to happen, before a server with Exchange 2013 or later returns to service.

The server alone answers that. It does not matter which updates this run has, or how long ago an earlier one has begun.
"""

from __future__ import annotations

from collections.abc import Mapping

from ..exchange.installer import directory_preparation, ended_jobs, install, update_progress
from ..exchange.installer.windows_installer import SUCCESS_CODES
from ..exchange.maintenance import obsolete_state
from ..exchange.maintenance.running_installers import find_installers
from ..exchange.state_files import restart_marks
from ..formats.host import Exchange, Installation, UnfinishedWork
from ..formats.update import ExitCode, Update, unknown_update
from ..guards import return_to_service
from ..guards.installers import Jobs, running_updates
from ..hosts.errors import Unreadable
from ..hosts.lost_contact import GONE
from ..hosts.session import Session
from .facts import read_restart_reasons


def read(
    session: Session, exchange: Exchange, known: Mapping[str, Update], installations: Mapping[str, Installation]
) -> UnfinishedWork:
    """Return the unfinished work. ``known``: the catalogue. ``installations``: those that were just read.

    Until the maintenance of a run has ended, every restart that Windows or an installer wants is pending, except for
    the marks that have survived the last restart. Whether it may be made now is left to ``host_restart``.
    """
    obstacles = read_obstacles(session)
    if obstacles["installing"] or not obsolete_state.judge(session).was_taken_offline:
        return obstacles
    jobs = {key: row for key, row in installations.items() if "folder" in row}
    for key in _job_keys(session):
        jobs[key] = jobs.get(key) or _observe(session, key, known.get(key), exchange)
    asked = any(row["restart_pending"] for row in jobs.values()) or update_progress.has_asked_for_restart(session)
    marks = set() if asked else {*read_restart_reasons(session)}
    return {**obstacles, "restart_pending": asked or bool(marks and marks - {*restart_marks.read(session)})}


def read_obstacles(session: Session) -> UnfinishedWork:
    """Return what keeps the server from returning, as the guards would find it. A pending restart is not read."""
    jobs = ended_jobs.observe_jobs(session)
    work: UnfinishedWork = {"installing": _describe_running(session, jobs), "restart_pending": False}
    if work["installing"]:
        return work
    if others := find_installers(session):
        work["other_installers"] = others
    if broken := return_to_service.find_refusal(session, jobs):
        work["broken_off"] = f"{broken.what} {broken.remedy}"
        work["half_installed"] = not broken.is_setup
    return work


def wait(session: Session, seconds: float) -> None:
    """Wait until nothing is being installed. Raises WaitTimeout."""

    def has_ended() -> bool | None:
        return None if _describe_running(session, ended_jobs.observe_jobs(session)) else True

    session.wait(has_ended, what="the installation to end", timeout=seconds, tolerate=(*GONE, Unreadable))


def _job_keys(session: Session) -> list[str]:
    return [key for key, _job in ended_jobs.jobs(session) if key != directory_preparation.FOLDER]


def _observe(session: Session, key: str, update: Update | None, exchange: Exchange) -> Installation:
    """Return the state of a job. If the catalogue lacks its update, a restart is due after each success."""
    if update is not None:
        return install.observe(session, update, exchange)
    codes = dict.fromkeys(SUCCESS_CODES, ExitCode(meaning="success", success=True, restart=True))
    return install.observe(session, {**unknown_update(key), "exit_codes": codes})


def _describe_running(session: Session, jobs: Jobs) -> str:
    """Return what runs are installing and what ends that, or ""."""
    if running := running_updates(jobs):
        folders = ", ".join(session.own(key) for key in running)
        return (
            f"the installer of {', '.join(running)} is still running. If it seems to hang, read its log in {folders}."
        )
    if update_progress.is_windows_installing(session):
        return f"{update_progress.INSTALLING}. {update_progress.WHAT_ENDS_IT}"
    return ""
