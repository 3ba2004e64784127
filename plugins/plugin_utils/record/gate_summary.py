# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The result of the gates in a few words, for those who decide about a plan."""

from __future__ import annotations

from collections.abc import Sequence
from math import inf

from ..formats.checks import CheckResult
from .data_format import ChangeRecord, CheckSummary
from .expected_outages import summarise_names
from .times import date_words, seconds_between

NOT_JUDGED = "not run yet. Run mailops.exchange.preflight before the plan; apply runs them in any case"
_CURRENT_DAYS = 7
"""Older checks are mostly those of last month's update, which can have the same name."""


def summarise_gates(gates: Sequence[CheckResult], at: str | None) -> CheckSummary:
    """Return ``verdict`` (open, closed, or None if not judged), ``at``, and all gates that need a person.

    gates: their results as in the record. at: when they were judged. ``closed``, ``warnings`` and ``overridden`` are
    lists of ``title``, ``host``, ``observed``, ``remedy`` and ``reason`` (of an override). ``passed`` counts checks,
    whatever the number of servers.
    """

    def rows(result: str, *, overridden: bool = False) -> list[dict[str, str]]:
        return [
            {
                **{key: str(row.get(key) or "") for key in ("title", "host", "observed", "remedy")},
                "reason": str(row.get("overridden") or ""),
            }
            for row in gates
            if (overridden or row.get("result") == result) and (row.get("overridden") is not None) == overridden
        ]

    closed = rows("failed")
    return {
        "verdict": ("closed" if closed else "open") if gates else None,
        "at": at if gates else None,
        "passed": len({row.get("title") for row in gates if row.get("result") == "passed"}),
        "closed": closed,
        "warnings": rows("warning"),
        "overridden": rows("", overridden=True),
    }


def verdict_words(verdict: CheckSummary) -> str:
    """Return the verdict for a sentence."""
    if verdict["verdict"] is None:
        return NOT_JUDGED
    counts = [f"{verdict['passed']} OK"]
    others = {"failed": verdict["closed"], "overridden": verdict["overridden"], "with a warning": verdict["warnings"]}
    counts += [f"{len({row['title'] for row in rows})} {word}" for word, rows in others.items() if rows]
    return f"{'passed' if verdict['verdict'] == 'open' else 'FAILED'} ({', '.join(counts)})"


def has_only_passed_checks(record: ChangeRecord) -> bool:
    """Return whether a run has ended after preflight checks that passed, without a plan or a verdict."""
    without_more = record["outcome"] == "planned" and not (record["digest"] or record["verdicts"])
    return without_more and summarise_gates(record["gates"], None)["verdict"] == "open"


def merge_hosts(rows: Sequence[dict[str, str]]) -> list[dict[str, str]]:
    """Return one row for the rows of a summary that differ only in their host."""
    alike: dict[str, list[dict[str, str]]] = {}
    for row in rows:
        alike.setdefault(repr({**row, "host": ""}), []).append(row)
    return [{**some[0], "host": ", ".join(row["host"] for row in some if row["host"])} for some in alike.values()]


def lets_plan_start(verdict: CheckSummary, now: str) -> bool:
    """Return whether the last preflight checks have passed, and are recent. now: ISO 8601."""
    return verdict["verdict"] == "open" and _days_since(verdict["at"], now) <= _CURRENT_DAYS


def _days_since(at: str | None, now: str) -> float:
    return seconds_between(at, now) / 86400 if at else inf


def outlook_lines(verdict: CheckSummary, now: str) -> list[str]:
    """Return for the terminal whether the last preflight checks would let a plan start. now: ISO 8601."""
    at = verdict["at"]
    if verdict["verdict"] is None or not at:
        return ["Preflight checks: NOT RUN for this update, so apply may refuse it."]
    days = _days_since(at, now)
    if days > _CURRENT_DAYS:
        return [f"Preflight checks: NOT RUN for {days:.0f} days, so apply may refuse."]
    head = f"Preflight checks: {verdict_words(verdict)}, checked {date_words(at)}."
    hosts: dict[tuple[str, str], list[str]] = {}
    for row in verdict["closed"]:
        hosts.setdefault((row["title"], row["observed"]), []).extend(filter(None, [row["host"]]))
    failed = [
        f"- {title}{f' ({summarise_names(names)})' if names else ''}: {observed}"
        for (title, observed), names in hosts.items()
    ]
    return [f"{head} apply does not start until these pass:", *failed] if failed else [head]
