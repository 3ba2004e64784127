# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The builds that Microsoft's Security Update Guide has published since the collection's release.

They only inform verdicts and preflight checks. The updates of a run, its steps and its digests never depend on them.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from ..formats.update import Update, unknown_update
from .kinds import kind_of


@dataclass(frozen=True)
class PublishedUpdate:
    """A security update of Exchange, for one cumulative update."""

    key: str
    """The key that its package gets in a package folder."""
    product: str
    cumulative_update: str
    kb: str
    build: str
    month: str
    """The month of the last document that lists it, as 2027-01."""


@dataclass(frozen=True)
class WindowsBuild:
    """The current security update of a version of Windows Server."""

    build: str
    """Build and revision (UBR), as 20348.5870."""
    kb: str
    hotpatches: Mapping[str, str]
    """KB article -> build, for the updates that have the same month's fixes with a lower revision."""


@dataclass(frozen=True, order=True)
class UnclearRow:
    """A row that cannot be understood, and may stand for the newest update. What is unknown of it is empty."""

    month: str
    """As 2027-01."""
    product: str
    """A product of Exchange, such as se, or a version of Windows, such as server2022. Empty: any Exchange."""
    cumulative_update: str
    """As CU1 or RTM."""
    kb: str


@dataclass(frozen=True)
class Guide:
    """The content of the file that the playbook ``catalogue`` writes."""

    since: date
    """The date of the collection's catalogue, which it continues."""
    checked: date
    exchange: tuple[PublishedUpdate, ...]
    windows: Mapping[str, WindowsBuild]
    """By the name of the version, such as server2022."""
    unclear: tuple[UnclearRow, ...] = ()
    """The servers that these rows may concern are not known to be patched."""


def with_published(catalogue: Mapping[str, Update], guide: Guide | None) -> dict[str, Update]:
    """Return the catalogue with the published updates and KB numbers that it lacks. None of them has a package."""
    entries = dict(catalogue)
    key_by_build = {
        entry["result"]["build"]: key for key, entry in entries.items() if kind_of(entry).is_security_update
    }

    for update in guide.exchange if guide else ():
        if key := key_by_build.get(update.build):
            entries[key] = {**entries[key], "kb": entries[key]["kb"] or update.kb}
            continue

        # An update that is released again may keep its KB article.
        key = f"{update.key}-{update.build}" if update.key in entries else update.key
        entries[key] = {
            **unknown_update(key),
            "title": f"Security update {update.kb} for {update.cumulative_update}",
            "kind": "hotfix",
            "product": update.product,
            "cumulative_update": update.cumulative_update,
            "kb": update.kb,
            "result": {"build": update.build},
        }
    return entries
