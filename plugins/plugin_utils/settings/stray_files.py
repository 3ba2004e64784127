# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell from its name whether a file that Ansible does not load is a mistake, a copy, or that of another inventory.

The texts may be somebody else's, so each pattern takes linear time.
"""

import re
from collections.abc import Collection, Iterable
from enum import Enum, auto
from pathlib import PurePath

from ..wording.servers import is_address, short

_SUFFIX = re.compile(r"\.(?:ya?ml|json)(?![a-z])", re.IGNORECASE)
_LOADED_SUFFIXES = (".yml", ".yaml", ".json", ".ini")
_RANGE = re.compile(r"\[(\d{1,6}|[a-zA-Z]):(\d{1,6}|[a-zA-Z])(?::\d{1,6})?\]")
_WORD = rf"(?:[\w./-]|{_RANGE.pattern})++"
_FIRST_WORD = re.compile(rf"""(?:^|[{{,])[ \t\["']*+({_WORD})""", re.MULTILINE)
_PROSE = re.compile(r"(?:^|\s)(?:[#;]|name:).*")
"""A comment, or the title of a play or a task."""
_PLAY = re.compile(r"^- (?:name|hosts|[\w.]*import_playbook):", re.MULTILINE)
_WORDS_OF_ANSIBLE = {"vars", "hosts", "children"}
_MAX_RANGES = 3


class Stray(Enum):
    """A file in group_vars or host_vars for a name that the inventory lacks. The most suspect kind comes first."""

    MISNAMED = auto()
    """It is meant for a host or group of the inventory."""
    UNKNOWN = auto()
    """Its name is nowhere else: a retired host, or a mistake."""
    MENTIONED = auto()
    """A neighbouring file has its name."""
    LISTED = auto()
    """A neighbouring file has its name where an inventory has those of its hosts and groups."""


def original_names(file_name: str) -> list[str]:
    """Return the names of which a file may be a copy, such as all.yml for all.yml.2026-09-12."""
    # Ansible loads all.yml.yml in a group's folder, and all.yml is a mistake beside a file all.
    if file_name.endswith(_LOADED_SUFFIXES):
        return []
    return [*(file_name[: suffix.end()] for suffix in _SUFFIX.finditer(file_name)), PurePath(file_name).stem]


def name_of_owner(file_name: str) -> str:
    """Return the host or group for which a file or folder is meant."""
    return _SUFFIX.split(file_name)[0]


class OwnNames:
    """The groups of an inventory, or its hosts and their ``addresses``."""

    def __init__(self, names: Collection[str], addresses: Iterable[str] = ()) -> None:
        """Save the names in capitals."""
        self._spellings = {name.upper() for name in (*names, *addresses)}
        self._without_domain = set(map(short, self._spellings))
        self._has_addresses_as_names = any(map(is_address, names))

    def classify(self, name: str, neighbours: Neighbours) -> Stray:
        """Return what the file for another name is."""
        is_short_form = name.upper() in self._without_domain
        if is_short_form or name.upper() in self._spellings or short(name) in self._spellings:
            return Stray.MISNAMED
        # Staging may have the same hosts in a domain of its own.
        if neighbours.listed.has(name):
            return Stray.LISTED
        if short(name) in self._without_domain:
            return Stray.MISNAMED
        if neighbours.mentioned.has(name):
            return Stray.MENTIONED
        # Only DNS knows whose address that is.
        return Stray.MISNAMED if is_address(name) and not self._has_addresses_as_names else Stray.UNKNOWN


class Neighbours:
    """The words of the files that lie beside an inventory."""

    def __init__(self, texts: Iterable[str]) -> None:
        """Read the texts."""
        first: set[str] = set()
        anywhere: set[str] = set()
        for text in texts:
            without_prose = _PROSE.sub("", text)
            if not _PLAY.search(text):
                first.update(word[1] for word in _FIRST_WORD.finditer(without_prose))
            anywhere.update(word[0] for word in re.finditer(_WORD, without_prose))
        self.listed = Words(first)
        """Those that begin a line, a section or a key. A playbook has none."""
        self.mentioned = Words(anywhere)


class Words:
    """Names, some of them with ranges, such as test[01:20]."""

    def __init__(self, words: set[str]) -> None:
        """Save the words."""
        self.plain = words - _WORDS_OF_ANSIBLE
        self._with_ranges = [word for word in words if 0 < word.count("[") <= _MAX_RANGES]

    def has(self, name: str) -> bool:
        """Return whether a name is one of the words, or in one of their ranges."""
        return name in self.plain or any(_is_in_ranges(name, word) for word in self._with_ranges)


def _is_in_ranges(name: str, word: str) -> bool:
    """Compare without expanding the ranges, which may stand for billions of names."""
    parts = _RANGE.split(word)
    match = re.fullmatch(r"(\d{1,6}|[a-zA-Z])".join(map(re.escape, parts[::3])), name)
    if match is None:
        return False
    bounds = zip(parts[1::3], match.groups(), parts[2::3], strict=True)
    return all(first.zfill(6) <= found.zfill(6) <= last.zfill(6) for first, found, last in bounds)
