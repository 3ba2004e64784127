# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results of the preflight checks as a table for the terminal."""

import textwrap
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import chain

from ..formats.checks import CheckResult, has_failed
from ..wording.wrapping import wrap_keeping_names
from .model import FAILED, INFORMATION, PASSED, WARNING

WIDTH = 110
_RESULT_WIDTH = 11
_CHECK_WIDTH = 21
_HOST_WIDTH = 15
_MOST_LINES_IN_COLUMN = 2
_LONG_TEXT_INDENT = 4
"""A text may have two lines in its column. A longer one starts on a line of its own, indented by four characters."""
_HOW_TO_OVERRIDE = "To proceed despite a failed check, list it with a reason in mailops_exchange_overrides."
_COUNT_LABELS = {
    FAILED: "failed",
    "overridden": "overridden",
    WARNING: "with a warning",
    INFORMATION: "informational",
    PASSED: "passed",
}


def table(rows: Sequence[CheckResult], verdict: str, width: int = WIDTH) -> list[str]:
    """Return the lines, none longer than ``width`` (at least 80)."""
    return [line for _host, lines in parts(rows, verdict, width) for line in lines]


def brief(
    rows: Sequence[CheckResult],
    verdict: str,
    width: int = WIDTH,
    *,
    listed: bool = True,
    failures_follow: bool = False,
    has_page: bool = False,
) -> list[tuple[str, list[str]]]:
    """Return the parts that need attention: warnings, failures, and the verdict, which counts the other results.

    ``listed``: False for the verdict alone. ``failures_follow``: the last lines list the failures without an override.
    ``has_page``: the run writes a change record.
    """
    width = max(width, 80)
    shown = [row for row in rows if not (failures_follow and _result_label(row) == FAILED)]
    findings = _findings(shown, (WARNING, FAILED) if listed else (), width)
    where_all_are = "The page of the change record lists all checks." if has_page else "Add -v to list all checks."
    sentences = [_verdict_sentence(rows, verdict, advice=listed), where_all_are]
    if len(shown) < len(rows):
        sentences.insert(1, "The last lines say what has failed.")
    verdict_lines = textwrap.wrap(" ".join(sentences), width)
    return [*findings, ("", ["", *verdict_lines] if findings else verdict_lines)]


def parts(
    rows: Sequence[CheckResult], verdict: str, width: int = WIDTH, *, passed_first: bool = False
) -> list[tuple[str, list[str]]]:
    """Return the lines of the table in parts, each with the host that it is about, or "" if it is about several.

    ``passed_first``: findings that need action come last, just above the verdict, for terminals that show only the end.
    """
    width = max(width, 80)
    header = ("", [f"{'RESULT':<{_RESULT_WIDTH}} {'CHECK':<{_CHECK_WIDTH}} {'HOST':<{_HOST_WIDTH}} OBSERVED"])
    passed = ("", list(_passed_lines(rows, width)))
    verdict_lines = ("", ["", *textwrap.wrap(_verdict_sentence(rows, verdict), width)])
    if passed_first:
        return [header, passed, *_findings(rows, (INFORMATION, WARNING, FAILED), width), verdict_lines]
    return [header, *_findings(rows, (FAILED, WARNING, INFORMATION), width), passed, verdict_lines]


def _findings(rows: Sequence[CheckResult], results: Sequence[str], width: int) -> list[tuple[str, list[str]]]:
    """Return the parts for the rows with these results, in their order."""
    findings = []
    for result in results:
        for row, hosts in _group_by_hosts([row for row in rows if row["result"] == result]):
            single_host = hosts[0] if len(hosts) == 1 else ""
            findings.append((single_host, list(_row_lines(row, hosts, width))))
    return findings


def _group_by_hosts(rows: Sequence[CheckResult]) -> list[tuple[CheckResult, list[str]]]:
    """Combine rows that differ only in their host, and return each with all of its hosts."""
    groups: dict[str, tuple[CheckResult, list[str]]] = {}
    for row in rows:
        key = repr({**row, "host": bool(row["host"])})
        _first_row, hosts = groups.setdefault(key, (row, []))
        hosts.append(row["host"] or "")
    return list(groups.values())


def _row_lines(row: CheckResult, hosts: Sequence[str], width: int) -> Iterator[str]:
    """Yield the lines of a row that is the same for all these hosts."""
    host_column = ",".join(hosts) or "-"
    texts = [row["observed"]]
    if len(hosts) > 1 and len(host_column) > _HOST_WIDTH:
        host_column = f"{len(hosts)} hosts"
        texts.append(f"on: {textwrap.shorten(', '.join(hosts), 160, placeholder=' ...')}")
    if row.get("overridden"):
        texts.append(f"overridden: {row['overridden']}")
    if has_failed(row) and (why := row["why"]):
        texts.append(f"why ({row['rule']}): {why}" if row.get("rule") else f"why: {why}")
    if row["overridden"] is None and (remedy := row["remedy"]):
        texts.append(f"do: {remedy}")
    yield from _format_row(_result_label(row), row["id"], host_column, texts, width)


def _result_label(row: CheckResult) -> str:
    return "overridden" if row["result"] == FAILED and row["overridden"] is not None else str(row["result"])


def _passed_lines(rows: Sequence[CheckResult], width: int) -> Iterator[str]:
    """Yield one row for each check that has passed: what it has observed, or on which hosts it has passed."""
    for gate in dict.fromkeys(row["id"] for row in rows):
        passed = [row for row in rows if row["id"] == gate and row["result"] == PASSED]
        if not passed:
            continue
        if len(passed) == 1:
            host = passed[0]["host"] or "-"
            text = passed[0]["observed"]
        else:
            host = f"{len(passed)} hosts"
            text = textwrap.shorten(", ".join(row["host"] for row in passed if row["host"]), 160, placeholder=" ...")
        yield from _format_row(PASSED, gate, host, [text], width)


def _format_row(result: str, gate: str, host: str, texts: Sequence[str], width: int) -> Iterator[str]:
    """Yield a row. Long texts start below the other columns."""
    indent = _RESULT_WIDTH + _CHECK_WIDTH + _HOST_WIDTH + 3
    prefix = f"{result:<{_RESULT_WIDTH}} {gate:<{_CHECK_WIDTH}} {host:<{_HOST_WIDTH}} "
    wrapped_texts = [wrap_keeping_names(" ".join(text.split()), width - indent) or [""] for text in texts]
    if any(len(lines) > _MOST_LINES_IN_COLUMN for lines in wrapped_texts):
        indent = _LONG_TEXT_INDENT
        wrapped_texts = [wrap_keeping_names(" ".join(text.split()), width - indent) for text in texts]
    # A long name also takes the space that it needs.
    if len(prefix) > indent:
        yield prefix.rstrip()[:width]
        prefix = " " * indent
    for line in chain.from_iterable(wrapped_texts):
        yield f"{prefix}{line}".rstrip()
        prefix = " " * indent


def _verdict_sentence(rows: Sequence[CheckResult], verdict: str, *, advice: bool = True) -> str:
    # A check counts once, whatever the number of servers.
    results = {(_result_label(row), row["id"]) for row in rows}
    counts = Counter(result for result, _check in results)
    summary = ", ".join(f"{counts[result]} {label}" for result, label in _COUNT_LABELS.items() if counts[result])
    summary = f": {summary}" if summary else ""
    if verdict == PASSED:
        return f"The preflight checks passed{summary}."
    sentence = f"The preflight checks failed{summary}."
    return f"{sentence} {_HOW_TO_OVERRIDE}" if advice else sentence
