# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The result of the preflight checks in a few words, for those who decide about a plan."""

from collections.abc import Sequence
from math import inf

from ..formats.checks import CheckResult
from ..wording.lists import summarise_names
from .data_format import ChangeRecord, CheckSummary
from .times import format_date, seconds_between

NOT_RUN = "not run yet. Run mailops.exchange.preflight before the plan; apply runs them in any case"
_CURRENT_DAYS = 7
"""Older checks are mostly those of last month's update, which can have the same name."""


def summarise_gates(gates: Sequence[CheckResult], at: str | None) -> CheckSummary:
    """Return the summary of the preflight checks that ran at the time ``at``.

    ``verdict`` is open if they have passed, closed if one has failed, and None if they have not run. ``passed`` counts
    checks, whatever the number of servers. ``closed`` (failed), ``warnings`` and ``overridden`` need a person.
    """
    overridden = [check for check in gates if check.get("overridden") is not None]
    not_overridden = [check for check in gates if check.get("overridden") is None]
    failed = [check for check in not_overridden if check.get("result") == "failed"]
    warnings = [check for check in not_overridden if check.get("result") == "warning"]
    verdict = "closed" if failed else "open"
    return {
        "verdict": verdict if gates else None,
        "at": at if gates else None,
        "passed": len({check.get("title") for check in gates if check.get("result") == "passed"}),
        "closed": [_summary_row(check) for check in failed],
        "warnings": [_summary_row(check) for check in warnings],
        "overridden": [_summary_row(check) for check in overridden],
    }


def _summary_row(check: CheckResult) -> dict[str, str]:
    row = {key: str(check.get(key) or "") for key in ("title", "host", "observed", "remedy")}
    return {**row, "reason": str(check.get("overridden") or "")}


def describe_checks(checks: CheckSummary) -> str:
    """Return the verdict for a sentence."""
    if checks["verdict"] is None:
        return NOT_RUN
    counts = [f"{checks['passed']} OK"]
    rows_by_result = {
        "failed": checks["closed"],
        "overridden": checks["overridden"],
        "with a warning": checks["warnings"],
    }
    counts += [f"{len({row['title'] for row in rows})} {result}" for result, rows in rows_by_result.items() if rows]
    return f"{'passed' if checks['verdict'] == 'open' else 'FAILED'} ({', '.join(counts)})"


def has_only_passed_checks(record: ChangeRecord) -> bool:
    """Return whether a run has ended after preflight checks that passed, without a plan or a verdict."""
    did_nothing_else = record["outcome"] == "planned" and not (record["digest"] or record["verdicts"])
    return did_nothing_else and summarise_gates(record["gates"], None)["verdict"] == "open"


def merge_hosts(rows: Sequence[dict[str, str]]) -> list[dict[str, str]]:
    """Return one row for the rows of a summary that differ only in their host."""
    groups: dict[str, list[dict[str, str]]] = {}
    for row in rows:
        groups.setdefault(repr({**row, "host": ""}), []).append(row)
    merged = []
    for group in groups.values():
        hosts = ", ".join(row["host"] for row in group if row["host"])
        merged.append({**group[0], "host": hosts})
    return merged


def lets_plan_start(checks: CheckSummary, now: str) -> bool:
    """Return whether the last preflight checks have passed, and are recent. now: ISO 8601."""
    return checks["verdict"] == "open" and _days_since(checks["at"], now) <= _CURRENT_DAYS


def _days_since(at: str | None, now: str) -> float:
    return seconds_between(at, now) / 86400 if at else inf


def outlook_lines(checks: CheckSummary, now: str) -> list[str]:
    """Return for the terminal whether the last preflight checks would let a plan start. now: ISO 8601."""
    at = checks["at"]
    if checks["verdict"] is None or not at:
        return ["Preflight checks: NOT RUN for this update, so apply may refuse it."]
    days = _days_since(at, now)
    if days > _CURRENT_DAYS:
        return [f"Preflight checks: NOT RUN for {days:.0f} days, so apply may refuse."]
    heading = f"Preflight checks: {describe_checks(checks)}, checked {format_date(at)}."
    if not checks["closed"]:
        return [heading]
    return [f"{heading} apply does not start until these pass:", *_finding_lines(checks["closed"])]


def refusal_lines(record: ChangeRecord) -> list[str]:
    """Return for the end of check mode the checks that would refuse the real run, by the names that confirm them."""
    failed = summarise_gates([{**check, "title": check["id"]} for check in record["gates"]], None)["closed"]
    if not failed:
        return []
    heading = "THE REAL RUN WOULD NOT START until these preflight checks pass:"
    if record["problems"]:
        # The problems above have the findings.
        return [f"{heading} {', '.join(dict.fromkeys(row['title'] for row in failed))}."]
    return [heading, *_finding_lines(failed)]


def _finding_lines(rows: Sequence[dict[str, str]]) -> list[str]:
    hosts_by_finding: dict[tuple[str, str], list[str]] = {}
    for row in rows:
        hosts = hosts_by_finding.setdefault((row["title"], row["observed"]), [])
        if row["host"]:
            hosts.append(row["host"])
    lines = []
    for (title, observed), hosts in hosts_by_finding.items():
        on_hosts = f" ({summarise_names(hosts)})" if hosts else ""
        lines.append(f"- {title}{on_hosts}: {observed}")
    return lines
