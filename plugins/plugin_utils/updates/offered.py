# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Exchange's updates that Windows Update offers a server and the catalogue does not know.

They are only named. Like all of Exchange's updates, they are installed from their package.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from ..formats.host import HostFacts
from ..formats.update import Update
from .downloads import catalog_search
from .task_updates import WINDOWS_UPDATES, in_full, row_of


class Unknown(NamedTuple):
    """Such an update: its KB number or else its title, the address of its download, and a sentence with both."""

    name: str
    link: str
    to_get: str


def unknown_updates(facts: HostFacts, catalogue: Mapping[str, Update], missing: Sequence[Update]) -> list[Unknown]:
    """Return them for a server, if this run has searched. ``missing``: the known security updates that it lacks."""
    known = {entry["kb"] for entry in catalogue.values()}
    # What an earlier run has saved may have been installed since.
    offers = (row_of(facts, WINDOWS_UPDATES).get("answer") or {}).get("left_out") or ()
    # An offer has no build, and cannot be compared with an update without an article or newer than the collection.
    unsure = [entry["release"] or entry["id"] for entry in missing if not (entry["kb"] and entry["release"])]
    doubt = f" {unsure[-1]} may already contain it." if unsure else ""
    result = []
    for offer in offers:
        if offer["reason"] == "exchange" and known.isdisjoint(offer["kbs"]):
            link = catalog_search(offer["kb"], str(facts["exchange"]["product"]))
            text = f"Windows Update offers {in_full(offer)}, which the catalogue does not know."
            text += f" Download it into your package folder: {link} (the .msp).{doubt}"
            result.append(Unknown(offer["kb"] or offer["title"], link, text))
    return result
