# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the version of Exchange for the number of a random estate."""

from collections.abc import Iterator

from ansible_collections.mailops.exchange.tests.support.estates import random_modern, random_up_to_2003
from ansible_collections.mailops.exchange.tests.support.estates.random_up_to_2003 import MIXED, Case

TODAY = "today"
#: Versions of ten successive cases.
_PRODUCTS = ("2003", "2000", "2003", "5.5", "2003", "2003", "2000", "2003", "5.5", "2003")


def product_of(seed: int) -> str:
    """Return the version of a case if all versions are tried.

    Of 40 cases, 16 have Exchange 2003, 9 have 2000, 7 have 5.5, 6 have 2016 or later, and 2 have several versions.
    """
    if seed % 40 in (14, 34):
        return MIXED
    if seed % 40 in (2, 9, 15, 22, 29, 37):
        return TODAY
    return "2000" if seed % 40 == 38 else _PRODUCTS[seed % 10]


def case(seed: int, product: str = "all") -> Case:
    """Return the case with this number for a version of Exchange."""
    product = product_of(seed) if product == "all" else product
    return random_modern.case(seed) if product == TODAY else random_up_to_2003.case(seed, product)


def smaller(found: Case) -> Iterator[Case]:
    """Yield the same case with one thing less each time."""
    yield from random_modern.smaller(found) if "dags" in found.written else random_up_to_2003.smaller(found)
