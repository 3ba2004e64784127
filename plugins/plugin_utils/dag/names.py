# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Quotes the names of servers and databases for Exchange's shell."""

import re

# Names that need no quotes. A name that begins with a digit could be read as a number: 1e3, 10kb.
_PLAIN = re.compile(r"[A-Za-z_][\w.\\-]*", re.ASCII)
# PowerShell also accepts typographic quotation marks in place of ', even inside a string [V, about_Quoting_Rules].
_APOSTROPHES = re.compile("(['\u2018\u2019\u201a\u201b])")


def quote(name: str) -> str:
    """Return a name as an argument of a cmdlet, in quotes if it needs them."""
    return name if _PLAIN.fullmatch(name) else "'" + _APOSTROPHES.sub(r"\1\1", name) + "'"


def copy_name(database: str, member: str) -> str:
    """Return the name of a member's copy, as the cmdlets for copies expect it."""
    return quote(f"{database}\\{member}")
