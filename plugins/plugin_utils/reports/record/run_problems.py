# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The problems of a run: its final failures, each once, without those that a rescue has solved."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...formats.open_prompt import OpenPrompt
from ..scrub import scrub

Problem = dict[str, str]
"""``host``, ``what`` and ``remedy``. Some have the ``rule`` that holds the host back, or the ``cause`` of a failed
connection, which is ``what`` without its introduction."""


class RunProblems:
    """Collects the key ``problems`` of a record."""

    def __init__(self) -> None:
        self.problems: list[Problem] = []
        self.has_failed = False
        self.has_only_refusals = True
        """True unless a failure was more than a refusal to begin."""

    def add_failure(self, failure: Problem, reported: Any, *, is_refusal: bool) -> list[Problem]:
        """Add the problems that a failed task has ``reported``, or else the failure itself. Return the new ones."""
        if not isinstance(reported, list):
            reported = []
        added = []
        for problem in [item for item in reported if isinstance(item, Mapping)] or [failure]:
            entry = _with_known_keys(problem)
            if not self._is_repetition(entry):
                self.problems.append(entry)
                added.append(entry)
        self.has_failed = True
        if not is_refusal:
            self.has_only_refusals = False
        return added

    def remove(self, solved: Sequence[Problem]) -> None:
        """Remove problems that ``add_failure`` has returned."""
        self.problems = [problem for problem in self.problems if not any(problem is other for other in solved)]
        self.has_failed = bool(self.problems)

    def _is_repetition(self, problem: Problem) -> bool:
        """Return whether a problem contains a known one. A rescue repeats the failure at its end."""
        return any(known["host"] == problem["host"] and known["what"] in problem["what"] for known in self.problems)


def _with_known_keys(problem: Mapping[str, Any]) -> Problem:
    keys = ["host", "what", "remedy", *(key for key in ("rule", "cause") if problem.get(key))]
    entry: Problem = scrub({key: str(problem.get(key) or "") for key in keys})
    return entry


def problem_of_open_prompt(prompt: OpenPrompt) -> Problem:
    """Return the problem of a run that was cut off at a prompt."""
    what = f"The run was interrupted while it waited for {prompt.awaited}."
    if prompt.is_before_outage:
        what += " Exchange was still running there, but a Setup that has begun goes on, and stops it."
    return {"host": "", "what": what, "remedy": ""}


def problem_of_unexplained_stop(missing_steps: Sequence[str], *, has_ended: bool) -> Problem:
    """Return the problem of a run that has stopped although no task has failed."""
    if has_ended:
        what = (
            f"The run ended before {len(missing_steps)} of its planned steps were performed;"
            f" the first is {missing_steps[0]}."
        )
    else:
        what = "The run was interrupted before it was complete."
    return {"host": "", "what": what, "remedy": ""}
