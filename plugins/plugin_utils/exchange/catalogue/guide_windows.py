# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The current builds of Windows Server in the documents of the Security Update Guide.

The documents have these oddities [V, those of 2024 to 2026]:

* A month also lists builds of earlier and of later months.
* A hotpatch has a lower revision than the cumulative update of its month, and is not always labelled (November 2026).
* Windows Server 2025 has stray rows with builds of Windows 11.
* Single components have fixes with the build of the whole system (October and December 2025).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ...updates.guide import WindowsBuild
from .guide_document import Document
from .guide_exchange import kb_number
from .modern_exchange import MODERN_WINDOWS

_FIRST_WITH_HOTPATCHES = 20348
_SUBTYPE = re.compile(r"Security ?(Hotpatch)? ?Update", re.IGNORECASE)


class _Row(NamedTuple):
    revision: int
    is_labelled_hotpatch: bool
    kb: str


def has_windows(document: Document) -> bool:
    """Return whether a document has a build of any Windows Server."""
    return any(_rows([document], number) for number in MODERN_WINDOWS)


def windows_builds(current: Document, earlier: Sequence[Document]) -> dict[str, WindowsBuild]:
    """Return the build of each Windows Server in the current document. ``earlier`` includes the month before it."""
    builds = {}
    last_month = max(earlier, key=lambda document: document.month)
    for number, name in MODERN_WINDOWS.items():
        rows = _rows([current], number)
        if not _cumulative(rows):
            continue
        earlier_updates = _cumulative(_rows(earlier, number))
        newest = max(_cumulative(rows) + earlier_updates)
        older = [row.revision for row in earlier_updates if row.revision < newest.revision]
        hotpatches = {}
        if older and _rows([last_month], number) and number >= _FIRST_WITH_HOTPATCHES:
            # Only its revision shows to which month a hotpatch belongs.
            hotpatches = {
                row.kb: f"{number}.{row.revision}" for row in rows if max(older) < row.revision < newest.revision
            }
        builds[name] = WindowsBuild(f"{number}.{newest.revision}", newest.kb, hotpatches)
    return builds


def _cumulative(rows: Iterable[_Row]) -> list[_Row]:
    return [row for row in rows if not row.is_labelled_hotpatch]


def _rows(documents: Iterable[Document], number: int) -> list[_Row]:
    """Return a row for each revision of the Windows Server with this build number. A labelled hotpatch wins."""
    product = f"windows server {MODERN_WINDOWS[number].removeprefix('server')}"
    rows = []
    for fix in (fix for document in documents for fix in document.fixes):
        build = re.fullmatch(rf"10\.0\.{number}\.([0-9]{{1,6}})", fix.build)
        subtype = _SUBTYPE.fullmatch(fix.subtype)
        kb = kb_number(fix.article)
        if build and subtype and kb and fix.product.casefold().startswith(product):
            rows.append(_Row(int(build[1]), bool(subtype[1]), kb))
    return list({row.revision: row for row in sorted(rows)}.values())
