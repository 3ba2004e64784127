# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules that hold all year. Each compares what the operator reads with how the servers are."""

import re
from collections.abc import Iterator
from datetime import datetime
from zoneinfo import ZoneInfo

from ansible_collections.mailops.exchange.tests.year.control_node import Mail
from ansible_collections.mailops.exchange.tests.year.servers import SECURITY_UPDATES, Truth

TOP = 8
"""Lines of a mail that a telephone shows without scrolling."""
_ZONE = ZoneInfo("Europe/Berlin")
_DAY = r"\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) \d\d? [A-Z][a-z]{2}\b"
_ALARM = r"(?:OUT OF SERVICE|NO MAIL|UNREACHABLE)[^.]*"
_RESTART = r"(?:needs|waits for|wants|asks for) a (?:restart|reboot)|(?:restart|reboot) is pending|pending_restart"


def broken_by(mail: Mail, metrics: str, truth: Truth) -> Iterator[str]:
    """Yield the rules that a mail breaks."""
    if mail.playbook == "verify":
        yield from _success_means_patched(mail, metrics, truth)
    lacking = [name for name, updates in truth.missing.items() if not SECURITY_UPDATES.keys().isdisjoint(updates)]
    if lacking and mail.playbook != "ready" and not mail.failed:
        yield f"{mail.playbook} succeeds, and the newest security update is missing on {', '.join(lacking)}"
    if mail.failed and not re.search(rf"Action needed|{_ALARM}", mail.subject):
        yield "the run has failed, and the subject does not say so"

    if not mail.failed and "action needed" in mail.subject.lower():
        yield "the run has succeeded, and the subject asks for action"
    top = " ".join(" ".join(mail.body.splitlines()[:TOP]).split())
    unread = mail.result == "signal" and "The preflight checks" not in mail.text

    for name, why in truth.out_of_service.items():
        if unread and name in truth.by_others:
            continue
        if not re.search(rf"{_ALARM}\b{name}\b", top):
            yield f"{name} is out of service ({why[0]}), and the top of the mail does not say so"
        if not any(name in part and re.search(_ALARM, part) for part in mail.subject.split(";")):
            yield f"{name} is out of service ({why[0]}), and the subject does not say so"
        if mail.playbook == "apply" and mail.result != "signal" and name not in truth.by_others:
            yield f"apply has ended by itself, and has not returned {name} to service ({why[0]})"

    for name in truth.restart_pending:
        paragraphs = re.split(r"\n(?! {4})", mail.text)
        named = any(name in each and re.search(_RESTART, " ".join(each.split())) for each in paragraphs)
        if name not in truth.out_of_service and not named:
            yield f"{name} serves users with a restart pending, and the mail does not say so"


def broken_by_ready(mail: Mail, kb: str, *, downloaded: bool) -> Iterator[str]:
    """Yield the rule that the mail of ``ready`` breaks in a month with this security update."""
    if not downloaded and not mail.failed:
        yield f"ready succeeds, and {kb} is not in the package folder"


def wrong_dates(mail: Mail, next_update: float) -> Iterator[str]:
    """Yield where a mail lacks the date on which systemd starts the next update, or has another one."""
    at = datetime.fromtimestamp(next_update, _ZONE)
    day = f"{at:%a} {at.day} {at:%b}"
    if f"{day} {at:%Y, %H:%M} {_ZONE}" not in mail.body:
        yield f"the body does not say that the next update is on {day}"
    for other in sorted(set(re.findall(_DAY, " ".join(mail.text.split()))) - {day}):
        yield f"the mail names {other}, and the next update is on {day}"
    if mail.playbook != "ready":
        return
    if re.search(r"Ready for|Action needed before", mail.subject) and f" {day}:" not in mail.subject:
        yield f"the subject does not name {day}"
    for start in re.findall(r"Maintenance window: (\S+ \S+)", mail.output):
        if start != f"{at:%Y-%m-%d %H:%M}":
            yield f"ready has planned for {start}, and the next update is on {day}"
    if mail.plan and f"{at:%Y-%m-%d %H:%M}" not in mail.plan:
        yield f"the attached plan is not for {day}"


def _success_means_patched(mail: Mail, metrics: str, truth: Truth) -> Iterator[str]:
    for name, updates in truth.missing.items():
        if not mail.failed and "WARNING" not in mail.text:
            yield f"verify succeeds without a warning, and {name} lacks {', '.join(updates)}"
        if re.search(r"\b(\d+) of \1 servers patched", mail.subject):
            yield f"the subject calls all servers patched, and {name} lacks {', '.join(updates)}"
        if f'exchange_patch_verdict{{host="{name}",verdict="patched"}} 1' in metrics:
            yield f"the metrics call {name} patched, and it lacks {', '.join(updates)}"


def left_after_a_calm_month(truth: Truth, differences: list[str]) -> Iterator[str]:
    """Yield what a month without a new mishap has not healed."""
    yield from (f"{name} still lacks {', '.join(updates)}" for name, updates in truth.missing.items())
    yield from (f"{name} is still out of service: {', '.join(why)}" for name, why in truth.out_of_service.items())
    yield from (f"{name} still has a restart pending" for name in truth.restart_pending)
    yield from (f"not as it was found: {each}" for each in differences)
