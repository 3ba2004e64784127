# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The age of the catalogue: whether Microsoft may have released a security update that it does not know."""

from calendar import TUESDAY
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, timedelta
from typing import Any

from .downloads import catalog_search
from .procedures import procedure_of
from .security import MODERN_PRODUCTS

REFRESH_CATALOGUE = (
    "Add Microsoft's current builds, which mailops.exchange.catalogue writes, to mailops_exchange_catalogue."
)


def last_patch_tuesday(today: date) -> date:
    """Return the latest second Tuesday of a month, which may be today."""
    recent_days = (today - timedelta(days=days_ago) for days_ago in range(36))
    return next(day for day in recent_days if day.weekday() == TUESDAY and 8 <= day.day <= 14)


def is_same_patch_month(earlier: datetime, later: datetime) -> bool:
    """Return whether no Patch Tuesday separates two times. A night that leads into one is not split."""
    if later - earlier < timedelta(days=1):
        return True
    return last_patch_tuesday(earlier.date()) == last_patch_tuesday(later.date())


def is_supported(product: str, today: date) -> bool:
    """Return whether Microsoft still supports a product. Paid extended support does not count."""
    end_of_support = procedure_of(product).supported_until
    return not end_of_support or str(today) <= end_of_support


def missed_patch_tuesday(product: str, checked: date | None, today: date) -> str | None:
    """Return the last Patch Tuesday if it is after the catalogue's date, and the product still gets updates."""
    tuesday = last_patch_tuesday(today)
    if checked is None or tuesday <= checked:
        return None
    gets_updates = product in MODERN_PRODUCTS and is_supported(product, today)
    return str(tuesday) if gets_updates else None


def describe_outdated(products: Iterable[str], checked: date | None, today: date) -> str | None:
    """Return a text if the catalogue is outdated for one of these products, or None."""
    for product in products:
        if tuesday := missed_patch_tuesday(product, checked, today):
            return _catalogue_is_older(checked, tuesday)
    return None


def _catalogue_is_older(checked: object, tuesday: str) -> str:
    return f"the catalogue was last updated on {checked}, before the Patch Tuesday of {tuesday}"


def _age_warning(product: str, checked: object, tuesday: str) -> str:
    """Return a warning that the catalogue is outdated, with its remedy. It begins in lower case."""
    return (
        f"{_catalogue_is_older(checked, tuesday)}. {REFRESH_CATALOGUE} Or look for a newer security update: "
        f"{catalog_search(None, product)}"
    )


def describe_age(rows: Sequence[Mapping[str, Any]]) -> str:
    """Return the date of the catalogue, as a warning if it is outdated and Microsoft Update does not make up for it."""
    for row in rows:
        # "silence_is_proof": Microsoft Update would have offered a newer security update.
        if row["patch_tuesday"] and not row["silence_is_proof"]:
            return f"WARNING: {_age_warning(row['product'], row['catalogue_date'], row['patch_tuesday'])}"
    for row in rows:
        if row["catalogue_date"]:
            return f"The catalogue was last updated on {row['catalogue_date']}."
    return ""
