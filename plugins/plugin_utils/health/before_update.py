# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the health of a server before its update, and save it as the baseline."""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ..exchange.guards import client_cover, pool_cover
from ..formats.action_results import HealthResult
from ..formats.clients import CoverToCheck
from ..formats.health import DATABASES, DAY, NOT_AT_STARTUP, SERVICES, WEB, HealthReading, Look
from ..formats.incoming import read_as
from ..formats.mail_tests import join_baselines
from ..hosts.boot_times import read_boot_time
from ..hosts.errors import CommandFailed, Unreadable
from ..rolling.data_format import Step
from ..updates.service_rules import ServerServices
from ..updates.store_rules import CLEAR_THE_BOX, name_in_log
from ..wording.names import is_among
from . import record_file, services
from .comparison import Problems, compare, problems_in
from .messages import describe_known_problems, describe_problems, remedies
from .record import Baseline, HealthRecord
from .server import Server
from .update_steps import binds_virtual_server, record_for_update, services_stopped_by, updates_in


def take_baseline(
    server: Server, aspects: Collection[str], options: Mapping[str, Any], known: Baseline
) -> HealthResult:
    """Return the health of a server before its update. Raises HostError.

    ``options``: those of ``server_check``. ``known``: what the run adds to the baseline.
    """
    session = server.session
    steps = options["steps"]
    cover = read_as(CoverToCheck, options["cover"], "cover")
    if session.is_legacy:
        pool_cover.check_a_member_stays(session.host, cover["readings"])
    uncovered = client_cover.check_planned(session, server.shell, cover) if server.shell else None

    now = session.local_time()
    saved = record_file.read(session, server.started_updates) if options["remember"] else HealthRecord()
    earlier = saved.done() if saved.is_unsettled else HealthRecord()
    pages = earlier.before.found.get(WEB) if earlier.awaits_check or WEB in earlier.failed else None
    server.record = HealthRecord(before=Baseline(found={WEB: pages}, not_at_startup=earlier.before.not_at_startup))
    server.errors_since = now - DAY
    server.booted = read_boot_time(session)
    health = server.read(aspects)

    problems = describe_known_problems(problems_in(health))
    message = f", before its update: {'; '.join(problems)}." if problems else " is healthy."
    result: HealthResult = {"msg": f"{session.host}{message}"}
    difference = compare(earlier, health)
    if between := difference.unrelated:
        lead = f"{session.host} became unhealthy between its last update and this one"
        result["due"] = [f"{lead}: {'; '.join(describe_problems(between))}. {remedies(between, server.name, ())}"]

    # Damage by an earlier update that was not repaired does not count as usual.
    inherited = difference.since
    for aspect, things in inherited.items():
        health[aspect] = {**(health[aspect] or {}), **dict.fromkeys(things, "")}
    if earlier.awaits_check and (first_stores := earlier.before.found.get(DATABASES)):
        # While a failed Setup has left their service stopped, a reading lacks the stores.
        health[DATABASES] = {**first_stores, **(health.get(DATABASES) or {})}

    look: Look = {"at": now, "found": health, "unknown": server.unknown, **_about_stores(server, health, inherited)}
    if SERVICES in aspects:
        _add_services(server, look, earlier, steps)
    if server.stores.listed.are_clustered:
        look["may_move_back"] = not binds_virtual_server(steps)
    if uncovered is not None:
        look["uncovered"] = uncovered
    if server.certificate:
        look["certificate"] = server.certificate.thumbprint

    if options["remember"]:
        # The next run compares the server with this, whatever happens to the current one.
        upcoming = record_for_update(earlier, inherited, steps, _baseline(server, look, known, earlier, options))
        upcoming = replace(upcoming, due=options["unchecked"] or ())
        prepared = replace(saved, upcoming=upcoming)
        record_file.change(session, lambda _saved: prepared.started() if options["own_installer"] else prepared)
    return {**result, "look": look}


def _baseline(
    server: Server, look: Look, known: Baseline, earlier: HealthRecord, options: Mapping[str, Any]
) -> Baseline:
    manual = [name for name, start_type in look.get("ran", {}).items() if start_type == "manual"]
    # An earlier installer may be the reason why less mail flows now.
    first = earlier.before if "mail" in earlier.due else Baseline()
    return replace(
        read_as(Baseline, look, "look"),
        booted=server.booted,
        to_start=sorted({*manual, *known.to_start, *services_stopped_by(options["steps"])}),
        mail=join_baselines(first.mail, options["mail_before"]),
        closed=first.closed,
        keeps_stores=known.keeps_stores,
        left_offline=known.left_offline,
    )


def _about_stores(server: Server, health: HealthReading, inherited: Problems) -> Look:
    """Return the mounted stores that the directory lacks, and those that will not mount again. Warn of these."""
    listed = server.stores.listed
    mounted = [name for name, why in (health.get(DATABASES) or {}).items() if not why]
    names = [name_in_log(store) for store in listed.not_at_startup()]
    names += [name for name, why in inherited.get(DATABASES, {}).items() if why == NOT_AT_STARTUP]
    not_at_startup = [name for name in mounted if is_among(name, names)]
    server.session.caller.warnings.extend(
        f"{server.session.host}: The store {store} is mounted, but will not mount again by itself. To prevent that,"
        f" {CLEAR_THE_BOX}."
        for store in not_at_startup
    )
    look: Look = {"not_at_startup": not_at_startup} if not_at_startup else {}
    return {**look, "unlisted": unlisted} if (unlisted := listed.gone(mounted)) else look


def _add_services(server: Server, look: Look, earlier: HealthRecord, steps: Sequence[Step]) -> None:
    """Add the services that run to a reading before an update. Some are an aspect of it."""
    try:
        found = server.read_services()
        if others := [*earlier.services_due, *_dependents(server, found, steps)]:
            found = server.read_services(others)
    except (Unreadable, CommandFailed) as error:
        look["unknown"][SERVICES] = error.message
        look["ran"] = dict(earlier.services_due)
        look["found"][SERVICES] = earlier.before.found.get(SERVICES) if earlier.services_due else None
        return
    look["ran"] = services.list_to_save(earlier, found, updates_in(steps))
    look["found"][SERVICES] = dict.fromkeys(found.to_compare(look["ran"]), "")


def _dependents(server: Server, found: ServerServices, steps: Sequence[Step]) -> list[str]:
    """Return the services of third parties that stop with Exchange, without those that the steps stop and start."""
    planned = services_stopped_by(steps)
    with suppress(Unreadable, CommandFailed):
        return [name for name in services.read_dependents(server.session, found) if not is_among(name, planned)]
    return []
