# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell ``ready`` and ``verify`` what an updated server fails now, and what it has yet to pass."""

from collections.abc import Collection, Mapping
from typing import Any

from ..exchange.catalogue.modern_exchange import read_installed
from ..exchange.guards import verification
from ..exchange.maintenance import obsolete_state
from ..exchange.servers.exchange_info import read_exchange
from ..exchange.state_files.server_record import MAINTENANCE, UNRECOVERED
from ..formats.health import DATABASES, LASTING_ASPECTS, SERVICES, FailedHealth, unknown_health
from ..formats.update import Update
from ..hosts.session import Session
from ..updates.service_table import MAIL_SERVICES
from ..wording.names import is_among
from . import record_file, services
from .check import InMaintenance, Terms, check
from .comparison import Problems
from .member_block import breaks_outlook
from .messages import TITLES, describe_problems, describe_unread, web_cure
from .moments import Moment
from .record import HealthRecord, Phase, is_of_this_month
from .server import Server
from .verdict import remedy_for


def find_failed_health(
    server: Server, moment: Moment, options: Mapping[str, Any], *, is_concerned: bool, is_member: bool
) -> FailedHealth | None:
    """Return what holds other servers, or None if nothing is saved that could. ``options``: of ``health_check``.

    ``is_concerned``: the command has the update that the server has got, so that it would make the later checks.
    """
    session = server.session
    state_file = obsolete_state.evaluate_record(session)
    record = record_file.read(session, server.started_updates)
    server.record = record if is_concerned and MAINTENANCE not in state_file.entries else record.done()
    if MAINTENANCE in state_file.obsolete or not (
        server.record.is_compared or record.is_unsettled or record.mail_failure
    ):
        return None

    installed = read_installed(session)
    now = session.host_time()
    health: FailedHealth = {
        **unknown_health(session.host, ""),
        "build": str(installed.build) if installed else "",
        "updates": list(record.updates),
        "is_from_earlier_month": not is_of_this_month(record.before.at, now),
    }
    if MAINTENANCE not in state_file.entries:
        health = _with_check(server, moment, options["stop_on"], health, is_member=is_member)
        health["may_recover"] |= any(
            state_file.entries.get(UNRECOVERED, {}).get(key) for key in ("services", "databases")
        )
        if due := [name for name in record.due if name != "mail" or options["mail"]]:
            health["unchecked"] = list(due)
    elif not record.failed.keys().isdisjoint(options["stop_on"]):
        health["unknown"] = "it is in maintenance mode"
    elif not record.mail_failure:
        # Its update is not finished, and the check follows that.
        return None

    if not (record.mail_failure and options["mail"]):
        return health
    has_newer_problem = health["problem"] and not health["is_from_earlier_month"]
    return {
        **health,
        "updates": sorted({*health["updates"], *record.mail_failure.updates}),
        "failed_mail": list(record.mail_failure.servers),
        "is_from_earlier_month": not (is_of_this_month(record.mail_failure.at, now) or has_newer_problem),
    }


def _with_check(
    server: Server, moment: Moment, stops: Collection[str], health: FailedHealth, *, is_member: bool
) -> FailedHealth:
    record = server.record
    stops = [aspect for aspect in stops if aspect in LASTING_ASPECTS]
    try:
        outcome = check(server, moment, Terms(stops))
    except InMaintenance as error:
        return {**health, "problem": error.message.replace(server.session.host, "it", 1), "remedy": f"{error.remedy}."}

    health["unknown"] = "; ".join(f"{TITLES[aspect]} ({why})" for aspect, why in server.unknown.items())
    problems = _holding_problems(server, outcome.difference.since)
    health["may_recover"] = SERVICES in problems or problems.keys().isdisjoint(record.failed)
    health["may_recover"] |= is_member and breaks_outlook(problems)
    if problems:
        are_older = all(
            thing in record.older.get(aspect, ()) for aspect, things in problems.items() for thing in things
        )
        health["is_from_earlier_month"] |= are_older
        health["problem"] = "; ".join(describe_problems(problems))
        health["remedy"] = remedy_for(server, problems, stops)
    elif outcome.unread and record.is_compared and record.has_passed:
        health["problem"] = f"this can no longer be read: {health['unknown']}"
        health["remedy"] = describe_unread(server.session.host, outcome.unread)[1]
    cure = web_cure(problems, reinstallable=record.reinstallable)
    return {**health, "web_cure": cure, "databases": list(problems.get(DATABASES, ()))}


def _holding_problems(server: Server, worse: Problems) -> Problems:
    """Return the problems without the accepted ones, and without the services that mail does not need."""

    def holds(aspect: str, thing: str) -> bool:
        is_spare = aspect == SERVICES and not (server.session.is_legacy or is_among(thing, MAIL_SERVICES))
        return not is_spare and thing not in server.record.accepted.get(aspect, ())

    holding = {aspect: {name: why for name, why in its.items() if holds(aspect, name)} for aspect, its in worse.items()}
    return {aspect: things for aspect, things in holding.items() if things}


def _is_left_installing(record: HealthRecord) -> bool:
    """Return whether an installer has started, and no run has checked or rescued the server since."""
    return record.phase is Phase.INSTALLING and record.is_untouched


def may_be_in_update(session: Session) -> bool:
    """Return whether a server without maintenance mode has yet to be checked, and has failed nothing."""
    record = record_file.read(session) if session.is_legacy else HealthRecord()
    return _is_left_installing(record) and not record.mail_failure and record.custom_result != "failed"


def for_excluded_server(server: Server, health: FailedHealth, catalogue: Mapping[str, Update] | None) -> FailedHealth:
    """Return the health of a server that gets no tasks, so that no check that is due follows.

    ``catalogue``: only if custom tasks replace its step ``verify_host``.
    """
    session = server.session
    due = health.pop("unchecked", ())
    if "verify_host" in due and not health["problem"]:
        health = _with_verification(session, server.record, health, catalogue)
    if "mail" in due and not health["problem"]:
        health.setdefault("failed_mail", [session.host])
    return _with_unfinished_installation(session, server.record, health) if session.is_legacy else health


def _with_verification(
    session: Session, record: HealthRecord, health: FailedHealth, catalogue: Mapping[str, Update] | None
) -> FailedHealth:
    exchange = read_exchange(session)
    if not record.mail_failure and not (catalogue and record.custom_result == "failed"):
        health = {**health, "unverified": exchange}

    objection = verification.find_problem(session.host, exchange)
    if not objection and catalogue:
        is_updated = verification.shows_update(exchange, health["updates"], catalogue)
        objection = verification.evaluate_custom_result(session.host, record.custom_result, is_updated=is_updated)
    if not objection:
        return health
    if objection.only_warns:
        return {**health, "warning": objection.problem, "remedy": objection.remedy}
    return {**health, "problem": objection.problem, "remedy": objection.remedy}


def _with_unfinished_installation(session: Session, record: HealthRecord, health: FailedHealth) -> FailedHealth:
    """Replace the advice for an excluded server whose installation is unfinished. Whom it holds stays the same.

    Only up to Exchange 2003. Later versions are in maintenance mode until their installation is finished.
    """
    programs = services.read_installers(session) if health["problem"] else []
    is_left_by_run = _is_left_installing(record) and "verify_host" in record.due and not record.custom_result
    if not (programs or is_left_by_run or (health["problem"] and record.setup_failed)):
        return health

    problem = "its installation is unfinished"
    if programs:
        problem += f", and {', '.join(programs)} is running"
    remedy = (
        f"Start no service on {session.host} while Setup runs, because that would break it."
        f" The playbook apply waits for Setup, and finishes the update, if it includes {session.host}."
    )
    if health["problem"]:
        return {**health, "problem": problem, "remedy": remedy, "web_cure": None, "unfinished": True}
    return {**health, "warning": health.get("warning", problem), "remedy": remedy}
