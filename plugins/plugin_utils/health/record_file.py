# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write the health record on its server. Only this file knows how it is stored, and how it was.

Since Exchange 2013 it is the entry ``health`` of ``server.json``. On earlier servers it is the key ``health`` of the
file of the entry ``missing``.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import asdict, replace
from typing import Any, cast

from ..exchange.catalogue.known_services import exchange_services
from ..exchange.state_files import attempts
from ..exchange.state_files.server_record import (
    EXPIRY_SECONDS,
    HEALTH_RECORD,
    MAINTENANCE,
    UNRECOVERED,
    commands_to_prefetch,
    invalid_entry,
    read_entry,
    read_record,
    write_entries,
)
from ..formats.health import DATABASES, SERVICES
from ..formats.incoming import WrongForm, read_stored
from ..formats.state_files import RecordChanges
from ..formats.states import StartType
from ..formats.stored import is_time
from ..hosts.boot_times import has_restarted_since
from ..hosts.session import Session
from .comparison import compare
from .record import HealthRecord, Phase

type Entries = Mapping[str, Any]

_EARLIER_ENTRIES = ("baseline", "delivery_block")
_EARLIER_KEYS = ("before", "mail")
"""Releases up to 3.0.0 have kept the record in these two entries, and in these two keys of the entry ``missing``."""


def read(session: Session, installed: Collection[str] = ()) -> HealthRecord:
    """Return the record that counts now. Raises Unreadable if it is not valid.

    ``installed``: the updates whose installer is known to have started, even if it has written no log.
    """
    return parse(session, read_entries(session), installed)


def read_entries(session: Session) -> Entries:
    """Return the entries of the state file, for ``parse``."""
    if not session.is_legacy:
        return read_record(session)
    entry: Entries = read_entry(session, UNRECOVERED) or {}
    return {HEALTH_RECORD: entry.get(HEALTH_RECORD), UNRECOVERED: entry}


def parse(session: Session, entries: Entries, installed: Collection[str] = ()) -> HealthRecord:
    """Return the record that counts now, from the entries of the state file."""
    saved = entries.get(HEALTH_RECORD)
    try:
        record = read_stored(HealthRecord, saved, HEALTH_RECORD) if saved else _from_earlier_release(entries)
        for name, timed in (("before", record.before), ("mail_failure", record.mail_failure)):
            if session.is_legacy and timed and not is_time(timed.at or 0):
                raise WrongForm(f"{name}.at is no time in seconds since 1970.")
    except WrongForm as error:
        name = HEALTH_RECORD if saved and not session.is_legacy else UNRECOVERED
        by_hand = "Check that the server's services run and its databases are mounted"
        raise invalid_entry(session, name, by_hand, f": {str(error).rstrip('.')}") from error

    if record.upcoming is not None and _has_started(session, record.upcoming, installed):
        record = replace(record.started(), custom_result=None)
    unrecovered = entries.get(UNRECOVERED) or {}
    is_out = MAINTENANCE in entries or any(unrecovered.get(key) for key in ("services", "databases", "member"))
    return _with_manual_services(session, _without_expired(session, record, is_out=is_out))


def _has_started(session: Session, upcoming: HealthRecord, installed: Collection[str]) -> bool:
    """Return whether an installer has started, although no run has saved that."""
    if upcoming.called:
        return upcoming.called in installed or not attempts.is_unanswered(session, upcoming.called)
    return not session.is_legacy and any(key in installed for key in upcoming.updates)


def change(
    session: Session, changed: Callable[[HealthRecord], HealthRecord], installed: Collection[str] = ()
) -> HealthRecord:
    """Replace the saved record with a changed one, and return that. Check mode saves nothing."""
    if not session.is_legacy:
        # A prefetched answer is used once, and the file is read twice: here, and by write_entries.
        session.ask_ahead(commands_to_prefetch(session, HEALTH_RECORD, HEALTH_RECORD))
    entries = read_entries(session)
    saved = parse(session, entries, installed)
    record = changed(saved)
    # Until the start of an operator's Setup is saved, each reading has to find it out again.
    upcoming = (entries.get(HEALTH_RECORD) or {}).get("upcoming")
    has_found_start = upcoming and upcoming.get("called") and saved.upcoming is None
    if session.read_only or (record == saved and not has_found_start and not has_expired(session, entries)):
        return record

    plain = asdict(record, dict_factory=_without_empty) if record else None
    if session.is_legacy:
        changes = {UNRECOVERED: plain and {HEALTH_RECORD: plain}}
    else:
        unrecovered = {key: value for key, value in entries.get(UNRECOVERED, {}).items() if key not in _EARLIER_KEYS}
        changes = dict.fromkeys(_EARLIER_ENTRIES)
        changes |= {HEALTH_RECORD: plain, UNRECOVERED: unrecovered if any(unrecovered.values()) else None}
    write_entries(session, cast(RecordChanges, changes))
    return record


def has_expired(session: Session, entries: Entries) -> bool:
    """Return whether the entries have a record of which nothing counts any more. Any ``change`` deletes that."""
    unrecovered = entries.get(UNRECOVERED) or {}
    saved = [*map(entries.get, (HEALTH_RECORD, *_EARLIER_ENTRIES)), *map(unrecovered.get, _EARLIER_KEYS)]
    return any(saved) and not parse(session, entries)


def is_old(session: Session, saved_at: float | None) -> bool:
    """Return whether something that was saved at this time has expired."""
    return session.host_time() - (saved_at or 0) > EXPIRY_SECONDS


def _without_empty(fields: Iterable[tuple[str, Any]]) -> dict[str, Any]:
    """Return the fields that are worth their round trips. The errors of the event log can be read there again."""
    kept = {name: value for name, value in fields if value not in (None, (), {})}
    if "found" in kept:
        kept["found"].pop("events", None)
    return kept


def _without_expired(session: Session, record: HealthRecord, *, is_out: bool) -> HealthRecord:
    """Return the record without what is too old. ``is_out``: the server has not returned to service in full."""
    if record.is_compared and is_old(session, record.checked_at):
        record = record.done()
    if is_out:
        return record
    if record.upcoming and is_old(session, record.upcoming.before.at):
        record = replace(record, upcoming=None)
    return record.without_update() if record.is_untouched and is_old(session, record.before.at) else record


def _with_manual_services(session: Session, record: HealthRecord) -> HealthRecord:
    """Return the record with the services that a restart has stopped since the rescue, which was nobody's choice."""
    if not (record.phase is Phase.RESCUED and record.boot_time and has_restarted_since(session, record.boot_time)):
        return record
    services = session.services([name for name in exchange_services() if name in record.before.to_start])
    manual: dict[str, StartType] = {name: "manual" for name, each in services.items() if each.start_type == "manual"}
    return replace(record, services_due={**record.services_due, **manual})


def _from_earlier_release(entries: Entries) -> HealthRecord:
    """Return the record of a release up to 3.0.0, which is empty if there is none. Raises WrongForm."""
    unrecovered = entries.get(UNRECOVERED) or {}
    health = read_stored(dict[str, Any], unrecovered.get("before") or {}, "before")
    kept = entries.get("baseline") or {}
    lasting = {"mail_failure": unrecovered.get("mail"), "block": entries.get("delivery_block")}
    if "idle" not in health:
        return _convert(health, kept, lasting)
    # That key has the health of the last update, while no installer of the next one has started.
    upcoming = replace(_convert(health, {}, {}), phase=Phase.BEFORE_UPDATE)
    return replace(_convert(read_stored(dict[str, Any], health["idle"], "idle"), kept, lasting), upcoming=upcoming)


def _convert(health: Entries, kept: Entries, lasting: Entries) -> HealthRecord:
    """Return one record from two: ``health`` was trimmed at each check, and ``kept`` has the whole baseline."""
    last = read_stored(dict[str, dict[str, str] | None], health.get("last", {}), "last")
    checks = read_stored(list[str] | None, health.get("unchecked"), "unchecked")
    phase = Phase.RESCUED if health.get("rescued") else Phase.INSTALLING
    if not health or checks == [] or DATABASES in last or (kept and last):
        phase = Phase.DONE if not kept else Phase.CHECKED if checks else Phase.PASSED
    else:
        kept = {}

    found = {**kept.get("found", {}), **read_stored(dict[str, Any], health.get("found", {}), "found")}
    manual = read_stored(dict[str, Any], health.get("manual", {}), "manual")
    ran = read_stored(dict[str, str], health.get("ran", {}), "ran")
    to_start = manual.get("names") or [name for name, start_type in ran.items() if start_type == "manual"]
    both = {**health, **kept}
    before = {"to_start": to_start, **both, "at": health.get("at", kept.get("at")), "found": found}
    fields = {
        **both,
        **lasting,
        "phase": phase,
        "before": {**before, "mail": both.get("mail_before"), "closed": health.get("refusing_mail")},
        "is_reinstalled": health.get("again"),
        "accepted": health.get("excused"),
        # Releases up to 2.0.0 had a check of the first server, which repeated the step verify_host.
        "due": ["verify_host", *(["mail"] if "mail" in checks else [])] if checks and "canary" in checks else checks,
        "services_due": ran,
        "has_restored_services": SERVICES in last or bool(kept),
        "checked_at": kept.get("at"),
        "boot_time": kept.get("boot_time") or manual.get("boot_time"),
    }
    record = read_stored(HealthRecord, fields, "before")

    trimmed = {aspect: things for aspect, things in record.before.found.items() if aspect in health.get("found", ())}
    as_first = HealthRecord(Phase.INSTALLING, replace(record.before, found=trimmed))
    record = replace(record, failed=compare(as_first, {aspect: last.get(aspect) for aspect in trimmed}).since)
    # Releases up to 1.10.0 have not saved which checks are due.
    has_stopped = checks is None and record.updates and any(trimmed[name] for name in trimmed.keys() - record.accepted)
    return replace(record, due=["verify_host", "mail"]) if has_stopped else record
