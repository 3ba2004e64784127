# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dates and times in settings and signed statements."""

import re
from calendar import monthrange
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta, timezone, tzinfo
from typing import Any
from zoneinfo import ZoneInfo

from . import zones

FORM = "2026-11-22 04:00 (24-hour clock), or with a time zone 2026-11-22 04:00+01:00"
ZONE_PATTERN = (
    r"\ ?(?:(?P<utc>Z|UTC|GMT)|(?P<offset>[+-]\d\d(?::?\d\d)?)(?::00)?"
    r"|(?:UTC|GMT)\ ?(?P<from_utc>[+-](?:\d\d?(?::\d\d)?|\d{4})))?"
)
"""Pattern for the end of a time: UTC, +01:00, or UTC+1."""
# Python's own parser is not used: it reads 22.30 as 22:00 and a fraction of a second, and differs between releases.
_DATE_AND_TIME = re.compile(
    r"""(?P<year>\d{4})
    (?: -(?P<month>\d\d?)-(?P<day>\d\d?) | (?P<month_and_day>\d{4}) | -?W(?P<week>\d\d)-?(?P<weekday>\d) )
    (?: (?:[T_/\ ]|,\ ?) (?P<time>
        \d\d?:\d\d:\d\d | \d\d?\.\d\d\.\d\d | \d{6}  # with seconds
        | \d\d? (?: [:.,H]\d\d | H )? | \d{4}        # 22:30, 22.30, 22,30, 22h30, 22h, 22, 2230
        ) (?P<fraction>[.,]\d+)?
    )?"""
    + ZONE_PATTERN,
    re.VERBOSE,
)
_LOWEST_OFFSET = timedelta(hours=-12)
_HIGHEST_OFFSET = timedelta(hours=14)
"""Limits of the time zones in use. 22:00-23:00 is a span, not a time with its offset."""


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

    def __str__(self) -> str:
        """Return the moment as it was understood, in the form of the manual."""
        named_zone = self.at.tzinfo if isinstance(self.at.tzinfo, ZoneInfo) else None
        # Beside a name, only the second of two equal times needs its offset.
        at = self.at.replace(tzinfo=None) if named_zone and not self.at.fold else self.at
        text = at.isoformat(" ", "seconds" if at.second else "minutes")
        if self.whole_day:
            text = text.replace(" 00:00", "", 1)
        return f"{text} {named_zone}" if named_zone else text

    def to_epoch_seconds(self) -> float:
        """Return epoch seconds. Without a time zone, it is local time of the control node.

        When clocks are put back, the first of the two possible times counts. Raises InvalidDate for a time that does
        not exist because clocks are put forward.
        """
        if not time_exists(self.at):
            raise InvalidDate(f"daylight saving time starts that night, so {self.at:%H:%M} does not exist")
        return self.at.timestamp()

    def is_ambiguous(self) -> bool:
        """Return whether that local time exists twice, because clocks are put back."""
        first, second = (self.at.replace(fold=fold) for fold in (0, 1))
        return not self.at.fold and first.timestamp() < second.timestamp()


def time_exists(at: datetime) -> bool:
    """Return whether clocks ever show that time. They skip some when daylight saving time starts."""
    return datetime.fromtimestamp(at.timestamp(), at.tzinfo) == at


def read(written: Any) -> Moment:
    """Return the moment for a text such as ``2026-11-22 04:00``. 24:00 is 00:00 of the next day.

    Dates without quotes, which YAML has already converted, are accepted, too. Raises InvalidDate.
    """
    text, named_zone = split_zone_name(written.isoformat() if isinstance(written, date) else str(written))
    match = _DATE_AND_TIME.fullmatch(text)
    numbers = [int(digits) for digits in re.findall(r"\d\d?", match["time"] or "")] if match else []
    # Only seconds have a fraction: 22.5 and 22:30.5 have no certain meaning.
    if match is None or (match["fraction"] and len(numbers) < 3):
        raise InvalidDate("")

    year, month, day = _read_day(match)
    hour, minute, second = [*numbers, 0, 0, 0][:3]
    if not 1 <= month <= 12:
        raise InvalidDate(f"there is no month {month}")
    if not 1970 <= year < 9999:
        raise InvalidDate(f"the year is {year}")
    if not 1 <= day <= monthrange(year, month)[1]:
        raise InvalidDate(f"that month has no day {day}")

    is_end_of_day = hour == 24 and minute == second == 0
    if (hour > 23 and not is_end_of_day) or minute > 59 or second > 59:
        raise InvalidDate("that time does not exist")

    at = datetime(year, month, day, 0 if is_end_of_day else hour, minute, second, tzinfo=read_offset(match))
    if is_end_of_day:
        at += timedelta(days=1)
    return Moment(_in_zone(at, named_zone) if named_zone else at, whole_day=not numbers)


def split_zone_name(written: str) -> tuple[str, ZoneInfo | None]:
    """Return a text in capitals without the name of a time zone at its end, and that zone. Raises InvalidDate."""
    try:
        return zones.split_name(written)
    except zones.UnknownZone as error:
        raise InvalidDate(str(error)) from None


def read_window_time(written: Any) -> float:
    """Return epoch seconds of one end of a maintenance window, which needs a time of day. Raises InvalidDate."""
    moment = read(written)
    if moment.whole_day:
        raise InvalidDate("the time of day is missing")
    return moment.to_epoch_seconds()


def format_with_zone(written: Any) -> str:
    """Return a time as it was understood, with the time zone of the control node if it has none. Raises InvalidDate."""
    moment = read(written)
    return str(moment) if moment.has_zone else f"{moment} {moment.at.astimezone().tzname()}"


def _read_day(match: re.Match[str]) -> tuple[int, int, int]:
    """Return year, month and day, which are not checked yet."""
    year = int(match["year"])
    if match["month_and_day"]:
        return year, *divmod(int(match["month_and_day"]), 100)
    if not match["week"]:
        return year, int(match["month"]), int(match["day"])
    try:
        day = date.fromisocalendar(year, int(match["week"]), int(match["weekday"]))
    except ValueError:
        raise InvalidDate("that week or weekday does not exist") from None
    return day.year, day.month, day.day


def _in_zone(at: datetime, zone: tzinfo) -> datetime:
    """Return a time in a named zone. Raises InvalidDate if its own offset contradicts that."""
    local = at.astimezone(zone) if at.tzinfo else at.replace(tzinfo=zone)
    if at.tzinfo and local.utcoffset() != at.utcoffset():
        raise InvalidDate(f"{zone} has the offset {local:%z} at that time")
    return local


def read_offset(match: re.Match[str]) -> timezone | None:
    """Return the time zone that the pattern ``ZONE_PATTERN`` has matched, if any. Raises InvalidDate."""
    text = match["offset"] or match["from_utc"]
    if not text:
        return UTC if match["utc"] else None
    hours, minutes = [*map(int, re.findall(r"\d\d?", text)), 0][:2]
    offset = timedelta(hours=hours, minutes=minutes)
    if text.startswith("-"):
        offset = -offset
    if minutes > 59 or not _LOWEST_OFFSET <= offset <= _HIGHEST_OFFSET:
        raise InvalidDate(f"there is no time zone {text}")
    return timezone(offset)
