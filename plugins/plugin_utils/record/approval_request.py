# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The content of an approval in a few lines, for a person who does not know Exchange.

AWX shows a fixed text on the page of an approval. So the job before the approval ends with these lines.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ..files import printable
from ..formats.articles import Article
from ..formats.checks import CheckResult
from ..rolling.data_format import Plan
from ..updates.rollback import rollback_plans
from ..updates.task_updates import WINDOWS_UPDATES
from . import rehearsal_report, window_fit
from .data_format import Schedule
from .expected_outages import events, format_estimate, format_offset, outages, persons, summarise_names
from .manual_tasks import warn_of_uncalled_operator
from .rehearsal_report import Report
from .rollback import receivers
from .service_gaps import without_server


def request_approval(
    plan: Plan,
    schedule: Schedule,
    gates: Sequence[CheckResult],
    rehearsal: Report,
    window: tuple[str, str, float],
    *,
    rehearsal_required: bool = False,
) -> list[str]:
    """Return the lines. Empty if there is nothing to approve.

    gates: results of the gates. rehearsal: report of the dress rehearsal. window: start and end of the maintenance
    window with their time zone, or empty texts, and the seconds between them.
    """
    if not plan["changes"]:
        return []
    lines = [
        f"TO BE APPROVED  {plan['title']}",
        f"  Plan: {plan['digest']}",
        f"  Servers: {', '.join(host for wave in plan['waves'] for host in wave) or 'none'}",
    ]
    if plan.get("left_out"):
        lines.append(f"  Excluded by a limit: {', '.join(plan['left_out'])}")
    lines += [
        *_list_articles(plan),
        *_describe_window(plan, schedule, *window),
        *_list_manual_steps(plan, schedule),
        *_describe_impact(plan, schedule),
        f"  Rehearsal: {rehearsal_report.in_words(rehearsal)}",
        *_list_unverified(gates),
    ]
    failed = [row for row in gates if row["result"] == "failed" and not row.get("overridden")]
    lines += [f"  WILL NOT START: a preflight check failed: {row['title']} ({row['host'] or 'all'})" for row in failed]
    if rehearsal_required and not plan["resumes"] and not (rehearsal and rehearsal_report.has_succeeded(rehearsal)):
        lines.append("  WILL NOT START: mailops_exchange_rehearsed requires a successful rehearsal. Deny this request.")
    # Whoever launches the workflow has written parts of these lines, and must not be able to add others.
    return [printable.line(line) for line in lines]


def _list_articles(plan: Plan) -> list[str]:
    """Return the KB articles with the servers that get them, and the updates of Exchange that they will still lack."""
    own_articles = {entry["id"]: Article(kb=entry.get("kb", ""), title=entry["title"]) for entry in plan["entries"]}
    installing = [step for step in plan["steps"] if step["step"] == "install_update"]
    hosts: dict[str, list[str]] = {}
    for step in installing:
        for each in step.get("articles") or [own_articles[step["object"]]]:
            kb, title = each["kb"], each["title"]
            hosts.setdefault(title if kb in title else f"{kb}: {title}", []).append(step["host"])
    lines = [f"  - {what} ({summarise_names(sorted({*names}))})" for what, names in sorted(hosts.items())]
    if any(step["object"] == WINDOWS_UPDATES for step in installing):
        lines.append("  Windows is asked again in the maintenance window. What it offers by then is installed, too.")
    lacking: dict[str, list[str]] = {}
    for host, names in (plan.get("newer") or {}).items():
        lacking.setdefault(", ".join(names), []).append(host)
    return [
        *(["  To be installed:", *lines] if lines else []),
        *(f"  Newer, and NOT in this plan: {what} ({summarise_names(names)})" for what, names in lacking.items()),
    ]


def _describe_window(plan: Plan, schedule: Schedule, start: str, end: str, length: float) -> Iterator[str]:
    """Yield when the update runs, and what a late approval does."""
    yield f"  Start: {start or 'as soon as you approve'}"
    yield f"  Duration: about {format_estimate(schedule['seconds'])}"
    if end:
        late = window_fit.find_late_servers(plan, schedule, length)
        postponed = f" Probably left for the next window: {summarise_names(late)}." if late else ""
        yield f"  End: {end}. No server's update starts after that, even if you approve later.{postponed}"
    else:
        yield "  End: none. However late you approve, the update starts immediately" + (
            " once the start time has passed." if start else "."
        )
    if start:
        yield "  While the approved job waits for the start, other updates stay pending in AWX."


def _list_manual_steps(plan: Plan, schedule: Schedule) -> Iterator[str]:
    """Yield for what and when a person is needed, and who calls that person."""
    if not schedule["persons"]:
        return
    yield "  A PERSON IS NEEDED for manual steps (hours:minutes after the start):"
    yield from (f"  - {format_offset(step['at'])}  {step['words']}." for step in persons(plan, schedule))
    yield "  The estimates assume that this person acts at once. Whatever is offline stays so while the job waits."
    yield f"  {warn_of_uncalled_operator(plan, schedule) or 'The hook attention runs when such a step is waiting.'}"


def _describe_impact(plan: Plan, schedule: Schedule) -> Iterator[str]:
    """Yield the user downtime and what cannot be undone, in the words of the plan."""
    downtime = events(outages(plan, schedule))
    yield "  User downtime (hours:minutes after the start):" if downtime else "  User downtime: none expected"
    yield from (f"  - {format_offset(each['from'])}  {each['words']}" for each in downtime)
    for way in rollback_plans(plan["entries"], receivers(plan), without_server(plan)):
        yield f"  {'Cannot be undone' if way.restoring else 'Rollback'}: {way.short} {way.lost}".rstrip()


def _list_unverified(gates: Sequence[CheckResult]) -> list[str]:
    """Return the confirmations and overrides, each with the servers for which it counts."""
    told: dict[str, list[str]] = {}
    for row in gates:
        for each in row.get("statement") or ():
            how = f" in advance, by a standing confirmation in {each['stored']}" if each.get("stored") else ""
            told.setdefault(f"{row['title']}, confirmed by {each['who']}{how}", []).append(row["host"] or "all")
        if row.get("overridden"):
            told.setdefault(f"{row['title']}, overridden: {row['overridden']}", []).append(row["host"] or "all")
    lines = [f"  - {what} ({summarise_names(list(dict.fromkeys(hosts)))})" for what, hosts in told.items()]
    return ["  Not verified on the servers:", *lines] if lines else []
