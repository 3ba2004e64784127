# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting and its progress messages, and the two clocks."""

import time
from itertools import pairwise

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import Clock, RehearsalClock, SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable, WaitTimeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.wait import wait_for
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.durations import format_limit, format_wait


class HandClock(Clock):
    """Clock on which time passes only during a sleep."""

    def __init__(self) -> None:
        super().__init__()
        self.time = 1000.0

    def now(self) -> float:
        return self.time

    def sleep(self, seconds: float) -> None:
        self.time += seconds


@pytest.mark.parametrize(
    ("seconds", "words"),
    [
        (0, "0 s"),
        (59.4, "59 s"),
        (60, "1 min"),
        (150, "2 min 30 s"),
        (3600, "60 min"),
        (11100, "3 h 5 min"),
        (7200, "2 h"),
    ],
)
def test_duration(seconds: float, words: str) -> None:
    assert format_wait(seconds) == words


def test_wait_for_returns_the_probe_result_at_once() -> None:
    clock = HandClock()
    assert wait_for(lambda: 0, what="x", timeout=0, clock=clock, interval=10) == 0
    assert clock.time == 1000.0


def test_progress_is_reported_after_a_minute_and_then_every_ten() -> None:
    clock, said = HandClock(), []
    with pytest.raises(WaitTimeout) as caught:
        wait_for(lambda: None, what="the move", timeout=1500, clock=clock, interval=10, progress=said.append)
    assert [line.split()[4] for line in said] == ["1", "10", "20"]
    assert said[0] == "waiting for the move: 1 min of at most 25 min"
    assert str(caught.value) == "timed out after 25 min waiting for the move"
    assert clock.time == 2500.0


def test_no_report_exceeds_the_timeout() -> None:
    clock, said = HandClock(), []
    with pytest.raises(WaitTimeout):
        wait_for(lambda: clock.sleep(130), what="a drain", timeout=60, clock=clock, interval=10, progress=said.append)
    assert said == []


def test_a_long_wait_polls_less_often() -> None:
    clock, looks = HandClock(), []

    def probe() -> bool | None:
        looks.append(clock.time - 1000.0)
        return clock.time >= 1000.0 + 3600 or None

    assert wait_for(probe, what="setup", timeout=7200, clock=clock, interval=10)
    pauses = [round(after - before) for before, after in pairwise(looks)]
    assert pauses[0] == 10
    assert pauses == sorted(pauses)
    assert pauses[-1] == 30
    looks.clear()
    clock.time = 1000.0
    assert wait_for(probe, what="setup", timeout=7200, clock=clock, interval=60)
    assert len(looks) == 61


@pytest.mark.parametrize("lasts", [0.5, 3, 8, 20, 100])
def test_a_wait_that_affects_users_polls_early(lasts: float) -> None:
    """The end is seen at once or after at most a quarter of the time, and the checks become less frequent."""
    clock, looks = HandClock(), []

    def probe() -> bool | None:
        looks.append(clock.time - 1000.0)
        return looks[-1] >= lasts or None

    assert wait_for(probe, what="x", timeout=600, clock=clock, interval=10, expect_soon=True)
    assert looks[:2] == [0, 1]
    assert looks[-1] <= max(lasts * 1.25, lasts + 1)
    pauses = [after - before for before, after in pairwise(looks)]
    assert pauses == sorted(pauses)
    assert len(looks) <= 18 + lasts / 10
    assert pauses[-1] == 10 or lasts < 50


def test_the_probe_is_asked_once_more_at_the_end() -> None:
    clock = HandClock()
    assert wait_for(lambda: clock.time >= 1017 or None, what="x", timeout=17, clock=clock, interval=10) is True
    times = iter([None, "late"])
    assert wait_for(lambda: next(times), what="x", timeout=0, clock=clock, interval=10) == "late"


def test_tolerated_errors_are_retried_and_reported_at_the_end() -> None:
    clock, answers = HandClock(), iter([Unreachable("gone"), "back"])

    def probe() -> str:
        answer = next(answers)
        if isinstance(answer, Exception):
            raise answer
        return answer

    assert wait_for(probe, what="x", timeout=60, clock=clock, interval=1, tolerate=(Unreachable,)) == "back"

    def gone() -> None:
        raise Unreachable("n2 refuses the connection")

    with pytest.raises(WaitTimeout, match="n2 refuses the connection"):
        wait_for(gone, what="x", timeout=5, clock=clock, interval=1, tolerate=(Unreachable,))
    with pytest.raises(Unreachable):
        wait_for(gone, what="x", timeout=5, clock=clock, interval=1)


def test_the_real_clock_shows_the_epoch() -> None:
    before = time.time()
    assert before - 1 < Clock().now() < time.time() + 1


@pytest.fixture
def real_pauses(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """Return the list of the real pauses, which take no time."""
    pauses: list[float] = []
    monkeypatch.setattr(time, "sleep", pauses.append)
    return pauses


def test_the_rehearsal_clock_follows_the_estate(real_pauses: list[float]) -> None:
    clock = RehearsalClock(1000)
    clock.set_time(5_000_000.0)
    first = clock.now()
    assert 5_000_000 <= first < 5_001_000
    clock.sleep(30)
    assert real_pauses == [0.03]
    assert clock.now() >= first + 29
    high = clock.now()
    clock.set_time(5_000_001.0)
    assert clock.now() >= high
    clock.set_time(6_000_000.0)
    assert clock.now() >= 6_000_000


def test_a_scale_must_be_positive() -> None:
    with pytest.raises(ValueError, match="more than 0"):
        RehearsalClock(0)


def test_an_estate_with_a_frozen_clock_reports_the_duration_of_a_wait(real_pauses: list[float]) -> None:
    """No time is extrapolated and nothing is displayed. The clock only counts waits without a response."""
    clock, said, estate = SteppedClock(), [], [5000.0]

    def probe() -> str | None:
        estate[0] += 600
        clock.set_time(estate[0])
        return "there" if estate[0] > 8000 else None

    clock.set_time(estate[0])
    assert clock.now() == 5000
    assert wait_for(probe, what="x", timeout=3600, clock=clock, interval=15, progress=said.append) == "there"
    assert clock.now() == 8600
    assert said == []
    with pytest.raises(WaitTimeout):
        wait_for(lambda: None, what="x", timeout=60, clock=clock, interval=15, progress=said.append)
    assert clock.now() == 8660
    assert sum(real_pauses) < 5
    clock.set_time(8650)
    assert clock.now() == 8660
    clock.read_estate_time = lambda: 9000.0
    assert clock.now() == 9000


def test_the_lab_skips_no_pauses_of_a_wait_that_has_ended() -> None:
    """The last check went to the directory, so the host hears of the last pause only with the next command."""
    clock = SteppedClock()
    clock.set_time(1000)
    answers = iter([None, "upgraded"])
    wait_for(lambda: next(answers), what="the upgrade", timeout=3600, clock=clock, interval=2)
    assert clock.headers() == {"X-Rehearsal-Waited": "1002.000 2.000 0.000"}


@pytest.mark.parametrize(("seconds", "words"), [(899, "15 min"), (7195, "2 h"), (90, "1 min 30 s"), (20, "20 s")])
def test_a_long_limit_is_shown_in_whole_minutes(seconds, words):
    assert format_limit(seconds) == words
