# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The last lines of a run that has not reached its end: in which step it was, and how to continue it."""

from __future__ import annotations

import re
import shlex
from collections.abc import Collection, Sequence
from pathlib import PurePath

from ..rolling.data_format import Plan
from .data_format import ChangeRecord
from .schedule import turn_steps
from .scrub import names_secret

_VARIABLES = ("-e", "--extra-vars")


def last_words(
    record: ChangeRecord, plan: Plan, arguments: Sequence[str], at_work: Collection[str] | None = None
) -> list[str]:
    """Return these lines. plan: the whole plan. arguments: the command line that started the run.

    at_work: if Ansible itself has ended the run, the servers on which a step was running. None after an interrupt.
    """
    taken = {step.get("index") for step in record["steps"] if step["status"] in ("ok", "ignored")}
    lines, running = [], False
    for host, turn in plan["turns"].items():
        steps = turn_steps(turn)
        left = [step for step in steps if step["index"] not in taken]
        if left and len(left) < len(steps):
            how = "Interrupted in" if at_work is None else "Stopped at"
            lines.append(f"  {how} step {left[0]['index'] + 1}: {left[0]['words']}.")
            running = running or at_work is None or host in at_work
    if running:
        lines.append("  An installation or restart in progress continues on the server. The next run waits for it.")
    if record.get("job"):
        return [*lines, "  To continue, relaunch this job, which keeps the approved plan.", ""]
    return [*lines, f"  To continue: {command(arguments)}", ""]


def quote_word(word: str) -> str:
    """Return a word for the shell. If it contains single quotes, put it in double ones, as a person would."""
    return f'"{word}"' if "'" in word and not re.search(r'["$`\\!]', word) else shlex.quote(word)


def command(arguments: Sequence[str]) -> str:
    """Return a command line to copy. Variables with the name of a secret are replaced by ``...``."""
    shown, variables = [PurePath(arguments[0]).name], False
    for argument in arguments[1:]:
        given = variables or argument.startswith((f"{_VARIABLES[1]}=", _VARIABLES[0]))
        shown.append("..." if given and names_secret(argument) and "@" not in argument[:4] else quote_word(argument))
        variables = argument in _VARIABLES
    return " ".join(shown)
