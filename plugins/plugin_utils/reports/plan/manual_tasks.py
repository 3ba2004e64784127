# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual tasks around an update (backup jobs, monitoring, users), and the hooks that can do them."""

from typing import NamedTuple

from ...rolling.data_format import Plan
from ...wording.lists import summarise_names
from ..data_format import Schedule
from ..expected_outages import expected_outages, manual_steps
from .schedule import DAG, PART_OF_DAG, make_schedule
from .window_fit import Clock


class ManualTask(NamedTuple):
    """A manual task."""

    topic: str
    text: str
    hooks: tuple[str, ...]
    """The hooks that are suitable for it, and have custom tasks."""

    @property
    def how(self) -> str:
        """How it is done."""
        return f"by your custom tasks in {' and '.join(self.hooks)}" if self.hooks else "manually"


def list_manual_tasks(plan: Plan, schedule: Schedule) -> list[ManualTask]:
    """Return the manual tasks, or none if no server is updated."""
    if not plan["waves"]:
        return []

    def with_custom_tasks(*hooks: str) -> tuple[str, ...]:
        return tuple(hook for hook in hooks if hook in (plan.get("hooks") or ()))

    servers = summarise_names([host for wave in plan["waves"] for host in wave])
    clock = Clock(schedule)
    start = clock(schedule["waves"][0]["from"])
    end = clock(schedule["waves"][-1]["to"])
    unit = f" ({clock.unit})" if clock.begins is None else ""
    return [
        ManualTask(
            "Backup jobs",
            f"Pause them on {servers} from {start} to {end}{unit}.",
            with_custom_tasks("before_run", "after_run"),
        ),
        ManualTask(
            "Monitoring",
            "Mute the alerts of each server while it is updated.",
            with_custom_tasks("before_turn", "after_turn"),
        ),
        ManualTask("Users", "Announce the user impact.", with_custom_tasks("before_run")),
    ]


def warn_of_uncalled_operator(plan: Plan, schedule: Schedule) -> str:
    """Return a warning for a job of AWX if it has manual steps, and no hook calls anybody. Else an empty text."""
    if not schedule["persons"] or "attention" in (plan.get("hooks") or ()):
        return ""
    return (
        "NOBODY IS CALLED for the manual steps: AWX sends no notification while a job waits. Have somebody watch the"
        " job's output, or page them with the hook attention (mailops_exchange_hooks)."
    )


def describe_later_step_in_outage(plan: Plan, index: int) -> str:
    """Return the next manual step on a step's server or cluster for which its users wait. Else an empty text."""
    current = plan["steps"][index]
    schedule = make_schedule(plan, {})
    outages = [outage for row in expected_outages(plan, schedule, [current["host"]]) for outage in row["outages"]]
    for manual_step in manual_steps(plan, schedule):
        step = plan["steps"][manual_step["index"]]
        is_same_unit = (step["cluster"] or step["host"]) == (current["cluster"] or current["host"])
        is_in_outage = any(outage["from"] < manual_step["at"] < outage["to"] for outage in outages)
        if step["index"] > index and is_same_unit and is_in_outage:
            return manual_step["words"]
    return ""


def completion_times(schedule: Schedule) -> list[tuple[float, str]]:
    """Return when each DAG, cluster and site is done, in words and in the order of time."""
    # The name of a DAG says what it is.
    words = {DAG: "", PART_OF_DAG: "part of"}
    return sorted(
        (done["at"], f"{words.get(done['what'], done['what'])} {done['name']}".lstrip()) for done in schedule["done"]
    )
