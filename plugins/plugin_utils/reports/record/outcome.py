# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The outcome of a run: done, planned, stopped or refused."""

from collections.abc import Sequence

from ...formats.states import RunOutcome, TaskStatus
from ...rolling.data_format import Plan, Step
from ..data_format import RecordedStep

CARRIED_OUT: tuple[TaskStatus, ...] = ("ok", "skipped")


def decide_outcome(
    *,
    ended: bool,
    check_mode: bool,
    failed: bool,
    refused_only: bool,
    plan: Plan,
    steps: Sequence[RecordedStep],
    missing: Sequence[str],
    touched: bool = False,
) -> RunOutcome:
    """Return the outcome.

    * refused_only: each failure was a refusal, such as a failed preflight check or a plan that cannot be made.
    * missing: the planned steps without a result.
    * touched: something was changed outside of any plan, as by the playbook ``maintenance``, or the run has
      failed only at its end.
    """
    if failed and check_mode:
        return "refused"
    if not ended:
        # This is what the record of a killed run says.
        return "stopped"
    if failed:
        if refused_only:
            has_begun = any(step["changed"] and step.get("phase") != "prepare" for step in steps)
        else:
            # An attempted step counts even without a change: it may have timed out on what an earlier run has
            # left. A run that resumes an earlier one has begun, even if the maintenance window left it no time.
            has_begun = bool(steps or plan["resumes"] or touched)
        return "stopped" if has_begun else "refused"
    if check_mode or (plan["changes"] and not steps):
        return "planned"
    return "stopped" if missing else "done"


def missing_steps(plan: Plan, taken: Sequence[RecordedStep]) -> list[str]:
    """Return the planned steps that change something and have no result, in words.

    Steps that cannot be predicted may be missing.
    """
    carried_out = {_step_identity(step.get("index"), step) for step in taken if step["status"] in CARRIED_OUT}
    return [
        f"{step['step']} {step['object']} on {step['host']}"
        for step in plan["steps"]
        if step.get("changed")
        and not step.get("unpredictable")
        and _step_identity(step["index"], step) not in carried_out
    ]


def _step_identity(index: int | None, step: Step | RecordedStep) -> tuple[int | None, str, str, str | None]:
    return index, step["host"], step["step"], step["object"]
