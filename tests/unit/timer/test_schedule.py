# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The dates of the timers. ``tests/lab/timer/test_timer.py`` compares them with systemd's."""

from datetime import UTC, datetime

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.schedule import (
    MonthlyTime,
    format_moment,
    make_schedule,
    next_runs,
)

NOW = datetime(2027, 1, 1, tzinfo=UTC)


def calendars(start, end="+6h", now=NOW, delay=False):
    schedule = make_schedule(start, end, now, delay=delay)
    return {name: [text for each in times for text in each.calendars()] for name, times in schedule.items()}


def test_a_saturday_night():
    assert calendars("Saturday 22:00 Europe/Berlin") == {
        "ready": ["Wed *-*-09..15 12:00:00 Europe/Berlin", "Fri *-*-11..17 12:00:00 Europe/Berlin"],
        "apply": ["Sat *-*-12..18 22:00:00 Europe/Berlin"],
        "verify": ["Sun *-*-13..19 08:00:00 Europe/Berlin"],
    }


@pytest.mark.parametrize(
    ("start", "last_ready", "apply"),
    [
        ("Thursday 22:00", "Wed *-*-09..15 12:00:00", "Thu *-*-10..16 22:00:00"),
        ("Monday 05:00", "Fri *-*-11..17 12:00:00", "Mon *-*-14..20 05:00:00"),
        # These would leave no day to download the update.
        ("Tuesday 22:00", "Mon *-*-14..20 12:00:00", "Tue *-*-15..21 22:00:00"),
        ("Thursday 02:00", "Wed *-*-16..22 12:00:00", "Thu *-*-17..23 02:00:00"),
        ("Sunday 01:00 +02:00", "Fri *-*-11..17 10:00:00 UTC", "Sat *-*-12..18 23:00:00 UTC"),
        # In some years, that night has no 02:30.
        (
            "Sunday 02:30 America/New_York",
            "Fri *-*-11..17 12:00:00 America/New_York",
            "Sun *-*-13..19 01:30:00 America/New_York",
        ),
    ],
)
def test_other_windows(start, last_ready, apply):
    found = calendars(start)
    assert found["ready"][-1] == last_ready
    assert found["apply"] == [apply]


def test_the_units_are_the_same_in_the_week_in_which_clocks_change():
    window = "Saturday 22:00 Europe/Berlin", "Sunday 04:00"
    assert calendars(*window, datetime(2027, 3, 25, tzinfo=UTC)) == calendars(*window)


def test_the_next_runs_begin_with_the_rest_of_this_month():
    thursday = datetime(2027, 12, 16, tzinfo=UTC)
    runs = next_runs(make_schedule("Sat 22:00 UTC", "+6h", thursday), thursday)
    assert [f"{at:%F} {name}" for at, name in runs] == [
        "2027-12-17 ready",
        "2027-12-18 apply",
        "2027-12-19 verify",
        "2028-01-12 ready",
    ]


@pytest.mark.parametrize(
    ("start", "end", "why"),
    [
        ("22:00", "+6h", "one day of the week"),
        ("2027-01-16 22:00", "+6h", "one day of the week"),
        ("Saturday 22:00", "2027-01-17 04:00", "one day of the week"),
        ("Saturday", "+6h", "the time of day is missing"),
        ("Saturday 22:00 CET", "+6h", "Europe/Berlin"),
        ("Saturday 22:00", "+97h", "longer than 4 days"),
    ],
)
def test_a_window_that_no_timer_can_follow_is_refused(start, end, why):
    with pytest.raises(Refused, match=why):
        make_schedule(start, end, NOW)


def test_the_delay_moves_all_runs_but_the_first_ready():
    assert calendars("Saturday 22:00 UTC", delay=True) == {
        "ready": ["Wed *-*-09..15 12:00:00 UTC", "Fri *-*-18..24 12:00:00 UTC"],
        "apply": ["Sat *-*-19..25 22:00:00 UTC"],
        "verify": ["Sun *-*-20..26 08:00:00 UTC"],
    }


def test_a_run_in_the_next_month_still_belongs_to_its_patch_tuesday():
    first_of_may = datetime(2027, 5, 1, tzinfo=UTC)
    runs = next_runs(make_schedule("Thursday 02:00 UTC", "+72h", NOW, delay=True), first_of_may)
    assert format_moment(runs[0][0]) == "Sun 2 May 2027, 06:00 UTC"
    assert runs[0][1] == "verify"


@pytest.mark.parametrize("delay", [False, True])
@pytest.mark.parametrize(
    "start", ["Sat 22:00", "Thu 02:00 Europe/Berlin", "Sun 02:30 America/New_York", "Mon 00:30 +05:30"]
)
def test_the_dates_are_read_back_from_a_unit(start, delay):
    (monthly,) = make_schedule(start, "+6h", NOW, delay=delay)["apply"]
    assert (
        MonthlyTime.from_calendars(monthly.calendars()).next_after(NOW).timestamp()
        == monthly.next_after(NOW).timestamp()
    )


@pytest.mark.parametrize(
    ("start", "now", "opens"),
    [
        ("Saturday 22:00 UTC", "2026-12-29 08:00", "2027-01-16 22:00+00:00"),
        ("Saturday 22:00 UTC", "2027-01-16 21:59", "2027-01-16 22:00+00:00"),
        ("Saturday 22:00 UTC", "2027-01-17 09:00", "2027-02-13 22:00+00:00"),
        # The window was changed after the units, so apply starts on Saturday, and waits.
        ("Monday 05:00 UTC", "2027-01-17 09:00", "2027-01-18 05:00+00:00"),
    ],
)
def test_the_next_window_is_the_one_that_the_timers_apply_will_find(start, now, opens):
    (monthly,) = make_schedule("Saturday 22:00 UTC", "+6h", NOW)["apply"]
    assert str(monthly.next_window(start, "+6h", datetime.fromisoformat(f"{now}Z")).start) == opens
