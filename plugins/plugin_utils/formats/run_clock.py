# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The time zone in which a run shows times to people: that of its maintenance window, or else the control node's.

Like the locale, it is a property of the process. Each action and each callback sets it from the state of the run
(``actions/run_window.py``). Times in files for programs stay in UTC.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from zoneinfo import ZoneInfo

_zone: tzinfo | None = None


def use(zone: tzinfo | None) -> None:
    """Show times in this zone from now on. None is that of the control node."""
    global _zone
    _zone = zone


@contextmanager
def using(zone: tzinfo | None) -> Iterator[None]:
    """Show times in this zone for a while."""
    before = _zone
    use(zone)
    try:
        yield
    finally:
        use(before)


def at(seconds: float) -> datetime:
    """Return what the clocks show at a moment in epoch seconds."""
    return datetime.fromtimestamp(seconds, UTC).astimezone(_zone)


def zone_name(*moments: datetime) -> str:
    """Return the time zone of some moments: Europe/Berlin, UTC+01:00, or both offsets if clocks change in between."""
    return ", then ".join(dict.fromkeys(map(_zone_name_at, moments)))


def _zone_name_at(moment: datetime) -> str:
    if isinstance(moment.tzinfo, ZoneInfo):
        return moment.tzinfo.key
    return str(timezone(moment.utcoffset() or timedelta()))
