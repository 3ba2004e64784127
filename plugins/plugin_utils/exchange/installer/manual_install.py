# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An update whose setup an operator runs: the call, and the check of the result."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from ...formats.host import Exchange
from ...hosts.caller import Caller
from ...hosts.errors import CommandFailed, Unreadable
from ...hosts.session import Session
from ..servers.exchange_info import read_pending_renames, read_version_facts
from ..servers.service_startup import read_after_startup
from . import installer_processes, setup_session
from .installer import Installer
from .installer_logs import ManualInstallLogs
from .operator_call import Call, OperatorOptions, wait_for_operator
from .outcome import Outcome, evaluate_installation, missing_key_advice
from .setup_job import Limit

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


class ManualResult(NamedTuple):
    """The result of an installation by an operator."""

    after: Exchange
    """The host afterwards."""
    outcome: Outcome
    lines: list[str]
    """The lines of the installer's log that show its result."""
    log_was_written: bool


def install_manually(
    session: Session,
    installer: Installer,
    before: Exchange,
    package: str | None,
    limit: Limit,
    database_timeout: float,
    watch: Callable[[], None] | None,
    operator_options: OperatorOptions | None,
) -> ManualResult:
    """Call an operator, wait until the update is there, and evaluate the result.

    ``package``: path on the host, if it was copied there. ``before``: the host before the call.
    ``database_timeout``: seconds for services that are still starting afterwards. ``watch``: called at each check.
    """
    log = ManualInstallLogs(session, installer)
    is_reinstallation = installer.is_visible_on(before)
    pending_files_before = read_pending_renames(session)
    logon_session = setup_session.SetupSession(session, installer, before)
    logon_session.save()

    def is_installed() -> bool | None:
        if watch is not None:
            watch()
        logon_session.poll()
        # The host showed the update before, so only the log shows that it has been installed again.
        if is_reinstallation and not log.has_changed():
            return None
        return True if installer.is_visible_on(read_version_facts(session)) else None

    operator_problems: list[dict[str, str]] = []
    try:
        wait_for_operator(
            session,
            _describe_call(session, installer, before, package, logon_session.advice),
            installer.folder,
            is_installed,
            limit,
            operator_options,
            # An installer of a modern Exchange stops WMI while it runs.
            tolerate=(Unreadable,),
        )
    except CommandFailed as error:
        operator_problems = [{"what": error.message, "remedy": error.remedy}]
    installer_processes.wait_for_processes(session, installer, limit.remaining_seconds)
    log_was_written, lines = log.read_new_lines()
    after = read_after_startup(session, database_timeout)
    # An installer moves old files to any folder, to be deleted later. So every new entry may be its own.
    has_new_pending_files = bool(read_pending_renames(session) - pending_files_before)
    outcome = evaluate_installation(
        installer.update, None, lines, before, after, installer.log, has_new_pending_files=has_new_pending_files
    )
    if operator_problems:
        outcome = Outcome(success=False, restart_required=False, problems=[*operator_problems, *outcome.problems])
    if outcome.success and logon_session.asks_for_restart:
        outcome = Outcome(success=True, restart_required=True)
        session.progress(f"the server needs a restart after {installer.title}: {logon_session.restart_reason}")
    elif not outcome.restart_required:
        logon_session.forget()
    return ManualResult(after, outcome, lines, log_was_written)


def _describe_call(session: Session, installer: Installer, before: Exchange, package: str | None, advice: str) -> Call:
    """Return what the operator is asked to do. ``advice``: on the session in which to log on, or ""."""
    computer = before["computer_name"] or session.host
    location = package or installer.update["package"]["path"] or installer.update["package"]["file"]
    store = before["services"].get("MSExchangeIS") or {}
    store_is_stopped = not before["clustered"] and store.get("state") == "stopped"
    user_impact = ""
    if store_is_stopped:
        user_impact = f"The Exchange services are stopped: mail is unavailable on {computer} until this is done."

    # The role Exchange Full Administrator came with Exchange 2000 [R].
    is_exchange_55 = not installer.procedure.uses_active_directory
    rights = "an administrator of Windows and of Exchange" if is_exchange_55 else installer.kind.rights
    steps = [f"Log on to {computer} as {rights}. {advice}".strip()]
    warnings = [_NEVER_IGNORE] if is_exchange_55 else []
    if is_exchange_55 and installer.kind.is_service_pack:
        if before["clustered"]:
            warnings.append(_DO_NOT_MOVE)
        elif not store_is_stopped:
            steps += [f"{_STOP_SERVICES_STEP} {_who_starts_services(session.caller)}", "net stop MSExchangeSA /yes"]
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
        remedy=f"Run Setup for {installer.title} manually on the server. {key_advice}".strip(),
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
