# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the health of a server before its update, and save it as the baseline."""

from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any, NamedTuple

from ..exchange.guards import client_cover, pool_cover
from ..exchange.servers import service_health
from ..exchange.servers.server_health import (
    DATABASES,
    WEB,
    Aspect,
    HealthCheck,
    HealthReading,
    compare_health,
    failed_checks,
)
from ..exchange.servers.service_health import SERVICES
from ..formats.action_results import HealthResult
from ..formats.clients import CoverToCheck
from ..formats.incoming import read_as
from ..formats.state_files import SavedHealth
from ..hosts.errors import CommandFailed, Unreadable
from ..hosts.session import Session
from ..rolling.data_format import Step
from ..updates.service_rules import ServerServices
from ..wording.names import is_among
from . import baseline as health_baseline
from .comparison import DAY, Reading, read_boot_time, read_saved_health, save_health, unknown_verdict
from .messages import describe_known_problems, describe_problems, remedies, warning_before_outage


class _Observation(NamedTuple):
    reading: Reading
    saved: SavedHealth
    """The state file of an earlier update."""
    inherited: dict[str, Aspect]
    """The problems that are left of that update."""
    message: str
    follow_ups: list[str]


def take_baseline(checkup: HealthCheck, aspects: Collection[str], options: Mapping[str, Any]) -> HealthResult:
    """Return the health of a server before its update. ``options``: those of ``server_check``."""
    try:
        reading, saved, inherited, message, follow_ups = _observe(checkup, aspects, options)
    except (Unreadable, CommandFailed) as error:
        return unknown_verdict(checkup.session.host, error)

    if options["remember"]:
        # The next run compares the server with this, whatever happens to the current one.
        now = reading["at"] or 0.0
        change = health_baseline.describe_change(saved, inherited, options["steps"], now)
        baseline: SavedHealth = {
            **change,
            **health_baseline.about_stores(reading),
            "at": now,
            "found": reading["found"],
        }
        if checkup.started is not None:
            baseline["booted"] = checkup.started
        if "ran" in reading:
            baseline["ran"] = reading["ran"]
        baseline |= health_baseline.checks_to_pass(saved, options["unchecked"], options["mail_before"])
        saved.pop("rescued", None)
        save_health(checkup.session, baseline if options["own_installer"] else {**baseline, "idle": saved})

    result: HealthResult = {"look": reading, "msg": message}
    return {**result, "due": follow_ups} if follow_ups else result


def _observe(checkup: HealthCheck, aspects: Collection[str], options: Mapping[str, Any]) -> _Observation:
    session = checkup.session
    cover = read_as(CoverToCheck, options["cover"], "cover")
    if session.is_legacy:
        pool_cover.check_a_member_stays(session.host, cover["readings"])
    uncovered = client_cover.check_planned(session, checkup.shell, cover) if checkup.shell else None

    now = session.local_time()
    checkup.started = read_boot_time(session)
    saved = read_saved_health(session) if options["remember"] else {}
    earlier = saved.get("found") or {}
    checkup.reached = earlier.get(WEB) is not None
    checkup.not_at_startup = saved.get("not_at_startup", ())
    health = checkup.read_status(aspects, now - DAY)

    known_problems = describe_known_problems(failed_checks(health))
    message = (
        f"{session.host}, before its update: {'; '.join(known_problems)}."
        if known_problems
        else f"{session.host} is healthy."
    )
    follow_ups = _changes_between_updates(session.host, checkup.name, saved.get("last") or {}, health)

    # Damage by an earlier update that was not repaired does not count as usual.
    inherited = compare_health(earlier, health).since
    for aspect, things in inherited.items():
        health[aspect] = {**(health[aspect] or {}), **dict.fromkeys(things, "")}
    if saved.get("rescued") and (first_stores := earlier.get(DATABASES)):
        # While a failed Setup has left their service stopped, a reading lacks the stores.
        health[DATABASES] = {**first_stores, **(health.get(DATABASES) or {})}

    reading: Reading = {"at": now, "found": health, "unknown": checkup.unknown}
    if SERVICES in aspects:
        _add_services(checkup, reading, saved, options["steps"])
    if stores := health_baseline.stores_not_at_startup(health, checkup.stores, inherited):
        reading["not_at_startup"] = stores
        session.caller.warnings.extend(warning_before_outage(session.host, store) for store in stores)
    if checkup.stores.are_clustered:
        reading["may_move_back"] = not health_baseline.upgrades_virtual_server(options["steps"])
    if uncovered is not None:
        reading["uncovered"] = uncovered
    if checkup.certificate:
        reading["certificate"] = checkup.certificate.thumbprint

    return _Observation(reading, saved, inherited, message, follow_ups)


def _add_services(checkup: HealthCheck, reading: Reading, saved: SavedHealth, steps: list[Step]) -> None:
    """Add the services that run to a reading before an update. Some are an aspect of it."""
    try:
        server = checkup.read_services()
        if others := [*saved.get("ran", ()), *_dependents(checkup.session, server, steps)]:
            server = checkup.read_services(others)
    except (Unreadable, CommandFailed) as error:
        reading["unknown"][SERVICES] = error.message
        if "ran" in saved:
            reading["ran"] = saved["ran"]
        reading["found"][SERVICES] = saved.get("found", {}).get(SERVICES)
        return
    reading["ran"] = service_health.list_to_save(saved, server, health_baseline.updates_in(steps))
    reading["found"][SERVICES] = dict.fromkeys(server.to_compare(reading["ran"]), "")


def _dependents(session: Session, server: ServerServices, steps: list[Step]) -> list[str]:
    """Return the services of third parties that stop with Exchange, without those that the steps stop and start."""
    planned = health_baseline.services_to_start({}, steps)
    with suppress(Unreadable, CommandFailed):
        return [name for name in service_health.read_dependents(session, server) if not is_among(name, planned)]
    return []


def _changes_between_updates(host: str, name: str, last: HealthReading, health: HealthReading) -> list[str]:
    """Return a notice about problems that began between two updates, so that no update caused them."""
    new_problems = compare_health(last, health).since
    if not new_problems:
        return []
    message = (
        f"{host} became unhealthy between its last update and this one: {'; '.join(describe_problems(new_problems))}"
    )
    return [f"{message}. {remedies(new_problems, name, ())}"]
