# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dates as people write them: valid ones are read, all others are refused with the reason."""

import re
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta, timezone

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import dates, spec, values
from ansible_collections.mailops.exchange.tests.support.data.time_zones import in_rome  # noqa: F401

ROME = timezone(timedelta(hours=1))


@pytest.mark.parametrize(
    "written",
    [
        "2026-11-22 04:00",
        "2026-11-22T04:00",
        " 2026-11-22  4:00:00 ",
        "2026-11-22 04:00+01:00",
        "2026-11-22 04:00 +0100",
        "2026-11-22T03:00Z",
        "2026-11-22t03:00:00.000z",
        "2026-11-22 03:00 UTC",
        "20261122T0400",
        "2026-W47-7T04",
        "2026-11-22 4h",
        "2026-11-22 04.00",
        "2026-11-21 15:00-12",
        datetime(2026, 11, 22, 4),
        datetime(2026, 11, 22, 4, tzinfo=ROME),
    ],
)
def test_one_moment_in_many_spellings(written: object) -> None:
    assert dates.read_window_time(written) == datetime(2026, 11, 22, 3, tzinfo=UTC).timestamp()


@pytest.mark.parametrize(
    ("written", "means"),
    [
        ("2026-11-22 24:00", "2026-11-23 00:00"),
        ("2026-12-31 24:00:00", "2027-01-01 00:00"),
        ("2026-11-30T24:00+01:00", "2026-12-01T00:00+01:00"),
        ("2028-2-28 24:00", "2028-02-29 00:00"),
    ],
)
def test_24_hours_are_the_beginning_of_the_next_day(written: str, means: str) -> None:
    assert dates.read_window_time(written) == dates.read_window_time(means)


@pytest.mark.parametrize(
    ("written", "why"),
    [
        ("2026-04-31 04:00", "no day 31"),
        ("2026-02-29 04:00", "no day 29"),
        ("2026-13-01 04:00", "no month 13"),
        ("2026-11-22 25:00", "that time does not exist"),
        ("2026-11-22 24:01", "that time does not exist"),
        ("2026-11-22 04:60", "that time does not exist"),
        ("2026-11-22 04:00+99:00", "no time zone"),
        ("0026-11-22 04:00", "the year is 26"),
        ("2026-03-29 02:30", "02:30 does not exist"),
        ("2026-11-22", "time of day is missing"),
        (date(2026, 11, 22), "time of day is missing"),
        ("2026-11-22 22:00-23:00", "no time zone"),
        ("2026-11-22 22:00+01:60", "no time zone"),
        (datetime(2026, 11, 22, 22, tzinfo=timezone(timedelta(hours=-23))), "no time zone"),
        ("2026-W54-1 04:00", "week"),
        *((f"2026-11-22 {text}", "") for text in ("22.5", "22,5", "22:3", "22:30.5", "22:30.15", "22.300", "430")),
        *((f"2026-11-22 {text}", "") for text in ("10pm", "10:30 PM", "12:00 a.m.", "22:00 CET")),
        (20261122, "time of day is missing"),
        (20261122.223, ""),
        ("at four", ""),
        ("04:00", ""),
        ("22.11.2026 04:00", ""),
        (240, ""),
        (True, ""),
    ],
)
def test_an_impossible_date_is_refused(written: object, why: str) -> None:
    with pytest.raises(dates.InvalidDate) as caught:
        dates.read_window_time(written)
    assert why in str(caught.value)


def test_a_time_that_comes_twice_is_the_first_one() -> None:
    assert dates.read_window_time("2026-10-25 02:30") == dates.read_window_time("2026-10-25 02:30+02:00")
    assert dates.read("2026-10-25 02:30").is_ambiguous()
    assert not dates.read("2026-10-25 02:30+01:00").is_ambiguous()
    assert not dates.read("2026-03-29 02:30").is_ambiguous()
    assert not dates.read("2026-10-25 03:30").is_ambiguous()


@given(
    st.datetimes(datetime(1971, 1, 1), datetime(2100, 1, 1)), st.sampled_from(["%Y-%m-%d %H:%M", "%Y-%m-%dT%H:%M:%S"])
)
def test_machine_written_dates_are_parsed(moment: datetime, form: str) -> None:
    text = moment.strftime(form)
    assert dates.read(text).at == datetime.strptime(text, form)


@given(
    st.text(max_size=24) | st.from_regex(r"\d{4}-\d{1,2}-\d{1,2}[T ]\d{1,2}:\d\d([+-]\d\d(:\d\d)?)?", fullmatch=True)
)
def test_any_text_gives_a_date_or_an_invalid_date_error(text: str) -> None:
    with suppress(dates.InvalidDate):
        assert isinstance(dates.read_window_time(text), float)


@given(
    st.datetimes(datetime(1971, 1, 1), datetime(2100, 1, 1)),
    st.sampled_from(["%Y-%m-%d", "%Y%m%d", "%G-W%V-%u"]),
    st.sampled_from([" ", "T", "t", ", ", "_"]),
    st.sampled_from(["%H:%M", "%H.%M", "%H,%M", "%Hh%M", "%H%M", "%H", "%Hh", "%H:%M:%S", "%H.%M.%S", "%H%M%S.%f"]),
    st.integers(-48, 56).map(lambda quarters: timezone(timedelta(minutes=15 * quarters))),
    st.sampled_from(["", "%z", " %z"]),
)
def test_every_spelling_is_read_as_meant_and_printed_as_understood(
    at: datetime, day: str, between: str, clock: str, zone: timezone, offset: str
) -> None:
    meant = at.replace(
        minute=at.minute * ("%M" in clock),
        second=at.second * ("%S" in clock),
        microsecond=0,
        tzinfo=zone if offset else None,
    )
    moment = dates.read(at.replace(tzinfo=zone).strftime(f"{day}{between}{clock}{offset}"))
    assert moment.at.isoformat() == meant.isoformat()
    assert moment.whole_day is False
    assert str(moment).startswith(f"{meant:%Y-%m-%d %H:%M}")
    assert dates.read(str(moment)) == moment


@given(st.from_regex(r"[0-9]{1,4}([:.,h][0-9]{1,3}){0,2}", fullmatch=True))
def test_no_digit_of_hours_or_minutes_is_dropped(clock: str) -> None:
    with suppress(dates.InvalidDate):
        at = dates.read(f"2026-11-22 {clock}").at
        digits = re.sub(r"\D", "", re.sub(r"^\d\b|^\d(?=h)", r"0\g<0>", clock)).ljust(4, "0")
        assert digits[:4] == (f"{at:%H%M}" if at.day == 22 else "2400")


@pytest.mark.parametrize(
    ("written", "shown"),
    [
        ("2026-11-22 22.30", "2026-11-22 22:30"),
        ("2026-11-22T24:00Z", "2026-11-23 00:00+00:00"),
        (datetime(2026, 11, 22, 22, 30, 5, 250), "2026-11-22 22:30:05"),
    ],
)
def test_settings_hand_a_time_on_as_it_was_understood(written: object, shown: str) -> None:
    for name in ("start_after", "stop_after"):
        assert values.read(spec.settings()[spec.PREFIX + name], written) == (shown, [])
    assert values.read(spec.settings()[f"{spec.PREFIX}statements"].options["when"], written) == (shown, [])
    assert dates.format_with_zone(written).startswith(shown)
