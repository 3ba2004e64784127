# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts of servers, directories and certificates, without characters that could control a terminal.

With a control code a server could clear the screen, write "all is well" over a failure, or rename the window. Unicode's
bidirectional controls could show the letters of a name in another order.
"""

import re

# C0 except tab and line ends, DEL, C1 (0x9B begins a command as ESC [ does), and Unicode's bidirectional controls.
# Invisible characters that a language needs within a word stay.
_CONTROL_CHARACTERS = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]|\r(?!\n)")


def lines(text: str) -> str:
    """Return a text of several lines, with control characters replaced by blanks."""
    return text if text.isprintable() else _CONTROL_CHARACTERS.sub(" ", text)


def line(text: str) -> str:
    """Return a text as part of a single line: line ends become blanks, too."""
    return text if text.isprintable() else "".join(character if character.isprintable() else " " for character in text)
