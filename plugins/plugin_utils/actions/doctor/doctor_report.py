# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor's findings as text: the table of one server, its status in a line, and the report on all servers.

A finding has the id of its step, a title, a result, the text of what was observed (``seen``), and a remedy.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace

from ...hosts.diagnosis import Finding
from ...wording.counts import format_count
from ...wording.lists import summarise_names
from ...wording.wrapping import wrap_keeping_names

WIDTH = 110
_RESULT_WIDTH = 8
_TITLE_WIDTH = 22
_ATTENTION = ("warning", "failed")
"""Results that are listed without -v, in this order: the worst come last, where a terminal shows them."""


def table(host: str, findings: Sequence[Finding], width: int = WIDTH) -> list[str]:
    """Return all findings as lines. The libraries without a problem share one row."""
    libraries = [finding for finding in findings if finding.id.startswith("library_") and finding.result == "ok"]
    versions = ", ".join(f"{_library_name(library.id)} {library.seen}" for library in libraries)
    rows = [Finding("libraries", "Libraries", "ok", versions)] if libraries else []
    rows += [finding for finding in findings if finding not in libraries]
    lines = [f"{host}:"]
    for finding in _with_each_remedy_once(rows):
        head = f"  {finding.result:<{_RESULT_WIDTH}} {finding.title:<{_TITLE_WIDTH}} "
        indent = " " * len(head)
        wrapped = wrap_keeping_names(finding.seen, width, initial_indent=head, subsequent_indent=indent)
        lines += wrapped or [head.rstrip()]
        lines += _remedy_lines(finding, width, indent)
    return lines


def _library_name(finding_id: str) -> str:
    return finding_id.removeprefix("library_").replace("_", "-")


def _with_each_remedy_once(findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings. One command installs all missing libraries, so only the last of them keeps it."""
    last_with = {finding.remedy: finding for finding in findings}
    return [
        replace(finding, remedy="")
        if finding.id.startswith("library_") and finding is not last_with[finding.remedy]
        else finding
        for finding in findings
    ]


def _remedy_lines(finding: Finding, width: int, indent: str) -> list[str]:
    if not finding.remedy or finding.result == "ok":
        return []
    return wrap_keeping_names(f"do: {finding.remedy}", width, initial_indent=indent, subsequent_indent=indent)


def status(findings: Sequence[Finding]) -> str:
    """Return whether a server is ready, with its version of Exchange if that was read."""
    results = Counter(finding.result for finding in findings)
    warnings = f" with {format_count(results['warning'], 'warning')}" if results["warning"] else ""
    version = [finding.seen for finding in findings if finding.id == "exchange" and finding.result == "ok"]
    return ", ".join(["NOT READY" if results["failed"] else f"ready{warnings}", *version])


def problems(servers: Mapping[str, Sequence[Finding]], width: int = WIDTH) -> list[str]:
    """Return the warnings and failures as lines. Servers with the same finding share it."""
    hosts_of: dict[Finding, list[str]] = {}
    representatives: dict[Finding, Finding] = {}
    for host, findings in servers.items():
        for finding in findings:
            if finding.result in _ATTENTION:
                representative = representatives.setdefault(
                    replace(finding, seen=finding.cause or finding.seen), finding
                )
                hosts_of.setdefault(representative, []).append(host)
    lines = []
    ordered = sorted(hosts_of, key=lambda problem: _ATTENTION.index(problem.result))
    for finding, shown in zip(ordered, _with_each_remedy_once(ordered), strict=True):
        text = (
            f"{finding.result:<{_RESULT_WIDTH}} {finding.title} ({summarise_names(hosts_of[finding])}): {finding.seen}"
        )
        indent = " " * (_RESULT_WIDTH + 1)
        lines += [*wrap_keeping_names(text, width, subsequent_indent=indent), *_remedy_lines(shown, width, indent)]
    return lines


def report(servers: Mapping[str, Sequence[Finding]], width: int = WIDTH) -> list[str]:
    """Return the problems of all servers, and the result. A server without findings could not be checked."""
    results = Counter(finding.result for findings in servers.values() for finding in findings)
    not_ready = [
        host
        for host, server_findings in servers.items()
        if not server_findings or any(finding.result == "failed" for finding in server_findings)
    ]
    ready = f"{len(servers) - len(not_ready)} of {format_count(len(servers), 'server')} ready"
    counts = [f"{format_count(results['ok'], 'check')} passed"]
    counts += [f"{results['failed']} failed"] if results["failed"] else []
    counts += [format_count(results["warning"], "warning")] if results["warning"] else []
    counts += [f"{results['skipped']} skipped"] if results["skipped"] else []
    problem_lines = problems(servers, width)
    result = wrap_keeping_names(f"DOCTOR  {ready}: {', '.join(counts)} (-v lists them).", width)
    return [*problem_lines, *([""] if problem_lines else []), *result]


def verdict(failed: Sequence[Finding]) -> str:
    """Return in a sentence or two what failed."""
    first = failed[0].seen.rstrip(".")
    ids = ", ".join(finding.id for finding in failed)
    return f"{format_count(len(failed), 'check')} failed: {ids}. The first: {first}."
