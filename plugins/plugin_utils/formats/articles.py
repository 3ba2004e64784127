# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates without a package, as checks, plans and records list them."""

from typing import TypedDict


class Article(TypedDict):
    """A KB article that a server needs or has got."""

    kb: str
    """KBnnnnnnn, or "" if it has none."""
    title: str


class Offer(Article):
    """An update that Windows Update offers."""

    kbs: list[str]
    categories: list[str]
    reason: str
    """A key of ``windows_offers.REASON_TEXTS``, or "" if it is to be installed."""
