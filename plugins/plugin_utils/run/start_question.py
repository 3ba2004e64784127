# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a run has something to ask before it changes anything, and word that question."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from ..files import printable
from ..formats.checks import CheckResult
from ..formats.host import HostFacts
from ..reports.data_format import Schedule
from ..reports.plan.runbook import user_impact_lines
from ..reports.rollback import planned_hosts_by_update
from ..rolling.data_format import Plan
from ..updates.server_state import server_state
from ..wording.durations import format_estimate
from ..wording.lists import summarise_names
from .server_summary import must_return

SECONDS_TO_ANSWER = 600
_MOST_ATTEMPTS = 10
REDIRECTED = "the output is redirected, and mailops_exchange_ask is not always"
UNFINISHED = "an interrupted update has to be finished"
"""The reasons not to ask that a person may not expect."""
_OFF_SWITCH = "To turn this question off, set mailops_exchange_ask to false."
_PROMPT = "Type yes to continue:"


def has_unfinished_server(hosts: Mapping[str, HostFacts]) -> bool:
    """Return whether a server has to be returned to service or finished. That must not wait for an answer."""
    return any(
        facts.get("under_way") or must_return(host, facts) or server_state(host, facts).is_left_by_run
        for host, facts in hosts.items()
    )


@dataclass(frozen=True)
class Question:
    """What a run is about to do."""

    title: str
    servers: Sequence[str]
    start: str
    details: Sequence[str] = ()

    @property
    def text(self) -> str:
        """The lines up to the prompt."""
        lines = [
            "",
            f"About to install: {self.title}",
            f"  Servers: {', '.join(self.servers)}",
            f"  Start: {self.start}",
        ]
        lines += [f"  {line}" for line in self.details if line]
        return "\n".join(printable.line(line) for line in (*lines, _OFF_SWITCH, _PROMPT))

    def describe_skipping(self, reason: str) -> str:
        """Return the line that is shown in place of the question."""
        return printable.line(f"Updating {', '.join(self.servers)} without asking, because {reason}.")


def title_with_articles(title: str, articles: Iterable[str | None]) -> str:
    """Return the title of updates with those of their KB numbers that it lacks."""
    lacking = [article for article in dict.fromkeys(articles) if article and article not in title]
    return f"{title} ({', '.join(lacking)})" if lacking else title


def about_plan(plan: Plan, schedule: Schedule, start: str = "now") -> Question | None:
    """Return the question for a plan. None if it changes nothing."""
    if not plan["changes"]:
        return None
    servers = [host for wave in plan["waves"] for host in wave] or sorted({step["host"] for step in plan["steps"]})
    impact = user_impact_lines(plan, schedule) or ["User impact: none expected"]
    installed = planned_hosts_by_update(plan)
    title = title_with_articles(plan["title"], [entry["kb"] for entry in plan["entries"] if entry["id"] in installed])
    return Question(title, servers, f"{start}, for about {format_estimate(schedule['seconds'])}", impact)


def without_plan(title: str, servers: Sequence[str], start: str, refusal: str) -> Question:
    """Return the question if nothing is planned yet. ``refusal``: why no plan can be made, if that is the reason."""
    return Question(title, servers, start, [f"User impact: not known yet. {refusal or 'Nothing is missing now.'}"])


def before_wait(question: Question, failing: Sequence[CheckResult]) -> Question:
    """Return a question for a run that waits for its window. ``failing``: the checks that would stop it then."""
    heading = "Preflight checks that still have to pass:" if failing else "Preflight checks: passed"
    wait = "The run waits for the window, checks and plans again, and does not ask again."
    return replace(question, details=[*question.details, heading, *_describe_checks(failing), wait])


def _describe_checks(rows: Sequence[CheckResult]) -> Iterator[str]:
    """Yield a line for each check, with its hosts, and what it says about the first one."""
    for check in dict.fromkeys(row["id"] for row in rows):
        first, *others = (row for row in rows if row["id"] == check)
        hosts = summarise_names([row["host"] for row in (first, *others) if row["host"]])
        yield f"  {check}{f' ({hosts})' if hosts else ''}: {first['observed']}"


def ask(question: Question, read_answer: Callable[[str, float], str | None]) -> str:
    """Ask until the answer is yes or no. Return why the run does not start, or an empty text after yes."""
    text = question.text
    for _attempt in range(_MOST_ATTEMPTS):
        try:
            answer = read_answer(text, SECONDS_TO_ANSWER)
        except TimeoutError:
            return f"The question got no answer within {SECONDS_TO_ANSWER // 60} minutes, so nothing was changed."
        if answer is None:
            return "The question was cancelled, so nothing was changed."
        if answer.lower() == "yes":
            return ""
        if answer.lower() == "no":
            break
        text = f"Please answer yes or no. {_PROMPT}"
    return 'The answer was not "yes", so nothing was changed.'
