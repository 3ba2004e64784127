# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Announcements during a run: each part of the plan with what users will notice, and each step."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from typing import Any, NamedTuple

from ...formats import run_clock
from ...rolling.data_format import Plan, Step
from ...rolling.late_copies import copies_at, waits_for_copies
from ...rolling.steps import DATABASE_MOVES, MOVES
from ..data_format import Period, Schedule
from ..expected_outages import SWITCHOVER_IMPACT, expected_outages, outage_events
from ..times import local_time
from .group_completion import groups_finished_after, period_of_steps
from .runbook import LATE_COPIES, PREPARATION, describe_finishing
from .schedule import turn_steps
from .window_fit import Clock

STEP_INDENT = len("22:48 ")
"""Indent of the further lines of a step."""


class Part(NamedTuple):
    """A part of the plan: its name, the indexes of its steps, and its time since the beginning."""

    name: str
    steps: Sequence[int]
    begin: float
    end: float


def plan_parts(plan: Plan, schedule: Schedule) -> list[Part]:
    """Return the parts of a plan in their order: what an earlier run has left, the preparations, each wave.

    The end of a cluster or a DAG belongs to the wave of its last member. After the last wave, it is a
    part of its own.
    """
    all_parts = []

    def add_part(name: str, steps: Any, period: Period) -> None:
        indexes = sorted(step["index"] for step in steps)
        if indexes:
            all_parts.append(Part(name, indexes, period["from"], period["to"]))

    for cluster, finish in groups_finished_after(plan, None).items():
        add_part(describe_finishing(finish, cluster), finish["steps"], period_of_steps(finish["steps"], schedule))
    preparing = [step for steps in plan["prepare"].values() for step in steps]
    add_part(PREPARATION, preparing, schedule["prepare"])
    for number, wave in enumerate(plan["waves"]):
        steps = [step for host in wave for step in turn_steps(plan["turns"][host])]
        copies = copies_at(plan, number)
        if copies and waits_for_copies(plan, number):
            add_part(LATE_COPIES, copies, period_of_steps(copies, schedule))
        else:
            steps += copies
        finishing_steps = [step for finish in groups_finished_after(plan, number).values() for step in finish["steps"]]
        is_last_wave = number + 1 == len(plan["waves"])
        name = f"wave {number + 1} of {len(plan['waves'])}: {', '.join(wave)}"
        add_part(name, steps if is_last_wave else steps + finishing_steps, schedule["waves"][number])
        if is_last_wave and finishing_steps:
            names = [
                describe_finishing(finish, cluster) for cluster, finish in groups_finished_after(plan, number).items()
            ]
            add_part(". ".join(names), finishing_steps, period_of_steps(finishing_steps, schedule))
    return all_parts


def describe_next_steps(
    plan: Plan,
    schedule: Schedule,
    done: Collection[int],
    now: str,
    left_out: Collection[str] = (),
    out_of_service: Sequence[str] = (),
) -> list[str]:
    """Return the next part as lines for the terminal, or none if nothing is left.

    done: indexes of the steps that have been taken. A part with one of them is over, because this is called when the
    next one begins. now: ISO 8601. left_out: the servers on which nothing starts in this run.
    out_of_service: those that are so now.
    """
    all_parts = plan_parts(plan, schedule)
    begun = [number for number, part in enumerate(all_parts) if not set(part.steps).isdisjoint(done)]
    next_number = begun[-1] + 1 if begun else 0
    if next_number >= len(all_parts):
        return []
    part = all_parts[next_number]
    if all(plan["steps"][index]["host"] in left_out for index in part.steps):
        return []
    local_now = local_time(now)

    def clock_time(seconds: float) -> str:
        return f"{run_clock.at(local_now.timestamp() + seconds - part.begin):%H:%M}"

    first = part.steps[0] + 1
    last = part.steps[-1] + 1
    step_range = f"Step {first}" if first == last else f"Steps {first} to {last}"
    name = part.name[0].upper() + part.name[1:]
    lines = [
        f"{local_now:%H:%M} ({run_clock.zone_name(local_now)})  {name}.",
        f"  {step_range} of {len(plan['steps'])}, until about {clock_time(part.end)}."
        f" The whole run ends at about {clock_time(schedule['seconds'])}.",
    ]
    remaining_outages = [
        outage for outage in outage_events(expected_outages(plan, schedule)) if outage["to"] > part.begin
    ]
    outages_of_part = [outage for outage in remaining_outages if outage["from"] < part.end]
    if out_of_service:
        lines.append(f"  Still out of service: {', '.join(out_of_service)}.")
    # The plan shows only its own outages, and not what an earlier run has left.
    all_clear = "" if out_of_service or plan["resumes"] else "No user impact. "
    if outages_of_part:
        lines.append("  User impact:")
        lines += [f"    about {clock_time(outage['from'])}  {outage['words']}" for outage in outages_of_part]
        has_moved = any(step["step"] in DATABASE_MOVES and step["index"] in done for step in plan["steps"])
        if has_moved and any(outage["words"].endswith(SWITCHOVER_IMPACT) for outage in outages_of_part):
            lines.append("    A database that the DAG has failed back by itself may need no switchover.")
    elif remaining_outages:
        outage = remaining_outages[0]
        lines.append(f"  {all_clear}Next outage, at about {clock_time(outage['from'])}: {outage['words']}")
    elif all_clear:
        lines.append("  No user impact, and no more outages.")
    return lines


def step_announcement(step: Step, time: str, hosts: Iterable[str] = ()) -> str:
    """Return the line that announces a step. Empty if the step belongs to no plan.

    time: empty if it is unknown. hosts: hosts whose lines follow each other, with one column for the names.
    """
    if not (step.get("words") and step.get("of")):
        return ""
    host = str(step["host"])
    host_column = host.ljust(max(len(name) for name in (host, *hosts)))
    total = str(step["of"])
    number = str(step["index"] + 1).rjust(len(total))
    text = step["words"]
    if step["step"] in MOVES and step["reason"]:
        # A move without a reason would look like a mistake.
        text += f". {step['reason'].rstrip('.')}"
    return " ".join(filter(None, (time, host_column, f"{number}/{total}", text)))


def steps_by_time(plan: Plan, schedule: Schedule) -> list[str]:
    """Return the lines that announce the steps in check mode, in the order of time."""
    steps = plan["steps"]
    clock = Clock(schedule)
    hosts = {step["host"] for step in steps}
    starts = sorted((schedule["steps"][index]["from"], index) for index in range(len(steps)))
    return [step_announcement(steps[index], clock(at), hosts) for at, index in starts]
