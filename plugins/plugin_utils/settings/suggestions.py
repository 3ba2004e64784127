# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Suggestions for misspelt names."""

from __future__ import annotations

import re
from collections.abc import Iterable
from difflib import SequenceMatcher

_MIN_SIMILARITY = 0.72
"""On the scale of ``_similarity``: 0 for nothing in common, 1 for the same name."""


def nearest(name: str, known: Iterable[str]) -> str | None:
    """Return the name among ``known`` that is most like this one, or None if none is similar enough.

    Capitals, separators and the order of words count little.
    """
    similarity, best = max(((_similarity(name, candidate), candidate) for candidate in known), default=(0.0, ""))
    return best if similarity >= _MIN_SIMILARITY else None


def did_you_mean(name: str | None) -> str:
    """Return the question whether a name was meant, with a blank at its end, or "" without a name."""
    return f"Did you mean {name}? " if name else ""


def _similarity(name: str, other_name: str) -> float:
    words = _words_of(name)
    other_words = _words_of(other_name)
    as_written = SequenceMatcher(None, "".join(words), "".join(other_words)).ratio()
    in_any_order = SequenceMatcher(None, "".join(sorted(words)), "".join(sorted(other_words))).ratio()
    return max(as_written, in_any_order)


def _words_of(name: str) -> list[str]:
    return re.findall(r"[^\W_]+", name.casefold())
