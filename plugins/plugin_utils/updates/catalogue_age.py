# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The age of the catalogue: whether Microsoft may have released a security update that it does not know."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date, timedelta
from typing import Any

from .downloads import catalog_search
from .procedures import procedure_of
from .security import MODERN

REFRESH = "Add Microsoft's current builds, which mailops.exchange.catalogue writes, to mailops_exchange_catalogue."


def last_patch_tuesday(today: date) -> date:
    """Return the latest second Tuesday of a month, which may be today."""
    days = (today - timedelta(days=back) for back in range(36))
    return next(day for day in days if day.weekday() == 1 and 8 <= day.day <= 14)


def is_supported(product: str, today: date) -> bool:
    """Return whether Microsoft still supports a product. Paid extended support does not count."""
    until = procedure_of(product).supported_until
    return not until or str(today) <= until


def missed_patch_tuesday(product: str, checked: date | None, today: date) -> str | None:
    """Return the last Patch Tuesday if it is after the catalogue's date, and the product still gets updates."""
    tuesday = last_patch_tuesday(today)
    missed = checked is not None and tuesday > checked and product in MODERN and is_supported(product, today)
    return str(tuesday) if missed else None


def describe_outdated(products: Iterable[str], checked: date | None, today: date) -> str | None:
    """Return that the catalogue is outdated, or None if it is not for any of these products."""
    for product in products:
        if tuesday := missed_patch_tuesday(product, checked, today):
            return _age(checked, tuesday)
    return None


def _age(checked: object, tuesday: str) -> str:
    return f"the catalogue is of {checked}, before the Patch Tuesday of {tuesday}"


def age_warning(product: str, checked: object, tuesday: str) -> str:
    """Return that the catalogue is outdated, and where to look, as text that begins in lower case."""
    return f"{_age(checked, tuesday)}. {REFRESH} Or look for a newer security update: {catalog_search(None, product)}"


def describe_age(rows: Sequence[Mapping[str, Any]]) -> str:
    """Return the date of the catalogue, as a warning if it is outdated and Microsoft Update does not make up for it."""
    if old := next((row for row in rows if row["patch_tuesday"] and not row["silence_is_proof"]), None):
        return f"WARNING: {age_warning(old['product'], old['catalogue_date'], old['patch_tuesday'])}"
    return next((f"The catalogue is of {row['catalogue_date']}." for row in rows if row["catalogue_date"]), "")
