# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wraps lines for the terminal, but never within a word."""

import os
import re
import textwrap
from typing import Any

DEFAULT_WIDTH = 110
"""Columns of a text that is written to a file or a mail."""
_SMALLEST_WIDTH = 60
_LIST_MARKER = re.compile(r"(?:- )?(?:\d+\. |\d+:\d\d  )|- ")
_UNBREAKABLE = re.compile(r"(?<!\w)'(?:[^'\n]|'')+'(?!\w)|Mailbox Database \d{10}")
_FIXED_BLANK = "\ue000"
"""Placeholder for a blank at which no line may end. It does not occur in texts."""


def terminal_width() -> int:
    """Return the columns of the terminal to which this process writes, or 0 for a file or a program."""
    if "AWX_ISOLATED_DATA_DIR" in os.environ:
        # The terminal of ansible-runner has 80 columns, but is never shown.
        return 0
    try:
        return os.get_terminal_size(1).columns
    except OSError, ValueError:
        return 0


def wrap_text(text: str, width: int, hang: int = 2) -> str:
    """Return text with its long lines wrapped. With a width of 0 it stays as it is.

    Programs that read the output, such as AWX, wrap lines by themselves. If a line begins with a dash, a number or a
    time, its further lines are aligned with the words after that. Otherwise they are indented by ``hang``.
    """
    return "\n".join(_wrap_line(line, width, hang) for line in text.split("\n")) if width else text


def _wrap_line(line: str, width: int, hang: int) -> str:
    if len(line) <= width:
        return line
    indent = len(line) - len(line.lstrip(" "))
    marker = _LIST_MARKER.match(line, indent)
    hanging_indent = indent + (len(marker[0]) if marker else hang)
    return "\n".join(
        wrap_keeping_names(
            line.strip(),
            max(width, _SMALLEST_WIDTH),
            initial_indent=" " * indent,
            subsequent_indent=" " * hanging_indent,
            break_long_words=False,
        )
    )


def wrap_keeping_names(text: str, width: int, *, break_long_words: bool = True, **options: Any) -> list[str]:
    """Wrap a text like ``textwrap.wrap``, but never within the name of a cmdlet or a database, or a quoted argument.

    Otherwise these could not be copied from the terminal.
    """
    joined = _UNBREAKABLE.sub(lambda match: match[0].replace(" ", _FIXED_BLANK), text)
    if break_long_words:
        # A quoted text that is longer than a line may be broken between its words, but not within them.
        room = width - len(options.get("subsequent_indent", ""))
        joined = re.sub(
            r"\S+", lambda word: word[0] if len(word[0]) <= room else word[0].replace(_FIXED_BLANK, " "), joined
        )
    options |= {"break_long_words": break_long_words, "break_on_hyphens": False}
    return [line.replace(_FIXED_BLANK, " ") for line in textwrap.wrap(joined, width, **options)]
