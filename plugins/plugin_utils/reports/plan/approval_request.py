# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The content of an approval in a few lines, for a person who does not know Exchange.

AWX shows a fixed text on the page of an approval. So the job before the approval ends with these lines.
"""

from collections.abc import Iterator, Sequence

from ...files import printable
from ...formats.articles import Article
from ...formats.checks import CheckResult
from ...rolling.data_format import Plan
from ...updates.rollback import rollback_plans
from ...updates.task_updates import WINDOWS_UPDATES
from ...wording.durations import format_estimate, format_offset
from ...wording.lists import summarise_names
from ..data_format import Schedule
from ..expected_outages import expected_outages, manual_steps, outage_events
from ..rollback import planned_hosts_by_update
from ..service_gaps import tools_only_hosts
from . import rehearsal_report, window_fit
from .manual_tasks import warn_of_uncalled_operator
from .rehearsal_report import Report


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

    gates: results of the preflight checks. rehearsal: report of the dress rehearsal. window: start and end of the
    maintenance window with their time zone, or empty texts, and the seconds between them.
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
        f"  Rehearsal: {rehearsal_report.describe_last_rehearsal(rehearsal)}",
        *_list_unverified(gates),
    ]

    failed = [check for check in gates if check["result"] == "failed" and not check.get("overridden")]
    lines += [
        f"  WILL NOT START: a preflight check failed: {check['title']} ({check['host'] or 'all'})" for check in failed
    ]
    was_rehearsed = bool(rehearsal) and rehearsal_report.has_succeeded(rehearsal)
    if rehearsal_required and not plan["resumes"] and not was_rehearsed:
        lines.append("  WILL NOT START: mailops_exchange_rehearsed requires a successful rehearsal. Deny this request.")

    # Whoever launches the workflow has written parts of these lines, and must not be able to add others.
    return [printable.line(line) for line in lines]


def _list_articles(plan: Plan) -> list[str]:
    """Return the KB articles with the servers that get them, and the updates of Exchange that they will still lack."""
    lines = []
    own_articles = {entry["id"]: Article(kb=entry.get("kb", ""), title=entry["title"]) for entry in plan["entries"]}
    installations = [step for step in plan["steps"] if step["step"] == "install_update"]
    hosts_by_article: dict[str, set[str]] = {}
    for step in installations:
        for article in step.get("articles") or [own_articles[step["object"]]]:
            title = article["title"]
            if article["kb"] not in title:
                title = f"{article['kb']}: {title}"
            hosts_by_article.setdefault(title, set()).add(step["host"])

    if hosts_by_article:
        lines.append("  To be installed:")
    for title, hosts_of_article in sorted(hosts_by_article.items()):
        lines.append(f"  - {title} ({summarise_names(sorted(hosts_of_article))})")
    if any(step["object"] == WINDOWS_UPDATES for step in installations):
        lines.append("  Windows is asked again in the maintenance window. What it offers by then is installed, too.")

    hosts_by_newer_updates: dict[str, list[str]] = {}
    for host, newer_updates in (plan.get("newer") or {}).items():
        hosts_by_newer_updates.setdefault(", ".join(newer_updates), []).append(host)
    for updates, hosts in hosts_by_newer_updates.items():
        lines.append(f"  Newer, and NOT in this plan: {updates} ({summarise_names(hosts)})")
    return lines


def _describe_window(plan: Plan, schedule: Schedule, start: str, end: str, window_seconds: float) -> Iterator[str]:
    """Yield when the update runs, and what a late approval does."""
    yield f"  Start: {start or 'as soon as you approve'}"
    yield f"  Duration: about {format_estimate(schedule['seconds'])}"
    if end:
        late_servers = window_fit.find_late_servers(plan, schedule, window_seconds)
        postponed = f" Probably left for the next window: {summarise_names(late_servers)}." if late_servers else ""
        yield f"  End: {end}. No server's update starts after that, even if you approve later.{postponed}"
    elif start:
        yield "  End: none. However late you approve, the update starts immediately once the start time has passed."
    else:
        yield "  End: none. However late you approve, the update starts immediately."
    if start:
        yield "  While the approved job waits for the start, other updates stay pending in AWX."


def _list_manual_steps(plan: Plan, schedule: Schedule) -> Iterator[str]:
    """Yield for what and when a person is needed, and who calls that person."""
    if not schedule["persons"]:
        return
    yield "  A PERSON IS NEEDED for manual steps (hours:minutes after the start):"
    yield from (f"  - {format_offset(step['at'])}  {step['words']}." for step in manual_steps(plan, schedule))
    yield "  The estimates assume that this person acts at once. Whatever is offline stays so while the job waits."
    yield f"  {warn_of_uncalled_operator(plan, schedule) or 'The hook attention runs when such a step is waiting.'}"


def _describe_impact(plan: Plan, schedule: Schedule) -> Iterator[str]:
    """Yield the user downtime and what cannot be undone, in the words of the plan."""
    downtime = outage_events(expected_outages(plan, schedule))
    yield "  User downtime (hours:minutes after the start):" if downtime else "  User downtime: none expected"
    yield from (f"  - {format_offset(outage['from'])}  {outage['words']}" for outage in downtime)
    for rollback in rollback_plans(plan["entries"], planned_hosts_by_update(plan), tools_only_hosts(plan)):
        heading = "Cannot be undone" if rollback.restoring else "Rollback"
        yield f"  {heading}: {rollback.summary} {rollback.losses}".rstrip()


def _list_unverified(gates: Sequence[CheckResult]) -> list[str]:
    """Return the confirmations and overrides, each with the servers for which it counts."""
    hosts_by_text: dict[str, list[str]] = {}
    for check in gates:
        host = check["host"] or "all"
        for confirmation in check.get("statement") or ():
            text = f"{check['title']}, confirmed by {confirmation['who']}"
            if confirmation.get("stored"):
                text += f" in advance, by a standing confirmation in {confirmation['stored']}"
            hosts_by_text.setdefault(text, []).append(host)
        if check.get("overridden"):
            hosts_by_text.setdefault(f"{check['title']}, overridden: {check['overridden']}", []).append(host)
    lines = [f"  - {text} ({summarise_names(list(dict.fromkeys(hosts)))})" for text, hosts in hosts_by_text.items()]
    return ["  Not verified on the servers:", *lines] if lines else []
