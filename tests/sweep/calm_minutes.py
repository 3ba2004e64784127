# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The minutes without mail that a calm night has. They stand in a file, so that a longer planned outage shows."""

from functools import cache
from pathlib import Path
from typing import TypedDict

import yaml


class CalmMinutes(TypedDict):
    """By virtual server, database, server or pool."""

    lost: dict[str, float]
    avoidable: dict[str, float]
    """That part in which a server could serve."""


@cache
def calm_minutes() -> dict[str, CalmMinutes]:
    """Return the minutes of each topology."""
    return yaml.safe_load(Path(__file__).with_suffix(".yml").read_text(encoding="utf-8"))
