# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The page of what agreed and what did not, without the site's names."""

import inspect
import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.capture.known_words import words
from ansible_collections.mailops.exchange.plugins.plugin_utils.capture.pseudonyms import Pseudonymiser
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import redaction

ROOT = Path(__file__).resolve().parents[2]
AGREES = "Agreed"
DIFFERS = "Differed"
NOT_TRIED = "Not tried"
_LONGEST = 400


def relied_on_by[T](*code: Any) -> Callable[[T], T]:
    """Name the code that relies on a test's assumption: functions, or files. The docstring's first line states it."""

    def note(test: Any) -> Any:
        test.relied_on_by = [f"`{_place(each)}`" for each in code]
        return test

    return note


def _place(code: Any) -> str:
    if isinstance(code, Path):
        return code.resolve(strict=True).relative_to(ROOT).as_posix().removeprefix("plugins/plugin_utils/")
    code = inspect.unwrap(getattr(code, "fget", code))
    return f"{_place(Path(inspect.getfile(code)))}: {code.__qualname__}"


@dataclass
class Row:
    """One test."""

    assumption: str
    code: str
    result: str = NOT_TRIED
    seen: str = "the run ended before it"


@dataclass
class Page:
    """The results of a run. ``left``: what could not be removed -> its command lines; None before the removal."""

    rows: dict[str, Row] = field(default_factory=dict)
    about: str = ""
    left: Mapping[str, Sequence[str]] | None = None

    @property
    def totals(self) -> str:
        """The number of tests with each result."""
        counted = Counter(row.result for row in self.rows.values())
        return ", ".join(f"{counted[result]} {result.lower()}" for result in (AGREES, DIFFERS, NOT_TRIED))

    @property
    def removal(self) -> list[str]:
        """The lines on what is left on the machine."""
        if self.left is None:
            return ["The removal was interrupted. The next run completes it."]
        if not self.left:
            return ["Everything that the tests created was removed."]
        rows = (f"* {thing}: `{' & '.join(lines)}`" if lines else f"* {thing}" for thing, lines in self.left.items())
        return ["NOT REMOVED. Rerun, or type this at a command prompt on the machine:", "", *rows]

    def text(self, host: str, names: Iterable[str], secrets: Iterable[str]) -> str:
        """Return the page as Markdown."""
        hide = _disguise(host, names, secrets)
        lines = [
            "# Conformance of mailops.exchange with Windows",
            "",
            f"{self.about}: {self.totals}.",
            "",
            *self.removal,
        ]
        for result, last in ((DIFFERS, "Seen"), (NOT_TRIED, "Why"), (AGREES, "")):
            table = [
                (row.assumption, row.code, *([hide(row.seen)[:_LONGEST]] if last else []))
                for row in self.rows.values()
                if row.result == result
            ]
            if table:
                head = ("Assumption", "Code that relies on it", *filter(None, [last]))
                cells = (" | ".join(_cell(each) for each in row) for row in (head, ["---"] * len(head), *table))
                lines += ["", f"## {result}", "", *(f"| {row} |" for row in cells)]
        return "\n".join(lines) + "\n"


def _cell(text: str) -> str:
    return " ".join(text.split()).replace("|", r"\|").replace("<", "&lt;")


def _disguise(host: str, names: Iterable[str], secrets: Iterable[str]) -> Callable[[str], str]:
    """Return a function that replaces names as a capture does. Here the words of our own messages stay, too."""
    utils = ROOT / "plugins/plugin_utils"
    files = [*Path(__file__).parent.glob("*.py"), *utils.glob("hosts/**/*.*"), *utils.glob("cmdlets/*.py")]
    own = " ".join(file.read_text(encoding="utf-8") for file in files if file.suffix in (".py", ".yml")).casefold()
    own += " " + " ".join(file.stem for file in files)
    secrets = list(secrets)
    known = (words().known | {*re.findall(r"\w+(?:-+\w+)*", own)}) - {each.casefold() for each in secrets}
    disguise = Pseudonymiser(replace(words(), known=known), servers=[host], secrets=secrets)
    for name in names:
        disguise.learn_name(name)

    def hide(text: str) -> str:
        disguise.learn_names_in(text)
        # Word by word, because in a whole line everything after a registry key would count as a part of it.
        return " ".join(map(disguise.replace_in_text, redaction.hide(text, secrets).split()))

    return hide
