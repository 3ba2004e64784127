# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Exchange's updates that Windows Update offers a server. Each one is missing, whatever the catalogue says.

They are only named. Like all of Exchange's updates, they are installed from their package.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ..formats.articles import Offer
from ..formats.host import HostFacts
from ..formats.update import Update
from .downloads import catalog_search
from .missing_releases import release_name
from .task_updates import WINDOWS_UPDATES, full_title, task_update_facts
from .windows_offers import REJECT_SETTING


class UnknownUpdate(NamedTuple):
    """An offered update that the catalogue does not know."""

    name: str
    """Its KB number, or else its title."""
    link: str
    """The address of its download."""
    download_advice: str
    """A sentence that names it, and says where to download it."""


def exchange_offers(facts: HostFacts) -> list[Offer]:
    """Return Exchange's updates that this run's search has found for a server, without rejected ones."""
    # What an earlier run has saved may have been installed since.
    offers = (task_update_facts(facts, WINDOWS_UPDATES).get("answer") or {}).get("left_out") or ()
    return [offer for offer in offers if offer["reason"] == "exchange"]


def download_of(offer: Offer, facts: HostFacts) -> str:
    """Return the address at which the Update Catalog lists an offered update."""
    return catalog_search(offer["kb"], str(facts["exchange"]["product"]))


def unknown_updates(facts: HostFacts, missing: Sequence[Update]) -> list[UnknownUpdate]:
    """Return the offered updates that are not among ``missing``, which the server lacks by the catalogue."""
    known_articles = {entry["kb"] for entry in missing}
    # An offer has no build, and cannot be compared with an update without an article or newer than the collection.
    not_comparable = [release_name(entry) for entry in missing if not (entry["kb"] and entry["release"])]
    doubt = ""
    if not_comparable:
        doubt = (
            f" {not_comparable[-1]} may already contain it. If their release notes say so, add the offered KB number to"
            f" {REJECT_SETTING} instead."
        )
    unknown = []
    for offer in exchange_offers(facts):
        if known_articles.isdisjoint(offer["kbs"]):
            link = download_of(offer, facts)
            text = f"Windows Update offers {full_title(offer)}."
            text += f" Download it into your package folder: {link} (the .msp).{doubt}"
            unknown.append(UnknownUpdate(offer["kb"] or offer["title"], link, text))
    return unknown
