# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tables of what an estate may contain."""

from typing import Any

from ..tables import table

Estate = dict[str, Any]


def limits() -> dict[str, Any]:
    """Return the limits of Windows and Exchange (data/limits.yml)."""
    return table("limits")


def update_keys() -> tuple[str, ...]:
    """Return the keys of all updates for which the lab has a package (data/packages.yml)."""
    return tuple(table("packages")["packages"])
