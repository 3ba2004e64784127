# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The start of Windows, and the rule that tells a restart from a corrected clock."""

import re
from datetime import datetime, timedelta, timezone
from typing import NamedTuple

UPTIME_WRAP_SECONDS = 2**32 / 1000.0
"""After these 49.7 days, the uptime that RPC returns begins again at zero."""
_TOLERANCE_SECONDS = 30.0
"""More than two readings of the same start differ by, and less than any restart takes."""


class WindowsStart(NamedTuple):
    """A reading of when Windows has started. Windows calculates that from its clock, so a correction moves it."""

    at: float
    """Epoch seconds."""
    uptime: float | None = None
    """The seconds from the start to this reading, if they are known."""


def parse_boot_time(value: str) -> WindowsStart | None:
    """Return the start in a CIM date, such as ``20261122101500.500000+060``, or None for another text."""
    match = re.match(r"\s*(\d{14})(?:\.(\d{1,6}))?(?:([+-])(\d{3}))?", value)
    if not match:
        return None
    minutes = int(match[4] or 0) * (-1 if match[3] == "-" else 1)
    moment = datetime.strptime(match[1], "%Y%m%d%H%M%S")
    return WindowsStart(moment.replace(tzinfo=timezone(timedelta(minutes=minutes))).timestamp())


def has_moved(earlier: WindowsStart, later: WindowsStart) -> bool:
    """Return whether two readings show different starts, because of a restart or a corrected clock."""
    return abs(later.at - earlier.at) > _TOLERANCE_SECONDS


def is_restart(earlier: WindowsStart, later: WindowsStart) -> bool:
    """Return whether Windows has restarted between two readings.

    A restart moves the start by at least the earlier uptime, and resets the uptime. A corrected clock moves the start
    by the correction, and lets the uptime grow. Without the earlier uptime, every moved start counts as a restart.
    """
    if not has_moved(earlier, later):
        return False
    if earlier.uptime is None:
        return True
    if _differs_by_one_wrap(later.at - earlier.at, earlier.uptime):
        return False
    if later.uptime is not None and later.uptime < earlier.uptime:
        return True
    return abs(later.at - earlier.at) >= earlier.uptime / 2


def _differs_by_one_wrap(shift: float, earlier_uptime: float) -> bool:
    """Return whether the earlier reading has counted one more wrap, as release 1.10.0 did after a corrected clock."""
    began_before_earlier_reading = shift < earlier_uptime - _TOLERANCE_SECONDS
    return began_before_earlier_reading and abs(shift - UPTIME_WRAP_SECONDS) <= _TOLERANCE_SECONDS
