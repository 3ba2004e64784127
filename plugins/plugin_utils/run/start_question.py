# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a run has something to ask before it changes anything, and word that question."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from ..files import printable
from ..formats.host import HostFacts
from ..reports.data_format import Schedule
from ..reports.plan.runbook import user_impact_lines
from ..rolling.data_format import Plan
from ..updates.server_state import server_state
from ..wording.durations import format_estimate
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
    impact: Sequence[str] = ()

    @property
    def text(self) -> str:
        """The lines up to the prompt."""
        lines = [
            "",
            f"About to install: {self.title}",
            f"  Servers: {', '.join(self.servers)}",
            f"  Start: {self.start}",
        ]
        lines += [f"  {line}" for line in self.impact if line]
        return "\n".join(printable.line(line) for line in (*lines, _OFF_SWITCH, _PROMPT))

    def describe_skipping(self, reason: str) -> str:
        """Return the line that is shown in place of the question."""
        return printable.line(f"Updating {', '.join(self.servers)} without asking, because {reason}.")


def about_plan(plan: Plan, schedule: Schedule) -> Question | None:
    """Return the question for a run that starts at once. None if the plan changes nothing."""
    if not plan["changes"]:
        return None
    servers = [host for wave in plan["waves"] for host in wave] or sorted({step["host"] for step in plan["steps"]})
    start = f"now, for about {format_estimate(schedule['seconds'])}"
    return Question(plan["title"], servers, start, user_impact_lines(plan, schedule) or ["User impact: none expected"])


def before_wait(servers: Sequence[str], updates: Sequence[str], start: str, *, again: bool) -> Question:
    """Return the question for a run that makes its plan in the maintenance window. ``again``: it reinstalls."""
    title = "the installed security update, again" if again else ", ".join(updates)
    return Question(title, servers, f"{start}. The run waits until then, and does not ask again.")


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
