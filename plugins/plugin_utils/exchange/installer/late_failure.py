# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Setup of a cumulative update that has failed behind its last role.

The server has the update, so no run repeats Setup. It still needs its restart, and somebody has to read the log.
"""

from ...formats.host import Exchange, Installation
from ...formats.states import ENDED_PHASES
from ...hosts.jobs import JobState
from ...updates.setup_log import read_working_runs
from ..state_files.attempts import Attempt
from .attempt import is_restart_due, read_evidence_of_job
from .installer import Installer
from .outcome import shows_whole_update
from .setup_job import SetupJob


def observe(
    setup: SetupJob, installer: Installer, attempt: Attempt | None, job: JobState, exchange: Exchange
) -> Installation:
    """Return what such a failure changes in the state of an installation without an open attempt."""
    if not (installer.kind.is_cumulative_update and shows_whole_update(installer.update, exchange)):
        return {}
    if attempt and attempt.failed_late:
        needs_restart = is_restart_due(setup.session, installer, attempt, job, exchange)
        return {"phase": "finished", "failed_late": True, "restart_pending": needs_restart, "reported": True}
    if job.phase not in ENDED_PHASES or job.exit_code == 0:
        return {}

    runs = read_working_runs(read_evidence_of_job(setup, installer, job).lines)
    # Otherwise a person has completed Setup since the job has failed.
    if runs and (runs[-1].has_broken_off or runs[-1].result == "unfinished"):
        return {"phase": "finished", "failed_late": True, "restart_pending": not job.restart_since}
    return {}
