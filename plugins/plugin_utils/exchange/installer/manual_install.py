# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An update whose setup an operator runs: the call, and the check of the result."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from ...formats.host import Exchange
from ...hosts.errors import CommandFailed, Unreadable
from ...hosts.session import Session
from ..servers.exchange_info import all_that_wait, read_marks
from ..servers.service_startup import read_started
from . import installer_processes, setup_session
from .installer import Installer
from .installer_logs import HandLog
from .operator_call import Call, OperatorOptions, wait_for_operator
from .outcome import Outcome, judge
from .setup_job import Limit

# V: Microsoft's support page owa-stops-working-after-update
_ELEVATED = (
    "Open a command prompt with Run as administrator, and start the package from there. If you double-click it, it "
    "appears to succeed but breaks Outlook on the web."
)


class ManualResult(NamedTuple):
    """Result: the host afterwards (as ``read_exchange``), the outcome, and the log, if one was written."""

    after: Exchange
    outcome: Outcome
    lines: list[str]
    written: bool


def install_manually(
    session: Session,
    installer: Installer,
    before: Exchange,
    package: str | None,
    limit: Limit,
    database_timeout: float,
    watch: Callable[[], None] | None,
    hand: OperatorOptions | None,
) -> ManualResult:
    """Call an operator, wait until the update is there, and judge the result.

    ``package``: path on the host, if it was copied there. Other arguments are as in ``install.install``.
    """
    log = HandLog(session, installer)
    again = installer.seen_on(before)
    waited = all_that_wait(session)
    place = setup_session.SetupSession(session, installer, before)
    place.save()

    def is_installed() -> bool | None:
        if watch is not None:
            watch()
        place.poll()
        if again and not log.grown():
            return None
        return True if installer.seen_on(read_marks(session)) else None

    failed: list[dict[str, str]] = []
    try:
        wait_for_operator(
            session,
            _call(session, installer, before, package, place.advice),
            installer.folder,
            is_installed,
            limit,
            hand,
            # An installer of a modern Exchange stops WMI while it runs.
            tolerate=(Unreadable,),
        )
    except CommandFailed as error:
        failed = [{"what": error.message, "remedy": error.remedy}]
    installer_processes.wait_for_processes(session, installer, limit.rest)
    written, lines = log.since()
    after = read_started(session, database_timeout)
    # An installer moves old files to any folder, to be deleted later. So every new entry may be its own.
    files_wait = bool(all_that_wait(session) - waited)
    outcome = judge(installer.update, None, lines, before, after, installer.log, files_wait)
    if failed:
        outcome = Outcome(False, False, [*failed, *outcome.problems])
    if outcome.success and place.asks_for_restart:
        outcome = Outcome(True, True)
        session.progress(f"the server needs a restart after {installer.title}: {place.why}")
    elif not outcome.restart_required:
        place.forget()
    return ManualResult(after, outcome, lines, written)


def _call(session: Session, installer: Installer, before: Exchange, package: str | None, advice: str) -> Call:
    computer = before["computer_name"] or session.host
    place = package or installer.update["package"]["path"] or installer.update["package"]["file"]
    store = before["services"].get("MSExchangeIS") or {}
    stands = not before["clustered"] and store.get("state") == "stopped"
    restart = "The run restarts the server if needed."
    if session.caller.is_custom:
        restart = "That is left to a later task (mailops.exchange.host_restart)."
    return Call(
        about=("setup", installer.key),
        computer=computer,
        task=f"run Setup for {installer.title}",
        away=f"The Exchange services are stopped: mail is unavailable on {computer} until this is done."
        if stands
        else "",
        steps=(
            f"Log on to {computer} as {installer.kind.rights}. {advice}".strip(),
            *([_ELEVATED] if installer.kind.elevated else []),
            f"Run Setup for {installer.title}{f', from {place}' if place else ''}.",
            f"Answer No if it asks for a restart. {restart}",
        ),
        given={"package": str(place)} if place else {},
        after="restarts the services that it stopped for Setup, and stops",
        remedy=f"Run Setup for {installer.title} manually on the server.",
    )
