# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ends of clusters and availability groups in a plan: after the last turn of each, or at the very beginning."""

from __future__ import annotations

from collections.abc import Iterable

from ..rolling.data_format import Failback, Plan, Step
from .data_format import Period, Schedule


def ends(plan: Plan, wave: int | None) -> dict[str, Failback]:
    """Return the groups that are finished after a wave.

    None stands for the beginning, with the groups that an earlier run has left. In plans of earlier versions, all
    groups are finished after the last wave.
    """
    last = len(plan["waves"]) - 1 if plan["waves"] else None
    return {name: group for name, group in plan["finish"].items() if group.get("wave", last) == wave}


def lasts(steps: Iterable[Step], schedule: Schedule) -> Period:
    """Return ``from`` and ``to`` of the end of a group, which has at least one step."""
    times = [schedule["steps"][step["index"]] for step in steps]
    return {"from": min(time["from"] for time in times), "to": max(time["to"] for time in times)}
