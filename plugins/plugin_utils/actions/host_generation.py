# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generation of a host according to the inventory: Exchange 2003 and earlier with its Windows, or later versions."""

from collections.abc import Collection, Iterable

from .. import legacy_loader
from ..exchange.catalogue import load as catalogue
from ..hosts.errors import HostError
from ..settings.update_keys import update_keys
from ..updates.procedures import procedure_of

_LEGACY_GROUPS = ("exchange_5_5", "exchange_2000", "exchange_2003", "windows_2000", "windows_2003")
GROUPS = dict.fromkeys(_LEGACY_GROUPS, True) | dict.fromkeys(
    ("exchange_2013", "exchange_2016", "exchange_2019", "exchange_se"), False
)
"""Groups that ``exchange_directory`` makes, and two for domain controllers -> True for legacy hosts."""


def is_legacy_host(
    groups: Collection[str], product: str | None, updates: Iterable[str], controllers: str
) -> bool | None:
    """Return whether the host is a legacy one, or None if the inventory says nothing or contradicts itself.

    groups: the inventory groups of the host. product: its variable ``exchange_product``. updates: the names of its
    updates. controllers: the group of the domain controllers. They get no update, and one of them can run Windows
    Server 2003 next to Exchange 2013.
    """
    answers = {GROUPS[name] for name in groups if name in GROUPS}
    if not answers and product:
        answers = {procedure_of(product).legacy}
    if not answers and controllers not in groups:
        answers = {is_legacy for name in updates for is_legacy in _are_legacy_updates(name)}
    return answers.pop() if len(answers) == 1 else None


def _are_legacy_updates(update: str) -> set[bool]:
    """Return for each catalogue entry of an update name whether it is for Exchange 2003 and earlier.

    The result is empty for an update that only a custom catalogue has.
    """
    known = catalogue.builtin_updates()
    try:
        return {legacy_loader.is_legacy_update(known[key]) for key in update_keys(update, known)}
    except HostError, KeyError:
        return set()
