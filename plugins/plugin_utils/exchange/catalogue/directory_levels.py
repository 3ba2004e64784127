# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Cumulative updates for which Active Directory is prepared. Pure.

The setup of a newer update extends the schema, then changes the organisation, then the domain, and leaves a number in
each. The numbers only grow, even from one product to the next, so the highest number of each part counts.
"""

from collections.abc import Mapping
from typing import Any

from ...updates.cumulative import unprepared_parts
from ...updates.versions import build_numbers
from .builds import load_data


def cumulative_update_key(entry: Mapping[str, Any]) -> str:
    """Return the name of a cumulative update in the catalogue: ``exchange2019-cu15``."""
    return f"exchange{entry['product']}-{str(entry['name']).lower()}"


def prepared_for(numbers: Mapping[str, int | None]) -> list[str]:
    """Return the newest cumulative updates for which the directory is prepared. Some share their numbers.

    ``numbers``: the number of each part of the directory, or None if it has none.
    """
    table: dict[int, dict[str, Any]] = load_data("cumulative_updates.yml")
    prepared = [
        entry for entry in table.values() if "directory" in entry and not unprepared_parts(entry["directory"], numbers)
    ]
    prepared.sort(key=lambda entry: build_numbers(entry["build"]))
    return [cumulative_update_key(entry) for entry in prepared if entry["directory"] == prepared[-1]["directory"]]
