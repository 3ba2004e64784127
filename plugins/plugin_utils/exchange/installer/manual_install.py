# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An update whose setup an operator runs: the call, and the check of the result."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace

from ...formats.action_results import ErrorDetails
from ...formats.host import Exchange
from ...hosts.caller import Caller
from ...hosts.errors import CommandFailed, HostError, Unreadable, WaitTimeout
from ...hosts.session import Session
from ..maintenance import incomplete_recovery
from ..servers import service_health
from ..servers.exchange_info import read_exchange, read_version_facts
from ..servers.service_startup import read_after_startup
from ..state_files import attempts
from ..state_files.attempts import Attempt
from . import failed_setup, installer_processes, unattended_setup
from .attempt import NO_JOB, Verdict, close, describe_start, judge, read_evidence_of_operator, read_status
from .install_task import InstallTask
from .installer import Installer
from .installer_logs import read_log_positions, save_files_in_use
from .mail_scanners import MailScanners
from .operator_call import Call, OperatorOptions, forget_reports, read_failure_report, wait_for_operator, withdraw_call
from .outcome import missing_key_advice
from .setup_session import SetupSession

# V: Microsoft's support page owa-stops-working-after-update
_ELEVATION_STEP = (
    "Open a command prompt with Run as administrator, and start the package from there. If you double-click it, it "
    "appears to succeed but breaks Outlook on the web."
)
# V: Q235978. In a cluster, Setup itself takes the resources offline.
_STOP_SERVICES_STEP = (
    "Stop Exchange's services first, because Setup may fail to (Q235978). Mail is unavailable from then on. Repeat "
    "the command below until all have stopped, which may take 15 minutes."
)
# V: Q178930, Q246337
_NEVER_IGNORE = (
    "If Setup says that a file is in use, never choose Ignore: Setup then reports success, but Exchange may not start. "
    "Close the program that uses the file, and choose Retry."
)
# V: KB 328839
_DO_NOT_MOVE = "Do not move the Exchange group until both nodes have the service pack."
_STOP_SCANNER_STEP = "Stop the mail scanner right before Setup, because it holds files that Setup replaces."
_STILL_RUNNING = (
    "Setup is still running. Let the operator finish it. The next run waits for Setup, and checks its result."
)


class ManualInstall:
    """The steps of an attempt by an operator."""

    def __init__(self, task: InstallTask, options: OperatorOptions) -> None:
        """Read what the prompt depends on."""
        self._task = task
        self._session = task.session
        self._installer = task.installer
        self._options = options
        self._package = task.package
        self._logon = SetupSession(task.session, task.installer, task.before)
        self._scanners = MailScanners(task.session, task.installer)

    def start(self, unanswered: Attempt | None) -> Attempt:
        """Save and return the attempt, before the call. ``unanswered``: that of an earlier call."""
        if self._options.call:
            # A killed run may have left an answer file, which no operator needs.
            unattended_setup.forget(self._session, self._installer)
            self._package = self._task.prove_package()
            # Reports on an earlier call say nothing about this one.
            forget_reports(self._session, self._options.terminal)
        elif unanswered and unanswered.has_same_boot(str(self._task.before["boot_time"])):
            return unanswered
        earlier_positions = unanswered.log_positions if unanswered else {}
        positions = read_log_positions(self._session, self._installer)
        attempt = replace(
            describe_start(self._session, self._installer, self._task.before, "operator"),
            terminal_services=self._logon.matters,
            stops_exchange=_operator_stops_exchange(self._installer, self._task.before),
            # A shorter log has been started over.
            log_positions={log: min(count, earlier_positions.get(log, count)) for log, count in positions.items()},
            scanners=self._scanners.start_types,
        )
        attempts.save(self._session, self._installer.key, attempt)
        service_health.save_call(self._session, self._installer.key)
        return attempt

    def wait(self, attempt: Attempt) -> None:
        """Call the operator, and wait until Setup has ended. After WaitTimeout, the attempt stays open."""
        try:
            self._wait_for_result(attempt)
            installer_processes.wait_for_processes(self._session, self._installer, self._task.limit.remaining_seconds)
        except WaitTimeout as timeout:
            status = None
            with suppress(HostError):
                exchange = read_exchange(self._session)
                status, _outcome = read_status(self._task.setup, self._installer, attempt, NO_JOB, exchange)
            if status in ("succeeded", "failed"):
                return
            if status == "running":
                timeout.remedy = _STILL_RUNNING
                timeout.details.update(ErrorDetails(goes_on=True))
            else:
                withdraw_call(self._session, self._installer.folder)
            raise

    def _wait_for_result(self, attempt: Attempt) -> None:
        """Wait until the host shows the update, or the operator reports a failure."""
        session = self._session
        task = self._task

        def is_installed() -> bool | None:
            if task.watch is not None:
                task.watch()
            self._scanners.poll(setup_may_run=self._logon.poll())
            if attempt.was_shown and not attempts.has_log_changed(session, attempt):
                return None
            return True if task.installer.is_visible_on(read_version_facts(session)) else None

        try:
            wait_for_operator(
                session,
                _describe_call(
                    session, task.installer, task.before, self._package, self._logon.advice, attempt.scanners
                ),
                task.installer.folder,
                is_installed,
                task.limit,
                self._options,
                # An installer of a modern Exchange stops WMI while it runs.
                tolerate=(Unreadable,),
                keeps_files=True,
            )
        except CommandFailed:
            # A report belongs to the verdict. A reading that has failed says nothing about Setup.
            if read_failure_report(session, self._options.terminal) is None:
                raise

    def finish(self, attempt: Attempt) -> Verdict:
        """Evaluate a Setup that has ended, save the verdict, and close the attempt."""
        session = self._session
        installer = self._installer
        incomplete_recovery.reset_health_baseline(session)
        after = read_after_startup(session, self._task.database_timeout)
        evidence = read_evidence_of_operator(session, installer, attempt, self._options.terminal)
        evidence = replace(evidence, ran_at_console=self._logon.is_console)
        verdict = judge(session, installer, attempt, evidence, self._task.before, after)
        outcome = failed_setup.save(session, installer.update, verdict.outcome, after)
        if outcome.success and outcome.restart_required and attempt.terminal_services and not evidence.ran_at_console:
            session.progress(f"the server needs a restart after {installer.title}: {self._logon.restart_reason}")
        save_files_in_use(session, installer, evidence.lines, outcome.success)
        # An earlier run may have prepared an unattended Setup.
        unattended_setup.forget(session, installer)
        withdraw_call(session, installer.folder)
        # The server may have restarted between the call and Setup.
        close(session, installer, replace(attempt, boot_time=str(self._task.before["boot_time"])), outcome)
        if evidence.report is not None:
            forget_reports(session, self._options.terminal)
        return replace(verdict, outcome=outcome)


def _is_store_stopped(before: Exchange) -> bool:
    store = before["services"].get("MSExchangeIS") or {}
    return not before["clustered"] and store.get("state") == "stopped"


def _operator_stops_exchange(installer: Installer, before: Exchange) -> bool:
    is_service_pack_of_55 = installer.kind.is_service_pack and not installer.procedure.uses_active_directory
    return is_service_pack_of_55 and not before["clustered"] and not _is_store_stopped(before)


def _describe_call(
    session: Session,
    installer: Installer,
    before: Exchange,
    package: str | None,
    advice: str,
    scanners: Collection[str] = (),
) -> Call:
    """Return what the operator is asked to do. ``advice``: on the session in which to log on, or ""."""
    computer = before["computer_name"] or session.host
    location = package or installer.update["package"]["path"] or installer.update["package"]["file"]
    user_impact = ""
    if _is_store_stopped(before):
        user_impact = f"The Exchange services are stopped: mail is unavailable on {computer} until this is done."

    # The role Exchange Full Administrator came with Exchange 2000 [R].
    is_exchange_55 = not installer.procedure.uses_active_directory
    rights = "an administrator of Windows and of Exchange" if is_exchange_55 else installer.kind.rights
    steps = [f"Log on to {computer} as {rights}. {advice}".strip()]
    warnings = [_NEVER_IGNORE] if is_exchange_55 else []
    if is_exchange_55 and installer.kind.is_service_pack and before["clustered"]:
        warnings.append(_DO_NOT_MOVE)
    if _operator_stops_exchange(installer, before):
        steps += [f"{_STOP_SERVICES_STEP} {_who_starts_services(session.caller)}", "net stop MSExchangeSA /yes"]
    if scanners:
        steps += [_STOP_SCANNER_STEP, *(f'net stop "{name}" /yes' for name in scanners)]
    if installer.kind.needs_elevated_prompt:
        steps.append(_ELEVATION_STEP)
    from_location = f", from {location}" if location else ""
    steps.append(f"Run Setup for {installer.title}{from_location}.")
    steps.append(f"Answer No if it asks for a restart. {_who_restarts(installer, session.caller)}")
    # Only the role exchange55_server starts Exchange again after a failed Setup.
    restores_exchange = is_exchange_55 and installer.kind.is_service_pack and not before["clustered"]
    restored = "ran before Setup" if restores_exchange else "it stopped for Setup"
    key_advice = missing_key_advice(installer.update)
    return Call(
        about=("setup", installer.key),
        computer=computer,
        task=f"run Setup for {installer.title}",
        user_impact=user_impact,
        steps=tuple(steps),
        paths={"package": str(location)} if location else {},
        troubleshooting=warnings,
        reaction_to_failure=f"starts the services that {restored}, and stops",
        remedy=f"Have an operator available, and try again. {key_advice}".strip(),
    )


def _who_starts_services(caller: Caller) -> str:
    by_hand = "After Setup, start those that it has left stopped."
    return caller.promise(role="The run starts them again.", task=by_hand, ad_hoc=by_hand)


def _who_restarts(installer: Installer, caller: Caller) -> str:
    if installer.update["restart"] == "never":
        return "The server is not restarted for this update."
    return caller.promise(
        role="The run restarts the server if needed.",
        task="That is left to a later task (mailops.exchange.host_restart).",
        ad_hoc="Restart the server yourself when this command has ended, if Setup or its result asks for that.",
    )
