# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The maintenance window: times that recur, and the two moments that they mean for one run."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime, time, timedelta, tzinfo
from zoneinfo import ZoneInfo

from . import dates
from .dates import InvalidDate, Moment

_ZONES = "in quotes, on the 24-hour clock, optionally with a time zone such as Europe/Berlin or +01:00"
START_FORM = f"a time such as 2026-11-21 22:00, Saturday 22:00 or 22:00 ({_ZONES})"
END_FORM = f"a time such as 2026-11-22 04:00, Sunday 04:00 or 04:00 ({_ZONES}), or a length such as +6h or +90min"
LATE = 3600.0
"""Seconds after a recurring start without an end in which a run still starts at once. Timers are never early."""
_DAYS = ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")
_WEEKDAYS = {name.upper()[:length]: number for number, name in enumerate(_DAYS) for length in (3, None)}
# Hours need their minutes: 6h may be meant as a length, and 1320 is what YAML makes of 22:00.
_RECURRING = re.compile(r"(?:(?P<day>[A-Z]+),? )?(?P<clock>\d\d?:\d\d(?::\d\d)?|\d\d?\.\d\d)" + dates.ZONE)
_LENGTH = re.compile(r"\+ ?(?:(?P<hours>\d{1,3}) ?H)? ?(?:(?P<minutes>\d{1,4}) ?M(?:IN)?)?" + dates.ZONE)


@dataclass(frozen=True)
class Recurring:
    """A time of every day, or of one day of the week."""

    clock: time
    weekday: int | None
    zone: tzinfo | None

    def __str__(self) -> str:
        """Return the time as it was understood."""
        day = "" if self.weekday is None else f"{_DAYS[self.weekday]} "
        return f"{day}{self.clock.isoformat('seconds' if self.clock.second else 'minutes')}{_zone_text(self.zone)}"

    def around(self, seconds: float) -> Iterator[float]:
        """Yield its occurrences in the weeks before and after a moment, in their order and as epoch seconds.

        When clocks are put back, the first of two times counts. A time that they skip counts when they have passed it,
        because nobody is there to correct it.
        """
        today = datetime.fromtimestamp(seconds, self.zone).date()
        for day in (today + timedelta(days=number) for number in range(-8, 16)):
            if self.weekday in (None, day.weekday()):
                at = datetime.combine(day, self.clock, self.zone)
                while not dates.exists(at):
                    at = at.replace(second=0) + timedelta(minutes=1)
                yield at.timestamp()


@dataclass(frozen=True)
class Length:
    """The time that passes from the start of the window to its end, whatever the clocks do."""

    minutes: int
    zone: tzinfo | None

    def __str__(self) -> str:
        """Return the length as it was understood."""
        hours, minutes = divmod(self.minutes, 60)
        return f"+{f'{hours}h' * bool(hours)}{f'{minutes}min' * bool(minutes)}{_zone_text(self.zone)}"


_Time = Moment | Recurring | Length


@dataclass(frozen=True)
class Window:
    """The maintenance window of one run. Either end may be missing."""

    start: Moment | None
    end: Moment | None

    @property
    def opens(self) -> float:
        """The start in epoch seconds."""
        return self.start.to_epoch_seconds() if self.start else -math.inf

    @property
    def closes(self) -> float:
        """The end in epoch seconds."""
        return self.end.to_epoch_seconds() if self.end else math.inf

    @property
    def zone(self) -> tzinfo | None:
        """The time zone in which the site reads the clock. None is that of the control node."""
        at = next((each.at for each in (self.start, self.end) if each), None)
        # The offset of local time says nothing about daylight saving time.
        local = at is None or (not isinstance(at.tzinfo, ZoneInfo) and at.utcoffset() == at.astimezone().utcoffset())
        return None if at is None or local else at.tzinfo

    def texts(self) -> tuple[str, str]:
        """Return start and end with their time zone. A missing one is empty."""
        return dates.with_zone(self.start) if self.start else "", dates.with_zone(self.end) if self.end else ""


def read_start(written: str) -> Moment | Recurring:
    """Return the start of a window. Raises InvalidDate."""
    moment = read_end(written)
    if isinstance(moment, Length):
        raise InvalidDate("only the end can be a length")
    return moment


def read_end(written: str) -> _Time:
    """Return the end of a window. Raises InvalidDate."""
    text, named = dates.split_zone_name(written)
    match = _LENGTH.fullmatch(text) or _RECURRING.fullmatch(text)
    if not match:
        dates.window(written)
        return dates.read(written)
    offset = dates.read_offset(match)
    if named and offset:
        raise InvalidDate("it has two time zones")
    if match.re is _LENGTH:
        minutes = int(match["hours"] or 0) * 60 + int(match["minutes"] or 0)
        if not minutes:
            raise InvalidDate("it has no hours or minutes")
        return Length(minutes, named or offset)
    if match["offset"] and match["offset"].startswith("-"):
        raise InvalidDate("that looks like a span; west of Greenwich, use a name such as America/New_York")
    if match["day"] and match["day"] not in _WEEKDAYS:
        raise InvalidDate(f"{match['day'].capitalize()} is no English day of the week")
    at = dates.read(f"2000-01-01 {match['clock']}").at  # 24:00 is on the 2nd.
    weekday = (_WEEKDAYS[match["day"]] + at.day - 1) % 7 if match["day"] else None
    return Recurring(at.time(), weekday, named or offset)


def is_ambiguous(written: str) -> bool:
    """Return whether an end of the window has a date on which its time exists twice."""
    end = read_end(written)
    return isinstance(end, Moment) and end.is_ambiguous()


def resolve(start: str | None, stop: str | None, now: float) -> Window:
    """Return the window that ``now`` is in, or else the next one. Raises InvalidDate.

    Two dates stay as they are, so the texts of the result can be handed on and resolved again at any time.
    """
    first: _Time | None = read_start(start) if start else None
    last = read_end(stop) if stop else None
    first_zone, last_zone = _zone_of(first, last), _zone_of(last, first)
    first, last = first and _with_zone(first, first_zone), last and _with_zone(last, last_zone)
    if isinstance(first, Recurring):
        opens, closes = _occurrence(first, last, now)
    else:
        opens = first.to_epoch_seconds() if isinstance(first, Moment) else now
        closes = _end_after(last, opens)
    if first and closes <= opens:
        raise InvalidDate("the window must start before it ends")
    return Window(
        _moment(opens, first_zone) if isinstance(first, Recurring | Length) else first,
        _moment(closes, last_zone) if isinstance(last, Recurring | Length) else last,
    )


def _occurrence(start: Recurring, end: _Time | None, now: float) -> tuple[float, float]:
    """Return both ends of the current or next window with a recurring start, in epoch seconds."""
    weekly = isinstance(end, Recurring) and end.weekday is not None
    if isinstance(end, Moment) or (weekly and start.weekday is None):
        # The end tells the day: 22:00 to Sunday 04:00 begins on Saturday.
        closes = _end_after(end, math.floor(now) + 1)
        return max(each for each in start.around(closes) if each < closes), closes
    starts = list(start.around(now))
    latest = max(each for each in starts if each <= now)
    for opens in starts[starts.index(latest) :]:
        closes = _end_after(end, opens)
        # A window in the hour that clocks skip is empty.
        if closes > opens and now < (closes if end else opens + LATE):
            break
    return opens, closes


def _end_after(end: _Time | None, opens: float) -> float:
    """Return the end of the window that opens at a moment, in epoch seconds."""
    if isinstance(end, Recurring):
        return next(each for each in end.around(opens) if each >= opens)
    if isinstance(end, Length):
        return opens + end.minutes * 60
    return end.to_epoch_seconds() if end else math.inf


def _zone_of(one: _Time | None, other: _Time | None) -> tzinfo | None:
    """Return the time zone of one end: its own, or else that of the other. None is that of the control node."""
    own, others = (each.at.tzinfo if isinstance(each, Moment) else each.zone if each else None for each in (one, other))
    # Since 1.0.0, a date is local time even if the other date has an offset.
    dated = isinstance(one, Moment) and isinstance(other, Moment) and not isinstance(others, ZoneInfo)
    return own if own or dated else others


def _with_zone(written: _Time, zone: tzinfo | None) -> _Time:
    if isinstance(written, Moment):
        return Moment(written.at.replace(tzinfo=zone))
    return replace(written, zone=zone)


def _moment(seconds: float, zone: tzinfo | None) -> Moment:
    """Return a moment that means the same on every computer."""
    at = datetime.fromtimestamp(math.floor(seconds), zone)
    return Moment(at if zone else at.astimezone())


def _zone_text(zone: tzinfo | None) -> str:
    return f" {str(zone).removeprefix('UTC') or 'UTC'}" if zone else ""
