# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cumulative updates (CUs) that still get security updates, after the date of the collection's catalogue.

Microsoft services the last two CUs [V, its "Exchange Server update FAQ"]. An older one is offered nothing, and so
looks up to date [V, blog.rmilne.ca/?p=46325].
"""

from datetime import timedelta

from ..formats.host import Exchange
from .kinds import kind_of
from .patch_baseline import PatchBaseline
from .unclear_rows import unclear_exchange_rows
from .versions import build_numbers

SERVICED_CUS = 2
_SURELY_SERVICED_FOR = timedelta(days=183)
"""For so long, the newest CU is taken to be one of the last two [I, the dates in cumulative_updates.yml]."""


def count_later_cus(exchange: Exchange, baseline: PatchBaseline) -> int:
    """Return how many later CUs of a server's product are known, also from packages and published builds."""
    known_cus = {
        build_numbers(entry["result"]["build"])[:3]
        for entry in baseline.catalogue.values()
        if kind_of(entry).is_shown_by_build and entry["product"] == exchange["product"]
    }
    return sum(cu > build_numbers(exchange["build"])[:3] for cu in known_cus)


def is_surely_serviced(exchange: Exchange, baseline: PatchBaseline) -> bool:
    """Return whether a server's CU is serviced, whatever Microsoft has released since the catalogue's date."""
    is_recent = baseline.catalogue_date is None or baseline.today - baseline.catalogue_date <= _SURELY_SERVICED_FOR
    return is_recent and not count_later_cus(exchange, baseline)


def describe_left_out_cu(exchange: Exchange, baseline: PatchBaseline) -> str | None:
    """Return a sentence if the last published security update of a server's product is only for later CUs."""
    guide = baseline.guide
    if guide is None or guide.checked != baseline.catalogue_date or unclear_exchange_rows(exchange, baseline):
        return None
    # Up to the month of the collection's catalogue, the file has only the packages that were missing there.
    published = [update for update in guide.exchange if update.month > f"{guide.since:%Y-%m}"]
    of_product = [update for update in published if update.product == exchange["product"]]
    if not of_product:
        return None
    month = max(update.month for update in of_product)
    own_cu = build_numbers(exchange["build"])[:3]
    of_last_month = [update for update in of_product if update.month == month]
    if any(build_numbers(update.build)[:3] <= own_cu for update in of_last_month):
        return None
    serviced_names = " and ".join(sorted({update.cumulative_update for update in of_last_month}))
    return f"Microsoft has published the fixes of {month} only for {serviced_names}: install a newer cumulative update."
