# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Leftovers of earlier runs on a server with Exchange 2013 or later, which no longer count for checks and plans."""

from __future__ import annotations

from collections.abc import Sequence

from ..exchange.catalogue.modern_exchange import TOOLS
from ..exchange.installer.ended_jobs import EndedJobs
from ..exchange.state_files.server_record import MISSING, OTHER_SERVICES
from ..formats.host import HostFacts, Installation, Leftovers
from ..formats.update import Update
from ..updates.chain import find_needs
from ..updates.problems import Problems
from ..updates.saved_progress import saved_progress
from ..updates.updates import Updates

_NO_JOB: Installation = {"phase": "none", "exit_code": None}


def without_leftovers(
    facts: HostFacts, updates: Sequence[Update], obsolete: Sequence[str], jobs: EndedJobs
) -> HostFacts:
    """Return the data of a server without what no longer counts, and with ``in_service`` and ``leftovers``.

    ``obsolete``: entries of its state file. ``in_service``: an earlier run has left something, but the server works
    without it. So its next update or restart is a new one, and has to pass all preflight checks. ``leftovers``: the
    ``entries``, ``jobs`` and scheduled ``tasks`` that ``stale_state`` deletes, or None.
    """
    facts = facts.copy()
    if OTHER_SERVICES in obsolete:
        facts["interfering"] = {**facts["interfering"], "note": None}
    if MISSING in obsolete:
        facts["unwell"] = None
    rows = facts["installations"]
    due = _due_while_in_service(facts, updates)
    # An installer that has failed unobserved is started again. One that was cut off may need an administrator first.
    again = [
        key
        for key in due or ()
        if key in jobs.updates
        and rows[key]["phase"] in ("armed", "finished")
        and not (rows[key]["reported"] or rows[key]["unproven"] or rows[key]["restart_pending"])
    ]
    facts["installations"] = {key: {**row, **_NO_JOB} if key in again else row for key, row in rows.items()}
    left: Leftovers = {
        "entries": list(obsolete),
        "jobs": [key for key in jobs.updates if key in again or key not in rows],
        "tasks": list(jobs.tasks),
        "told": [],
    }
    return {**facts, "in_service": due is not None, "leftovers": left if any(left.values()) else None}


def _due_while_in_service(facts: HostFacts, updates: Sequence[Update]) -> list[str] | None:
    """Return the updates that the server still needs, or None if a run has to finish what an earlier one has begun.

    A server that needs neither an update nor a restart is always finished, because that interrupts no user.
    """
    state, exchange, rows = saved_progress(facts), facts["exchange"], facts["installations"]
    running = any(row["phase"] == "running" for row in rows.values())
    if not state.begun or state.out or running or exchange.get("unfinished_setup") or exchange["role"] == TOOLS:
        return None
    # An update that stays in the plan only for its hook keeps its job.
    needs = find_needs("", {**facts, "pending_hooks": []}, Updates(updates, Problems()), Problems())
    hook = any(f"after_installation {key}" in facts["pending_hooks"] for key in rows)
    due = [key for key in (needs.chain if needs else ()) if key in rows]
    if (needs and needs.chain) or hook or state.restart_pending:
        return due
    return None if state.in_maintenance or state.stopped_services else []
