# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dates as people write them: valid ones are read, all others are refused with the reason."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta, timezone

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import dates

ROME = timezone(timedelta(hours=1))


@pytest.fixture(autouse=True)
def in_rome(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Use the time zone of Rome. Clocks go forward on 29 March 2026 at 02:00, and back on 25 October at 03:00."""
    monkeypatch.setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3")
    time.tzset()
    yield
    monkeypatch.undo()
    time.tzset()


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
        datetime(2026, 11, 22, 4),
        datetime(2026, 11, 22, 4, tzinfo=ROME),
    ],
)
def test_one_moment_in_many_spellings(written: object) -> None:
    assert dates.window(written) == datetime(2026, 11, 22, 3, tzinfo=UTC).timestamp()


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
    assert dates.window(written) == dates.window(means)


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
        ("at four", ""),
        ("04:00", ""),
        ("22.11.2026 04:00", ""),
        (240, ""),
        (True, ""),
    ],
)
def test_an_impossible_date_is_refused(written: object, why: str) -> None:
    with pytest.raises(dates.InvalidDate) as caught:
        dates.window(written)
    assert why in str(caught.value)


def test_a_time_that_comes_twice_is_the_first_one() -> None:
    assert dates.window("2026-10-25 02:30") == dates.window("2026-10-25 02:30+02:00")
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
        assert isinstance(dates.window(text), float)
