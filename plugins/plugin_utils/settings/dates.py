# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dates and times in settings and signed statements."""

from __future__ import annotations

import re
from calendar import monthrange
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from typing import Any

FORM = "2026-11-22 04:00, or with a time zone 2026-11-22 04:00+01:00"
_WRITTEN = re.compile(
    r"(?P<year>\d{4})-(?P<month>\d{1,2})-(?P<day>\d{1,2})"
    r"(?:[T ](?P<hour>\d{1,2}):(?P<minute>\d{2})(?::(?P<second>\d{2})(?:[.,]\d+)?)?)?"
    r" ?(?P<zone>Z|UTC|GMT|[+-]\d{2}(?::?\d{2})?)?"
)


class InvalidDate(ValueError):
    """An invalid date. The message is a short reason, or empty if the text does not look like a date."""


@dataclass(frozen=True)
class Moment:
    """A date, optionally with a time of day and a time zone."""

    at: datetime
    """Naive if no time zone is given."""
    whole_day: bool = False

    @property
    def has_zone(self) -> bool:
        """True if it has a time zone."""
        return self.at.tzinfo is not None

    def to_epoch_seconds(self) -> float:
        """Return epoch seconds. Without a time zone, it is local time of the control node.

        When clocks are put back, the first of the two possible times counts. Raises InvalidDate for a time that does
        not exist because clocks are put forward.
        """
        seconds = self.at.timestamp()
        if not self.has_zone and datetime.fromtimestamp(seconds) != self.at:
            raise InvalidDate(f"daylight saving time starts that night, so {self.at:%H:%M} does not exist")
        return seconds

    def is_ambiguous(self) -> bool:
        """Return whether that local time exists twice, because clocks are put back."""
        first, second = (self.at.replace(fold=fold) for fold in (0, 1))
        return not self.has_zone and first.timestamp() < second.timestamp()


def read(written: Any) -> Moment:
    """Return the moment for a text such as ``2026-11-22 04:00``. 24:00 is 00:00 of the next day.

    Dates without quotes, which YAML has already converted, are accepted, too. Raises InvalidDate.
    """
    if isinstance(written, date):
        # The loader's own types have further attributes.
        return Moment(datetime.fromisoformat(written.isoformat()), whole_day=not isinstance(written, datetime))
    text = " ".join(str(written).split()).upper()
    found = _WRITTEN.fullmatch(text)
    if found is None:
        return _other_form(text)
    year, month, day = (int(found[name]) for name in ("year", "month", "day"))
    hour, minute, second = (int(found[name] or 0) for name in ("hour", "minute", "second"))
    if not 1 <= month <= 12:
        raise InvalidDate(f"there is no month {month}")
    if not 1970 <= year < 9999:
        raise InvalidDate(f"the year is {year}")
    if not 1 <= day <= monthrange(year, month)[1]:
        raise InvalidDate(f"that month has no day {day}")
    midnight = hour == 24 and minute == second == 0
    if (hour > 23 and not midnight) or minute > 59 or second > 59:
        raise InvalidDate("that time does not exist")
    at = datetime(year, month, day, 0 if midnight else hour, minute, second, tzinfo=_zone(found["zone"]))
    return Moment(at + timedelta(days=1) if midnight else at, whole_day=found["hour"] is None)


def window(written: Any) -> float:
    """Return epoch seconds of one end of a maintenance window, which needs a time of day. Raises InvalidDate."""
    moment = read(written)
    if moment.whole_day:
        raise InvalidDate("the time of day is missing")
    return moment.to_epoch_seconds()


def with_zone(written: Any) -> str:
    """Return a time as it was written, with the time zone of the control node if it has none. Raises InvalidDate."""
    moment = read(written)
    return str(written) if moment.has_zone else f"{written} {moment.at.astimezone().tzname()}"


def _zone(text: str | None) -> Any:
    if text is None:
        return None
    if text in ("Z", "UTC", "GMT"):
        return UTC
    try:
        return datetime.fromisoformat(f"2000-01-01T00:00{text}").tzinfo
    except ValueError:
        raise InvalidDate(f"there is no time zone {text}") from None


def _other_form(text: str) -> Moment:
    """Parse the other forms of ISO 8601, such as 20261122T0400."""
    try:
        return Moment(datetime.fromisoformat(text), whole_day=not re.search(r"\dT\d|\d \d", text))
    except ValueError:
        raise InvalidDate("") from None
