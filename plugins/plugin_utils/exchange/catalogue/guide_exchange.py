# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The security updates of Exchange in the documents of the Security Update Guide.

The documents have these oddities [V, those of 2021 to 2026]:

* An update is listed in the month of each vulnerability that it fixes: that of June 2026 also in May.
* A cumulative update (CU) is labelled as a security update, also under its predecessor (February 2024).
* March 2024 swaps the builds of CU13 and CU14. Each build names its CU, so such rows are corrected.
* A build may be wrong: November 2021 gives CU10 one of CU8.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple

from ...updates.guide import PublishedUpdate, UnclearRow
from ...updates.security import MODERN_PRODUCTS
from ...updates.versions import build_numbers
from .builds import load_data
from .cumulative_updates import is_newer_than_table
from .guide_document import Document, document_id
from .guide_file import published_update
from .modern_exchange import product_and_cu, product_of
from .package_texts import CU_PATTERN, PRODUCT_PATTERN, builds_in, names_exchange
from .security_updates import builtin_entries

_KnownBuilds = dict[str, str | None]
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


class ExchangeUpdates(NamedTuple):
    """The content of the documents for Exchange."""

    updates: list[PublishedUpdate]
    unclear: list[UnclearRow]
    notes: list[str]
    """A sentence for each row that is left out."""


def kb_number(text: str) -> str:
    """Return the description of a fix as KB5133453, or "" if it is anything else."""
    match = re.fullmatch(r"(?:KB ?)?([0-9]{6,7})", text, re.IGNORECASE)
    return f"KB{match[1]}" if match else ""


def exchange_updates(documents: Sequence[Document], since: date) -> ExchangeUpdates:
    """Return the updates that the catalogue of that date lacks.

    A wrong row is left out. It is unclear if it may stand for the newest update: a server must not seem patched then.
    """
    known: _KnownBuilds = {row["build"]: row["kb"] for row in load_data("cumulative_updates.yml").values()}
    known |= {entry["result"]["build"]: entry["kb"] for entry in builtin_entries().values()}
    rows = sorted(
        {
            row
            for document in documents
            for row in _correct_swapped_builds(_rows(document))
            if _adds_to_catalogue(row, known, since)
        }
    )

    faults = _find_faults(rows, known)
    valid_rows = [row for row in rows if row not in faults]
    last_months = {(row.product, row.cu): row.month for row in valid_rows}
    # A new CU is also listed under its predecessor.
    new_cus = {(row.kb, row.build) for row in valid_rows if is_newer_than_table(row.build)}
    unclear: set[UnclearRow] = set()
    notes = []
    for row, fault in faults.items():
        has_later_update = last_months.get((row.product, row.cu), row.month) > row.month
        if has_later_update or (row.kb, row.build) in new_cus:
            notes.append(f"{row.describe()}, but {fault}. A later update makes up for it, so it is left out.")
        else:
            unclear.add(UnclearRow(f"{row.month:%Y-%m}", row.product, row.cu, row.kb))
            notes.append(f"{row.describe()}, but {fault}. It is left out, and proves no such server to be patched.")

    last_rows = {row.build: row for row in valid_rows}.values()
    updates = [published_update(row.build, row.kb, f"{row.month:%Y-%m}") for row in last_rows]
    updates.sort(key=lambda update: (update.month, build_numbers(update.build)))
    return ExchangeUpdates(updates, sorted(unclear), notes)


def _rows(document: Document) -> list[_Row]:
    rows = []
    for fix in document.fixes:
        if names_exchange(fix.product):
            build = next(iter(builds_in(fix.build)), "")
            rows.append(_Row(document.month, _product(fix.product), _cu(fix.product), kb_number(fix.article), build))
    return rows


def _correct_swapped_builds(rows: Sequence[_Row]) -> Iterator[_Row]:
    """Yield the rows of a document. Those of a KB article that have each other's builds get the CU of their build."""
    complete = [row for row in rows if row.kb and row.build]
    levels_of_builds = {(row.kb, *product_and_cu(row.build)) for row in complete}
    by_label: dict[tuple[str | None, ...], _Row] = {
        (row.kb, row.product, _known_cu(row)): row for row in sorted(complete)
    }
    for row in rows:
        row_with_that_label = by_label.get((row.kb, *product_and_cu(row.build))) if row.build else None
        own_build_is_listed = (row.kb, row.product, _known_cu(row)) in levels_of_builds
        if row_with_that_label and own_build_is_listed and not _fits_product(row):
            yield replace(row_with_that_label, build=row.build)
        else:
            yield row


def _product(name: str) -> str:
    match = PRODUCT_PATTERN.search(name)
    if match is None:
        return ""
    # All products except the last one are named after a year.
    return match[1] if match[1].isdigit() else MODERN_PRODUCTS[-1]


def _cu(name: str) -> str:
    if number := CU_PATTERN.search(name):
        return f"CU{int(number[1])}"
    return "RTM" if "RTM" in name.upper() else ""


def _adds_to_catalogue(row: _Row, known: _KnownBuilds, since: date) -> bool:
    """Return whether a row tells something that the catalogue does not."""
    if _is_newer(row.build, known):
        return True
    if row.kb in known.values():
        return False
    fills_gap = bool(row.kb) and row.build in known and not known[row.build] and _fits_product(row)
    return fills_gap or row.month > since


def _is_newer(build: str, known: _KnownBuilds) -> bool:
    if not product_of(build):
        return False
    builds_of_its_cu = [build_numbers(other) for other in known if build_numbers(other)[:3] == build_numbers(build)[:3]]
    return build_numbers(build) > max(builds_of_its_cu) if builds_of_its_cu else is_newer_than_table(build)


def _fits_product(row: _Row) -> bool:
    product, cu = product_and_cu(row.build)
    if row.product not in ("", product):
        return False
    if cu:
        return row.cu in ("", cu)
    # The table lacks the CU of this build, so the row must not name one of the table.
    return (product, row.cu) not in _cus_in_table()


def _known_cu(row: _Row) -> str | None:
    """Return the CU that a row names, or None if it is newer than the table, like ``product_and_cu``."""
    return row.cu if (row.product, row.cu) in _cus_in_table() else None


def _cus_in_table() -> set[tuple[str, str]]:
    return {(entry["product"], entry["name"]) for entry in load_data("cumulative_updates.yml").values()}


def _find_faults(rows: Sequence[_Row], known: _KnownBuilds) -> dict[_Row, str]:
    """Return what is wrong with each wrong row. ``rows`` are sorted by month."""
    first_articles = _first_articles([row for row in rows if row.kb and row.build and _fits_product(row)])
    faults = {row: _describe_fault(row, known, first_articles.get(row.build, set())) for row in rows}
    return {row: fault for row, fault in faults.items() if fault}


def _first_articles(rows: Sequence[_Row]) -> dict[str, set[str]]:
    """Return the KB articles of each build in the first month that lists it. ``rows`` are sorted by month."""
    first_months: dict[str, date] = {}
    articles: dict[str, set[str]] = {}
    for row in rows:
        first_month = first_months.setdefault(row.build, row.month)
        if row.month == first_month:
            articles.setdefault(row.build, set()).add(row.kb)
    return articles


def _describe_fault(row: _Row, known: _KnownBuilds, first_articles: set[str]) -> str:
    """Return what is wrong with a row, or "". ``first_articles``: those with which its build was first listed."""
    if not (row.kb and row.build):
        return "a KB number and a build are expected"
    if not _fits_product(row):
        return "that build belongs to another cumulative update"
    if known.get(row.build) or not (row.build in known or _is_newer(row.build, known)):
        return "the catalogue has that build, or a later one, with another KB number"
    if first_articles != {row.kb}:
        return "that build is also listed with another KB number"
    return ""
