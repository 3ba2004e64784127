# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The security updates of Exchange in the documents of the Security Update Guide.

The documents have these oddities [V, those of 2021 to 2026]:

* An update is listed in the month of each vulnerability that it fixes: that of June 2026 also in May.
* A cumulative update (CU) is labelled as a security update, also under its predecessor (February 2024).
* A build may be wrong: March 2024 swaps those of CU13 and CU14.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from ...hosts.errors import Refused
from ...updates.guide import PublishedUpdate
from ...updates.security import MODERN_PRODUCTS, build_numbers
from .builds import load_data
from .cumulative_updates import is_new
from .guide_document import Document, document_id
from .guide_file import published_update
from .modern_exchange import level, product_of
from .package_texts import CUMULATIVE, PRODUCT, builds_in, names_exchange
from .security_updates import builtin_entries

_Known = dict[str, str | None]
"""Build -> KB article."""


@dataclass(frozen=True, order=True)
class _Row:
    """A fix in the catalogue's spelling. What cannot be read is empty, and no other text of a document is kept."""

    month: date
    product: str
    cu: str
    kb: str
    build: str

    def describe(self) -> str:
        """Return the row as the beginning of a sentence."""
        product = " ".join(filter(None, ["Exchange", self.product.upper(), self.cu]))
        return f"{document_id(self.month)} lists {self.kb or 'a fix'} ({self.build or 'no build'}) for {product}"


def kb_number(text: str) -> str:
    """Return the description of a fix as KB5133453, or "" if it is anything else."""
    match = re.fullmatch(r"(?:KB ?)?([0-9]{6,7})", text, re.IGNORECASE)
    return f"KB{match[1]}" if match else ""


def exchange_updates(documents: Sequence[Document], since: date) -> tuple[list[PublishedUpdate], list[str]]:
    """Return the updates that the catalogue of that date lacks, and a sentence for each wrong row that is left out.

    Raises Refused for a wrong row that may stand for the newest update: without it, a server would seem patched.
    """
    known: _Known = {row["build"]: row["kb"] for row in load_data("cumulative_updates.yml").values()}
    known |= {entry["result"]["build"]: entry["kb"] for entry in builtin_entries().values()}
    rows = sorted({row for row in _rows(documents) if _is_news(row, known, since)})
    faults = {row: _fault(row, rows, known) for row in rows}
    sound = [row for row in rows if not faults[row]]
    notes = []
    for row in filter(faults.__getitem__, rows):
        if not any(_makes_up_for(other, row) for other in sound):
            raise Refused(
                f"{row.describe()}, but {faults[row]}",
                remedy="Until Microsoft corrects the document, compare your servers with its table of build numbers.",
            )
        notes.append(f"{row.describe()}, but {faults[row]}. A later update makes up for it, so it is left out.")
    last_rows = {row.build: row for row in sound}.values()
    updates = [published_update(row.build, row.kb, f"{row.month:%Y-%m}") for row in last_rows]
    return sorted(updates, key=lambda update: (update.month, build_numbers(update.build))), notes


def _rows(documents: Sequence[Document]) -> Iterator[_Row]:
    for document in documents:
        for fix in document.fixes:
            if names_exchange(fix.product):
                build = next(iter(builds_in(fix.build)), "")
                yield _Row(document.month, _product(fix.product), _cu(fix.product), kb_number(fix.article), build)


def _product(name: str) -> str:
    match = PRODUCT.search(name)
    if match is None:
        return ""
    # All products except the last one are named after a year.
    return match[1] if match[1].isdigit() else MODERN_PRODUCTS[-1]


def _cu(name: str) -> str:
    if number := CUMULATIVE.search(name):
        return f"CU{int(number[1])}"
    return "RTM" if "RTM" in name.upper() else ""


def _is_news(row: _Row, known: _Known, since: date) -> bool:
    """Return whether a row tells something that the catalogue does not."""
    if _is_newer(row.build, known):
        return True
    if row.kb in known.values():
        return False
    fills_gap = bool(row.kb) and row.build in known and not known[row.build] and _fits_product(row)
    return fills_gap or row.month > since


def _is_newer(build: str, known: _Known) -> bool:
    if not product_of(build):
        return False
    of_its_cu = [build_numbers(each) for each in known if build_numbers(each)[:3] == build_numbers(build)[:3]]
    return build_numbers(build) > max(of_its_cu) if of_its_cu else is_new(build)


def _fits_product(row: _Row) -> bool:
    product, cu = level(row.build)
    if row.product not in ("", product):
        return False
    if cu:
        return row.cu in ("", cu)
    table = load_data("cumulative_updates.yml").values()
    return not any((each["product"], each["name"]) == (product, row.cu) for each in table)


def _fault(row: _Row, rows: Sequence[_Row], known: _Known) -> str:
    """Return what is wrong with a row, or "" if nothing is."""
    if not (row.kb and row.build):
        return "a KB number and a build are expected"
    if not _fits_product(row):
        return "that build belongs to another cumulative update"
    if known.get(row.build) or not (row.build in known or _is_newer(row.build, known)):
        return "the catalogue has that build, or a later one, with another KB number"
    if any(other.build == row.build and other.kb not in ("", row.kb) and _fits_product(other) for other in rows):
        return "that build is also listed with another KB number"
    return ""


def _makes_up_for(sound: _Row, wrong: _Row) -> bool:
    """Return whether a row is a later update for the same CU, or the later CU to which the wrong row refers."""
    if (sound.product, sound.cu) == (wrong.product, wrong.cu):
        return sound.month > wrong.month
    return (sound.kb, sound.build) == (wrong.kb, wrong.build) and is_new(sound.build)
