# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting for a state, with a timeout and reports of progress."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import TypeVar

from .clock import Clock
from .errors import WaitTimeout

T = TypeVar("T")
Progress = Callable[[str], None]
# Longest delay with which the end of a long wait is noticed: a fraction of its duration, and a maximum in seconds.
_LATE, _SELDOM = 0.05, 30.0
_SOON, _PART = 1.0, 0.25
"""Shortest pause between two checks in a short wait, and the longest one as a fraction of the time since its start."""


def duration(seconds: float) -> str:
    """Return seconds as a phrase: ``45 s``, ``2 min 30 s``, ``60 min``, ``3 h 5 min``."""
    whole = max(0, round(seconds))
    if whole < 60:
        return f"{whole} s"
    minutes, rest = divmod(whole, 60)
    if minutes < 120:
        return f"{minutes} min {rest} s" if rest else f"{minutes} min"
    hours, minutes = divmod(minutes, 60)
    return f"{hours} h {minutes} min" if minutes else f"{hours} h"


def _next_word(elapsed: float) -> float:
    """Return when to report the wait again: after 10 s, 30 s, then each minute, and after five minutes every five."""
    for first in (10.0, 30.0, 60.0):
        if elapsed < first:
            return first
    apart = 60 if elapsed < 300 else 300
    return (elapsed // apart + 1) * apart


class ProgressReporter:
    """Reporter of a long wait, which reports less and less often, and nothing if waiting takes no real time."""

    def __init__(self, what: str, timeout: float, clock: Clock, progress: Progress | None) -> None:
        """Begin the wait, which takes at most ``timeout`` seconds."""
        self._what, self._timeout, self._clock = what, timeout, clock
        self._progress = None if clock.silent else progress
        self.start = clock.now()
        self._next = _next_word(0.0)

    def tell(self, *, seen: bool = True) -> None:
        """Report the wait if a report is due. ``seen``: whether the host has responded to the last check."""
        elapsed = self._clock.now() - self.start
        if self._progress is not None and elapsed >= self._next:
            self._progress(f"waiting for {self._what}: {duration(elapsed)} of at most {duration(self._timeout)}")
            self._next = _next_word(elapsed)


def wait_for(
    probe: Callable[[], T | None],
    *,
    what: str,
    timeout: float,
    clock: Clock,
    interval: float,
    progress: Progress | None = None,
    tolerate: tuple[type[Exception], ...] = (),
    word: ProgressReporter | None = None,
    soon: bool = False,
    failed: Callable[[Exception], None] = lambda error: None,
    pace: Callable[[], float | None] = lambda: None,
) -> T:
    """Call ``probe`` until it returns something other than None, and return that.

    It is called every ``interval`` seconds. A wait that has lasted long is checked less often: its end is noticed up to
    a twentieth of its duration later, but at most half a minute.

    ``soon``: the state may be reached in a few seconds, and users wait for it. So it is checked after a second, then
    less and less often, up to every ``interval`` seconds. Its end is noticed at most a quarter of the duration later.

    ``pace``: returns the next pause if the last check has shown how near the end is, or None for the usual one.

    ``timeout`` and ``interval`` are seconds of ``clock``. Exceptions in ``tolerate`` count as "not yet". The probe is
    called once more after the timeout, and at least twice, so that a slow response cannot turn success into failure.
    ``word``: reporter of a wait that began earlier, whose time counts as well. ``failed``: receives each tolerated
    exception, and may raise one to end the wait. Raises WaitTimeout.
    """
    begun = time.monotonic()
    word = word or ProgressReporter(what, timeout, clock, progress)
    start = word.start
    deadline = start + timeout
    asked = 0
    last: Exception | None = None
    while True:
        asked += 1
        try:
            answer = probe()
            last = None
        except tolerate as error:
            answer, last = None, error
            failed(error)
        if answer is not None:
            return answer
        now = clock.now()
        if now >= deadline and asked > 1 and time.monotonic() - begun >= clock.floor:
            detail = f" (last response: {last})" if last is not None else ""
            raise WaitTimeout(
                f"timed out after {duration(timeout)} waiting for {what}{detail}", waited=round(now - start)
            )
        word.tell(seen=last is None)
        early = max(_SOON, (now - start) * _PART) if soon else interval
        pause = early if early < interval else max(interval, min((now - start) * _LATE, _SELDOM))
        pause = pace() or pause
        # Pauses that grow are not similar to this one.
        clock.until = 0.0 if early < interval else deadline
        clock.sleep(min(pause, deadline - now) if now < deadline else interval)
        clock.until = 0.0
