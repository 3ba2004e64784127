# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The maintenance window: times that recur, and the two moments that they mean for one run."""

import math
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, time, timedelta, tzinfo
from typing import cast
from zoneinfo import ZoneInfo

from . import dates, zones
from .dates import InvalidDate, Moment
from .suggestions import nearest

_HOW_TO_WRITE_TIMES = "in quotes, on the 24-hour clock, optionally with a time zone such as Europe/Berlin or +01:00"
START_FORM = f"a time such as 2026-11-21 22:00, Saturday 22:00 or 22:00 ({_HOW_TO_WRITE_TIMES})"
END_FORM = (
    f"a time such as 2026-11-22 04:00, Sunday 04:00 or 04:00 ({_HOW_TO_WRITE_TIMES}), or a length such as +6h or +90min"
)
LATE_START_SECONDS = 3600.0
"""Seconds after a recurring start without an end in which a run still starts at once. Timers are never early."""
_DAYS = ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")
_WEEKDAYS = {spelling.upper(): number for number, name in enumerate(_DAYS) for spelling in (name, name[:3], f"{name}s")}
"""SATURDAY, SAT and SATURDAYS -> the number of the day, with 0 for Monday."""
_CLOCK_PATTERN = r"\d\d?:\d\d(?::\d\d)?|\d\d?\.\d\d|\d\d?H(?:\d\d)?"
_RECURRING = re.compile(rf"(?:EVERY )?(?:(?P<day>[A-Z]+),? )?(?:AT )?(?P<clock>{_CLOCK_PATTERN})" + dates.ZONE_PATTERN)
_LIKE_LENGTH = re.compile(r"\d\d?H|\dH\d\d")
"""Times of day that may be meant as a length, if they are the end and have no day."""
_AFTER_TIME = re.compile(rf"(?i)(?:\+\d+ ?(?:H|MIN)|(?<![\d.:])(?:{_CLOCK_PATTERN})) (?P<after>.+)")
_12_HOUR_CLOCK = re.compile(r"(?i)\b(?P<hour>1[0-2]|0?[1-9])(?:[:.](?P<minute>[0-5]\d))? ?(?P<half>[ap])\.?m\b\.?")
_SEVERAL_DAYS_IN_SECONDS = 4 * 86400
_LENGTH = re.compile(r"\+ ?(?:(?P<hours>\d{1,3}) ?H)? ?(?:(?P<minutes>\d{1,4}) ?M(?:IN)?)?" + dates.ZONE_PATTERN)


@dataclass(frozen=True)
class Recurring:
    """A time of every day, or of one day of the week."""

    clock: time
    weekday: int | None
    zone: tzinfo | None
    midnight: bool = False
    """True if it was written as 24:00 of the day before ``weekday``."""

    def __str__(self) -> str:
        """Return the time as it was understood."""
        day = "" if self.written_day is None else f"{_DAYS[self.written_day]} "
        precision = "seconds" if self.clock.second else "minutes"
        clock = "24:00" if self.midnight else self.clock.isoformat(precision)
        return f"{day}{clock}{_zone_text(self.zone)}"

    @property
    def written_day(self) -> int | None:
        """The day of the week that its text names."""
        if self.weekday is not None and self.midnight:
            return (self.weekday - 1) % 7
        return self.weekday

    def occurrences_around(self, seconds: float) -> Iterator[float]:
        """Yield its occurrences in the weeks before and after a moment, in their order and as epoch seconds.

        When clocks are put back, the first of two times counts. A time that they skip counts when they have passed it,
        because nobody is there to correct it.
        """
        today = datetime.fromtimestamp(seconds, self.zone).date()
        for days_from_today in range(-8, 16):
            day = today + timedelta(days=days_from_today)
            if self.weekday in (None, day.weekday()):
                at = datetime.combine(day, self.clock, self.zone)
                while not dates.time_exists(at):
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
        hours_text = f"{hours}h" if hours else ""
        minutes_text = f"{minutes}min" if minutes else ""
        return f"+{hours_text}{minutes_text}{_zone_text(self.zone)}"


_WrittenTime = Moment | Recurring | Length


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
        moment = self.start or self.end
        if moment is None:
            return None
        at = moment.at
        # The offset of local time says nothing about daylight saving time.
        is_local_offset = not isinstance(at.tzinfo, ZoneInfo) and at.utcoffset() == at.astimezone().utcoffset()
        return None if is_local_offset else at.tzinfo

    def texts(self) -> tuple[str, str, str]:
        """Return start and end with their time zone, and the length. What is missing is empty."""
        start = dates.format_with_zone(self.start) if self.start else ""
        end = dates.format_with_zone(self.end) if self.end else ""
        return start, end, self.length

    @property
    def length(self) -> str:
        """The time from start to end in words: 6 h, 5 h 30 min. Empty if one of them is missing."""
        if not (self.start and self.end):
            return ""
        minutes, seconds = divmod(round(self.closes - self.opens), 60)
        hours, minutes = divmod(minutes, 60)
        parts = ((hours, "h"), (minutes, "min"), (seconds, "s"))
        return " ".join(f"{number} {unit}" for number, unit in parts if number)


def read_start(written: str) -> Moment | Recurring:
    """Return the start of a window. Raises InvalidDate."""
    start = _read_time(written)
    if isinstance(start, Length):
        raise InvalidDate("only the end can be a length")
    return start


def read_end(written: str) -> _WrittenTime:
    """Return the end of a window. Raises InvalidDate."""
    end = _read_time(written)
    without_zone_name, _zone = dates.split_zone_name(written)
    match = _RECURRING.fullmatch(without_zone_name)
    if match and not match["day"] and _LIKE_LENGTH.fullmatch(match["clock"]):
        text = match["clock"].lower()
        length = text if text.endswith("h") else f"{text}min"
        raise InvalidDate(f"{text} may be a length or a time of day. Write +{length} or {end}")
    return end


def time_from_yaml_number(number: int) -> str:
    """Return the time of day from which YAML makes a number, as 1320 from 22:00. Empty if there is none."""
    if not 60 <= number <= 24 * 60:
        return ""
    hours, minutes = divmod(number, 60)
    return f"{hours:02}:{minutes:02}"


def _read_time(written: str) -> _WrittenTime:
    """Return either end of a window. Raises InvalidDate."""
    text, named_zone = dates.split_zone_name(written)
    match = _LENGTH.fullmatch(text) or _RECURRING.fullmatch(text)
    if not match:
        return _read_date(written)

    offset = dates.read_offset(match)
    if named_zone and offset:
        raise InvalidDate("it has two time zones")
    if match.re is _LENGTH:
        minutes = int(match["hours"] or 0) * 60 + int(match["minutes"] or 0)
        if not minutes:
            raise InvalidDate("it has no hours or minutes")
        return Length(minutes, named_zone or offset)

    if match["offset"] and match["offset"].startswith("-"):
        raise InvalidDate("that looks like a span; west of Greenwich, use a name such as America/New_York")
    if match["day"] and match["day"] not in _WEEKDAYS:
        similar_day = nearest(match["day"], _DAYS)
        suggestion = f", but {similar_day} is" if similar_day else ""
        raise InvalidDate(f"{match['day'].capitalize()} is no English day of the week{suggestion}")

    at = dates.read(f"2000-01-01 {match['clock']}").at
    is_next_day = at.day == 2  # It was written as 24:00.
    weekday = _WEEKDAYS[match["day"]] if match["day"] else None
    if weekday is not None and is_next_day:
        weekday = (weekday + 1) % 7
    return Recurring(at.time(), weekday, named_zone or offset, midnight=is_next_day)


def _read_date(written: str) -> Moment:
    """Return a date with its time. Raises InvalidDate, which names the wrong word where that can be told."""
    *words, last_word = written.split() or [""]
    if last_word.upper() in zones.UNAMBIGUOUS_ABBREVIATIONS:
        # With a date, it can be told whether the abbreviation is the one of that season.
        with suppress(InvalidDate):
            moment = _read_date(" ".join([*words, zones.UNAMBIGUOUS_ABBREVIATIONS[last_word.upper()]]))
            if moment.at.tzname() == last_word.upper():
                return moment
    try:
        dates.read_window_time(written)
    except InvalidDate as error:
        raise InvalidDate(str(error) or _find_wrong_word(" ".join(written.split()))) from None
    return dates.read(written)


def _find_wrong_word(text: str) -> str:
    """Return what is wrong with a text that is no time, or an empty text if it is not close to one."""
    return _explain_number(text) or _explain_12_hour_clock(text) or _explain_weekday(text) or _explain_end(text)


def _explain_number(text: str) -> str:
    if not re.fullmatch(r"[0-9]{3,4}", text):
        return ""
    typed_time = "" if text.startswith("0") else time_from_yaml_number(int(text))
    if not typed_time:
        return f"{text} is a number"
    return f'{text} is a number, perhaps what YAML has made of {typed_time}. Then write "{typed_time}"'


def on_24_hour_clock(text: str) -> str:
    """Return a text with 22:00 in place of 10pm."""

    def convert(match: re.Match[str]) -> str:
        hour = int(match["hour"]) % 12
        if match["half"].lower() == "p":
            hour += 12
        return f"{hour:02}:{match['minute'] or '00'}"

    return _12_HOUR_CLOCK.sub(convert, text)


def _explain_12_hour_clock(text: str) -> str:
    match = _12_HOUR_CLOCK.search(text)
    return f"{match[0].rstrip('.')} is on the 12-hour clock. Write {on_24_hour_clock(match[0])}" if match else ""


def _explain_weekday(text: str) -> str:
    """Return what is wrong with the words before and after a day of the week, or an empty text."""
    words = text.split()
    day_index = next((index for index, word in enumerate(words) if word.upper().rstrip(",") in _WEEKDAYS), None)
    if day_index is None:
        return ""
    words_before_day = [word for word in words[:day_index] if word.upper() != "EVERY"]
    from_day_on = " ".join(words[day_index:])
    if words_before_day and _RECURRING.match(from_day_on.upper()):
        return (
            f"a window recurs every day or every week, so it cannot have the word {' '.join(words_before_day)}. Write"
            f" {from_day_on}, and let a timer or a schedule choose the week, or write the date"
        )
    clock_index = next((index for index, word in enumerate(words) if re.fullmatch(_CLOCK_PATTERN, word.upper())), None)
    if clock_index is None:
        return "the time of day is missing" if day_index == len(words) - 1 else ""
    words_between = [word for word in words[day_index + 1 : clock_index] if word.upper() != "AT"]
    if not words_between:
        return ""
    corrected = " ".join([words[day_index], *words[clock_index:]])
    return f"{' '.join(words_between)} is not understood. Write {corrected}"


def _explain_end(text: str) -> str:
    """Return what is wrong with the words after a time of day or a length, or an empty text if there are none."""
    match = _AFTER_TIME.search(text)
    if not match:
        return ""
    if re.match(rf"(?i)(?:-|to|until) ?(?:[a-z]+ )?(?:{_CLOCK_PATTERN})", match["after"]):
        return "that looks like a span; the start and the end are two settings"
    return zones.explain_unknown_zone(match["after"])


def is_ambiguous(written: str) -> bool:
    """Return whether an end of the window has a date on which its time exists twice."""
    end = _read_time(written)
    return isinstance(end, Moment) and end.is_ambiguous()


def resolve(start: str | None, stop: str | None, now: float, replaced_start: str = "") -> Window:
    """Return the window that ``now`` is in, or else the next one. Raises InvalidDate.

    Two dates stay as they are, so the texts of the result can be handed on and resolved again at any time.
    ``replaced_start``: the start that was removed to update now. The end keeps its time zone.
    """
    start_time: _WrittenTime | None = read_start(start) if start else None
    end_time = read_end(stop) if stop else None
    start_zone = _zone_of(start_time, end_time)
    end_zone = _zone_of(end_time, start_time)
    if replaced_start and not start_time:
        end_zone = _zone_of(end_time, read_start(replaced_start))
    if start_time:
        start_time = _with_zone(start_time, start_zone)
    if end_time:
        end_time = _with_zone(end_time, end_zone)

    if isinstance(start_time, Recurring):
        opens, closes = _current_or_next_occurrence(start_time, end_time, now)
    else:
        opens = start_time.to_epoch_seconds() if isinstance(start_time, Moment) else now
        closes = _end_after(end_time, opens)
    if start_time and closes <= opens:
        raise InvalidDate("the window must start before it ends")
    _refuse_same_day(start_time, end_time, closes - opens)

    return Window(
        _portable_moment(opens, start_zone) if isinstance(start_time, Recurring | Length) else start_time,
        _portable_moment(closes, end_zone) if isinstance(end_time, Recurring | Length) else end_time,
    )


def is_overridden(configured: tuple[str, str], given: tuple[str | None, str | None], now: float) -> bool:
    """Return whether a run's start and end differ from the inventory's. An earlier end stays within that window."""
    try:
        usual = resolve(*configured, now)
        actual = resolve(*given, now, replaced_start=configured[0])
    except InvalidDate:
        # The run's own window was checked, so it replaces one that is invalid.
        return True
    has_other_start = usual.start is not None and actual.opens != usual.opens
    return has_other_start or actual.closes > usual.closes


def _refuse_same_day(start: _WrittenTime | None, end: _WrittenTime | None, seconds: float) -> None:
    """Raise InvalidDate for Saturday 22:00 to Saturday 04:00, which means one night and would be open all week."""
    day = _written_day(start)
    recurs = isinstance(start, Recurring) or isinstance(end, Recurring)
    if day is None or day != _written_day(end) or not recurs or seconds < _SEVERAL_DAYS_IN_SECONDS:
        return
    if isinstance(end, Moment):
        next_day: _WrittenTime = Moment(end.at.replace(tzinfo=None) + timedelta(days=1))
    else:
        next_day = Recurring(cast(Recurring, end).clock, (day + 1) % 7, None)
    whole_length = Length(round(seconds / 60), None)
    raise InvalidDate(
        f"the end is on the same day of the week as the start, but not later, so the window would be open for"
        f" {seconds / 3600:.0f} hours. For one night, write the end as {next_day}. If you mean that long,"
        f" write {whole_length}"
    )


def _written_day(written: _WrittenTime | None) -> int | None:
    """Return the day of the week that a start or an end names."""
    if isinstance(written, Moment):
        return written.at.weekday()
    return written.written_day if isinstance(written, Recurring) else None


def _current_or_next_occurrence(start: Recurring, end: _WrittenTime | None, now: float) -> tuple[float, float]:
    """Return both ends of the current or next window with a recurring start, in epoch seconds."""
    end_has_weekday = isinstance(end, Recurring) and end.weekday is not None
    if isinstance(end, Moment) or (end_has_weekday and start.weekday is None):
        # The end tells the day: 22:00 to Sunday 04:00 begins on Saturday.
        closes = _end_after(end, math.floor(now) + 1)
        return max(occurrence for occurrence in start.occurrences_around(closes) if occurrence < closes), closes
    starts = list(start.occurrences_around(now))
    last_opening = max(occurrence for occurrence in starts if occurrence <= now)
    for opens in starts[starts.index(last_opening) :]:
        closes = _end_after(end, opens)
        # A window in the hour that clocks skip is empty.
        latest_start = closes if end else opens + LATE_START_SECONDS
        if closes > opens and now < latest_start:
            break
    return opens, closes


def _end_after(end: _WrittenTime | None, opens: float) -> float:
    """Return the end of the window that opens at a moment, in epoch seconds."""
    if isinstance(end, Recurring):
        return next(occurrence for occurrence in end.occurrences_around(opens) if occurrence >= opens)
    if isinstance(end, Length):
        return opens + end.minutes * 60
    return end.to_epoch_seconds() if end else math.inf


def _zone_of(this_end: _WrittenTime | None, other_end: _WrittenTime | None) -> tzinfo | None:
    """Return the time zone of one end: its own, or else that of the other. None is that of the control node."""
    if own_zone := _written_zone(this_end):
        return own_zone
    other_zone = _written_zone(other_end)
    both_are_dates = isinstance(this_end, Moment) and isinstance(other_end, Moment)
    if both_are_dates and not isinstance(other_zone, ZoneInfo):
        # Since 1.0.0, a date is local time even if the other date has an offset.
        return None
    return other_zone


def _written_zone(written: _WrittenTime | None) -> tzinfo | None:
    if written is None:
        return None
    return written.at.tzinfo if isinstance(written, Moment) else written.zone


def _with_zone(written: _WrittenTime, zone: tzinfo | None) -> _WrittenTime:
    if isinstance(written, Moment):
        return Moment(written.at.replace(tzinfo=zone))
    return replace(written, zone=zone)


def _portable_moment(seconds: float, zone: tzinfo | None) -> Moment:
    """Return a moment that means the same on every computer."""
    at = datetime.fromtimestamp(math.floor(seconds), zone)
    return Moment(at if zone else at.astimezone())


def _zone_text(zone: tzinfo | None) -> str:
    # Without UTC before it, a negative offset would look like a span.
    return f" {str(zone).replace('UTC+', '+')}" if zone else ""
