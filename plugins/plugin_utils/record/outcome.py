# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The outcome of a run: done, planned, stopped or refused."""

from __future__ import annotations

from collections.abc import Sequence

from ..rolling.data_format import Plan, Step
from .data_format import RecordedStep

CARRIED_OUT = ("ok", "skipped")


def outcome(
    *,
    ended: bool,
    check_mode: bool,
    failed: bool,
    refused_only: bool,
    plan: Plan,
    steps: Sequence[RecordedStep],
    missing: Sequence[str],
    touched: bool = False,
) -> str:
    """Return the outcome.

    A run that has not ended counts as stopped, because the record of a killed run says so. A failure before the first
    step is a refusal. So is a closed gate or a missing plan if there were only preparations. An attempted step counts
    even if it has changed nothing, because it may have waited in vain for what an earlier run has left. A run that
    continues an earlier one counts as begun, even if the maintenance window left it no time. touched: something was
    changed outside of any plan, as by the playbook ``maintenance``.
    """
    if failed:
        if check_mode:
            return "refused"
        if not ended:
            return "stopped"
        changed = any(step["changed"] and step.get("phase") != "prepare" for step in steps)
        begun = changed if refused_only else bool(steps or plan["resumes"] or touched)
        return "stopped" if begun else "refused"
    if not ended:
        return "stopped"
    if check_mode or (plan["changes"] and not steps):
        return "planned"
    return "stopped" if missing else "done"


def missing_steps(plan: Plan, taken: Sequence[RecordedStep]) -> list[str]:
    """Return the planned steps that change something and have no result, in words.

    Steps that cannot be predicted may be missing.
    """
    told = {_key(step.get("index"), step) for step in taken if step["status"] in CARRIED_OUT}
    return [
        f"{step['step']} {step['object']} on {step['host']}"
        for step in plan["steps"]
        if step.get("changed") and not step.get("unpredictable") and _key(step["index"], step) not in told
    ]


def _key(index: int | None, step: Step | RecordedStep) -> tuple[int | None, str, str, str | None]:
    return index, step["host"], step["step"], step["object"]
