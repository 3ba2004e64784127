# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a server again that has passed the check after its update, for as long as the change is not done.

Damage may show late, and no run watches a server in between. So a run reads what is so at fixed moments, whatever it
has noticed: before a later outage, and at its end.
"""

from collections.abc import Collection, Mapping

from ..exchange.catalogue.request_values import OFFLINE_KEY
from ..exchange.maintenance.obsolete_state import shows_offline
from ..exchange.servers.server_health import (
    DATABASES,
    FULL_LOG,
    WEB,
    Aspect,
    HealthCheck,
    HealthReading,
    compare_health,
)
from ..exchange.state_files.server_record import BASELINE, read_entry, write_entries
from ..formats.action_results import HealthResult
from ..formats.health import StoresAtEnd
from ..formats.results import FollowUp
from ..formats.state_files import SavedBaseline, SavedHealth
from ..hosts.boot_times import has_restarted_since, read_boot_stamp
from ..hosts.errors import Refused
from ..legacy_loader import legacy_for_host
from . import baseline as health_baseline
from .after_update import start_after_restart, start_stopped_services
from .comparison import Reading, compare, read_saved_health, save_decline, save_health, unread_verdict, verdict
from .messages import describe_problems, task_to_check_change, task_to_check_unread, task_to_mount_store


def accept_changes_between_runs(checkup: HealthCheck, stops: Collection[str]) -> HealthResult:
    """Report what has become worse since a server passed the last check of a run, and add it to its baseline."""
    session = checkup.session
    kept = read_entry(session, BASELINE)
    if not kept or not kept.get("passed", False):
        return {"msg": f"{session.host} has not passed the last check of an earlier run."}

    health = _read_health(checkup, kept, {*stops} - {WEB})
    changes = health_baseline.changes_on_purpose(compare_health(kept["found"], health).since, is_between_runs=True)
    kept = {
        **health_baseline.with_known_problems(kept, changes),
        "boot_time": read_boot_stamp(session),
        "passed": False,
    }
    databases = health.get(DATABASES)
    if databases and all(databases.values()):
        # No mailbox is left for a test message.
        kept["mail_before"] = {}
    write_entries(session, {BASELINE: kept})
    return {"msg": f"{session.host} was compared with its last check.", "due": _tasks_for_changes(checkup, changes)}


def check_again(checkup: HealthCheck, stops: Collection[str], timeout: float, *, is_last: bool) -> HealthResult:
    """Compare a server of Exchange 2013 or later with the baseline that it has kept, and save what has failed."""
    session = checkup.session
    saved = read_entry(session, BASELINE)
    if not saved:
        return {"msg": f"{session.host} has no baseline, because an earlier release has begun its update."}
    if checkup.shell and shows_offline(session.registry_keys([OFFLINE_KEY])[0]):
        raise Refused(
            f"{session.host} has been put into maintenance mode since its update, so its health cannot be checked",
            remedy="Find out who is working on it, and wait until it is back in service",
        )

    kept = saved
    has_restarted = has_restarted_since(session, kept["boot_time"])
    if has_restarted:
        start_after_restart(session, kept.get("to_start", []))
    health = _read_health(checkup, kept, stops)

    changes: dict[str, Aspect] = {}
    if has_restarted:
        start_stopped_services(session, health)
        kept = {**kept, "boot_time": read_boot_stamp(session)}
    else:
        changes = health_baseline.changes_on_purpose(compare_health(kept["found"], health).since, is_between_runs=False)
        kept = health_baseline.with_known_problems(kept, changes)
        checkup.baseline = _as_health(kept, stops)

    reading: Reading = {"at": session.clock.now(), "found": health, "unknown": checkup.unknown}
    reading["since"] = compare(checkup, health, lambda worse: checkup.read_status(worse, 0), stops, timeout).since
    unread = checkup.unread_since_update(stops)
    if reading["since"]:
        save_decline(checkup, health, stops)
    kept = {**kept, "passed": is_last and not (reading["since"] or unread)}
    if kept != saved:
        write_entries(session, {BASELINE: kept})

    if unread and not reading["since"]:
        return unread_verdict(session.host, reading, unread)
    result = verdict(
        checkup, reading, _tasks_for_changes(checkup, changes), stops, reinstallable=kept.get("reinstallable", False)
    )
    if not (reading["since"] or {WEB, DATABASES} <= {*stops}):
        # The change record keeps the earlier reading, which has the aspects that only warn.
        del result["look"]
    return result


def _read_health(checkup: HealthCheck, kept: SavedBaseline, stops: Collection[str]) -> HealthReading:
    checkup.baseline = _as_health(kept, stops)
    checkup.reached = kept["found"].get(WEB) is not None
    return checkup.read_status(checkup.baseline["found"], since=0)


def _as_health(kept: SavedBaseline, stops: Collection[str]) -> SavedHealth:
    """Return the part of a baseline that a repeated check reads: the aspects that were known, and that stop a run."""
    found = {aspect: things for aspect, things in kept["found"].items() if aspect in stops and things is not None}
    return {
        "at": kept["at"],
        "found": dict(found),
        "ran": kept.get("ran", {}),
        "updates": kept.get("updates", []),
        "reinstallable": kept.get("reinstallable", False),
    }


def _tasks_for_changes(checkup: HealthCheck, changes: Mapping[str, Aspect]) -> list[FollowUp | str]:
    return [task_to_check_change(checkup.session.host, checkup.name, changes)] if changes else []


def check_stores(checkup: HealthCheck, wanted: StoresAtEnd, stops: Collection[str], timeout: float) -> HealthResult:
    """Compare the stores and virtual servers up to Exchange 2003 with their state since the update."""
    session = checkup.session
    legacy = legacy_for_host(session)
    updated_at = legacy.read_update_time(session, wanted) if legacy else None
    if legacy is None or updated_at is None:
        return {"look": {}, "msg": f"{session.host} has no stores that this change has updated."}

    check = legacy.LastCheck(
        session, checkup.name, wanted, checkup.stores, updated_at, stops_stores=checkup.stops_stores
    )
    health: HealthReading = {DATABASES: check.read()}
    before: HealthReading = {DATABASES: check.before}
    checkup.baseline = {"at": updated_at, "found": before, "updates": wanted["updates"]}
    first_problems = describe_problems(compare_health(before, health).since)
    reading: Reading = {"at": session.clock.now(), "found": health}
    difference = compare(checkup, health, lambda _worse: {DATABASES: check.read()}, stops, timeout)
    if difference.since:
        save_decline(checkup, health, stops)

    reading["since"] = difference.since
    if check.cluster:
        reading["cluster"] = check.cluster
    is_hidden = FULL_LOG in check.unknown.values() and not difference.since
    if is_hidden and DATABASES in stops:
        save_health(session, {**read_saved_health(session), **checkup.baseline, "unchecked": ["verify_host"]})
        return unread_verdict(session.host, reading, {DATABASES: FULL_LOG})
    follow_ups: list[FollowUp | str] = [
        task_to_mount_store(session.host, store, problem)
        for store, problem in health_baseline.stores_to_mention(difference).items()
    ]
    follow_ups += [task_to_check_unread(session.host, what, why) for what, why in check.unknown.items()]
    if first_problems and not difference.since:
        follow_ups.append(
            f"{session.host}: The last check had to wait, because {'; '.join(first_problems)}. That has ended, and"
            " no run has timed it. Find its cause in the event logs."
        )
    return verdict(checkup, reading, follow_ups, stops, reinstallable=False)
