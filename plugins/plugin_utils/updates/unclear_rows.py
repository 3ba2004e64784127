# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers for which Microsoft may have published an update in a row that cannot be understood."""

from collections.abc import Iterable

from ..formats.host import Exchange
from .catalogue_age import last_patch_tuesday
from .guide import UnclearRow
from .kinds import kind_of
from .levels import has_package_path
from .patch_baseline import PatchBaseline
from .security import is_for_same_cu


def may_concern(row: UnclearRow, product: str | None, cumulative_update: str | None) -> bool:
    """Return whether a row may be for this Exchange. ``cumulative_update`` is None if the collection lacks its name."""
    return row.product in ("", product) and (not cumulative_update or row.cumulative_update in ("", cumulative_update))


def unclear_exchange_rows(exchange: Exchange, baseline: PatchBaseline) -> list[UnclearRow]:
    """Return the rows that may be for a server's Exchange. A later catalogue of the collection makes up for them."""
    guide = baseline.guide
    if guide is None or (baseline.catalogue_date and guide.checked < last_patch_tuesday(baseline.catalogue_date)):
        return []
    return [row for row in guide.unclear if may_concern(row, exchange["product"], exchange["cumulative_update"])]


def describe_unclear_exchange(exchange: Exchange, baseline: PatchBaseline) -> str | None:
    """Return a sentence if a server's newest update may be in such a row, and no package tells its build."""
    with_package = {
        entry["kb"]
        for entry in baseline.catalogue.values()
        if kind_of(entry).is_security_update
        if entry["kb"] and has_package_path(entry) and is_for_same_cu(entry, exchange["build"])
    }
    rows = [row for row in unclear_exchange_rows(exchange, baseline) if row.kb not in with_package]
    if not rows:
        return None
    return (
        f"{_describe(rows)} for Exchange, with a build that cannot be understood. Compare the server with Microsoft's"
        " table of build numbers, and put the package into the package folder."
    )


def describe_unclear_windows(exchange: Exchange, baseline: PatchBaseline) -> str | None:
    """Return a sentence if the current update of a server's Windows may be in such a row, and it lacks that KB."""
    unclear = baseline.guide.unclear if baseline.guide else ()
    rows = [row for row in unclear if row.product == exchange["os"].get("name")]
    if not rows or any(row.kb in exchange["hotfixes"] for row in rows):
        return None
    return (
        f"{_describe(rows)} for its Windows, with a build that cannot be understood. Compare the server with"
        " Microsoft's update history."
    )


def _describe(rows: Iterable[UnclearRow]) -> str:
    updates = dict.fromkeys(f"{row.kb or 'an update'} ({row.month})" for row in rows)
    return f"Microsoft's Security Update Guide lists {', '.join(updates)}"
