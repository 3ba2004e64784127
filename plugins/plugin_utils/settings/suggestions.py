# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Suggestions for misspelt names."""

from __future__ import annotations

import re
from collections.abc import Iterable
from difflib import SequenceMatcher

_ENOUGH = 0.72


def nearest(name: str, known: Iterable[str]) -> str | None:
    """Return the name among ``known`` that is most like this one, or None if none is similar enough.

    Capitals, separators and the order of words count little.
    """
    likeness, best = max(((_likeness(name, each), each) for each in known), default=(0.0, ""))
    return best if likeness >= _ENOUGH else None


def did_you_mean(name: str | None) -> str:
    """Return the question whether a name was meant, with a blank at its end, or "" without a name."""
    return f"Did you mean {name}? " if name else ""


def _likeness(one: str, other: str) -> float:
    ones, others = (re.findall(r"[^\W_]+", each.casefold()) for each in (one, other))
    as_written = SequenceMatcher(None, "".join(ones), "".join(others)).ratio()
    sorted_words = SequenceMatcher(None, "".join(sorted(ones)), "".join(sorted(others))).ratio()
    return max(as_written, sorted_words)
