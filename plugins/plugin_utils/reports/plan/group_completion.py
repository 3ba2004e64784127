# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps that finish a cluster or a DAG: after the update of its last member, or at the very beginning of a plan."""

from collections.abc import Iterable

from ...rolling.data_format import Failback, Plan, Step
from ..data_format import Period, Schedule


def groups_finished_after(plan: Plan, wave: int | None) -> dict[str, Failback]:
    """Return the clusters and DAGs that are finished after a wave.

    None stands for the beginning, with the groups that an earlier run has left. In plans of earlier versions, all
    groups are finished after the last wave.
    """
    last_wave = len(plan["waves"]) - 1 if plan["waves"] else None
    return {name: group for name, group in plan["finish"].items() if group.get("wave", last_wave) == wave}


def period_of_steps(steps: Iterable[Step], schedule: Schedule) -> Period:
    """Return the time from the first to the last of these steps. There must be at least one."""
    periods = [schedule["steps"][step["index"]] for step in steps]
    return {"from": min(period["from"] for period in periods), "to": max(period["to"] for period in periods)}
