# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The one check of an updated server, for each row of ``MOMENTS``.

What is worse than before the update, or can no longer be read, fails it, if that aspect is set to stop the run.
"""

from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from ..exchange.catalogue.modern_exchange import read_installed
from ..exchange.catalogue.request_values import OFFLINE_KEY
from ..exchange.maintenance.obsolete_state import shows_offline
from ..formats.health import ASPECTS, DATABASES, DAY, EVENTS, LASTING_ASPECTS, SERVICES, HealthReading
from ..formats.state_files import DueCheck
from ..hosts.boot_times import read_boot_stamp, read_boot_time
from ..hosts.caller import Expected
from ..hosts.errors import CommandFailed, Refused, Unreadable, WaitTimeout
from ..updates.service_rules import ServerServices
from . import record_file, services
from .comparison import Difference, problems_in
from .events import baseline_fact
from .messages import describe_problems
from .moments import Moment
from .record import HealthRecord
from .server import Server

_MOST_REFUSALS = 2
"""A server that is starting may refuse a logon. Further tries with a wrong password could lock the account."""
_WARNING_TIMEOUT = 300.0
"""Seconds to wait for problems that would not stop the run."""
_HARMLESS_TIMEOUT = 60.0
_INTERVAL = 15.0


class InMaintenance(Refused):
    """Somebody has taken a server offline that had passed. Its pages fail then, but nothing is broken."""


@dataclass(frozen=True)
class Terms:
    """What a task says about a check, besides its moment."""

    stops: Collection[str]
    """The aspects that stop the run."""
    saves: bool = True
    """False for a task of a user's playbook, which has its baseline in a variable."""
    due: Sequence[DueCheck] | None = None
    """The checks that the server has yet to pass afterwards, or None if they stay as they are."""
    has_restarted: Callable[[], bool] = lambda: False
    """Reads whether Windows has restarted during this run, although the run has not planned that."""


@dataclass
class Outcome:
    """What a check has found."""

    reading: HealthReading
    at_first: Difference
    difference: Difference = field(default_factory=Difference)
    """Before and after the wait."""
    unread: dict[str, str] = field(default_factory=dict)
    """Aspect -> why, for those that stop the run and can no longer be read. Empty if anything else stops it."""
    stopped: list[str] = field(default_factory=list)
    """The services that were due and do not run, apart from those of the aspect ``SERVICES``."""
    is_assumed: bool = False
    """True if check mode has taken for granted that an earlier task would have healed the server."""


def check(server: Server, moment: Moment, terms: Terms) -> Outcome:
    """Compare a server with ``server.record``. Start services, wait and save the outcome, as far as the moment says."""
    session = server.session
    record = server.record
    aspects = [aspect for aspect in moment.reads if _is_read(aspect, record, moment, terms.stops)]
    is_later = moment.is_later and record.is_compared
    if is_later and server.shell and shows_offline(session.registry_keys([OFFLINE_KEY])[0]):
        raise InMaintenance(
            f"{session.host} has been put into maintenance mode, so its health cannot be checked",
            remedy="Find out who is working on it, and wait until it is back in service",
        )

    may_change = moment.may_change and not session.read_only
    restores = may_change and terms.saves and not is_later and SERVICES in moment.reads
    has_restarted = (
        may_change and SERVICES in aspects and bool(is_later or record.before.to_start) and terms.has_restarted()
    )
    if has_restarted and (started := services.start_stopped(session, record.before.to_start)):
        session.progress(f"started again after an unplanned restart of Windows: {', '.join(started)}")

    if EVENTS in aspects:
        server.errors_since = _errors_since(server)
    server.stores.follows_groups = is_later and bool(server.stores.updated_nodes)
    reading = server.read(aspects)
    is_due = restores and session.is_legacy and record.services_due
    if is_due and services.start_what_ran(session, record, server.services or server.read_services()):
        reading = server.read(aspects)
    outcome = Outcome(reading, server.compare(reading))
    recovered = Expected(f"{session.host} is as healthy as before", "server_maintenance")
    if _open_aspects(server, reading, terms.stops) and session.caller.assumes(recovered):
        return replace(outcome, is_assumed=True)

    if (is_later and has_restarted) or (restores and not session.is_legacy):
        _start_automatic_services(server, reading)
    if moment.waits:
        _wait_for_recovery(server, moment, terms.stops, reading)
    outcome.difference = server.compare(reading)
    if outcome.difference.since.keys().isdisjoint(terms.stops):
        outcome.unread = server.unread(terms.stops)
    if moment.settles:
        outcome.stopped = _other_stopped_services(server)

    # With an aspect that cannot be read, the check stays due.
    has_news = moment.settles or outcome.difference.since or (is_later and has_restarted)
    if may_change and terms.saves and has_news and not outcome.unread:
        _save(server, moment, terms, outcome, has_restarted=has_restarted)
    return outcome


def _is_read(aspect: str, record: HealthRecord, moment: Moment, stops: Collection[str]) -> bool:
    is_unsettled = record.awaits_check or aspect in record.failed or (aspect == SERVICES and bool(record.services_due))
    if moment.settles:
        return is_unsettled
    counts = aspect in stops or (moment.reports and aspect == DATABASES)
    was_known = aspect in LASTING_ASPECTS and (aspect == DATABASES or record.before.found.get(aspect) is not None)
    return counts and was_known and (is_unsettled or (moment.is_later and record.is_compared))


def _errors_since(server: Server) -> float:
    """Return the time from which errors count: the restart, or the baseline if there was no restart."""
    since = server.record.before.at or server.session.local_time() - DAY
    return max(since, read_boot_time(server.session) or since)


def _start_automatic_services(server: Server, reading: HealthReading) -> None:
    stopped = list(problems_in(reading).get(SERVICES, ()))
    with suppress(Unreadable, CommandFailed):
        if stopped and (started := services.start_stopped(server.session, stopped)):
            server.session.progress(f"starting {', '.join(started)}")


def _open_aspects(server: Server, reading: HealthReading, aspects: Collection[str]) -> set[str]:
    """Return those of these aspects that are worse than before the update, or can no longer be read."""
    return {*server.compare(reading).since, *server.unread(aspects)} & {*aspects}


def _wait_for_recovery(server: Server, moment: Moment, stops: Collection[str], reading: HealthReading) -> None:
    """Read the aspects that are worse into ``reading`` again, until the server has recovered or the time is up."""
    session = server.session
    for line in describe_problems(server.compare(reading).since):
        session.progress(f"not recovered yet: {line}")
    started = session.clock.now()
    waiting = set[str]()

    def lost_databases() -> list[str]:
        """Return facts of the run. All members of a DAG see a lost database, but the run waits for it only once."""
        names = server.compare(reading).since.get(DATABASES, ()) if server.shell else ()
        return [f"{name} has not recovered in time" for name in names]

    def has_settled() -> bool | None:
        """Return whether nothing is left that is worth waiting for."""
        reading.update(server.read(waiting))
        waited = session.clock.now() - started
        waiting.clear()
        waiting.update(_open_aspects(server, reading, {*(ASPECTS if waited < _WARNING_TIMEOUT else stops)} - {EVENTS}))
        if moment.reports and waited < _HARMLESS_TIMEOUT:
            waiting.update(server.compare(reading).harmless)
        waiting.difference_update(name for name, count in server.refused_logons.items() if count >= _MOST_REFUSALS)
        if (lost := lost_databases()) and all(map(session.run_facts.knows, lost)):
            waiting.discard(DATABASES)
        return None if waiting else True

    what = f"{session.host} to be as healthy as before"
    try:
        session.wait(has_settled, what=what, timeout=moment.waits, interval=_INTERVAL)
    except WaitTimeout:
        for fact in lost_databases():
            session.run_facts.remember(fact)


def _other_stopped_services(server: Server) -> list[str]:
    compared = server.record.before.found.get(SERVICES) or {}

    def stopped(found: ServerServices) -> list[str]:
        return [name for name in found.not_back(services.still_wanted(server.record, found)) if name not in compared]

    # The last reading may be from before the wait.
    if not server.record.services_due or (server.services and not stopped(server.services)):
        return []
    with suppress(Unreadable, CommandFailed):
        return stopped(server.read_services())
    return []


def _save(server: Server, moment: Moment, terms: Terms, outcome: Outcome, *, has_restarted: bool) -> None:
    session = server.session
    worse = outcome.difference.since

    def checked(saved: HealthRecord) -> HealthRecord:
        if not (saved.is_compared or saved.is_unsettled):
            # The task has brought its own baseline.
            phase = server.record.phase if moment.settles else saved.phase
            saved = replace(server.record, phase=phase, mail_failure=saved.mail_failure, block=saved.block)
        if has_restarted or (moment.settles and saved.awaits_check):
            saved = replace(saved, boot_time=read_boot_stamp(session))
        if not moment.settles:
            return saved.with_failures(worse, terms.stops)
        if saved.awaits_check:
            installed = None if session.is_legacy else read_installed(session)
            saved = replace(saved, checked_at=session.host_time(), build=str(installed.build) if installed else None)
        saved = replace(saved, due=saved.due if terms.due is None else terms.due)
        return saved.after_check(outcome.reading, worse, terms.stops, outcome.stopped)

    if record_file.change(session, checked, server.started_updates).is_compared:
        session.run_facts.remember(baseline_fact(session))
