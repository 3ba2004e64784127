# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""For any start, end and zone, the window is refused, or the plan prints it exactly as the run obeys it.

The run's side is the role's own expressions. The printed line is read back without the collection's parser.
"""

import re
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest.mock import patch
from zoneinfo import ZoneInfo

import pytest
import yaml
from hypothesis import example, given, settings
from hypothesis import strategies as st
from jinja2.nativetypes import NativeEnvironment

from ansible.errors import AnsibleFilterError
from ansible_collections.mailops.exchange.plugins.filter.__internal.settings import (
    parse_time,
    resolve_window,
    window_closed,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.window_fit import describe_window
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import window
from ansible_collections.mailops.exchange.tests.support.data.time_zones import (
    CHANGES,
    NOW,
    ZONES,
    in_rome,  # noqa: F401
)

ROLE = yaml.safe_load((Path(__file__).parents[3] / "roles/exchange_roll/vars/main.yml").read_text(encoding="utf-8"))
JINJA = NativeEnvironment()
JINJA.filters["mailops.exchange.parse_time"] = parse_time
JINJA.filters["mailops.exchange.window_closed"] = window_closed
WAIT, CLOSED = (JINJA.from_string(ROLE[f"exchange_roll_{name}"]) for name in ("wait", "window_closed"))
PRINTED = re.compile(r"(\S+ [0-9:]+)([+-]\d\d:\d\d)?(?: (\S+))?")

DAYS = st.sampled_from(["", "Friday ", "Saturday ", "Sat ", "Sunday "])
DATES = st.builds(
    lambda day, shift: f"{datetime(2026, *day) + timedelta(days=shift):%F} ",
    st.sampled_from(CHANGES),
    st.integers(-1, 0),
)
CLOCKS = st.builds(
    "{:02}{}{:02}".format, st.integers(0, 3) | st.integers(0, 24), st.sampled_from(":.h"), st.sampled_from([0, 30])
)
ZONE = st.just("") | st.sampled_from(
    [f" {each}" for each in (*ZONES, "W. Europe Standard Time", "UTC", "UTC+1", "GMT-5", "+05:30", "CET", "CEST")]
)
TIMES = st.builds("{}{}{}".format, DAYS | DATES, CLOCKS, ZONE)
LENGTHS = st.builds("+{}{}{}".format, st.integers(0, 200), st.sampled_from(["h", "min"]), ZONE)
WEDNESDAY = datetime(2026, 11, 11, tzinfo=UTC).timestamp()


def is_open(run, seconds):
    """Return whether the run starts a server's update at that time."""
    at = datetime.fromtimestamp(seconds, UTC)
    variables = {"exchange_roll_run": run | {"declined": ""}, "exchange_roll_check_mode": False, "now": lambda: at}
    return not WAIT.render(variables) and not CLOSED.render(variables)


@pytest.mark.parametrize(
    ("declined", "stop_after", "check_mode", "closed"),
    [
        ("", "", False, False),
        ("", "2026-11-11 00:01 UTC", False, False),
        ("", "2026-11-11 00:00 UTC", False, True),
        ("", "2026-11-11 00:00 UTC", True, False),
        ("The answer was no.", "", False, True),
        ("The answer was no.", "2026-11-11 00:01 UTC", True, True),
    ],
)
def test_a_no_or_its_end_closes_the_window(declined: str, stop_after: str, check_mode: bool, closed: bool) -> None:
    assert window_closed({"declined": declined, "stop_after": stop_after}, WEDNESDAY, check_mode) is closed


def read_back(text):
    """Return the epoch seconds of a printed time. The control node is in Rome."""
    clock, offset, zone = PRINTED.fullmatch(text).groups()
    at = datetime.fromisoformat(clock + (offset or {"CET": "+01:00", "CEST": "+02:00"}.get(zone, "")))
    return (at if at.tzinfo else at.replace(tzinfo=ZoneInfo(zone))).timestamp()


@settings(max_examples=200)
@given(TIMES, TIMES | LENGTHS, NOW)
@example("Saturday 22:00", "Saturday 04:00", WEDNESDAY)
@example("Friday 18:00", "Monday 06:00", WEDNESDAY)
@example("Saturday 22:00", "+150h", WEDNESDAY)
def test_a_window_is_refused_or_printed_as_it_is_obeyed(start, stop, now):
    try:
        with patch("time.time", return_value=now):
            run = resolve_window(start, stop)
    except AnsibleFilterError:
        return
    # The plan may be made days after the run has resolved the window.
    texts = window.resolve(run["start_after"], run["stop_after"], now + 3 * 86400).texts()
    line = describe_window(dict(zip(("start", "end", "length"), texts, strict=True)))
    first, last, hours, minutes = re.fullmatch(r"(.+) to (.+) \((?:(\d+) h)? ?(?:(\d+) min)?\)", line).groups()
    opens, closes = read_back(first), read_back(last)
    assert closes - opens == int(hours or 0) * 3600 + int(minutes or 0) * 60
    assert [is_open(run, each) for each in (opens - 0.5, opens + 0.5, closes - 0.5, closes)] == [
        False,
        True,
        True,
        False,
    ]
    if start[:3].isalpha() and start[:3] == stop[:3]:
        assert closes - opens < 2 * 86400, "the same day at both ends means that day"
