# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clocks of sessions and waits: the real time, or that of a simulated estate."""

import time
from collections.abc import Callable

CLOCK_SKEW_SECONDS = 300.0
"""Seconds by which a host's clock may differ from ours. Kerberos allows no more than five minutes in a domain."""


class Clock:
    """Real time in epoch seconds. It does not jump when the clock of the control node is set."""

    min_real_seconds = 0.0
    """Real seconds that every wait may take, even if its timeout is shorter."""

    waits_take_no_time = False
    """True if waiting takes no real time, so that no progress needs to be reported."""

    wait_deadline = 0.0
    """Time until which a wait will continue with similar pauses, or 0 for a single pause."""

    def __init__(self) -> None:
        """Read the epoch once. From then on only the monotonic clock counts."""
        self._offset = time.time() - time.monotonic()

    def now(self) -> float:
        """Return the seconds since 1970. They never decrease."""
        return self._offset + time.monotonic()

    @property
    def is_set(self) -> bool:
        """True if this clock shows the same time as its host."""
        return True

    def sleep(self, seconds: float) -> None:
        """Wait for this number of seconds."""
        if seconds > 0:
            time.sleep(seconds)

    def end_wait(self) -> None:
        """Note that a wait is over, so that no similar pause follows the last one."""

    def drift(self, moment: float, before: float) -> float:
        """Return the minimum of seconds by which a clock that showed ``moment`` is ahead of this one.

        ``before``: time of this clock when the other one was queried. The response takes time, too.
        """
        return max(moment - self.now(), 0.0) + min(moment - before, 0.0)


class RehearsalClock(Clock):
    """Time of a simulated estate, which passes ``scale`` times as fast as real time.

    What counts is the estate's own time, as its responses show it. Between two responses only waiting takes time,
    because the real work of the control node would take hours there.
    """

    # If a simulated second takes a thousandth of a real one, the control node's own work would exceed any timeout.
    min_real_seconds = 10.0

    read_estate_time: Callable[[], float | None] | None = None
    """Returns the estate's time, or None if it does not respond. For a channel whose responses do not show the time."""

    def __init__(self, scale: float) -> None:
        """Create the clock. ``scale``: simulated seconds per real one, more than 0."""
        super().__init__()
        if not scale > 0:
            raise ValueError("the time scale must be more than 0")
        self.scale = scale
        self._last_estate_time = super().now()
        self._waited = self._latest = 0.0

    def set_time(self, epoch: float) -> None:
        """Set the clock to the time that the estate has just shown (epoch seconds)."""
        self._last_estate_time = epoch
        self._waited = 0.0
        # The first time may be any. Only after it time must not go back.
        if self._latest == 0.0:
            self._latest = epoch

    def now(self) -> float:
        """Return the estate's last known time plus later pauses. After the first response it never decreases."""
        estate_time = self.read_estate_time() if self.read_estate_time is not None else None
        if estate_time is not None:
            self.set_time(estate_time)
        estimate = self._last_estate_time + self._waited
        if self._latest:
            self._latest = max(self._latest, estimate)
            return self._latest
        return estimate

    @property
    def is_set(self) -> bool:
        """True if the estate has shown its time."""
        self.now()
        return bool(self._latest)

    def drift(self, moment: float, before: float) -> float:
        """Return the seconds by which a clock that showed ``moment`` is ahead of the estate's last known time."""
        return moment - self._last_estate_time

    def sleep(self, seconds: float) -> None:
        """Wait for this number of simulated seconds. The estate then decides how much time has really passed."""
        if seconds > 0:
            self._waited += seconds
            time.sleep(seconds / self.scale)


class SteppedClock(RehearsalClock):
    """Time of a simulated estate in which waiting takes no time: the estate jumps to the end of each pause."""

    min_real_seconds = 0.0
    waits_take_no_time = True
    _PACE = 1000.0
    """Simulated seconds of waiting per real one. Without any real pause, a waiting thread would keep others from
    working."""

    def __init__(self) -> None:
        """Create the clock. The estate's time is unknown at first."""
        super().__init__(self._PACE)
        self._pause = self._wait_deadline = 0.0

    def sleep(self, seconds: float) -> None:
        """Wait for this number of seconds. The next request tells the estate about it."""
        super().sleep(seconds)
        self._pause = seconds
        self._wait_deadline = self.wait_deadline

    def end_wait(self) -> None:
        """Keep the estate from skipping further pauses. It has not heard of the last if the directory was checked."""
        self._wait_deadline = 0.0

    def headers(self) -> dict[str, str]:
        """Return the header by which a simulated estate lets the time pass that this clock has waited.

        It has three values: the time reached, the length of the last pause, and the time until which similar pauses
        would follow.
        """
        reached = self._last_estate_time + self._waited if self._latest else 0
        header = f"{reached:.3f} {self._pause:.3f} {self._wait_deadline:.3f}"
        self._pause = self._wait_deadline = 0.0
        return {"X-Rehearsal-Waited": header}
