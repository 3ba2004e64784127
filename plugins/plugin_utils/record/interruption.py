# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The last lines of a run that has not reached its end: in which step it was."""

from __future__ import annotations

from collections.abc import Collection

from ..rolling.data_format import Plan
from .data_format import ChangeRecord
from .schedule import turn_steps


def last_words(record: ChangeRecord, plan: Plan, at_work: Collection[str] | None = None) -> list[str]:
    """Return these lines. plan: the whole plan.

    at_work: if Ansible itself has ended the run, the servers on which a step was running. None after an interrupt.
    """
    taken = {step.get("index") for step in record["steps"] if step["status"] in ("ok", "ignored")}
    lines, running = [], False
    for host, turn in plan["turns"].items():
        steps = turn_steps(turn)
        left = [step for step in steps if step["index"] not in taken]
        if left and len(left) < len(steps):
            how = "Interrupted in" if at_work is None else "Stopped at"
            lines.append(f"  {how} step {left[0]['index'] + 1}: {left[0]['words']}.")
            running = running or at_work is None or host in at_work
    if running:
        lines.append("  An installation or restart in progress continues on the server. The next run waits for it.")
    return lines
