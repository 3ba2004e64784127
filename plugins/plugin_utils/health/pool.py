# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check an updated server as clients reach it, and decide whether it joins its load balancer's pool."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import cast

from ..exchange.servers.health_pages import PAGES
from ..formats.action_results import HealthResult, PoolResult
from ..formats.health import SERVICES, WEB, Aspect
from ..formats.states import PoolState
from ..hosts.boot_times import has_restarted_since, read_boot_stamp
from ..updates.service_table import WEB_SERVICE
from ..wording.names import is_among
from . import record_file, services
from .check import Terms, check
from .messages import describe_problems
from .moments import MOMENTS
from .record import Baseline, HealthRecord, Phase
from .server import Server
from .verdict import verdict

_SHORT_WAIT = 60.0
"""Seconds to wait for services, and for pages for which a run has waited since the server was started."""


def check_for_pool(server: Server, stops: Collection[str], members: Mapping[str, PoolState | None]) -> PoolResult:
    """Return a failure if the server stays out. ``members``: the others in its pool, or None where not read."""
    session = server.session
    saved = record_file.read(session, server.started_updates)
    moment = MOMENTS["pool"]
    # A member that was not read is no reason to keep the server out, and none to let it in.
    others_serve = "in" in members.values() or bool(saved.kept_out and None in members.values())
    server.record = _for_pool(saved)
    tests_pages = WEB in stops
    stops = [WEB] if others_serve and tests_pages else []
    if session.is_legacy:
        # Since Exchange 2013, the end of maintenance mode has seen to the services.
        server.front_end = True
        needed = needed_services(server, others_serve=others_serve)
        found = {**server.record.before.found, SERVICES: dict.fromkeys(needed, "")}
        server.record = replace(server.record, phase=Phase.INSTALLING, before=replace(saved.before, found=found))
        stops.append(SERVICES)
    has_waited = saved.kept_out and not has_restarted_since(session, saved.kept_out)
    if WEB not in stops or not server.record.before.found.get(WEB) or has_waited:
        moment = replace(moment, waits=_SHORT_WAIT)

    outcome = check(server, moment, Terms(stops, saves=saved.is_unsettled))
    if not outcome.difference.since:
        is_asked = session.is_legacy and tests_pages and not others_serve
        is_late = is_asked and bool(check(server, MOMENTS["empty_pool"], Terms([WEB])).difference.since)
        return {"kept_out": False, "is_late": is_late, "msg": f"{session.host} may join its pool."}

    problems = "; ".join(describe_problems(outcome.difference.since))
    result = cast(PoolResult, verdict(server, moment, outcome, stops))
    message = f"{session.host} is kept out of its load balancer's pool"
    if session.is_legacy:
        remedy = f"{result['remedy']} The next run then puts the server back into its pool."
        return {**result, "kept_out": True, "msg": f"{message}: {problems}.", "remedy": remedy}
    record_file.change(session, lambda record: replace(record, kept_out=read_boot_stamp(session)))
    return {
        **result,
        "kept_out": True,
        "msg": f"{message}, because it is less healthy than before its update: {problems}.",
        "remedy": f"{result['remedy']} The next run puts the server back into its pool once it is healthy, and"
        " maintenance=left does so as it is.",
    }


def report_pages(server: Server) -> HealthResult:
    """Return a follow-up task if a server that gets clients has pages that worked only before its update."""
    server.record = _for_pool(record_file.read(server.session))
    # From now on, only an administrator can have taken it out of its pool.
    record_file.change(server.session, lambda record: replace(record, kept_out=None))
    if not server.record.is_unsettled:
        return {"msg": f"No page of {server.session.host} is known to fail since its update."}
    moment = MOMENTS["returned"]
    result = verdict(server, moment, check(server, moment, Terms([WEB])), ())
    # The follow-up tasks are shown only after the wait for the window, so the warning has the remedy, too.
    return {**result, "warnings": [task for task in result.get("due", ()) if isinstance(task, str)]}


def compare_pages(server: Server, healthy: Collection[str], seconds: float, *, stops: bool) -> HealthResult:
    """Wait for the pages that were ``healthy`` before an update of which only a user's playbook knows."""
    before = {name: "" if name in healthy else "not healthy" for name in PAGES}
    server.record = HealthRecord(Phase.INSTALLING, Baseline(found={WEB: before}))
    moment = replace(MOMENTS["returned"], waits=seconds)
    return verdict(server, moment, check(server, moment, Terms([WEB])), [WEB] if stops else [])


def needed_services(server: Server, *, others_serve: bool) -> list[str]:
    """Return the services without which a front-end stays out. An empty pool takes one that serves the web."""
    record = server.record
    needed = list(record.before.found.get(SERVICES) or ())
    if not (needed and (record.awaits_check or record.services_due)):
        found = server.read_services()
        needed = found.for_mail(services.still_wanted(record, found)) if record.services_due else found.failed(None)
    return needed if others_serve else [name for name in needed if is_among(name, [WEB_SERVICE])]


def serves_web(server: Server) -> bool:
    """Return whether a front-end could rejoin an empty pool now."""
    server.record = record_file.read(server.session)
    needed = needed_services(server, others_serve=False)
    return not (server.services or server.read_services()).not_back(needed)


def _for_pool(record: HealthRecord) -> HealthRecord:
    """Return the record as if the accepted pages had always failed, unless they have kept the server out since."""
    pages = record.before.found.get(WEB)
    if not pages or record.kept_out:
        return record
    accepted: Aspect = dict.fromkeys(record.accepted.get(WEB, ()), "accepted")
    return replace(record, before=replace(record.before, found={**record.before.found, WEB: pages | accepted}))
