# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Change records of runs that have carried out a plan, or a part of it."""

import json
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import runbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.times import timestamp_or_default
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, World

BEGIN = "2026-11-22T21:00:00.000Z"
EPOCH = 1795381200.0


def at(minutes: float) -> str:
    return timestamp_or_default(EPOCH + 60 * minutes, "")


def result_of(step: dict[str, Any], minute: float, **more: Any) -> dict[str, Any]:
    """Return the result of an action for a step that took half a minute."""
    return {
        "step": step,
        "changed": step["changed"],
        "started": at(minute),
        "ended": at(minute + 0.5),
        "before": step["before"],
        "after": step["after"],
        **more,
    }


def rolled(
    world: World, update: dict[str, Any] | None = None, *, steps: int | None = None, check_mode: bool = False
) -> Record:
    """Return a record with the first ``steps`` steps of a plan, one minute each."""
    plan = make_plan(world.estate(), [update or SP2], {})
    record = Record(BEGIN, run_id="run", check_mode=check_mode, ansible_version="2.21")
    record.plan_made(plan, runbook(plan))
    for name, entry in world.hosts.items():
        record.host_seen(name, entry["exchange"])
    for step in plan["steps"][:steps]:
        record.step_done(step["host"], result_of(step, step["index"]), BEGIN)
    return record


def ended(record: Record) -> dict[str, Any]:
    record.run_finished(at(200))
    found = record.to_dict()
    assert json.loads(json.dumps(found)) == found
    return found


def with_set(world: World, *states: str, method: str = "nlb") -> World:
    for number, state in enumerate(states, 1):
        entry = world.server(f"web{number}", front_end=True)
        entry["rotation"] = {"set": "web", "method": method, "state": state}
    return world
