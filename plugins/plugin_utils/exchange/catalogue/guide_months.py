# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The months of the Security Update Guide that prove which builds are current, and what they say together."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta

from ...hosts.errors import Refused
from ...updates.catalogue_age import last_patch_tuesday
from ...updates.guide import Guide, PublishedUpdate
from ...updates.serviced import SERVICED_CUS
from ...updates.unclear_rows import may_concern
from ...updates.versions import build_numbers, version_tuple
from .guide_document import Document, document_id
from .guide_exchange import exchange_updates
from .guide_windows import has_windows, unclear_windows, windows_builds
from .modern_exchange import product_and_cu
from .security_updates import builtin_entries


def months_to_read(since: date, today: date) -> list[date]:
    """Return the first day of each month from the catalogue's date on, and at least of the last two Patch Tuesdays."""
    first = min(since.replace(day=1), _month_before(last_patch_tuesday(today)))
    months = [today.replace(day=1)]
    while months[0] > first:
        months.insert(0, _month_before(months[0]))
    return months


def make_guide(documents: Iterable[Document], since: date, today: date) -> tuple[Guide, list[str]]:
    """Return what the documents add to the catalogue of the date ``since``, and sentences on what was left out.

    Raises Refused unless they prove the builds of the last Patch Tuesday. Of two copies of a month, the later counts.
    """
    best_last = sorted(documents, key=lambda document: (_is_complete(document), document.revised))
    by_month = {document.month: document for document in best_last}
    if by_month and max(by_month) > today + timedelta(days=1):
        raise Refused(f"{document_id(max(by_month))} is in the future", remedy="Check the control node's clock.")

    patch_tuesday = last_patch_tuesday(today)
    current_month = patch_tuesday.replace(day=1)
    updates, unclear, notes = exchange_updates(list(by_month.values()), since)
    first_needed = min(_last_month_with_updates(updates, since), _month_before(patch_tuesday))

    for month in reversed(months_to_read(since, patch_tuesday)):
        if month in by_month and _is_complete(by_month[month]):
            continue
        state = "does not have the updates of its Patch Tuesday" if month in by_month else "is missing"
        if month >= first_needed:
            raise Refused(
                f"the document {document_id(month)} {state}",
                remedy=f"Microsoft completes it on {_patch_tuesday(month)}, at times hours late. Get it after that.",
            )
        notes.append(f"The document {document_id(month)} {state}. Later updates contain its fixes.")

    earlier_documents = [document for month, document in by_month.items() if month < current_month]
    unclear_windows_rows = unclear_windows(by_month[current_month], earlier_documents)
    notes += [
        f"{document_id(current_month)} lists {row.kb or 'a fix'} for Windows Server "
        f"{row.product.removeprefix('server')}, but the month's build cannot be understood. It is left out, and proves "
        "no such server to be patched."
        for row in unclear_windows_rows
    ]

    guide = Guide(
        since=since,
        # A saved or cached document proves nothing about the days after its last revision. That date may go
        # back to before Patch Tuesday [V, February 2024].
        checked=min(max(by_month[current_month].revised, patch_tuesday), today),
        exchange=tuple(updates),
        windows=windows_builds(by_month[current_month], earlier_documents),
        unclear=(*unclear, *unclear_windows_rows),
    )
    return guide, notes


def keep_unclear_builds(old: Guide, new: Guide) -> Guide:
    """Return the new guide with those builds of an earlier file whose rows can no longer be understood."""
    listed = {update.build for update in new.exchange}
    exchange = [
        update
        for update in old.exchange
        if update.build not in listed and any(may_concern(row, *product_and_cu(update.build)) for row in new.unclear)
    ]
    windows = dict(new.windows)
    for name in (row.product for row in new.unclear if row.product in old.windows):
        if name not in windows or version_tuple(windows[name].build) < version_tuple(old.windows[name].build):
            windows[name] = old.windows[name]
    updates = sorted([*new.exchange, *exchange], key=lambda update: (update.month, build_numbers(update.build)))
    return replace(new, exchange=tuple(updates), windows=windows)


def builds_taken_back(old: Guide, new: Guide) -> list[str]:
    """Return the builds of an earlier file that a new one does not reach, so that servers would seem patched."""
    new_builds = [*_built_in_builds(), *(build_numbers(update.build) for update in new.exchange)]
    lost = []
    for update in old.exchange:
        old_build = build_numbers(update.build)
        if not any(build[:3] == old_build[:3] and build >= old_build for build in new_builds):
            lost.append(update.build)
    for name, row in old.windows.items():
        if name in new.windows:
            is_lost = version_tuple(new.windows[name].build) < version_tuple(row.build)
        else:
            # In a later month, its support may have ended.
            is_lost = last_patch_tuesday(new.checked) <= old.checked
        if is_lost:
            lost.append(row.build)
    return lost


def _last_month_with_updates(updates: Sequence[PublishedUpdate], since: date) -> date:
    """Return the month from which no document may be missing. Each serviced CU's last update contains the earlier."""
    months = {build[:3]: since.replace(day=1) for build in _built_in_builds()}
    months |= {build_numbers(update.build)[:3]: date.fromisoformat(f"{update.month}-01") for update in updates}
    return min(months[cu] for cu in sorted(months)[-SERVICED_CUS:])


def _built_in_builds() -> list[tuple[int, ...]]:
    return [build_numbers(entry["result"]["build"]) for entry in builtin_entries().values()]


def _is_complete(document: Document) -> bool:
    """Return whether a document has its Patch Tuesday. An early one has the status Final, too [V, July 2026]."""
    return "early" not in document.title.casefold().split() and has_windows(document)


def _patch_tuesday(month: date) -> date:
    return last_patch_tuesday(month.replace(day=14))


def _month_before(day: date) -> date:
    return (day.replace(day=1) - timedelta(days=1)).replace(day=1)
