# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Outcome of the setup of a cumulative update: exit code, log and version must agree. Pure.

The exit code does not show what went wrong, and is 0 even if an older setup has run [V, Microsoft's support pages].
"""

from collections.abc import Sequence

from ...formats.host import Exchange
from ...formats.update import Update
from ...updates.setup_log import LOG_PATH, SetupRun, read_setup_log, read_working_runs
from ...updates.versions import build_numbers
from .outcome import Outcome, exit_code_text, make_problem, shows_whole_update
from .setup_troubles import explain, manual_recovery_advice

_SETUP_RESUMES = "In the next run, Setup resumes where it failed."
_NOT_REPEATED = f"Setup had finished its last role, so no run repeats it. Read {LOG_PATH}."
_RUN_REPAIRS = "The run restores the start types of the services."
_NEXT_RUN_REPAIRS = (
    "The next run restores the start types of the services, and starts one of them, before it starts Setup."
)
_REPAIRED_BY_NEXT_RUN = {"services_disabled", "service_notes"}
"""Known errors that the next run repairs itself, before it starts Setup again (see ``service_snapshot``)."""


def evaluate_setup(
    update: Update, exit_code: int | None, lines: Sequence[str], after: Exchange, *, interruption: str = ""
) -> Outcome:
    """Return the outcome. ``lines``: what the log contains since the start.

    ``interruption``: how the job was interrupted, or "" if it was not. The new build needs its restart even after a
    failure behind the last role.
    """
    run = read_setup_log(lines)
    has_update = shows_whole_update(update, after)
    next_run = _describe_next_run(update, after)
    if interruption:
        problem = make_problem(f"Setup was interrupted {interruption}", next_run)
        return Outcome(success=False, restart_required=has_update, problems=[problem])
    problems = _problems_in_log(update, run, exit_code, after)
    if not problems and exit_code:
        what = f"Setup ended with exit code {exit_code_text(exit_code)}, but its log shows no failure"
        problems = [make_problem(what, next_run)]
    if not problems and not has_update:
        what = f"Setup reports success, but the server shows build {after['build']} instead of"
        remedy = f"Read {LOG_PATH}, and check that package.path points to Setup.exe on the new installation media."
        problems = [make_problem(f"{what} {update['result']['build']}", remedy)]
    return Outcome(success=not problems, restart_required=has_update, problems=problems)


def find_operators_problems(update: Update, lines: Sequence[str], after: Exchange) -> list[dict[str, str]]:
    """Return Setup's own errors since the prompt. An operator may try again, or reopen Setup and cancel it."""
    run = read_setup_log(lines)
    has_explanation = run is not None and bool(run.required or run.errors) and not shows_whole_update(update, after)
    if not has_explanation:
        run = find_broken_run(lines)
    return _problems_in_log(update, run, None, after) if run else []


def find_broken_run(lines: Sequence[str]) -> SetupRun | None:
    """Return the last run that has worked on the server, if it has broken off."""
    runs = read_working_runs(lines)
    return runs[-1] if runs and runs[-1].has_broken_off else None


def has_changed_nothing(lines: Sequence[str]) -> bool:
    """Return whether setup stopped before it changed anything, so that the server still works as before."""
    run = read_setup_log(lines)
    return run is None or run.result == "prerequisites"


def _problems_in_log(
    update: Update, run: SetupRun | None, exit_code: int | None, after: Exchange
) -> list[dict[str, str]]:
    """Return the problems in the log."""
    if run is None:
        exit_code_clause = f" and ended with exit code {exit_code_text(exit_code)}" if exit_code else ""
        what = f"Setup wrote nothing to {LOG_PATH}{exit_code_clause}"
        remedy = "Check that the setup account can read the installation media (package.path)."
        return [make_problem(what, remedy)]
    if run.version and build_numbers(run.version)[:3] != build_numbers(update["result"]["build"])[:3]:
        what = f"Setup version {run.version} ran instead of Setup for {update['title']}"
        return [make_problem(what, "Set package.path to Setup.exe on the new installation media.")]
    if run.result == "succeeded":
        return []

    problems = []
    for trouble in explain(run):
        remedy = trouble["remedy"]
        if trouble["id"] in _REPAIRED_BY_NEXT_RUN:
            remedy = _RUN_REPAIRS if shows_whole_update(update, after) else _NEXT_RUN_REPAIRS
        problems.append(make_problem(f"{trouble['explanation']} ({trouble['evidence']})", remedy))
    if not problems:
        return [make_problem("the Setup log does not show how Setup ended", _describe_next_run(update, after))]

    if run.result != "unfinished":
        problems[-1]["remedy"] += f" {manual_recovery_advice(run) or _describe_next_step(update, run, after)}"
    return problems


def _describe_next_step(update: Update, run: SetupRun, after: Exchange) -> str:
    if run.result == "prerequisites":
        return "Setup has changed nothing. Fix the cause."
    if shows_whole_update(update, after) or after["role"] == "tools":
        return _describe_next_run(update, after)
    return f"Exchange does not work until Setup has completed. {_SETUP_RESUMES}"


def _describe_next_run(update: Update, after: Exchange) -> str:
    return _NOT_REPEATED if shows_whole_update(update, after) else _SETUP_RESUMES
