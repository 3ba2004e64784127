# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Installation of an update exactly once, by a job on the host or by an operator."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import NotRequired

from ...cmdlets.local_shell import end_local_shells, list_shells_command
from ...formats import run_clock
from ...formats.action_results import ErrorDetails, StopTime
from ...formats.cluster import ServerEvent
from ...formats.cluster_node import NodeReport
from ...formats.host import Exchange, Installation
from ...formats.results import SetupOutcome
from ...formats.states import ENDED_PHASES, UNSTARTED_PHASES
from ...formats.update import Update
from ...hosts.console.files import read_line
from ...hosts.errors import HostError, Refused, WaitTimeout
from ...hosts.jobs import LOG_FILES, Job, JobState
from ...hosts.lost_contact import CONNECTION_ERRORS
from ...hosts.restart import RESTART_SECONDS
from ...hosts.session import Session
from ...updates.broken_updates import describe_broken_update
from ...updates.kinds import kind_of
from ..catalogue.load import is_msu
from ..catalogue.modern_exchange import EDGE, TOOLS
from ..maintenance import incomplete_recovery
from ..servers.exchange_info import read_exchange
from ..servers.service_startup import DATABASE_TIMEOUT, read_after_startup
from ..state_files import superseded
from ..state_files.json_files import put_legacy_folder_away
from . import (
    answer_file,
    broken_jobs,
    edge_setup,
    failed_setup,
    installer_backup,
    installer_processes,
    medium,
    setup_session,
    stray_files,
    unattended_setup,
    update_progress,
    windows_installer,
)
from .cumulative_progress import SetupProgress
from .install_checks import SERVICES, check_applies, check_may_install
from .installer import Installer
from .installer_logs import (
    in_use_path,
    missing_log_warning,
    parse_files_in_use,
    read_files_in_use,
    save_files_in_use,
    with_log_folder,
)
from .installer_progress import InstallerProgress
from .installer_restart import finished_if_logged, wait_for_restart
from .manual_install import install_manually
from .operator_call import OperatorOptions, stop_if_call_only
from .outcome import Outcome, restart_follows, superseded_by
from .pending_files import PendingFiles, has_left_files
from .setup_job import Limit, SetupJob, check_account
from .verdict import can_run_old_version, evaluate_job, phrases, was_blocked_by_other_installer

_RETRY_TIMEOUT = 1800.0
"""Seconds for which an installer is retried while another installation prevents its start. The server is out of service
meanwhile."""
_SECONDS_BETWEEN_ATTEMPTS = 60.0


class InstallOutcome(SetupOutcome):
    """The outcome of an installation."""

    restart_required: bool
    boot_time: str
    """The start of Windows at the beginning."""
    without_log: str
    """A message if a service pack has left no log, else empty."""
    log_lines: list[str]
    before: Exchange
    after: Exchange
    installation: Installation
    events: NotRequired[list[ServerEvent]]
    """The outage of a cluster with Exchange 5.5."""
    stop_time: NotRequired[StopTime]


def job_of(session: Session, update: Update) -> Job:
    """Return the update's job on the host."""
    return _setup_job(session, Installer(update, session.run_folder)).job


def _setup_job(session: Session, installer: Installer) -> SetupJob:
    what = f"the installation of {installer.title}"
    about = broken_jobs.describe_job(installer.update)
    return SetupJob(session, installer.folder, installer.task, what, about)


def find_reinstallations(
    session: Session, updates: Mapping[str, Update], installations: Mapping[str, Installation]
) -> list[str]:
    """Return the updates whose job is a second installation."""
    begun = [key for key, installation in installations.items() if installation["phase"] != "none"]
    return [
        key
        for key in begun
        if kind_of(updates[key]).is_security_update
        and broken_jobs.is_reinstallation(_setup_job(session, Installer(updates[key], session.run_folder)))
    ]


def _refuse_to_remove_evidence(setup: SetupJob, installer: Installer) -> None:
    """Raise Refused if the job must not be removed, because it shows that a security update is half installed."""
    if not installer.kind.is_security_update:
        return
    broken = broken_jobs.read_broken_update(setup.session, installer.key, setup, setup.job.observe())
    if broken and broken["half_installed"]:
        what, remedy = describe_broken_update(broken)
        raise Refused(what, remedy=remedy)


def observe(session: Session, update: Update, exchange: Exchange | None = None) -> Installation:
    """Return the state of the installation.

    ``exchange``: if it shows the update, the result has the files that were in use. If it does not, the installation
    has failed, and no restart is pending, even if the installer has asked for one.
    """
    if not kind_of(update).has_package:
        return update_progress.observe(session, update)
    installer = Installer(update, session.run_folder)
    setup = _setup_job(session, installer)
    state = setup.job.observe()
    if state.phase == "finished" and installer_processes.is_still_running(session, installer):
        # The package has returned, but programs that it has started are still running.
        state = JobState("running", None, state.started_boot, state.restart_since)
    if exchange is not None:
        state = finished_if_logged(setup, installer, state, exchange)
    is_installed = exchange is not None and installer.is_installed_on(exchange)
    in_use_text = None
    boot_time_at_call = None
    if is_installed:
        in_use_text, boot_time_at_call = session.read_texts([in_use_path(installer), setup_session.path(installer)])
    files_in_use = parse_files_in_use(in_use_text)
    reported = state.phase in ENDED_PHASES and setup.failure_report is not None
    is_on_host = not files_in_use and (exchange is None or installer.is_visible_on(exchange))
    installation: Installation = {
        **_job_status(installer, state, is_on_host=is_on_host),
        "folder": setup.job.folder,
        "unproven": bool(files_in_use),
        "in_use": files_in_use,
        "reported": reported,
    }
    if (
        exchange is not None
        and not is_installed
        and is_msu(update)
        and superseded.is_superseded(session, update["result"]["hotfix"])
    ):
        installation["superseded"] = True
    if (
        state.phase == "none"
        and exchange is not None
        and setup_session.restart_due(boot_time_at_call, installer, exchange)
    ):
        # An operator has installed the update, and the run that was to restart the server was interrupted.
        installation |= {"phase": "finished", "restart_pending": True}
    if state.phase == "finished" and not reported and exchange and has_left_files(boot_time_at_call, exchange):
        installation["restart_pending"] = True
    return installation


def install(
    session: Session,
    update: Update,
    *,
    method: str = "command",
    package: str | None = None,
    prove: Callable[[str], None] | None = None,
    account: str | None = None,
    password: str | None = None,
    connection_account: edge_setup.Account = (None, None),
    operator_options: OperatorOptions | None = None,
    timeout: float = 7200,
    database_timeout: float = DATABASE_TIMEOUT,
    peers: Sequence[NodeReport] = (),
    watch: Callable[[], None] | None = None,
    check_outage: Callable[[Exchange], None] | None = None,
    again: bool = False,
) -> InstallOutcome:
    """Install the update, or continue an installation that was begun, and evaluate the outcome.

    * ``method``: with ``command`` a job runs the catalogue's ``extract`` and ``command``, with ``operator`` a person is
      called
    * ``package``: path of the package on the host
    * ``prove``: called with that path right before each start; raises an error if the file has been replaced
    * ``account``, ``password``: for the job. With only the management tools, a security update needs none
    * ``connection_account``: user and password of the connection, for an Edge Transport server (``edge_setup``)
    * ``operator_options``: how the operator is called
    * ``timeout``: seconds until ``WaitTimeout``, after which the installer continues
    * ``database_timeout``: seconds for services that are still starting when the installer has ended
    * ``peers``: current state of the other nodes of an Exchange 5.5 cluster (``cluster55.read_node``)
    * ``watch``: called at each check while the installer runs
    * ``check_outage``: called before an installer stops Exchange's services; raises an error if others cannot do
      without the server
    * ``again``: start the installer of a security update although the host has it

    Invariants are read again immediately before the start: on a node of an Exchange 2000 or 2003 cluster the Cluster
    service is stopped, and no other installer is running. If another installation prevents the start, it is retried for
    half an hour.

    The job's files stay until the caller removes them (``clear``) at the end of the server's update.
    """
    if method not in ("command", "operator"):
        raise Refused(f"{method} is not an installation method", remedy="Use command or operator.")
    limit = Limit(session, timeout)
    began_at = session.clock.now()
    before = read_exchange(session)
    is_edge_or_tools = before["role"] in (EDGE, TOOLS)
    if is_edge_or_tools:
        update = edge_setup.adapt_update(update)
    installer = Installer(with_log_folder(session, update), session.run_folder)
    if is_edge_or_tools:
        # The setup of the tools reads Active Directory, which a local account of the computer cannot do.
        setup_account = connection_account if before["role"] == EDGE else (account, password)
        account, password = edge_setup.account_for(installer.kind, setup_account)
    setup = _setup_job(session, installer)

    def prove_package() -> str | None:
        path = stray_files.isolate_package(session, installer, package) if package else None
        if path and prove is not None:
            prove(path)
        return path

    progress = InstallerProgress(session, installer.minutes, limit.remaining_seconds, starts_now=False)

    def start() -> JobState:
        nonlocal progress
        unattended_setup.check(installer, package, clustered=before["clustered"])
        lines = unattended_setup.job_lines(session, installer, prove_package())
        # Proving a package can take minutes, during which no installer is running.
        progress = InstallerProgress(session, installer.minutes, limit.remaining_seconds)
        if again:
            setup.job.about = broken_jobs.describe_job(update, again_at=session.host_time())
        return _start_job(setup, installer, lines, account, password)

    if installer.kind.is_security_update and installer.is_installed_on(before) and setup.failure_report is not None:
        _refuse_to_remove_evidence(setup, installer)
    # ``resume`` may forget a job that has ended, which must not happen while its programs are running.
    state = setup.job.observe() if installer_processes.is_still_running(session, installer) else setup.resume()
    if state.phase == "interrupted" and installer.is_repeated_on(before):
        setup.forget()
        state = JobState("none")
    if again and state.phase in ENDED_PHASES and not broken_jobs.is_reinstallation(setup):
        # The job of the first installation stays until its run is complete.
        _refuse_to_remove_evidence(setup, installer)
        setup.forget()
        state = JobState("none")
    was_started_before = state.phase not in UNSTARTED_PHASES
    is_done = installer.is_installed_on(before) and not again and not failed_setup.must_repeat(session, update, before)
    if not was_started_before and is_done and not read_files_in_use(session, installer):
        # The update is there, but this job has not installed it: an operator has, perhaps after an earlier call.
        boot_time_at_call = session.read_text(setup_session.path(installer))
        needs_restart = setup_session.restart_due(boot_time_at_call, installer, before)
        outcome = Outcome(success=True, restart_required=needs_restart)
        return _result(installer, before, before, outcome, state, [], changed=False)
    pending_files = PendingFiles(session, installer)
    if not was_started_before:
        check_applies(session, installer, before)
        if method == "command":
            # This refuses a missing command line or package before anything is changed.
            unattended_setup.check(installer, package, clustered=before["clustered"])
            check_account(account, password, "to run the installer", installer.kind.rights)
        if check_outage and installer.kind.stops_services:
            check_outage(before)
        installer_backup.prefetch(session, installer, lines=[list_shells_command(session)], services=SERVICES)
        end_local_shells(session)
        check_may_install(session, installer, peers)
        installer_backup.back_up_configuration(session, installer, before)
        if method == "operator":
            # An operator who was called before may already be running it.
            path = prove_package() if operator_options is None or operator_options.call else package
            incomplete_recovery.reset_health_baseline(session)
            manual = install_manually(
                session, installer, before, path, limit, database_timeout, watch, operator_options
            )
            # An earlier run may have prepared an unattended Setup. Without a job, no ``clear`` follows.
            unattended_setup.forget(session, installer)
            save_files_in_use(session, installer, manual.lines, manual.outcome.success)
            return _result(
                installer,
                before,
                manual.after,
                failed_setup.save(session, update, manual.outcome, manual.after),
                JobState("none"),
                manual.lines,
                changed=True,
                log_was_written=manual.log_was_written,
            )
        installer_backup.save_services(session, installer)
        state = start()
        pending_files.save(before)
    # Only after a successful start. A run that continues the installation does the same.
    incomplete_recovery.reset_health_baseline(session)
    stop_if_call_only(operator_options)
    if installer.kind.result_source == "setup" and watch is None:
        watch = SetupProgress(session).poll
    try:
        state = setup.wait(state, limit, watch, progress)
        retry_limit = Limit(session, min(_RETRY_TIMEOUT, limit.remaining_seconds))
        while retry_limit.remaining_seconds and was_blocked_by_other_installer(
            installer, state, lambda: _read_setup_log(setup, installer)
        ):
            session.progress(f"another installation is running; {installer.title} will be retried in a minute")
            session.clock.sleep(_SECONDS_BETWEEN_ATTEMPTS)
            setup.forget()
            installer_backup.save_services(session, installer)
            state = start()
            state = setup.wait(state, limit, watch, progress)
    except WaitTimeout as error:
        error.remedy = _timeout_advice(session, installer)
        error.details.update(ErrorDetails(goes_on=True))
        raise
    if was_started_before:
        # An earlier run has started it, at an unknown time.
        began_at -= installer.minutes * 60
    # Some installers restart the host when they end.
    return session.wait(
        lambda: _evaluate_ended_job(setup, installer, before, state, limit, database_timeout, began_at, pending_files),
        what=f"{session.host} to come back after the installation",
        timeout=RESTART_SECONDS,
        tolerate=CONNECTION_ERRORS,
    )


def _read_setup_log(setup: SetupJob, installer: Installer) -> list[str]:
    """Return what an ended setup has written. It may have left services disabled that are needed to read that."""
    installer_backup.enable_services(setup.session, installer)
    _was_written, lines = setup.job.log_since(phrases(installer))
    return lines


def _start_job(
    setup: SetupJob, installer: Installer, lines: Sequence[str], account: str | None, password: str | None
) -> JobState:
    expected_end = run_clock.at(setup.session.clock.now() + installer.minutes * 60)
    if not setup.session.read_only:
        setup.session.progress(
            f"starting {installer.title} as {account}; it should finish at about {expected_end:%H:%M}"
        )
    return setup.start(lines, account, password, rights=installer.kind.rights, log=installer.log)


def clear(session: Session, update: Update) -> None:
    """Remove the job and its state files at the end of the server's update."""
    if not kind_of(update).has_package:
        update_progress.clear(session, update["id"])
        return
    installer = Installer(update, session.run_folder)
    setup = _setup_job(session, installer)
    _refuse_to_remove_evidence(setup, installer)
    setup.forget()
    setup_session.forget(session, installer)
    unattended_setup.forget(session, installer)
    installer_backup.forget(session, installer)
    if installer.kind.is_cumulative_update:
        medium.forget(session, installer.folder)
    put_legacy_folder_away(session)


def _evaluate_ended_job(
    setup: SetupJob,
    installer: Installer,
    before: Exchange,
    state: JobState,
    limit: Limit,
    database_timeout: float,
    began_at: float,
    pending_files: PendingFiles,
) -> InstallOutcome:
    """Evaluate a job that has ended. ``began_at``: when it began, at the latest."""
    session = setup.session
    state = wait_for_restart(session, installer, state)
    log_queries = [read_line(setup.job.path(name), session.token) for name in LOG_FILES]
    installer_backup.prefetch(
        session, installer, lines=[*log_queries, read_line(in_use_path(installer), session.token)]
    )
    installer_backup.enable_services(session, installer)
    # Some hotfixes return long before they are done (documented for 5.5), so wait for their processes. The setup of a
    # cumulative update does not: another program of that name may be anybody's.
    try:
        if state.exit_code is None or not installer.kind.is_cumulative_update:
            installer_processes.wait_for_processes(session, installer, limit.remaining_seconds)
    except WaitTimeout as error:
        error.remedy = _timeout_advice(session, installer)
        if installer.returns_early:
            # Its job has ended, so the next run starts over once the program has ended.
            setup.report("not ended in time")
        raise
    if installer.update.get("answer_file"):
        answer_file.remove(session, installer)
    log_was_written, lines = setup.job.log_since(phrases(installer))
    may_have_in_use_file = session.is_legacy or bool(read_files_in_use(session, installer))
    # Neither the next installer nor a restart may interrupt a store that is upgrading its databases.
    after = read_after_startup(session, database_timeout)
    proved_state = finished_if_logged(setup, installer, state, after)
    if proved_state != state:
        return _evaluate_ended_job(
            setup, installer, before, proved_state, limit, database_timeout, began_at, pending_files
        )
    outcome = evaluate_job(installer, state, lines, before, after, pending_files.has_new_ones(after))
    outcome = failed_setup.save(session, installer.update, outcome, after)
    if is_msu(installer.update):
        later_updates = superseded_by(installer.update, state.exit_code, after)
        superseded.save(session, installer.update["result"]["hotfix"], superseded=bool(later_updates))
        if later_updates:
            outcome = Outcome(success=True, restart_required=False)
    if store_problems := installer_processes.store_problems(installer.update, after):
        outcome = replace(outcome, success=False, problems=[*outcome.problems, *store_problems])
    save_files_in_use(session, installer, lines, outcome.success, may_exist=may_have_in_use_file)
    if not outcome.success and state.exit_code and installer.kind.is_security_update:
        causes = windows_installer.add_installer_cause(session, outcome.problems, installer.log_to_read, began_at)
        outcome = replace(outcome, problems=causes)
    half_installed = (
        installer.kind.is_security_update
        and broken_jobs.has_failed(state)
        and installer.is_installed_on(after)
        and not broken_jobs.was_rolled_back_to_same_build(setup, state)
    )
    if not outcome.success and not half_installed and can_run_old_version(installer, state, lines):
        outcome = _start_services_after_failure(session, installer, outcome)
    if not outcome.success:
        setup.report(broken_jobs.HALF_INSTALLED if half_installed else f"exit code {state.exit_code}")
    if state.restart_since and outcome.restart_required:
        outcome = replace(outcome, restart_required=False)
    if not (outcome.success and outcome.restart_required):
        pending_files.forget()
    return _result(installer, before, after, outcome, state, lines, changed=True, log_was_written=log_was_written)


def _start_services_after_failure(session: Session, installer: Installer, outcome: Outcome) -> Outcome:
    """Start the services with the old version. If that fails, add it to the problems."""
    try:
        installer_backup.start_services(session, installer)
    except HostError as error:
        problem = {"what": f"its services did not restart: {error.message}", "remedy": error.remedy}
        return replace(outcome, problems=[*outcome.problems, problem])
    return outcome


def _timeout_advice(session: Session, installer: Installer) -> str:
    """Return what to do about an installer that has not ended in time."""
    try:
        programs = installer_processes.running_programs(session, installer)
        status = f"{', '.join(programs)} is still running" if programs else "none of its processes is visible"
    except CONNECTION_ERRORS as error:
        advice = (
            f"It is unknown whether the installer is still running: {error.message.rstrip('.')}. Bring "
            f"{session.host} back online."
        )
        if installer.log_to_read:
            advice += f" The installer log is {installer.log_to_read}."
        return advice
    except HostError:
        # The installer itself stops WMI, which lists the processes.
        status = "its job is still running, so do not restart the server"
    return (
        f"The installer was not stopped ({status}). It may be waiting at a hidden dialog box. Check its log "
        f"({installer.log_to_read or 'unknown'}) and the server. The next run keeps waiting."
    )


def _job_status(installer: Installer, state: JobState, *, is_on_host: bool) -> Installation:
    """Return the status of the job. ``is_on_host``: whether the update is on the host.

    If it is not, no restart is due for it, whatever the exit code says, because the next attempt starts over.
    """
    if state.exit_code is None:
        # A job that has finished without an exit code has succeeded (``finished_if_logged``).
        needs_restart = restart_follows(installer.update, installer_asks=True)
    elif (meaning := installer.update["exit_codes"].get(state.exit_code)) and meaning["success"]:
        needs_restart = restart_follows(installer.update, installer_asks=bool(meaning["restart"]))
    else:
        needs_restart = False
    return {
        "phase": state.phase,
        "exit_code": state.exit_code,
        "restart_pending": state.phase == "finished" and needs_restart and is_on_host and not state.restart_since,
    }


def _result(
    installer: Installer,
    before: Exchange,
    after: Exchange,
    outcome: Outcome,
    state: JobState,
    lines: list[str],
    *,
    changed: bool,
    log_was_written: bool = True,
) -> InstallOutcome:
    return {
        "changed": changed,
        "without_log": missing_log_warning(installer, log_was_written=log_was_written) if outcome.success else "",
        "success": outcome.success,
        "restart_required": outcome.restart_required,
        "problems": outcome.problems,
        "exit_code": state.exit_code,
        "boot_time": state.started_boot or before["boot_time"],
        "log_lines": lines[-50:],
        "before": before,
        "after": after,
        "installation": _job_status(installer, state, is_on_host=outcome.success or outcome.restart_required),
    }
