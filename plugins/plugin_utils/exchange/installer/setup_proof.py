# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What proves that an operator's Setup has succeeded. A job has its exit code instead.

A new version is proof enough. One that was there before the call is not, and neither is the build of a security update,
whose files are replaced before it is complete. Then the installer's own event is the proof, or a person who deletes the
mark. That second way is needed, because a log can be full, and no source shows an event for Exchange 5.5 or 2000.
After a crash, a new version needs that proof, too, because Setup may write it before it is complete.
"""

from __future__ import annotations

from collections.abc import Iterable

from ...formats.host import Exchange
from ...hosts.boot_times import boot_epoch, parse_stamp
from ...hosts.errors import HostError
from ...hosts.lost_contact import CONNECTION_ERRORS
from ...hosts.models import Event
from ...hosts.own_events import own_events
from ...hosts.session import Session
from ...updates.levels import hotfix_number
from ...updates.versions import build_numbers
from ..state_files import attempts
from ..state_files.attempts import Attempt
from . import marks, windows_installer
from .installer import Installer
from .outcome import shows_update_before_restart, shows_whole_update

_SETUP_SUCCEEDED = 1001
"""Event of MSExchangeSetup [V for Exchange 2010, its help; I for others]. It never outweighs a failure in the log."""
_HOTFIX_INSTALLED = 4377
"""Event of NtServicePack, which names the hotfix [V for a hotfix of Server 2003, a published event]."""
_UNEXPECTED_SHUTDOWN = 6008
"""Event of EventLog at the start after a crash [V, KB 196452, since Service Pack 4 of NT 4.0]."""


def needs_proof(installer: Installer, attempt: Attempt) -> bool:
    """Return whether the update's version would say nothing about the attempt's Setup."""
    return attempt.was_shown or installer.kind.is_security_update


def has_later_level(installer: Installer, attempt: Attempt, exchange: Exchange) -> bool:
    """Return whether a later update has taken the place of the attempt's."""
    result = installer.update["result"]
    if installer.kind.is_shown_by_build:
        return build_numbers(exchange["build"]) > build_numbers(result["build"])
    return (exchange["service_pack"] or 0) > max(attempt.service_pack, result.get("service_pack") or 0)


def is_proved(session: Session, installer: Installer, attempt: Attempt, exchange: Exchange) -> bool:
    """Return whether the server shows the update, with a proof if that needs one."""
    if not shows_update_before_restart(installer.update, exchange):
        return False
    if not needs_proof(installer, attempt) or has_later_level(installer, attempt, exchange):
        return True
    if read_success_time(session, installer, attempt) is not None:
        return True
    if marks.find(session, installer, exchange):
        return False
    # The pack of a suite has no mark if Exchange had its level before, and the rest shows only after the restart.
    return shows_whole_update(installer.update, exchange) or attempts.has_log_changed(session, attempt)


def has_crashed_without_success(session: Session, installer: Installer, attempt: Attempt) -> bool:
    """Return whether Windows has crashed since the attempt last saw it, and no event shows a success of Setup."""
    start = parse_stamp(attempt.boot_stamp)
    since = start.at + (start.uptime or 0)
    try:
        events = session.events("System", source="EventLog", ids=[_UNEXPECTED_SHUTDOWN], since=since)
        crashes = own_events(session, events)
    except CONNECTION_ERRORS:
        raise
    except HostError as error:
        # Most restarts are orderly, so a broken log alone keeps no server out of service.
        session.progress(
            f"the System log cannot be searched for a crash: {error.message}. If the server has crashed during the "
            f"installation of {installer.title}, install it again by hand"
        )
        return False
    return bool(crashes) and read_success_time(session, installer, attempt) is None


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
