# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make a later check in a run, of a server that has had the check after its update."""

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Any

from ..formats.action_results import HealthResult
from ..hosts.boot_times import has_restarted_since
from ..hosts.errors import Refused
from . import record_file
from .check import Terms, check
from .events import baseline_fact
from .moments import Moment
from .record import Baseline, HealthRecord, Phase
from .server import Server
from .verdict import verdict


def check_again(
    server: Server,
    moment: Moment,
    stops: Collection[str],
    at_start: Mapping[str, Any],
    left_offline: Callable[[], Sequence[str]],
) -> HealthResult:
    """Compare a server with the baseline that it has kept.

    ``at_start``: the facts that the run has read of it. ``left_offline``: returns that field of a ``Baseline``.
    """
    session = server.session
    record = server.record = record_file.read(session)
    if not record.is_compared:
        had_baseline = "baseline" in at_start or session.run_facts.knows(baseline_fact(session))
        # The same maintenance window three weeks later begins just before the baseline expires.
        has_expired = "baseline" in at_start and record_file.is_old(session, at_start["baseline"]["at"])
        if had_baseline and not has_expired:
            raise Refused(
                f"the health of {session.host} is unknown, because its baseline was deleted during this run",
                remedy="Find out whether another run was at work, and check the server yourself. The next run goes on",
            )
        if not server.stores.updated_nodes:
            return {"msg": f"{session.host} has no baseline with which to compare it."}
        # No run has read this node before its Setup, but its virtual servers have to have mail.
        server.record = HealthRecord(Phase.PASSED, Baseline(session.local_time(), left_offline=left_offline()))

    # What is stopped after a restart between two runs may be so on purpose.
    boot_times = list(filter(None, (record.boot_time, at_start.get("exchange", {}).get("boot_time"))))
    terms = Terms(stops, has_restarted=lambda: all(has_restarted_since(session, each) for each in boot_times))
    return verdict(server, moment, check(server, moment, terms), stops)
