# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Words that stay in a capture: those of Windows and Exchange, which are the same at every site."""

import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from ..formats.tables import read_table

_FILE = Path(__file__).with_name("data") / "words.yml"


@dataclass(frozen=True)
class Words:
    """Lists of data/words.yml in lower case, except ``phrases``, which is a pattern."""

    known: frozenset[str]
    """Single words that every site has."""
    phrases: re.Pattern[str]
    """Names chosen by Exchange and Windows that may contain a site's own name by chance."""
    entries: frozenset[str]
    """The names of entries that every directory has."""
    states: frozenset[str]
    """Properties whose text is a word of an enumeration."""
    naming: frozenset[str]
    """Properties that contain a name of the site."""


@cache
def words() -> Words:
    """Return the lists of data/words.yml."""
    table = read_table(_FILE)
    lists = {name: " ".join(table[name]).casefold().split() for name in ("words", "states", "naming")}
    phrases = sorted((re.escape(phrase) for phrase in table["phrases"]), key=len, reverse=True)
    return Words(
        known=frozenset(lists["words"]),
        phrases=re.compile(rf"(?<!\w)(?:{'|'.join(phrases)})(?!\w)", re.IGNORECASE),
        entries=frozenset(entry.casefold() for entry in table["entries"]),
        states=frozenset(lists["states"]),
        naming=frozenset(lists["naming"]),
    )
