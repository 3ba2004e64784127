# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect the mistakes of one document, each with its place and what was expected."""

from collections.abc import Iterable

from .limits import Estate
from .yaml_lines import Document, Place, did_you_mean, one_of, shown


class Rules:
    """Collects the mistakes of one document."""

    def __init__(self, document: Document, estate: Estate) -> None:
        self.document = document
        self.estate = estate
        self.problems: list[str] = []

    def wrong(self, place: Place, text: str) -> None:
        """Report a mistake."""
        self.problems.append(self.document.problem(place, text))

    def known(self, place: Place, found: str | None, known: Iterable[str], what: str) -> bool:
        """Return whether a name is one of the known ones, and report a mistake if not."""
        names = list(known)
        if found in names:
            return True
        hint = did_you_mean(str(found), names)
        self.wrong(place, f"found {shown(found)}, expected {what}: {one_of(names)}{hint}")
        return False

    def distinct(self, entries: Iterable[tuple[Place, str]], what: str) -> None:
        """Report names that occur twice. As in Windows, case does not matter."""
        seen: dict[str, str] = {}
        for place, name in entries:
            key = name.casefold()
            if key in seen:
                self.wrong(place, f"{shown(name)} is {what} twice (also {seen[key]}); expected different names")
            seen.setdefault(key, shown(name))
