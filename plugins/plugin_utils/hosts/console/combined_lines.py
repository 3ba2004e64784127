# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Several commands in one line of cmd.exe, and their outputs separated again."""

import re
from collections.abc import Sequence

from ..errors import Unreadable
from ..models import Output
from . import output as console


def join_lines(lines: Sequence[str], token: str) -> str:
    """Return a line of cmd.exe that runs each of the lines, and prints the exit code after each.

    ``ver`` resets ERRORLEVEL to 0, because some commands do not set it on success. At the prompt an unknown variable
    stays as it is written, so ``%^ERRORLEVEL%`` only loses its caret, and ``call`` then expands it.
    """
    return " & ".join(
        f"ver >nul & ({line}) 2>&1 & call echo {token}{index}:%^ERRORLEVEL%:" for index, line in enumerate(lines)
    )


_EXIT_CODE = re.compile(r":(-?\d+):[ \t]*(?:\n|\Z)")


def split_answers(output: Output, token: str, count: int) -> list[Output]:
    """Return the outputs of the lines in a line of ``join_lines``. Raises Unreadable if one of them is missing."""
    rest = output.stdout
    answers: list[Output] = []
    for index in range(count):
        marker = f"{token}{index}"
        position = rest.find(marker)
        # If the host echoes the line itself, the marker also occurs there, but without a number after it.
        while position >= 0 and not _EXIT_CODE.match(rest, position + len(marker)):
            position = rest.find(marker, position + 1)
        end = _EXIT_CODE.match(rest, position + len(marker)) if position >= 0 else None
        if not end:
            first_line = console.first_line(output.stderr) or console.first_line(rest) or "nothing"
            raise Unreadable(f"response {index + 1} of {count} is missing from the host's output: {first_line}")
        answers.append(Output(int(end.group(1)), rest[:position]))
        rest = rest[end.end() :]
    return answers
