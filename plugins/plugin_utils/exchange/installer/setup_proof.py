# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What proves that a Setup without an exit code has succeeded: its own event or last line, or else a person.

A version never does, because Setup may write it before it is complete. Up to Exchange 2003, a new version shows that
Setup has run, so the server returns to service while the proof is open (``confirmation``). A version that was there
before the call does not even show that, and neither does the build of a security update. Then the run waits until the
event comes, or a person deletes the mark, unless mail is offline (``setup_watch``). A person is needed, because a log
can be full, and no source shows an event for Exchange 5.5 or 2000.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from ...formats.host import Exchange
from ...hosts.boot_times import boot_epoch
from ...hosts.errors import HostError
from ...hosts.lost_contact import CONNECTION_ERRORS
from ...hosts.models import Event
from ...hosts.own_events import own_events
from ...hosts.session import Session
from ...updates.levels import hotfix_number
from ...updates.versions import build_numbers
from ..state_files import attempts
from ..state_files.attempts import Attempt
from . import confirmation, marks, windows_installer
from .installer import Installer
from .outcome import Outcome, make_problem, shows_update_before_restart, shows_whole_update

_SETUP_SUCCEEDED = 1001
"""Event of MSExchangeSetup [V for Exchange 2010, its help; I for others]. It never outweighs a failure in the log."""
_HOTFIX_INSTALLED = 4377
"""Event of NtServicePack, which names the hotfix [V for a hotfix of Server 2003, a published event]."""


def needs_proof(installer: Installer, attempt: Attempt) -> bool:
    """Return whether the update's version would say nothing about the attempt's Setup."""
    return attempt.was_shown or installer.kind.is_security_update


def has_later_level(installer: Installer, attempt: Attempt, exchange: Exchange) -> bool:
    """Return whether a later update has taken the place of the attempt's."""
    result = installer.update["result"]
    if installer.kind.is_shown_by_build:
        return build_numbers(exchange["build"]) > build_numbers(result["build"])
    return (exchange["service_pack"] or 0) > max(attempt.service_pack, result.get("service_pack") or 0)


def has_left_result(session: Session, installer: Installer, attempt: Attempt, exchange: Exchange) -> bool:
    """Return whether the server shows that Setup has run: by a new version, or else by a proof."""
    if not shows_update_before_restart(installer.update, exchange):
        return False
    if not needs_proof(installer, attempt) or has_later_level(installer, attempt, exchange):
        return True
    if read_success_time(session, installer, attempt) is not None:
        return True
    if _last_lines(installer) and attempts.has_log_changed(session, attempt):
        # The log decides as soon as the installer has ended.
        return True
    if marks.find(session, installer, exchange):
        return False
    # The pack of a suite has no mark if Exchange had its level before, and the rest shows only after the restart.
    return shows_whole_update(installer.update, exchange) or attempts.has_log_changed(session, attempt)


def weigh_proof(
    session: Session,
    installer: Installer,
    attempt: Attempt,
    outcome: Outcome,
    lines: Sequence[str] | None,
    after: Exchange,
) -> Outcome:
    """Return the outcome of an open attempt by its proof. ``lines``: those of its log, or None if it has left none."""
    has_exit_code = attempt.stage == "command" and not installer.returns_early
    if has_exit_code or not (session.is_legacy and outcome.success):
        return outcome

    last_lines = _last_lines(installer)
    if last_lines and lines is not None:
        if any(phrase.casefold() in line.casefold() for phrase in last_lines for line in lines):
            return outcome
        return Outcome(success=False, restart_required=False, problems=[_missing_last_line(installer, last_lines)])

    if attempt.has_confirmation_file:
        is_open = confirmation.is_open(session, installer.key)
    elif attempt.stage == "operator" and attempt.was_shown:
        is_open = bool(marks.find(session, installer, after)) or confirmation.is_open(session, installer.key)
    else:
        # Release 1.14.0 has begun it.
        is_open = True
    return replace(outcome, is_unconfirmed=is_open and read_success_time(session, installer, attempt) is None)


def _last_lines(installer: Installer) -> Sequence[str]:
    """Return the phrases of which a complete log has one. Only the log of a 5.5 hotfix is known to end so."""
    return installer.update["log"]["success"] if installer.returns_early else ()


def _missing_last_line(installer: Installer, last_lines: Sequence[str]) -> dict[str, str]:
    return make_problem(
        f'the installer has not reached its end: {installer.log_to_read} lacks the line "{last_lines[0]}"',
        f"Read the end of that log. If a complete installation ends otherwise, set {installer.key}.log.success in your "
        "catalogue file to its last line, or to [] to be asked instead.",
    )


def read_success_time(session: Session, installer: Installer, attempt: Attempt) -> float | None:
    """Return the server's time of the installer's last event of a success since the call, or None if there is none."""
    since = attempt.called_at or boot_epoch(attempt.boot_stamp)
    if not attempt.called_at and not attempts.has_log_changed(session, attempt):
        # Without the time of the call, only the log shows that an event may be of this attempt.
        return None

    if installer.kind.is_security_update:
        return windows_installer.installed_at(session, installer.update, since)

    try:
        if installer.kind.is_service_pack or installer.kind.is_cumulative_update:
            events = session.events("Application", source="MSExchangeSetup", ids=[_SETUP_SUCCEEDED], since=since)
        else:
            events = read_hotfix_events(session, [hotfix_number(installer.update)], since)
        successes = own_events(session, events)
    except CONNECTION_ERRORS:
        raise
    except HostError as error:
        session.trace(f"the event log cannot be searched for the result: {error.message}")
        return None
    return max((event.time for event in successes), default=None)


def read_hotfix_events(session: Session, articles: Iterable[str], since: float) -> list[Event]:
    """Return the events that report the installation of these hotfixes, also on other nodes. Raises HostError."""
    numbers = [article.lstrip("KBQ") for article in articles]
    events = session.events("System", source="NtServicePack", ids=[_HOTFIX_INSTALLED], since=since)
    return [event for event in events if any(number in " ".join((*event.strings, event.text)) for number in numbers)]
