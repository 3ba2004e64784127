# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the next step as a sentence: for the record of a command, or for a job of AWX."""

from dataclasses import replace

from ..settings.statement_text import describe_vouching, unsigned
from ..wording.advice import APPLY, MAINTENANCE, PLAN, SAME, VERIFY, Command, for_awx, for_terminal
from .next_step import Cause, NextStep, Situation, checks_to_offer


def describe(step: NextStep) -> str:
    """Return a step as a sentence for the record. It lacks the user's own options, which may be confidential."""
    words = for_terminal(step.command)
    if step.playbook == SAME and step.command != Command():
        words = f"{for_terminal(Command())}, but {words}"
    return f"{step.around(words)}."


def describe_for_awx(step: NextStep, situation: Situation, *, has_begun: bool) -> str:
    """Return a step as a sentence for a job of AWX. ``has_begun``: the job has begun or continued an update."""
    if launch := _launch_with_approval(step, situation, has_begun=has_begun):
        return f"{step.around(launch)}."
    command = step.command
    if step.playbook == VERIFY:
        # It only reads, so it may have all servers.
        command = replace(command, servers=None)
    checks = checks_to_offer(step, situation)
    if checks:
        # The survey has one answer for all of them.
        checks = [*situation.stated, *checks]
        command = replace(command, variables={"stated": unsigned(checks)})
    return " ".join([f"{step.around(for_awx(command))}.", *describe_vouching(checks)])


def _launch_with_approval(step: NextStep, situation: Situation, *, has_begun: bool) -> str:
    """Return what to launch if the step needs an approved plan, or else an empty text."""
    if situation.cause is Cause.MUST_FINISH:
        return "launch the template apply with the same approved plan, and with a window that has already ended"
    if step.needs_new_window:
        # A relaunch would keep the old window.
        return "launch this template with the same approved plan, and with that window"
    if step.playbook == SAME and (step.limit is not None or (has_begun and situation.playbook != MAINTENANCE)):
        return "relaunch this job on all hosts, which keeps the approved plan"
    if step.playbook in (APPLY, PLAN):
        if any(state.is_left_by_run for state in situation.states.values()):
            return "relaunch the interrupted job on all hosts, or launch the workflow"
        return "launch the workflow"
    return ""
