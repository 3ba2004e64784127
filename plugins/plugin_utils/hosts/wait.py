# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting for a state, with a timeout and reports of progress."""

import time
from collections.abc import Callable, Iterable

from ..formats.action_results import ErrorDetails
from ..wording.durations import format_limit, format_wait
from .clock import Clock
from .errors import HostError, WaitTimeout
from .timeouts import how_to_raise, whole_limit

Progress = Callable[[str], None]
_MAX_DELAY_FRACTION = 0.05
"""Longest delay with which the end of a long wait is noticed, as a fraction of its duration."""
_MAX_DELAY_SECONDS = 30.0
"""The same in seconds."""
_FIRST_PAUSE_SECONDS = 1.0
"""Shortest pause between two checks in a short wait, in seconds."""
_EARLY_PAUSE_FRACTION = 0.25
"""Longest pause in a short wait, as a fraction of the time since its start."""
REPORT_SECONDS = 600.0
"""Seconds between two reports of a long wait. A job of AWX prints a line of its own in between (``awx_events``)."""


class ProgressReporter:
    """Reporter of a long wait, which reports nothing if waiting takes no real time."""

    def __init__(
        self, what: str, timeout: float, clock: Clock, progress: Progress | None, *, quiet_seconds: float = 60.0
    ) -> None:
        """Begin the wait, which takes at most ``timeout`` seconds. ``quiet_seconds``: until the first report."""
        self._what = what
        self._timeout = timeout
        self._clock = clock
        self._progress = None if clock.waits_take_no_time else progress
        self.start = clock.now()
        self._next = quiet_seconds

    def report_if_due(self, *, has_responded: bool = True) -> None:
        """Report the wait if a report is due. ``has_responded``: whether the host has responded to the last check."""
        elapsed = self._clock.now() - self.start
        if self._progress is not None and elapsed >= self._next and (text := self._describe(elapsed, has_responded)):
            self._progress(text)
            self._next = (elapsed // REPORT_SECONDS + 1) * REPORT_SECONDS

    def _describe(self, elapsed: float, has_responded: bool) -> str:
        """Return the report, or an empty text for none. After its timeout, a wait only makes its last check."""
        if elapsed >= self._timeout:
            return ""
        return f"waiting for {self._what}: {format_wait(elapsed)} of at most {format_limit(self._timeout)}"


def retry[T](
    action: Callable[[], T],
    may_pass: Callable[[HostError], bool],
    pauses: Iterable[float],
    sleep: Callable[[float], None],
) -> T:
    """Perform an action, and repeat it after each of the pauses (seconds) while it raises an error that may pass."""
    for pause in pauses:
        try:
            return action()
        except HostError as error:
            if not may_pass(error):
                raise
        sleep(pause)
    return action()


def wait_for[T](
    probe: Callable[[], T | None],
    *,
    what: str,
    timeout: float,
    clock: Clock,
    interval: float,
    progress: Progress | None = None,
    tolerate: tuple[type[Exception], ...] = (),
    reporter: ProgressReporter | None = None,
    expect_soon: bool = False,
    on_error: Callable[[Exception], None] = lambda error: None,
    next_pause: Callable[[], float | None] = lambda: None,
) -> T:
    """Call ``probe`` until it returns something other than None, and return that.

    It is called every ``interval`` seconds. A wait that has lasted long is checked less often: its end is noticed up to
    a twentieth of its duration later, but at most half a minute.

    ``expect_soon``: the state may be reached in a few seconds, and users wait for it. So it is checked after a second,
    then less and less often, up to every ``interval`` seconds. Its end is noticed at most a quarter of the duration
    later.

    ``next_pause``: returns the next pause if the last check has shown how near the end is, or None for the usual one.

    ``timeout`` and ``interval`` are seconds of ``clock``. Exceptions in ``tolerate`` count as "not yet". The probe is
    called once more after the timeout, and at least twice, so that a slow response cannot turn success into failure.
    ``reporter``: reporter of a wait that began earlier, whose time counts as well. ``on_error``: receives each
    tolerated exception, and may raise one to end the wait.

    Raises WaitTimeout. If the last check has raised a tolerated exception, that is its cause.
    """
    real_start = time.monotonic()
    reporter = reporter or ProgressReporter(what, timeout, clock, progress)
    start = reporter.start
    deadline = start + timeout
    checks = 0
    last_error: Exception | None = None

    while True:
        checks += 1
        try:
            answer = probe()
            last_error = None
        except tolerate as error:
            answer = None
            last_error = error
            on_error(error)
        if answer is not None:
            # A wait that needed no pause may be a part of another one's check.
            if checks > 1:
                clock.end_wait()
            return answer

        now = clock.now()
        if now >= deadline and checks > 1 and time.monotonic() - real_start >= clock.min_real_seconds:
            detail = f" (last response: {last_error})" if last_error is not None else ""
            limit = format_limit(whole_limit(timeout))
            raise WaitTimeout(
                f"timed out after {limit} waiting for {what}{detail}{how_to_raise(timeout)}",
                waited=round(now - start),
                **ErrorDetails(timed_out=True),
            ) from last_error
        reporter.report_if_due(has_responded=last_error is None)

        early_pause = max(_FIRST_PAUSE_SECONDS, (now - start) * _EARLY_PAUSE_FRACTION) if expect_soon else interval
        pause = (
            early_pause
            if early_pause < interval
            else max(interval, min((now - start) * _MAX_DELAY_FRACTION, _MAX_DELAY_SECONDS))
        )
        pause = next_pause() or pause
        # Pauses that grow are not similar to this one.
        clock.wait_deadline = 0.0 if early_pause < interval else deadline
        clock.sleep(min(pause, deadline - now) if now < deadline else interval)
        clock.wait_deadline = 0.0
