# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A maintenance window that recurs means two moments for each run: those of the current window, or of the next one."""

import sys
import time
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo, available_timezones

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tzlocal.windows_tz import win_tz

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import dates, spec, values, window
from ansible_collections.mailops.exchange.tests.support.data.time_zones import (
    NOW,
    ZONES,
    in_rome,  # noqa: F401
)

SATURDAY = "Saturday 22:00 Europe/Berlin"
CLOCKS = st.builds("{:02}:{:02}".format, st.integers(0, 3) | st.integers(0, 23), st.sampled_from([0, 15, 30]))


def resolved(start, stop, now):
    found = window.resolve(start, stop, dates.read_window_time(now))
    return tuple(str(each or "").removesuffix(" Europe/Berlin") for each in (found.start, found.end))


@pytest.mark.parametrize(
    ("now", "day"),
    [
        ("2026-11-11 09:00", 14),
        ("2026-11-14 21:59:58", 14),
        ("2026-11-14 22:00", 14),
        ("2026-11-14 22:00:40", 14),
        ("2026-11-15 03:59:59", 14),
        ("2026-11-15 04:00", 21),
        ("2026-11-15 09:00", 21),
    ],
)
@pytest.mark.parametrize(
    ("start", "stop"),
    [
        (SATURDAY, "04:00"),
        (SATURDAY, "+6h"),
        ("sat 22.00", "+360 min europe/berlin"),
        ("22:00", "Sunday 04:00 Europe/Berlin"),
    ],
)
def test_a_run_is_in_the_current_window_or_waits_for_the_next(start, stop, now, day):
    assert resolved(start, stop, now) == (f"2026-11-{day} 22:00", f"2026-11-{day + 1} 04:00")


@pytest.mark.parametrize(
    ("start", "stop", "now", "means"),
    [
        ("22:00", "04:00", "2026-11-12 01:00", ("2026-11-11 22:00+01:00", "2026-11-12 04:00+01:00")),
        ("22:00 UTC", "24:00", "2026-11-12 01:00", ("2026-11-12 22:00+00:00", "2026-11-13 00:00+00:00")),
        ("Friday 24:00", "+1h30m", "2026-11-12 01:00", ("2026-11-14 00:00+01:00", "2026-11-14 01:30+01:00")),
        # Without an end, a timer may be late, but 02:00 in the afternoon means tonight.
        (SATURDAY, "", "2026-11-14 22:59", ("2026-11-14 22:00", "")),
        ("02:00", "", "2026-11-14 15:00", ("2026-11-15 02:00+01:00", "")),
        ("", "04:00", "2026-11-14 22:00", ("", "2026-11-15 04:00+01:00")),
        ("", "+6h", "2026-11-14 22:10", ("", "2026-11-15 04:10+01:00")),
        # A date tells the day for the other end, even if it has passed.
        ("2026-11-14 22:00", "04:00", "2026-12-01 12:00", ("2026-11-14 22:00", "2026-11-15 04:00+01:00")),
        (SATURDAY, "2026-11-15 08:00", "2026-12-01 12:00", ("2026-11-14 22:00", "2026-11-15 08:00")),
        ("2026-11-14 22:00Z", "2026-11-15 08:00", "2026-11-01 12:00", ("2026-11-14 22:00+00:00", "2026-11-15 08:00")),
        ("Friday 18:00 Europe/Berlin", "Monday 06:00", "2026-11-15 09:00", ("2026-11-13 18:00", "2026-11-16 06:00")),
        (SATURDAY, "+150h", "2026-11-17 09:00", ("2026-11-14 22:00", "2026-11-21 04:00")),
        (SATURDAY, "Saturday 24:00", "2026-11-12 09:00", ("2026-11-14 22:00", "2026-11-15 00:00")),
        ("2026-11-14 22:00", "2026-11-21 04:00", "2026-11-12 09:00", ("2026-11-14 22:00", "2026-11-21 04:00")),
        ("Sunday 22:00", "Monday 4h", "2026-11-12 09:00", ("2026-11-15 22:00+01:00", "2026-11-16 04:00+01:00")),
        ("Sunday 24:00", "+1h", "2026-11-12 09:00", ("2026-11-16 00:00+01:00", "2026-11-16 01:00+01:00")),
        # An end without a time zone has that of the other one.
        ("22:00", "04:00 UTC", "2026-11-12 09:00", ("2026-11-12 22:00+00:00", "2026-11-13 04:00+00:00")),
        ("2026-11-14 22:00Z", "04:00", "2026-11-12 09:00", ("2026-11-14 22:00+00:00", "2026-11-15 04:00+00:00")),
        ("2026-11-14 22:00", "04:00 UTC", "2026-11-12 09:00", ("2026-11-14 22:00+00:00", "2026-11-15 04:00+00:00")),
        (
            "2026-11-14 22:00 Asia/Tokyo",
            "2026-11-15 04:00",
            "2026-11-12 09:00",
            ("2026-11-14 22:00 Asia/Tokyo", "2026-11-15 04:00 Asia/Tokyo"),
        ),
        # Clocks are put forward, and back.
        (SATURDAY, "+6h", "2026-03-25 09:00", ("2026-03-28 22:00", "2026-03-29 05:00")),
        (SATURDAY, "02:30", "2026-03-25 09:00", ("2026-03-28 22:00", "2026-03-29 03:00")),
        ("02:30", "05:00", "2026-03-28 09:00", ("2026-03-29 03:00+02:00", "2026-03-29 05:00+02:00")),
        ("02:10", "02:50", "2026-03-28 09:00", ("2026-03-30 02:10+02:00", "2026-03-30 02:50+02:00")),
        (SATURDAY, "04:00", "2026-10-21 09:00", ("2026-10-24 22:00", "2026-10-25 04:00")),
        (SATURDAY, "+5h30min", "2026-10-21 09:00", ("2026-10-24 22:00", "2026-10-25 02:30+01:00")),
        ("Saturday 22:00", "02:30", "2026-10-21 09:00", ("2026-10-24 22:00+02:00", "2026-10-25 02:30+02:00")),
    ],
)
def test_what_a_window_means(start, stop, now, means):
    assert resolved(start, stop, now) == means


@pytest.mark.parametrize(
    ("typed", "understood"),
    [
        ("Saturday 22h30", "Saturday 22:30"),
        ("22h", "22:00"),
        ("every Saturday at 22:00", "Saturday 22:00"),
        ("Saturdays 24:00", "Saturday 24:00"),
        (1320, "22:00"),
        (270, "04:30"),
        ("Saturday 22:00 W. Europe Standard Time", SATURDAY),
        ("sat 22h00 w europe standard time", SATURDAY),
        ("22:00 GMT Standard Time", "22:00 Europe/London"),
        ("2026-11-14 22:00 Central Standard Time (Mexico)", "2026-11-14 22:00 America/Mexico_City"),
        ("22:00 AUS Central Standard Time", "22:00 Australia/Darwin"),
        ("Saturday 22:00 UTC+1", "Saturday 22:00 +01:00"),
        ("22:00 GMT-5", "22:00 UTC-05:00"),
        ("2026-11-14 22:00 UTC+5:30", "2026-11-14 22:00+05:30"),
        ("2026-11-14 22:00 CET", "2026-11-14 22:00 Europe/Berlin"),
        ("2026-07-04 22:00 CEST", "2026-07-04 22:00 Europe/Berlin"),
    ],
)
def test_a_time_is_read_as_people_type_it(typed, understood):
    start = spec.settings()[f"{spec.PREFIX}start_after"]
    assert values.read(start, typed) == values.read(start, understood) == (understood, [])


@pytest.mark.parametrize(
    ("start", "stop", "length"),
    [("22:00", "03:30", "5 h 30 min"), ("22:00", "22:01:01", "1 min 1 s"), ("22:00", "", ""), ("", "04:00", "")],
)
def test_only_a_window_with_both_ends_has_a_length(start, stop, length):
    assert window.resolve(start, stop, dates.read_window_time("2026-11-12 09:00")).length == length


def test_a_window_without_one_of_its_ends_is_open_on_that_side():
    now = dates.read_window_time("2026-11-12 09:00")
    until, since = window.resolve("", "2026-11-01 04:00", now), window.resolve("22:00", "", now)
    assert until.opens < 0 < until.closes < now < since.opens < 2 * now < since.closes
    assert [list(map(bool, each.texts())) for each in (until, since)] == [[False, True, False], [True, False, False]]


@pytest.mark.parametrize(
    ("start", "zone"), [("", None), ("22:00", None), (SATURDAY, ZoneInfo("Europe/Berlin")), ("22:00 UTC", UTC)]
)
def test_the_clock_of_a_window_is_that_of_the_control_node_unless_it_names_another(start, zone):
    assert str(window.resolve(start, "", dates.read_window_time("2026-11-12 09:00")).zone) == str(zone)


@pytest.mark.parametrize(
    ("written", "expected"), [("2026-10-25 02:30", True), ("2026-10-25 03:30", False), ("02:30", False)]
)
def test_only_a_date_can_have_a_time_that_exists_twice(written, expected):
    assert window.is_ambiguous(written) is expected


@pytest.mark.ci
def test_every_name_of_windows_is_a_time_zone():
    for name, zone in win_tz.items():
        if zone in available_timezones():
            read = window.resolve(f"2026-07-04 22:00 {name}", "", 0)
            assert read.opens == datetime(2026, 7, 4, 22, tzinfo=ZoneInfo(zone)).timestamp(), name


def test_a_control_node_without_the_table_of_windows_says_what_to_install(monkeypatch):
    monkeypatch.setitem(sys.modules, "tzlocal.windows_tz", None)
    assert str(window.read_start(SATURDAY)) == SATURDAY
    with pytest.raises(dates.InvalidDate, match="pip install tzlocal"):
        window.read_start("Saturday 22:00 W. Europe Standard Time")


@pytest.mark.parametrize(
    ("start", "stop", "why"),
    [
        ("+6h", "", "only the end"),
        ("22:00", "+0h", "no hours"),
        ("22:00", "22:00", "must start before it ends"),
        ("2026-11-14 22:00", "22:00", "must start before it ends"),
        ("Samstag 22:00", "", "Samstag is no English day"),
        ("Saturday 25:00", "", "does not exist"),
        ("22:00 Europe/Berlim", "", "no time zone Europe/Berlim, but Europe/Berlin"),
        ("22:00 America/Argentina", "", "no time zone"),
        ("22:00+01:00 Europe/Berlin", "", "two time zones"),
        ("22:00-04:00", "", "span"),
        ("2026-07-01 22:00+01:00 Europe/Berlin", "", "has the offset"),
        ("2026-03-08 02:30 America/New_York", "", "02:30 does not exist"),
        *(("", text, "^$") for text in ("22.3", "+6", "at four")),
        ("Saturday", "", "the time of day is missing"),
        ("Saturady 22:00", "", "Saturady is no English day of the week, but Saturday is"),
        ("Sat 10pm", "", "10pm is on the 12-hour clock. Write 22:00"),
        ("12:30 AM", "", "Write 00:30"),
        ("second Saturday 22:00", "", "cannot have the word second. Write Saturday 22:00, and let a timer"),
        ("every 2nd Saturday 22:00 UTC", "", "cannot have the word 2nd. Write Saturday 22:00 UTC,"),
        ("Saturday night 22:00", "", "night is not understood. Write Saturday 22:00"),
        ("Saturday 22:00 to Sunday 04:00", "", "two settings"),
        ("1320", "", 'YAML has made of 22:00. Then write "22:00"'),
        ("2200", "", "^2200 is a number$"),
        ("", "6h", r"Write \+6h or 06:00"),
        ("", "6h30", r"Write \+6h30min or 06:30"),
        ("Saturday 22:00 CET", "", "CET is an abbreviation.* such as Europe/Berlin"),
        ("2026-07-04 22:00 CET", "", "CET is an abbreviation"),
        ("2026-11-14 22:00 CST", "", "CST is an abbreviation.* such as America/Chicago"),
        ("22:00", "+6h EST", "EST is an abbreviation.* such as America/New_York"),
        ("Saturday 22:00 Berlin", "", "no time zone Berlin, but Europe/Berlin"),
        ("22:00 (UTC+01:00) Amsterdam, Berlin, Bern", "", ", but Europe/Amsterdam"),
        ("22:00 West Europe Standard Time", "", "zone West Europe Standard Time, but W. Europe Standard Time"),
        ("22:00 UTC+15", "", r"no time zone \+15"),
        ("22:00 ../etc/passwd", "", "no time zone ../etc/passwd$"),
        ("Saturday 22:00", "Saturday 04:00", r"write the end as Sunday 04:00. If you mean that long, write \+1"),
        ("Saturday 22:00 UTC", "Saturday 00:00", r"146 hours. For one night, write the end as Sunday 00:00.*\+146h$"),
        ("Saturday 24:00", "Saturday 04:00", "write the end as Sunday 04:00"),
        ("2026-11-14 22:00", "Saturday 04:00", "150 hours. For one night, write the end as Sunday 04:00"),
        (SATURDAY, "2026-11-14 04:00", "150 hours. For one night, write the end as 2026-11-15 04:00"),
    ],
)
def test_an_unclear_window_is_refused(start, stop, why):
    with pytest.raises(dates.InvalidDate, match=why):
        window.resolve(start, stop, time.time())


@given(NOW, st.sampled_from(ZONES), st.sampled_from(["", "Saturday ", "Sunday "]), CLOCKS, CLOCKS | st.just("+6h"))
def test_a_window_is_the_same_for_every_run_until_it_ends(now, zone, day, clock, stop):
    start = f"{day}{clock} {zone}"
    if clock == stop:
        return
    found = window.resolve(start, stop, now)
    assert now < found.closes
    assert 0 < found.closes - found.opens <= 25 * 3600

    for later in (now, found.opens - 1, found.opens, found.opens + 1, found.closes - 1):
        assert later < now or window.resolve(start, stop, later) == found
    assert window.resolve(start, stop, found.closes).opens >= found.closes
    # Another job, at any time, reads the same moments from its texts.
    again = window.resolve(str(found.start), str(found.end), now + 1e7)
    assert again.opens == found.opens
    assert again.closes == found.closes

    # At the start, the clocks of that zone pass the time that was written.
    before, after = (datetime.fromtimestamp(found.opens - each, ZoneInfo(zone)).replace(tzinfo=None) for each in (1, 0))
    written = datetime.fromisoformat(f"{after:%F} {clock}")
    assert before < written <= after
    assert f"{written:%A} ".startswith(day)

    # No window was passed over, unless clocks skip it.
    previous = (written - timedelta(days=7 if day else 1)).replace(tzinfo=ZoneInfo(zone))
    assert previous.timestamp() <= now or not dates.time_exists(previous)


@given(
    st.text(max_size=20)
    | st.from_regex(
        r"(Sat |sunday, )?\+?[0-9]{1,2}([:.h][0-9]{2})?(h|m)?( UTC| ?\+0[0-9]| Asia/Tokyo)?", fullmatch=True
    )
)
def test_any_text_is_refused_or_handed_on_as_it_was_understood(text):
    with suppress(dates.InvalidDate):
        found = window.read_end(text)
        assert values.read(spec.settings()[f"{spec.PREFIX}stop_after"], text) == (str(found), [])
        assert values.read(spec.settings()[f"{spec.PREFIX}stop_after"], str(found)) == (str(found), [])
