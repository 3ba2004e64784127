# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The dates of the timers: the maintenance window after Patch Tuesday, and the runs around it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time, timedelta, timezone, tzinfo
from itertools import count, islice

from ..formats import run_clock
from ..hosts.errors import Refused
from ..settings import dates, window
from ..updates.catalogue_age import last_patch_tuesday

EXAMPLE = "Saturday 22:00 Europe/Berlin"

_DAY = timedelta(days=1)
_HOUR = timedelta(hours=1)
_TUESDAY = 1
_WEEKDAYS = ("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")
_NOON = 12 * _HOUR
_FIRST_READY = _DAY + _NOON
"""Wednesday noon. Microsoft publishes at about 10:00 Pacific time, which is Wednesday morning in Asia and Oceania."""
_EARLIEST_WINDOW = _FIRST_READY + _DAY
"""Leaves a day to download a package and to read its release notes."""
_BEFORE_VERIFY = 4 * _HOUR
"""Time after the end of the window, in which the last server is finished."""
_LONGEST_WINDOW = 4 * _DAY
_DELAY = 7 * _DAY
_MONTHS_AFTER = {
    28: ("2025/4,2026/4,2027/4", "03"),
    29: ("2028/4", "03"),
    30: ("*", "05,07,10,12"),
    31: ("*", "01,02,04,06,08,09,11"),
}
"""The length of a month -> the years and months that follow such a month, as systemd writes them. Valid until 2099."""
_CALENDAR = re.compile(r"\w+ \*-\*-(?P<day>\d\d)\.\.\d\d (?P<clock>.+)")
_MONTHS_CHECKED = 12 * 28
"""After so many months, the calendar repeats."""


@dataclass(frozen=True)
class MonthlyTime:
    """A time in each month. ``offset``: on the clock, from the beginning of Patch Tuesday. ``zone``: None is local."""

    offset: timedelta
    zone: tzinfo | None

    @classmethod
    def from_calendars(cls, calendars: Sequence[str]) -> MonthlyTime | None:
        """Return the time for which ``calendars`` returns these texts, or None if there is none."""
        match = _CALENDAR.fullmatch(calendars[0]) if calendars else None
        if not match:
            return None
        try:
            daily = window.read_start(match["clock"])
        except dates.InvalidDate:
            return None
        if not isinstance(daily, window.Recurring):
            return None
        monthly = cls((int(match["day"]) - 8) * _DAY + _since_midnight(daily.clock), daily.zone)
        return monthly if monthly.calendars() == list(calendars) else None

    def calendars(self) -> list[str]:
        """Return the time as values of systemd's OnCalendar. Patch Tuesday is between the 8th and the 14th.

        A range of days ends with its month, so the days beyond that have values of their own.
        """
        offset = self.offset
        zone = self.zone
        if isinstance(zone, timezone):
            # systemd knows time zones only by name.
            offset -= zone.utcoffset(None)
            zone = UTC
        weekday = _WEEKDAYS[(_TUESDAY + offset.days) % 7]
        clock = (datetime.combine(date.min, time()) + offset % _DAY).time()
        first_day = 8 + offset.days
        last_day = first_day + 6
        day_ranges = [f"*-*-{first_day:02}..{min(last_day, 31):02}"]
        for length, (years, months) in _MONTHS_AFTER.items():
            if last_day > length:
                day_ranges.append(f"{years}-{months}-01..{last_day - length:02}")
        return [f"{weekday} {day_range} {clock.isoformat()} {zone or ''}".rstrip() for day_range in day_ranges]

    def next_after(self, now: datetime) -> datetime:
        """Return the first occurrence after a moment."""
        return next(self.upcoming(now))

    def upcoming(self, now: datetime) -> Iterator[datetime]:
        """Yield the occurrences after a moment."""
        return (moment for moment in self.occurrences(now) if moment.timestamp() > now.timestamp())

    def occurrences(self, now: datetime) -> Iterator[datetime]:
        """Yield the time for each Patch Tuesday, beginning with that of the month before ``now``."""
        for number in count(now.year * 12 + now.month - 2):
            year, month = divmod(number, 12)
            patch_tuesday = last_patch_tuesday(date(year, month + 1, 14))
            yield datetime.combine(patch_tuesday, time(), self.zone) + self.offset

    def next_window(self, start: str, end: str, now: datetime) -> window.Window:
        """Return the next window in which an ``apply`` that starts at this time updates. Raises InvalidDate.

        It is the weekly window that this run will find, so it is right even if that was changed after the units.
        """
        windows = (window.resolve(start, end, moment.timestamp()) for moment in islice(self.occurrences(now), 4))
        upcoming = (period for period in windows if period.opens > now.timestamp())
        return next(upcoming, None) or window.resolve(start, end, now.timestamp())


Schedule = dict[str, tuple[MonthlyTime, ...]]
"""Playbook -> when its timer starts it."""


def make_schedule(start: str, end: str, now: datetime, *, delay: bool = False) -> Schedule:
    """Return the runs of each month for a weekly maintenance window. Raises Refused.

    ``delay``: update one week later.
    """
    time_of_day, weekday, length, zone = _read_window(start, end, now)
    opens = (weekday - _TUESDAY) % 7 * _DAY + _since_midnight(time_of_day)
    if opens < _EARLIEST_WINDOW:
        opens += 7 * _DAY
    if delay:
        opens += _DELAY
    offsets = {
        "ready": sorted({_FIRST_READY, _last_working_noon(opens)}),
        "apply": [opens],
        "verify": [opens + length + _BEFORE_VERIFY],
    }
    return {
        playbook: tuple(_avoid_skipped_hour(MonthlyTime(offset, zone), now) for offset in of_playbook)
        for playbook, of_playbook in offsets.items()
    }


def next_runs(schedule: Schedule, now: datetime) -> list[tuple[datetime, str]]:
    """Return the next date of each run with its playbook, the earliest first."""
    return sorted((monthly.next_after(now), playbook) for playbook, times in schedule.items() for monthly in times)


def format_day(moment: datetime) -> str:
    """Return a day as a subject has it: Sat 16 Jan."""
    return f"{moment:%a} {moment.day} {moment:%b}"


def format_moment(moment: datetime) -> str:
    """Return a time with its zone: Sat 16 Jan 2027, 22:00 Europe/Berlin. Without a zone it is local time."""
    return f"{format_day(moment)} {moment:%Y, %H:%M} {zone_of(moment)}"


def zone_of(*moments: datetime) -> str:
    """Return the name of the time zone of some moments. Without a zone they are local time."""
    return run_clock.zone_name(*(moment if moment.tzinfo else moment.astimezone() for moment in moments))


def _read_window(start: str, end: str, now: datetime) -> tuple[time, int, timedelta, tzinfo | None]:
    """Return the time of day, the day of the week, the length and the time zone of a window. Raises Refused."""
    remedy = f"Give a start such as {EXAMPLE}, and an end such as +6h or Sunday 04:00."
    try:
        opening = window.read_start(start)
        closing = window.read_end(end)
        if not isinstance(opening, window.Recurring) or opening.weekday is None or isinstance(closing, dates.Moment):
            raise dates.InvalidDate("a timer needs a window that recurs on one day of the week")
        # Clocks may change during the next window, but not during three in a row. The units must not depend on the day.
        weeks = [window.resolve(start, end, (now + week * 7 * _DAY).timestamp()) for week in range(3)]
    except dates.InvalidDate as error:
        why = str(error) or "that is no time"
        raise Refused(f'the window from "{start}" to "{end}" cannot be used: {why}', remedy=remedy) from None
    length = sorted(timedelta(seconds=period.closes - period.opens) for period in weeks)[1]
    if length > _LONGEST_WINDOW:
        raise Refused(f'the window from "{start}" to "{end}" is longer than {_LONGEST_WINDOW.days} days', remedy=remedy)
    return opening.clock, opening.weekday, length, opening.zone or closing.zone


def _since_midnight(clock: time) -> timedelta:
    return timedelta(hours=clock.hour, minutes=clock.minute, seconds=clock.second)


def _last_working_noon(opens: timedelta) -> timedelta:
    """Return the noon of the last day from Monday to Friday before the day on which the window opens."""
    days = next(day for day in range(opens.days - 1, 0, -1) if _WEEKDAYS[(_TUESDAY + day) % 7] not in ("Sat", "Sun"))
    return days * _DAY + _NOON


def _avoid_skipped_hour(monthly: MonthlyTime, now: datetime) -> MonthlyTime:
    """Return the time, or an earlier one if clocks skip it in some spring: systemd would leave out that month.

    An early ``apply`` waits for its window.
    """
    while not all(map(dates.time_exists, islice(monthly.occurrences(now), _MONTHS_CHECKED))):
        monthly = replace(monthly, offset=monthly.offset - _HOUR)
    return monthly
