# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists of names within a sentence, and the ways to shorten a long one."""

from collections.abc import Sequence


def join_names(names: Sequence[str], limit: int = 8) -> str:
    """Return at most ``limit`` names, and the number of the rest: ``EX1, EX2 and 3 more``."""
    text = ", ".join(names[:limit])
    return f"{text} and {len(names) - limit} more" if len(names) > limit else text


def summarise_names(names: Sequence[str], limit: int = 6, *, shown: int = 3) -> str:
    """Return up to ``limit`` names. Of more, only the first ``shown`` are named: ``EX1, EX2, EX3 and 5 others``."""
    if len(names) <= limit:
        return ", ".join(names)
    return f"{', '.join(names[:shown])} and {len(names) - shown} others"


def list_or_count(names: Sequence[str], plural_noun: str, limit: int = 6) -> str:
    """Return up to ``limit`` names. Of more, only the number is given: ``9 servers``."""
    return ", ".join(names) if len(names) <= limit else f"{len(names)} {plural_noun}"


def join_with(conjunction: str, names: Sequence[str]) -> str:
    """Return all names, with a word before the last one: ``EX1, EX2 and EX3``."""
    if len(names) < 2:
        return "".join(names)
    return f"{', '.join(names[:-1])} {conjunction} {names[-1]}"
