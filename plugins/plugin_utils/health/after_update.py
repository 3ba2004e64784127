# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the baseline for the check that follows an update, and what the rescue does if that fails."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..formats.action_results import HealthResult
from ..formats.cluster import ClusterFacts
from ..formats.health import DATABASES, FAILED_IN_LOG, Aspect
from ..formats.incoming import read_as
from ..rolling.data_format import Step
from ..wording.servers import same_server
from . import record_file
from .check import Terms, check
from .moments import Moment
from .record import Baseline, HealthRecord, Phase
from .server import Server
from .update_steps import binds_virtual_server, installs_again, manual_services, services_stopped_by, updates_in
from .verdict import verdict


def check_after_update(
    server: Server, moment: Moment, terms: Terms, options: Mapping[str, Any], cluster: ClusterFacts | None
) -> HealthResult:
    """Check a server against the baseline of this run, or else against the saved one.

    ``options``: ``before`` (None if nothing was installed), ``steps`` and ``services``, as in ``server_check``.
    ``cluster``: as the run has found it.
    """
    session = server.session
    steps = options["steps"]
    saved = record_file.read(session) if terms.saves else HealthRecord()
    is_found_started = (
        saved.upcoming and not session.is_legacy and {*saved.upcoming.updates} & {*server.started_updates}
    )
    if saved.upcoming and moment.settles and (options["before"] is not None or is_found_started):
        # The installer has had nothing to do, or no run has seen it start.
        saved = record_file.change(session, HealthRecord.started)

    server.record = saved
    if options["before"] or (options["before"] is not None and not (saved.is_compared or saved.is_unsettled)):
        server.record = _with_given_baseline(saved, options)
    if not server.record.is_unsettled:
        return {}
    # Up to Exchange 2003 the saved list has the manual services, without those that a cluster starts.
    if not (session.is_legacy and terms.saves):
        before = server.record.before
        to_start = [*before.to_start, *manual_services(options.get("services", {})), *services_stopped_by(steps)]
        server.record = replace(server.record, before=replace(before, to_start=list(dict.fromkeys(to_start))))

    outcome = check(server, moment, terms)
    result = verdict(server, moment, outcome, terms.stops)
    failing = outcome.difference.since.get(DATABASES, {})
    if cluster and (groups := _groups_to_move_back(server, saved, failing, cluster, steps)):
        result["look"] = {**result["look"], "move_back": groups}
    return result


def _with_given_baseline(saved: HealthRecord, options: Mapping[str, Any]) -> HealthRecord:
    """Return a record that awaits the check against the option ``before``, which also has the errors in the log."""
    given = read_as(Baseline, options["before"], "before")
    if saved.awaits_check:
        return replace(saved, before=replace(saved.before, at=given.at, found=given.found))
    steps = options["steps"]
    updates = options["before"].get("updates") or updates_in(steps)
    return HealthRecord(Phase.INSTALLING, given, updates, is_reinstalled=installs_again(steps), services_due=given.ran)


def _groups_to_move_back(
    server: Server, saved: HealthRecord, failing: Aspect, cluster: ClusterFacts, steps: Sequence[Step]
) -> dict[str, str]:
    """Return group -> node, for those that an administrator has moved away from a failure that is still there."""
    again = [name for name, why in failing.items() if why == FAILED_IN_LOG and saved.has_failed(DATABASES, name)]
    groups = [] if binds_virtual_server(steps) else server.stores.listed.groups_with(again)
    owners = {group: cluster["groups"][group]["owner"] for group in groups}
    return {group: owner for group, owner in owners.items() if not same_server(owner, server.name)}
