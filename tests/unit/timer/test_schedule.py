# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The dates of the timers. ``tests/lab/test_timer.py`` compares them with systemd's."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.schedule import make_schedule, next_runs

NOW = datetime(2027, 1, 1, tzinfo=UTC)


def calendars(start, end="+6h", now=NOW):
    return {name: [each.calendar() for each in times] for name, times in make_schedule(start, end, now).items()}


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
    assert (found["ready"][-1], found["apply"]) == (last_ready, [apply])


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
