# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dates in the format of WMI, and as epoch seconds. Pure."""

import re
from datetime import UTC, datetime, timedelta

_CIM = re.compile(r"(\d{14})\.(\d{6})([+-]\d{3})")


def cim_date(moment: float) -> str:
    """Return epoch seconds as a CIM date in UTC: ``20261122101500.000000+000``."""
    return datetime.fromtimestamp(moment, UTC).strftime("%Y%m%d%H%M%S.%f+000")


def epoch(text: str) -> float | None:
    """Return the epoch seconds of a CIM date, or None for any other text.

    An example is ``20261122101500.500000+060``, with the offset in minutes.
    """
    match = _CIM.search(text)
    if not match:
        return None
    try:
        local = datetime.strptime(match[1], "%Y%m%d%H%M%S").replace(tzinfo=UTC)
    except ValueError:
        return None
    return (local - timedelta(minutes=int(match[3]))).timestamp() + int(match[2]) / 1e6


def moment(value: str) -> float | None:
    """Return the epoch seconds of an ISO date (``2026-11-22T10:15:00.5Z``) or a CIM date, or None for other texts."""
    try:
        parsed = datetime.fromisoformat(value.strip())
    except ValueError:
        return epoch(value)
    return (parsed if parsed.tzinfo else parsed.replace(tzinfo=UTC)).timestamp()
