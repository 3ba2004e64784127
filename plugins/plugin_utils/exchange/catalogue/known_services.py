# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of the services of Exchange 5.5, 2000 and 2003."""

from functools import cache
from typing import NotRequired, TypedDict

from .builds import load_data


class KnownService(TypedDict):
    """An entry of data/services.yml, which explains the keys."""

    of: list[str]
    evidence: NotRequired[bool]
    edition: NotRequired[str]


@cache
def exchange_services() -> dict[str, KnownService]:
    """Return the services of Exchange (data/services.yml)."""
    table: dict[str, KnownService] = load_data("services.yml")
    return table
