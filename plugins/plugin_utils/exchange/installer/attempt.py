# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An attempt to install an update: how far it has come, and its verdict, whether or not a run has watched it.

Only ``close`` changes the host. A job of Exchange 2013 or later has no state file, because the server itself shows
whether its installer has broken off (``broken_jobs``, and the watermark of Setup).
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from ...formats.host import Exchange
from ...formats.states import UNSTARTED_PHASES, AttemptStatus
from ...hosts import logs
from ...hosts.jobs import JobState
from ...hosts.session import Session
from ...updates.security import build_numbers
from ..servers.exchange_info import read_exchange, read_pending_renames
from ..state_files import attempts
from ..state_files.attempts import Attempt
from . import failed_setup, installer_processes, operator_call, setup_session
from .installer import Installer
from .installer_logs import read_files_in_use, read_new_lines
from .outcome import Outcome, evaluate_installation, log_problems, restart_follows, restarts_for_pending_files
from .setup_job import SetupJob
from .verdict import evaluate_job, phrases

NO_JOB = JobState("none")


@dataclass(frozen=True)
class Evidence:
    """What a Setup has left, apart from the level of its server."""

    lines: list[str]
    """The new lines of its log that show the result."""
    log_was_written: bool
    job: JobState = NO_JOB
    report: str | None = None
    """The words with which the operator has reported a failure."""
    ran_at_console: bool = False


@dataclass(frozen=True)
class Verdict:
    """The outcome of an attempt, with the server before and after it."""

    outcome: Outcome
    evidence: Evidence
    before: Exchange
    after: Exchange


def describe_start(session: Session, installer: Installer, before: Exchange, stage: attempts.Stage) -> Attempt:
    """Return the attempt that begins now."""
    counts_files = stage == "operator" or restarts_for_pending_files(installer.update)
    return Attempt(
        str(before["boot_time"]),
        stage,
        service_pack=before["service_pack"] or 0,
        was_shown=installer.is_visible_on(before),
        was_restart_pending=bool(before["pending_restart"]),
        pending_files=len(read_pending_renames(session)) if counts_files else 0,
    )


def read_evidence_of_job(setup: SetupJob, installer: Installer, state: JobState) -> Evidence:
    """Return what a job has left that has ended."""
    log_was_written, lines = setup.job.log_since(phrases(installer))
    return Evidence(lines, log_was_written, job=state)


def read_evidence_of_operator(
    session: Session, installer: Installer, attempt: Attempt, terminal: operator_call.OperatorTerminal | None = None
) -> Evidence:
    """Return what an operator has left since the call."""
    log_was_written, lines = read_new_lines(session, installer, attempt.log_positions)
    return Evidence(lines, log_was_written, report=operator_call.read_failure_report(session, terminal))


def judge(
    session: Session,
    installer: Installer,
    attempt: Attempt | None,
    evidence: Evidence,
    before: Exchange,
    after: Exchange,
) -> Verdict:
    """Return the verdict on a Setup that has ended. ``before``: the first reading of this task, perhaps after Setup."""
    if attempt and attempt.is_open:
        before = {**before, "pending_restart": attempt.was_restart_pending}
    has_new_files = attempt is not None and _has_new_pending_files(session, installer, attempt, evidence.job, after)
    if attempt and attempt.stage == "operator":
        outcome = evaluate_installation(
            installer.update, None, evidence.lines, before, after, installer.log, has_new_files
        )
        if attempt.terminal_services and not evidence.ran_at_console and outcome.success:
            outcome = replace(outcome, restart_required=True)
        if not attempt.has_same_boot(str(before["boot_time"])):
            # That restart may have come before Setup. Only files of Windows or Exchange that still wait show this.
            has_waiting_files = outcome.success and bool(after["pending_restart"])
            is_due = has_waiting_files and restart_follows(installer.update, installer_asks=True)
            outcome = replace(outcome, restart_required=is_due)
    else:
        outcome = evaluate_job(installer, evidence.job, evidence.lines, before, after, has_new_files)
        if store_problems := installer_processes.store_problems(installer.update, after):
            outcome = replace(outcome, success=False, problems=[*outcome.problems, *store_problems])
        if evidence.job.restart_since:
            outcome = replace(outcome, restart_required=False)
    if evidence.report is not None:
        problem = _reported_problem(after["computer_name"] or session.host, installer, evidence.report, after)
        outcome = Outcome(success=False, restart_required=False, problems=[problem, *outcome.problems])
    return Verdict(outcome, evidence, before, after)


def _reported_problem(computer: str, installer: Installer, report: str, after: Exchange) -> dict[str, str]:
    error = operator_call.reported_failure(computer, f"run Setup for {installer.title}", report)
    remedy = error.remedy
    if installer.is_installed_on(after) and not installer.kind.is_service_pack:
        remedy += " Then install the update again manually, because the server shows it, and the next run goes by that."
    return {"what": error.message, "remedy": remedy}


def _has_new_pending_files(
    session: Session, installer: Installer, attempt: Attempt, job: JobState, after: Exchange
) -> bool:
    if not attempt.is_open:
        return is_restart_due(attempt, installer, job, after)
    if attempt.stage == "command" and not restarts_for_pending_files(installer.update):
        return False
    earlier_files = attempt.pending_files if attempt.has_same_boot(str(after["boot_time"])) else 0
    # An installer moves old files to any folder, to be deleted later. So every new entry may be its own.
    return len(read_pending_renames(session)) > earlier_files


def is_restart_due(attempt: Attempt | None, installer: Installer, job: JobState, exchange: Exchange) -> bool:
    """Return whether a closed attempt, or one of an earlier release, still awaits its restart."""
    if attempt is None or attempt.is_open or not attempt.has_same_boot(str(exchange["boot_time"])):
        return False
    if attempt.stage == "restart_due":
        return installer.is_visible_on(exchange)
    if not installer.is_installed_on(exchange):
        return False
    if job.phase == "none":
        return setup_session.may_matter(installer, exchange)
    return job.phase == "finished" and bool(exchange["pending_restart"])


def close(session: Session, installer: Installer, attempt: Attempt | None, outcome: Outcome) -> None:
    """Keep of an attempt only the restart that is due. The marks of a failure have to be saved before."""
    if attempt is None:
        return
    if not (outcome.success and outcome.restart_required):
        attempts.forget(session, installer.key)
    elif attempt.is_open:
        attempts.save(session, installer.key, Attempt(attempt.boot_time, "restart_due"))


def is_complete(session: Session, installer: Installer, exchange: Exchange) -> bool:
    """Return whether the server shows the update, and no mark of a failure asks for another Setup."""
    if not installer.is_installed_on(exchange) or failed_setup.must_repeat(session, installer.update, exchange):
        return False
    return not read_files_in_use(session, installer)


def read_status(
    setup: SetupJob, installer: Installer, attempt: Attempt, job: JobState, exchange: Exchange
) -> tuple[AttemptStatus, Outcome | None]:
    """Return how far an open attempt has come, and the outcome if its Setup has ended."""
    session = setup.session
    if _has_later_level(installer, attempt, exchange):
        return "void", None
    if attempt.stage == "command":
        if status := _status_of_job_without_result(setup, installer, job, exchange):
            return status, None
        evidence = read_evidence_of_job(setup, installer, job)
    elif job.phase not in UNSTARTED_PHASES:
        return "void", None
    else:
        # The programs come first, because Setup may log a failure and end between the two readings.
        has_programs = bool(installer_processes.running_programs(session, installer))
        evidence = read_evidence_of_operator(session, installer, attempt)
        # A pending restart may be another installer's, so it does not prove that the operator has come.
        is_listed = installer.is_visible_on({**exchange, "pending_restart": False})
        is_shown = is_listed and (evidence.log_was_written or not attempt.was_shown)
        # Weeks after a call that nobody has answered, a setup.exe may be anybody's.
        if has_programs and (is_shown or evidence.log_was_written or operator_call.has_call(session, installer.folder)):
            return "running", None
        if not (is_shown or evidence.report is not None or log_problems(installer.update, evidence.lines)):
            return "void" if is_complete(session, installer, exchange) else "waiting", None
    # Setup may have ended since the caller has read the server.
    exchange = read_exchange(session)
    outcome = judge(session, installer, attempt, evidence, exchange, exchange).outcome
    contradicts_server = not outcome.success or attempt.was_shown
    if (
        contradicts_server
        and installer.is_visible_on(exchange)
        and _has_lost_log(session, installer, attempt, evidence)
    ):
        return "void", None
    return "succeeded" if outcome.success else "failed", outcome


def _status_of_job_without_result(
    setup: SetupJob, installer: Installer, job: JobState, exchange: Exchange
) -> AttemptStatus | None:
    if job.phase == "running":
        return "running"
    if job.phase == "none":
        return "void"
    if job.phase != "finished" or installer.was_blocked_by_other_installer(job.exit_code):
        return "waiting"
    if installer_processes.running_programs(setup.session, installer):
        return "running"
    # A package that has hung, and has installed nothing, starts over.
    return "void" if setup.failure_report is not None and not installer.is_visible_on(exchange) else None


def _has_later_level(installer: Installer, attempt: Attempt, exchange: Exchange) -> bool:
    result = installer.update["result"]
    if installer.kind.is_shown_by_build:
        return build_numbers(exchange["build"]) > build_numbers(result["build"])
    return (exchange["service_pack"] or 0) > max(attempt.service_pack, result.get("service_pack") or 0)


def _has_lost_log(session: Session, installer: Installer, attempt: Attempt, evidence: Evidence) -> bool:
    """Return whether a log that was there before Setup is gone. An installer may never have written one."""
    known_logs = [log for log, position in attempt.log_positions.items() if position]
    if installer.kind.has_product_setup and installer.log and evidence.log_was_written:
        # Its number of lines has changed, so it was there if it is empty now.
        known_logs = [installer.log]
    return bool(known_logs) and not any(logs.line_counts(session, known_logs))
