# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wraps lines for the terminal, but never within a word."""

from __future__ import annotations

import os
import re

from ..dag.names import wrap_keeping_names

_SMALLEST_WIDTH = 60
_LIST_MARKER = re.compile(r"(?:- )?(?:\d+\. |\d+:\d\d  )|- ")


def terminal_width() -> int:
    """Return the columns of the terminal to which this process writes, or 0 for a file or a program."""
    if "AWX_ISOLATED_DATA_DIR" in os.environ:
        # The terminal of ansible-runner has 80 columns, but is never shown.
        return 0
    try:
        return os.get_terminal_size(1).columns
    except (OSError, ValueError):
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
