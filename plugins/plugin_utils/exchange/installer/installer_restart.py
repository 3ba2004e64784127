# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Security updates whose installer restarts Windows.

The .exe has no switch against that. The restart may end the job before it has saved the exit code, or may still be
ahead when it has.
"""

from contextlib import suppress
from dataclasses import replace

from ...formats.host import Exchange
from ...hosts.boot_times import boot_epoch, has_restarted_since, read_boot_stamp
from ...hosts.errors import WaitTimeout
from ...hosts.jobs import JobState
from ...hosts.lost_contact import CONNECTION_ERRORS
from ...hosts.session import Session
from . import windows_installer
from .broken_jobs import events_count_since
from .installer import Installer
from .outcome import shows_whole_update
from .setup_job import SetupJob

_RESTART_STARTED = 1641
"""Exit code of Windows Installer: it has succeeded, and has started a restart [V]."""
_RESTART_TIMEOUT = 900.0
"""Seconds to wait for that restart. If it does not come, the run restarts the server, as after any other success."""


def finished_if_logged(setup: SetupJob, installer: Installer, state: JobState, exchange: Exchange) -> JobState:
    """Return an interrupted job as finished, without an exit code, if its update is proved. Return others unchanged.

    ``exchange``: as ``read_exchange``. The build alone is no proof, because files are replaced before the installation
    is complete. Windows Installer must also have logged the success.
    """
    is_interrupted_security_update = state.phase == "interrupted" and installer.kind.is_security_update
    if not (is_interrupted_security_update and state.started_boot and shows_whole_update(installer.update, exchange)):
        return state
    success_time = windows_installer.installed_at(setup.session, installer.update, events_count_since(setup, state))
    if success_time is None:
        return state
    boot_time = str(exchange["boot_time"])
    if success_time < boot_epoch(boot_time):
        return JobState("finished", exit_code=None, started_boot=state.started_boot, restart_since=True)
    return JobState("finished", exit_code=None, started_boot=read_boot_stamp(setup.session, boot_time))


def wait_for_restart(session: Session, installer: Installer, state: JobState) -> JobState:
    """Wait for a restart that the installer has started, which would cut off the next update. Return the new state.

    A job that has just lost its exit code may have been ended by such a restart, too.
    """
    stamp = state.started_boot
    may_be_restarting = state.phase == "finished" and state.exit_code in (None, _RESTART_STARTED)
    if not (stamp and may_be_restarting and installer.kind.is_security_update) or state.restart_since:
        return state
    with suppress(WaitTimeout):
        session.wait(
            lambda: has_restarted_since(session, stamp) or None,
            what=f"{session.host} to be restarted by its installer",
            timeout=_RESTART_TIMEOUT,
            tolerate=CONNECTION_ERRORS,
        )
        return replace(state, restart_since=True)
    return state
