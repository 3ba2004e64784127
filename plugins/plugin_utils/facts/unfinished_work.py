# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the work that has to end, or to happen, before a server with Exchange 2013 or later returns to service.

The server alone answers that. It does not matter which updates this run has, or how long ago an earlier one has begun.
"""

from collections.abc import Iterable, Mapping

from ..exchange.guards import return_to_service
from ..exchange.guards.installers import Jobs, running_updates
from ..exchange.installer import broken_jobs, directory_preparation, ended_jobs, install, task_update_progress
from ..exchange.installer.windows_installer import SUCCESS_CODES
from ..exchange.maintenance import obsolete_state
from ..exchange.maintenance.installer_wait import allows_return
from ..exchange.maintenance.running_installers import read_installer
from ..exchange.state_files import restart_marks
from ..exchange.state_files.server_record import MAINTENANCE
from ..formats.host import Exchange, Installation, UnfinishedWork
from ..formats.update import ExitCode, Update, unknown_update
from ..hosts.errors import Unreadable
from ..hosts.lost_contact import CONNECTION_ERRORS
from ..hosts.session import Session
from .preflight import read_restart_reasons


def read(
    session: Session, exchange: Exchange, catalogue: Mapping[str, Update], installations: Mapping[str, Installation]
) -> UnfinishedWork:
    """Return the unfinished work. ``installations`` are those that were just read.

    Until the maintenance of a run has ended, every restart that Windows or an installer wants is pending, except for
    the marks that have survived the last restart. Whether it may be made now is left to ``host_restart``.
    """
    observed_jobs = ended_jobs.observe_jobs(session)
    obstacles = _find_obstacles(session, observed_jobs)
    if obstacles["installing"]:
        return obstacles
    saved = obsolete_state.evaluate_record(session)
    if not saved.was_taken_offline:
        return obstacles
    since = saved.entries[MAINTENANCE].get("since") or 0
    if failed := broken_jobs.find_failed_reinstallation(session, observed_jobs, since):
        obstacles["failed_reinstall"] = failed
    jobs = {key: installation for key, installation in installations.items() if "folder" in installation}
    for key in _job_keys(session):
        if key not in jobs:
            jobs[key] = _observe_job(session, key, catalogue.get(key), exchange)
    return {**obstacles, "restart_pending": _is_restart_pending(session, jobs.values())}


def _is_restart_pending(session: Session, jobs: Iterable[Installation]) -> bool:
    if any(job["restart_pending"] for job in jobs) or task_update_progress.has_asked_for_restart(session):
        return True
    reasons = set(read_restart_reasons(session))
    if not reasons:
        return False
    survived_last_restart = restart_marks.read(session)
    return bool(reasons.difference(survived_last_restart))


def read_obstacles(session: Session) -> UnfinishedWork:
    """Return what keeps the server from returning, as the guards would find it. A pending restart is not read."""
    return _find_obstacles(session, ended_jobs.observe_jobs(session))


def _find_obstacles(session: Session, jobs: Jobs) -> UnfinishedWork:
    work: UnfinishedWork = {"installing": _describe_running(session, jobs), "restart_pending": False}
    if work["installing"]:
        return work
    installer = read_installer(session)
    if installer and not allows_return(session, installer):
        work["other_installers"] = installer["programs"]
    if refusal := return_to_service.find_refusal(session, jobs):
        work["broken_off"] = f"{refusal.what} {refusal.remedy}"
        work["half_installed"] = not refusal.is_setup
    return work


def wait(session: Session, seconds: float) -> None:
    """Wait until nothing is being installed. Raises WaitTimeout."""

    def has_ended() -> bool | None:
        return None if _describe_running(session, ended_jobs.observe_jobs(session)) else True

    session.wait(has_ended, what="the installation to end", timeout=seconds, tolerate=(*CONNECTION_ERRORS, Unreadable))


def _job_keys(session: Session) -> list[str]:
    return [key for key, _job in ended_jobs.jobs(session) if key != directory_preparation.FOLDER]


def _observe_job(session: Session, key: str, update: Update | None, exchange: Exchange) -> Installation:
    """Return the state of a job. If the catalogue lacks its update, a restart is due after each success."""
    if update is not None:
        return install.observe(session, update, exchange)
    codes = dict.fromkeys(SUCCESS_CODES, ExitCode(meaning="success", success=True, restart=True))
    return install.observe(session, {**unknown_update(key), "exit_codes": codes})


def _describe_running(session: Session, jobs: Jobs) -> str:
    """Return which installation is running and what the operator can do about it, or "" if none is."""
    if running := running_updates(jobs):
        folders = ", ".join(session.run_path(key) for key in running)
        return (
            f"the installer of {', '.join(running)} is still running. If it seems to hang, read its log in {folders}."
        )
    if task_update_progress.is_windows_installing(session):
        return f"{task_update_progress.INSTALLING_MESSAGE}. {task_update_progress.INSTALLING_REMEDY}"
    return ""
