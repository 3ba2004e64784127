# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each message that the manual quotes is still one of the product.

A quotation is a phrase in italics, a capitalized phrase in backticks, or a clause in a ``text`` block. Without the
values of its example, all of it has to be in one text of the product. Comments and documentation do not count.
"""

import ast
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import yaml

from ansible_collections.mailops.exchange.tests.support.data.sources import python_texts

ROOT = Path(__file__).resolve().parents[3]
FOREIGN = {
    *("Paths to expose to isolated jobs", "Prompt on launch", "Job slicing", "Concurrent jobs"),
    *("Job type", "Show Changes"),
    "Enforce password history",
    "Digital Signatures",
    "Unable to parse",
}
"""Names in other programs, which are in italics, too."""
COMPARED_WITH_A_RUN = (ROOT / "README.md", ROOT / "docs/when-it-stops.md")
"""The tests in tests/lab/guides compare the ``text`` blocks of these pages with real output."""
VALUES = re.compile(
    r"\.\.\.|\b(?:rossi|EX1 is|Failed|done|Security(?= update of)|October"
    r"|(?<=\d )(?:servers?|waves)|[\w/]*\d[\w/:]*(?: (?:h|min|s))?)\b"
)
"""Gaps, and the values of the examples: names, numbers, times."""
INSERTED = re.compile(r"(in a run on|is missing(?=, and)|unavailable for|steps on|h:mm after the start|under(?= \d))")
"""Phrases that the product inserts into other texts. Each is a quotation of its own."""


def quotations(page: str) -> Iterator[str]:
    """Yield the quotations of a page."""
    for block in re.findall(r"^```text\n(.*?)^```", page, re.MULTILINE | re.DOTALL):
        yield from re.split(r"\n|[,:;] |  ", block)
    prose = re.sub(r"^ *```.*?^ *```", "", page, flags=re.MULTILINE | re.DOTALL)
    yield from (code for code in re.findall(r"`([^`]+)`", prose) if re.fullmatch(r"[A-Z]\w*(\s+[A-Za-z]+)+", code))
    yield from re.findall(r"(?<![*\w])\*([^*\s]+\s[^*]*[^*\s])\*(?!\*)", re.sub(r"`[^`]+`", "...", prose))


@cache
def sources() -> dict[Path, str]:
    """Return the files of plugins, roles and playbooks, without those of their documentation."""
    paths = (path for folder in ("plugins", "roles", "playbooks") for path in sorted((ROOT / folder).rglob("*.*")))
    return {
        path: path.read_text(encoding="utf-8").replace("{{ awx_setup_prefix }}", "Exchange")
        for path in paths
        if path.suffix in (".py", ".yml") and not {"modules", "doc_fragments", "meta"} & {*path.relative_to(ROOT).parts}
    }


@cache
def texts(path: Path) -> list[str]:
    """Return the texts in a file of the product."""
    if path.suffix == ".py":
        found = python_texts(ast.parse(sources()[path]))
    else:
        found = (getattr(event, "value", "") for event in yaml.parse(sources()[path], Loader=yaml.CSafeLoader))
    return [" ".join(text.split()) for text in found]


def is_said(quotation: str) -> bool:
    """Return whether a text of the product has the words of a quotation, in their order."""
    for part in (INSERTED.sub("...", quotation), *INSERTED.findall(quotation)):
        pieces = [piece.strip(" ,.:;") for piece in VALUES.split(part)]
        pattern = re.compile(".*".join(map(re.escape, filter(None, pieces))))
        words = " ".join(pieces).split()
        likely = (path for path, source in sources().items() if all(word in source for word in words))
        if any(pieces) and not any(pattern.search(text) for path in likely for text in texts(path)):
            return False
    return True


def lost(page: str) -> list[str]:
    """Return the quotations of a page that are not the product's."""
    found = dict.fromkeys(" ".join(each.split()) for each in quotations(page))
    return [each for each in found if each not in FOREIGN and not is_said(each)]


def read_page(page: Path) -> str:
    """Return a page, in which output that other tests compare is no longer marked as ``text``."""
    text = page.read_text(encoding="utf-8")
    return text.replace("```text", "```") if page in COMPARED_WITH_A_RUN else text


def test_the_product_says_what_the_manual_quotes() -> None:
    pages = [ROOT / "README.md", *sorted(ROOT.glob("docs/*.md")), *sorted(ROOT.glob("docs/reference/*.md"))]
    found = [f"{page.name}: {each}" for page in pages for each in lost(read_page(page))]
    assert found == [], "quote today's message; for what is none, see FOREIGN, VALUES and INSERTED in this file"


def test_a_reworded_message_is_found() -> None:
    page = """
*rossi is working there in a run on ctl1*, *rossi is busy there in a run on ctl1*, `NO MAIL`, `NO MORE MAIL`,
and a docstring: *Return the typical duration of a step*
```text
  DAG1/DB01: offline for 13 s, away for 13 s
```
"""
    assert lost(page) == [
        *("away for 13 s", "NO MORE MAIL", "rossi is busy there in a run on ctl1"),
        "Return the typical duration of a step",
    ]
