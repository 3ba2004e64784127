# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report of a dress rehearsal, for its file and for the terminal."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, TypedDict

from ...formats.checks import CheckResult
from ...formats.incoming import read_as
from ...formats.states import RunOutcome
from ...rolling.approval import plan_differences
from ...rolling.data_format import Plan
from ...rolling.digest import same_steps
from ...wording.lists import summarise_names
from ..folder import WRONG_FORM, read_with_trust
from ..times import format_date

_MOST_DIFFERENCES = 12
"""How many differences between two plans the terminal shows. The report has all of them."""


class LabRun(TypedDict, total=False):
    """One run of the lab."""

    outcome: RunOutcome | None
    mishap: str | None
    """The injected fault."""
    without_mail: list[str]
    not_back: list[str]
    """What is not in service at its end."""
    violations: list[Any]
    """What the referee has reported."""
    problems: list[dict[str, str]]
    hooks: list[str]
    """Failures of custom tasks."""


class LabResult(TypedDict, total=False):
    """The result of the lab."""

    seed: int
    hooks: list[str]
    """The places whose custom tasks could run."""
    nights: list[LabRun]
    """Its runs. The first one has no injected fault."""


class Report(TypedDict, total=False):
    """The report of a rehearsal. Empty if there was none, and only ``unproved`` if its file does not count."""

    digest: str | None
    ended: str
    outcome: RunOutcome | None
    same_plan: bool
    differences: list[str]
    closed_gates: list[CheckResult]
    """The preflight checks that fail on the real servers, and that the rehearsal ignores."""
    seed: int | None
    nights: list[LabRun]
    """The runs of the lab."""
    not_modelled: list[str]
    unproved: str
    """The path of a report that another user can have written."""


def make_report(
    plan: Plan | None, model: Plan | None, lab_result: LabResult, *, ended: str, failed_checks: Sequence[CheckResult]
) -> Report:
    """Return the report. plan: that of the real servers. model: that of their model. Each is None if there is none.

    failed_checks: the preflight checks that fail now, and that the rehearsal ignores.
    """
    lab_runs = lab_result.get("nights") or []
    return {
        "digest": plan.get("digest") if plan else None,
        "ended": ended,
        "outcome": lab_runs[0]["outcome"] if lab_runs else None,
        "same_plan": bool(plan and model and same_steps(plan.get("digest"), model.get("digest"))),
        "differences": _differences(plan, model),
        "closed_gates": [
            {
                "id": row["id"],
                "host": row.get("host", ""),
                "observed": row.get("observed", ""),
                "remedy": row.get("remedy", ""),
            }
            for row in failed_checks
        ],
        "seed": lab_result.get("seed"),
        "nights": lab_runs,
    }


def _differences(plan: Plan | None, model: Plan | None) -> list[str]:
    """Return how the model's plan differs, in the same words as for a plan that differs from the approved one."""
    if not plan:
        return []
    if not model:
        return ["the model has no plan"]
    # Differences without an effect for people are left out.
    return plan_differences(plan, model)


def describe_custom_tasks(lab_result: LabResult, hooks: Mapping[str, Any]) -> list[str]:
    """Return sentences on whether the custom tasks ran in the rehearsal. hooks: place -> its task files."""
    if not any(hooks.values()):
        return []
    if not lab_result.get("hooks"):
        return [
            "Your custom tasks did not run: this system cannot isolate the rehearsal's network (no user namespaces)."
        ]
    failures = dict.fromkeys(line for lab_run in lab_result["nights"] for line in lab_run["hooks"])
    return [
        "Your custom tasks ran in check mode, and changed nothing.",
        *(f"One of them failed in check mode: {line}" for line in failures),
    ]


def has_succeeded(rehearsal: Report) -> bool:
    """Return whether the run without an injected fault has ended as it should."""
    lab_run = (rehearsal.get("nights") or [{}])[0]
    return rehearsal.get("outcome") == "done" and not lab_run.get("not_back") and not lab_run.get("violations")


def terminal_lines(
    rehearsal: Report, plan: Plan | None, not_modelled: Sequence[str], record_lines: Sequence[str]
) -> list[str]:
    """Return the report for the terminal. record_lines: the summary of the run without an injected fault."""
    step_count = len(plan["steps"]) if plan else 0
    differences = rehearsal["differences"]
    output = [f"DRESS REHEARSAL  {rehearsal['outcome'] or 'the run did not start'}"]
    if rehearsal["same_plan"] or (plan and not differences):
        output.append(f"  The model has the same plan as the real servers ({step_count} steps).")
    elif plan:
        output.append("  The model's plan differs from that of the real servers:")
        output += [f"  - {difference}" for difference in differences[:_MOST_DIFFERENCES]]
        if len(differences) > _MOST_DIFFERENCES:
            output.append(f"  - and {len(differences) - _MOST_DIFFERENCES} more")

    output += record_lines
    if rehearsal["closed_gates"]:
        output.append("  The rehearsal ignored these failed checks. Fix them before the update:")
        output += _failed_check_lines(rehearsal)

    if not_modelled:
        output.append("  Differences from the real servers:")
        output += [f"  - {difference}" for difference in not_modelled]

    runs_with_fault = [lab_run for lab_run in rehearsal["nights"] if lab_run["mishap"]]
    if runs_with_fault:
        output.append(f"  With an injected fault (seed {rehearsal['seed']}):")
    for lab_run in runs_with_fault:
        output.append(f"  - {lab_run['mishap']}: {lab_run['outcome'] or 'no record'}")
        output += [f"    {line}" for line in _describe_run_with_fault(lab_run)]
    return output


def _failed_check_lines(rehearsal: Report) -> list[str]:
    """Return a line for each failed preflight check. Hosts with the same finding share it."""
    hosts: dict[tuple[str, str], list[str]] = {}
    for row in rehearsal["closed_gates"]:
        hosts.setdefault((row["id"], row["observed"]), []).append(row["host"] or "all")
    return [f"  - {gate}, {summarise_names(names)}: {observed}" for (gate, observed), names in hosts.items()]


def _describe_run_with_fault(lab_run: LabRun) -> list[str]:
    """Return whether all users have mail after a run with an injected fault, and what an operator has to do."""
    if lab_run["without_mail"]:
        status = f"Without mail at the end: {', '.join(lab_run['without_mail'])}."
    else:
        status = "All users have mail at the end."
    if lab_run["not_back"]:
        status += f" Not in service: {'; '.join(lab_run['not_back'])}."
    remedies = [problem["remedy"] for problem in lab_run["problems"] if problem.get("remedy")]
    return [status, f"What to do then: {remedies[0]}"] if remedies else [status]


def report_path(folder: Path, digest: str) -> Path:
    """Return the file of the last rehearsal of a plan, next to the change record."""
    return folder / f"rehearsal-{digest[:16]}.json"


def load_last_report(folder: Path, digest: str, *, shared: bool = False) -> Report:
    """Return the report of the last rehearsal of a plan. Empty if there was none.

    If another user can have written the file, the result has only its path (``unproved``). Otherwise any user who can
    write to the folder could decide how a rehearsal has ended. shared: others use the account of this user, too, so
    that no file counts.
    """
    content, is_trusted = read_with_trust(report_path(folder, digest))
    if not same_steps(content.get("digest"), digest):
        return {}
    if shared or not is_trusted:
        return {"unproved": str(report_path(folder, digest))}
    try:
        saved = read_as(Report, content, "the report")
        # This raises an error unless the report can be shown.
        describe_last_rehearsal(saved)
    except WRONG_FORM:
        return {}
    return saved


def describe_last_rehearsal(rehearsal: Report) -> str:
    """Return when the last rehearsal of a plan was, and how it ended."""
    if not rehearsal:
        return "There was no dress rehearsal of this plan."
    if "unproved" in rehearsal:
        return f"The dress rehearsal does not count, because another user could have written {rehearsal['unproved']}."
    outcome = rehearsal["outcome"] or "it did not start"
    text = f"The last dress rehearsal of this plan was on {format_date(rehearsal['ended'])}: {outcome}."
    with_fault = [lab_run for lab_run in rehearsal.get("nights") or [] if lab_run["mishap"]]
    if with_fault:
        without_mail = [lab_run for lab_run in with_fault if lab_run["without_mail"]]
        text += (
            f" Users were left without mail in {len(without_mail) or 'none'} of {len(with_fault)} runs with a fault."
        )
    return text
