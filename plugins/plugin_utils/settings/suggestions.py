# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Suggestions for misspelt names."""

import re
from collections.abc import Iterable
from difflib import get_close_matches

_MIN_SIMILARITY = 0.72
"""On difflib's scale: 0 for nothing in common, 1 for the same name."""


def nearest(name: str, known: Iterable[str]) -> str | None:
    """Return the name among ``known`` that is most like this one, or None if none is similar enough.

    Capitals and separators do not count.
    """
    by_letters = {bare(candidate): candidate for candidate in known}
    matches = get_close_matches(bare(name), by_letters, 1, _MIN_SIMILARITY)
    return by_letters[matches[0]] if matches else None


def did_you_mean(name: str | None) -> str:
    """Return the question whether a name was meant, with a blank at its end, or "" without a name."""
    return f"Did you mean {name}? " if name else ""


def bare(name: str) -> str:
    """Return a name in small letters and without punctuation, so that all its spellings are equal."""
    return re.sub(r"[\W_]", "", name.casefold())
