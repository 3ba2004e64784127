# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The current builds of Windows Server in the documents of the Security Update Guide.

The documents have these oddities [V, those of 2023 to 2026]:

* A month also lists builds of earlier and of later months.
* A hotpatch has a lower revision than the cumulative update of its month, and is not always labelled (November 2026).
* Windows Server 2025 has stray rows with builds of Windows 11.
* Single components have fixes with the build of the whole system (October and December 2025).
* A build may have two dots in a row (October 2024), and a hotpatch that of the cumulative update (August 2023).
"""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ...updates.guide import UnclearRow, WindowsBuild
from .guide_document import Document, Fix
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
    return any(_rows([document], os_build) for os_build in MODERN_WINDOWS)


def windows_builds(current: Document, earlier: Sequence[Document]) -> dict[str, WindowsBuild]:
    """Return the build of each Windows Server in the current document. ``earlier`` includes the month before it."""
    builds = {}
    last_month = max(earlier, key=lambda document: document.month)
    for os_build, name in MODERN_WINDOWS.items():
        rows = _rows([current], os_build)
        if not _cumulative_rows(rows):
            continue

        earlier_updates = _cumulative_rows(_rows(earlier, os_build))
        newest = max(_cumulative_rows(rows) + earlier_updates)
        older_revisions = [row.revision for row in earlier_updates if row.revision < newest.revision]

        hotpatches = {}
        if older_revisions and _rows([last_month], os_build) and os_build >= _FIRST_WITH_HOTPATCHES:
            # Only its revision shows to which month a hotpatch belongs.
            hotpatches = {
                row.kb: f"{os_build}.{row.revision}"
                for row in rows
                if max(older_revisions) < row.revision < newest.revision
                or (row.is_labelled_hotpatch and row.revision == newest.revision)
            }
        builds[name] = WindowsBuild(f"{os_build}.{newest.revision}", newest.kb, hotpatches)
    return builds


def unclear_windows(current: Document, earlier: Sequence[Document]) -> list[UnclearRow]:
    """Return the rows that cannot be used, for each Windows Server of which the month has no new build."""
    unclear = set()
    for os_build, name in MODERN_WINDOWS.items():
        cumulative = _cumulative_rows(_rows([current], os_build))
        last_revision = max((row.revision for row in _cumulative_rows(_rows(earlier, os_build))), default=-1)
        if any(row.revision > last_revision for row in cumulative):
            continue
        for fix in _fixes([current], os_build):
            if not cumulative or _read_row(fix, os_build) is None:
                unclear.add(UnclearRow(f"{current.month:%Y-%m}", name, "", kb_number(fix.article)))
    return sorted(unclear)


def _cumulative_rows(rows: Iterable[_Row]) -> list[_Row]:
    return [row for row in rows if not row.is_labelled_hotpatch]


def _rows(documents: Iterable[Document], os_build: int) -> list[_Row]:
    """Return a row for each revision of the Windows Server with this build number.

    A labelled hotpatch wins, because a component's fix may have its build. Only the newest update stays beside it.
    """
    rows = sorted(filter(None, (_read_row(fix, os_build) for fix in _fixes(documents, os_build))))
    by_revision = {row.revision: row for row in rows}
    hotpatches = {row.kb for row in rows if row.is_labelled_hotpatch}
    newest = [row for row in rows if row.kb not in hotpatches][-1:]
    return sorted({*by_revision.values(), *newest})


def _fixes(documents: Iterable[Document], os_build: int) -> list[Fix]:
    """Return the security updates and hotpatches of the Windows Server with this build number."""
    product = f"windows server {MODERN_WINDOWS[os_build].removeprefix('server')}"
    return [
        fix
        for document in documents
        for fix in document.fixes
        if fix.product.casefold().startswith(product) and _SUBTYPE.fullmatch(fix.subtype)
    ]


def _read_row(fix: Fix, os_build: int) -> _Row | None:
    build = re.fullmatch(rf"10\.+0\.+{os_build}\.+([0-9]{{1,6}})", fix.build)
    kb = kb_number(fix.article)
    return _Row(int(build[1]), "hotpatch" in fix.subtype.casefold(), kb) if build and kb else None
