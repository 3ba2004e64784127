# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Outcome of an update's job, evaluated by the rules for its kind. Pure.

Installers are evaluated by ``outcome``, the setup of Exchange 2013 and later by ``cumulative_outcome``.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace

from ...formats.host import Exchange
from ...hosts.jobs import JobState
from ...updates.broken_updates import manual_repair_advice, manual_setup_hints
from ...updates.setup_log import read_setup_log
from ...wording.advice import read_the_log
from . import setup_troubles
from .cumulative_outcome import evaluate_setup, has_changed_nothing
from .installer import Installer
from .outcome import Outcome, evaluate_installation, relevant_phrases


def phrases(installer: Installer) -> list[str]:
    """Return the phrases to search for in the log."""
    return setup_troubles.phrases() if installer.kind.result_source == "setup" else relevant_phrases(installer.update)


def was_blocked_by_other_installer(
    installer: Installer, state: JobState, read_log: Callable[[], Sequence[str]]
) -> bool:
    """Return whether another installation prevented this one. ``read_log``: returns the log of a setup."""
    if installer.kind.result_source != "setup" or not state.exit_code:
        return installer.was_blocked_by_other_installer(state.exit_code)
    run = read_setup_log(read_log())
    return run is not None and setup_troubles.is_transient(run)


def evaluate_job(
    installer: Installer,
    state: JobState,
    lines: Sequence[str],
    before: Exchange,
    after: Exchange,
    has_new_pending_files: bool = False,
) -> Outcome:
    """Return the outcome of a job that has ended. ``lines``: what the log contains since its start."""
    interruption = ""
    if state.phase == "interrupted":
        interruption = "by a restart of the host" if state.restart_since else "without leaving an exit code"

    if installer.kind.result_source == "setup":
        return evaluate_setup(installer.update, state.exit_code, lines, after, interruption=interruption)
    outcome = evaluate_installation(
        installer.update, state.exit_code, lines, before, after, installer.log_to_read, has_new_pending_files
    )
    if not interruption:
        return outcome

    if installer.is_repeated_on(after):
        remedy = "Check the System log for the cause. The next run installs the same package again."
    elif installer.kind.is_security_update:
        remedy = manual_repair_advice(installer.folder)
    else:
        remedy = (
            f"{read_the_log(installer.log_to_read)} and the System log. Run the update manually until it finishes "
            f"without errors, and delete the folder {installer.folder} on the server. "
            + manual_setup_hints(installer.update, after)
        )

    problem = {"what": f"the installation was interrupted {interruption}", "remedy": remedy}
    # All other problems follow from the interruption, and end with it.
    consequences = [{**other, "remedy": remedy} for other in outcome.problems]
    return replace(outcome, success=False, restart_required=False, problems=[problem, *consequences])


def can_run_old_version(installer: Installer, state: JobState, lines: Sequence[str]) -> bool:
    """Return whether a server whose update has failed still has its old version, and can run with it."""
    if not installer.kind.resumes_if_interrupted:
        # Only the Setup of a cumulative update stops halfway, to be resumed.
        return True
    return has_changed_nothing(lines) and state.phase != "interrupted"
