# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual tasks around an update (backup jobs, monitoring, users), and the hooks that can do them."""

from __future__ import annotations

import re
from typing import NamedTuple

from ..rolling.data_format import Plan
from .data_format import Schedule
from .expected_outages import summarise_names
from .window_fit import Clock


class ManualTask(NamedTuple):
    """A manual task."""

    what: str
    text: str
    done: tuple[str, ...]
    """The hooks that are suitable for it, and have custom tasks."""

    @property
    def by(self) -> str:
        """How it is done."""
        return f"by your custom tasks in {' and '.join(self.done)}" if self.done else "manually"


def list_manual_tasks(plan: Plan, schedule: Schedule) -> list[ManualTask]:
    """Return the manual tasks, or none if no server has a turn.

    ``plan["hooks"]``: hooks for which there are custom tasks.
    """
    if not plan["waves"]:
        return []
    ours = plan.get("hooks") or []
    servers = summarise_names([host for wave in plan["waves"] for host in wave])
    first, last = schedule["waves"][0]["from"], schedule["waves"][-1]["to"]
    rows = [
        (
            "Backup jobs",
            f"Pause them on {servers} from {Clock(schedule)(first)} to {Clock(schedule)(last)}.",
            ("before_run", "after_run"),
        ),
        (
            "Monitoring",
            "Mute the alerts of each server while it is updated.",
            ("before_turn", "after_turn"),
        ),
        ("Users", "Announce the user impact.", ("before_run",)),
    ]
    return [ManualTask(what, text, tuple(each for each in hooks if each in ours)) for what, text, hooks in rows]


def warn_of_uncalled_operator(plan: Plan, schedule: Schedule) -> str:
    """Return a warning for a job of AWX if it has manual steps, and no hook calls anybody. Else an empty text."""
    if not schedule["persons"] or "attention" in (plan.get("hooks") or ()):
        return ""
    return (
        "NOBODY IS CALLED for the manual steps: AWX sends no notification while a job waits. Have somebody watch the"
        " job's output, or page them with the hook attention (mailops_exchange_hooks)."
    )


def completion_times(schedule: Schedule) -> list[tuple[float, str]]:
    """Return when each availability group, cluster and site is done, in words and in the order of time."""
    done = [(each["at"], f"{each['what']} {each['name']}") for each in schedule["done"]]
    # The name of a DAG says what it is.
    return sorted((at, re.sub("(the )?availability group ", "", what)) for at, what in done)
