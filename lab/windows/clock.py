# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Simulated time: events that run at their own moment, and programs that wait for them.

Nothing runs by itself. An event runs when some code asks for the time, one by one and in order, so that the same seed
and the same calls give the same result at any speed. Two kinds of code wait in simulated time: a *foreground* call (a
network request) lets time pass; a *background* program (a batch file of the task scheduler) is a thread that runs only
when an event wakes it, while the thread that ran the event is blocked. So only one thread at a time changes the world.
"""

import heapq
import threading
import time as realtime
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any, cast

from .scheduling import Background, Course, Flow, Handle, TransferableLock

_LONGEST_REAL_WAIT = 0.05
_LONGEST_JUMP = 3600.0
#: Real seconds between two checks whether all clients wait, because a client that works elsewhere sends no signal.
_LOOK = 0.003
#: Real seconds after which a call is answered even if no time could pass: clients time out after 30 s or more.
_LONGEST_HOLD = 15.0


@dataclass(eq=False)
class _Wait:
    """A foreground call that waits at speed 0."""

    predicate: Callable[[], bool]
    deadline: float


__all__ = ["Background", "Clock", "Course", "Flow", "Handle"]


class Clock:
    """The simulated time of the estate, and the lock of the whole world.

    `speed`: simulated seconds in one real second; 0: time passes only by `sleep`, `wait_until` and `jump`.
    `start`: simulated epoch seconds at the beginning (default: the real time).
    """

    def __init__(self, speed: float = 0.0, start: float | None = None) -> None:
        self.speed = float(speed)
        self.pace = 0.0
        """At speed 0: simulated seconds that pass in one real second while all clients wait, or 0 to skip the wait."""
        self.baton = TransferableLock()
        self.lock = threading.Condition(cast(Any, self.baton))
        self._start = realtime.time() if start is None else float(start)
        self._real_start = realtime.monotonic()
        self._time = self._start
        self._acting: float | None = None
        self._events: list[tuple[float, int, Handle]] = []
        self._count = 0
        self._happened = 0
        self._waits: list[_Wait] = []
        self._held = False
        self._backgrounds: dict[int, Background] = {}
        self.working: Callable[[int], int] = lambda waiting: 0
        """Return how many clients are busy while the given number waits. By default there are none."""
        self.before_advance: Callable[[float], object] = lambda moment: None
        """Is called with the next time while the clock still shows the current one."""

    # -- reading the time

    @property
    def time(self) -> float:
        """The current simulated time. Reading it runs no event, so the model itself uses it."""
        return self._time if self._acting is None else self._acting

    def now(self) -> float:
        """Run the events that are due, and return the simulated epoch seconds."""
        with self.lock:
            if self._acting is not None:
                return self._acting
            self._run_until(self._present())
            return self._time

    def datetime(self) -> datetime:
        """Return the current time as an aware UTC datetime, without running events."""
        return datetime.fromtimestamp(self.time, tz=UTC)

    def step(self) -> None:
        """Let time pass only while all clients wait, at the current speed from now on. No effect at real-time speed."""
        with self.lock:
            if self.speed != 1:
                self.now()
                self.pace = self.speed
                self.speed = 0.0

    # -- events

    def at(self, when: float, action: Callable[[], object], *, awaited: bool = True) -> Handle:
        """Run `action` at simulated time `when`, or at once if that has passed; equal times keep their order.

        `awaited`: a client may be waiting for the event, so a jump of time ends there.
        """
        with self.lock:
            handle = Handle(max(when, self.time), action, awaited)
            self._count += 1
            heapq.heappush(self._events, (handle.when, self._count, handle))
            return handle

    def after(self, seconds: float, action: Callable[[], object]) -> Handle:
        """Run `action` in `seconds` of simulated time."""
        return self.at(self.time + seconds, action)

    def flow(self, course: Course, on_end: Callable[[], object] | None = None) -> Flow:
        """Start a course of work, and run its first step at once."""
        with self.lock:
            return Flow(self, course, on_end)

    def spawn(self, function: Callable[[], object], name: str = "program", *, awaited: bool = True) -> Background:
        """Start a background program. It begins at the current simulated time, when the next event runs.

        `awaited`: as for `at`, of its beginning.
        """
        with self.lock:
            background = Background(self, function, name)
            ident = background.thread.ident
            if ident is None:
                raise RuntimeError("the thread did not start")
            self._backgrounds[ident] = background
            background.handle = self.at(self.time, background.resume, awaited=awaited)
            return background

    # -- waiting

    def sleep(self, seconds: float) -> None:
        """Wait in simulated time. A background program is woken by an event, and lets no time pass itself."""
        with self.lock:
            me = self._backgrounds.get(threading.get_ident())
            if me is None:
                self.wait_until(lambda: False, seconds)
                return
            me.check()
            me.handle = self.after(seconds, me.resume)
            me.park()

    @property
    def in_background(self) -> bool:
        """True if the current thread is that of a background program."""
        return threading.get_ident() in self._backgrounds

    def sleep_for_ever(self, until: Callable[[], bool] | None = None) -> None:
        """Wait for ever (as for a dialog that no user sees), or until a condition holds.

        Only in a background program.
        """
        with self.lock:
            me = self._backgrounds.get(threading.get_ident())
            if me is None:
                raise RuntimeError("a foreground call would never end")
            me.check()
            me.predicate = until
            try:
                me.park()
            finally:
                me.predicate = None

    def wait_until(self, predicate: Callable[[], bool], seconds: float) -> bool:
        """Wait until `predicate()` holds, at most `seconds` of simulated time; return whether it holds."""
        with self.lock:
            me = self._backgrounds.get(threading.get_ident())
            if me is not None:
                return self._wait_in_background(me, predicate, seconds)
            if self._acting is not None:
                raise RuntimeError("an event cannot wait; start a flow instead")

            deadline = self.now() + seconds
            while not predicate():
                if not self.speed:
                    return self._wait_for_others(_Wait(predicate, deadline))
                limit = min(deadline, self._present())
                if self._run_one(limit):
                    continue
                self._settle(limit)
                following = self._next()
                if following <= self._time:
                    continue
                if self._time >= deadline:
                    return predicate()
                pause = max(min(deadline, following) - self._present(), 0.0) / self.speed
                self.lock.wait(min(pause + 1e-4, _LONGEST_REAL_WAIT))

            return True

    def spend(self, seconds: float) -> None:
        """Let the time for a call pass, at speed 0 only. If several calls are at work, their times overlap."""
        with self.lock:
            if not self.speed and self._acting is None:
                self._run_until(self._time + seconds / max(1, self.working(len(self._waits))))

    def jump(self, at_most: float = _LONGEST_JUMP, at_least: float = 0.0) -> None:
        """Wait for the next event, or 60 s if there is none; at speed 0 only.

        `at_most`, `at_least`: limits of the wait, in seconds.
        """
        with self.lock:
            if self.speed or self._acting is not None:
                return
            self.now()
            before = self._happened
            self.sleep(at_least)
            if not any(handle.pending and handle.awaited for unused_when, unused_number, handle in self._events):
                at_most = min(at_most, 60.0)
            self.wait_until(lambda: self._happened != before, at_most - at_least)
            self._run_until(self._time)

    def close(self) -> None:
        """End every background program, and drop all events. The world cannot be used afterwards."""
        with self.lock:
            for background in list(self._backgrounds.values()):
                background.kill("the lab ends")
            self._events.clear()

    @contextmanager
    def standing_still(self) -> Iterator[None]:
        """Return a context in which reading the time runs no event."""
        before = self._acting
        self._acting = self.time
        try:
            yield
        finally:
            self._acting = before

    def forget(self, background: Background) -> None:
        """Remove a background program that has ended."""
        self._backgrounds.pop(threading.get_ident(), None)
        background.predicate = None

    # -- inside

    def _present(self) -> float:
        """Return the time up to which events are due."""
        if not self.speed:
            return self._time
        return max(self._time, self._start + (realtime.monotonic() - self._real_start) * self.speed)

    def _advance(self, moment: float) -> None:
        if moment > self._time:
            self.before_advance(moment)
            self._time = moment

    def _next(self) -> float:
        """Return the time of the next event, or infinity if there is none."""
        while self._events and not self._events[0][2].pending:
            heapq.heappop(self._events)
        return self._events[0][0] if self._events else float("inf")

    def _run_one(self, limit: float) -> bool:
        """Run the earliest event up to `limit`; return False if there is none."""
        if self._next() > limit:
            return False
        handle = heapq.heappop(self._events)[2]
        action = handle.action
        handle.action = None
        self._happened += handle.awaited
        self._advance(handle.when)
        if action is not None:
            self._act(self._time, action)
        return True

    def _act(self, moment: float, action: Callable[[], object]) -> None:
        self._acting = moment
        try:
            action()
            self._wake()
        finally:
            self._acting = None
        self.lock.notify_all()

    def _run_until(self, limit: float) -> None:
        while True:
            while self._run_one(limit):
                continue
            self._settle(limit)  # wakes programs, which may make events that are due now
            if self._next() > limit:
                return

    def _settle(self, moment: float) -> None:
        """Set the time to `moment`, as no earlier event is left, and wake the programs that wait for a condition."""
        self._advance(moment)
        if any(b.predicate is not None for b in self._backgrounds.values()):
            self._act(self._time, lambda: None)

    def _wake(self) -> None:
        """Wake the background programs whose condition holds now."""
        for background in list(self._backgrounds.values()):
            if background.predicate is not None and background.predicate():
                background.predicate = None
                if background.handle:
                    background.handle.cancel()
                background.resume()

    def _wait_for_others(self, wait: _Wait) -> bool:
        """Wait at speed 0 until all clients wait, then let time pass up to the earliest event or deadline."""
        self._waits.append(wait)
        begun = realtime.monotonic()
        try:
            while not wait.predicate():
                if self._run_one(self._time):
                    continue
                self._settle(self._time)  # wakes programs, which may make events that are due now
                if self._next() <= self._time:
                    continue

                waited = realtime.monotonic() - begun
                if self._time >= wait.deadline or (waited > _LONGEST_HOLD and (self._held or self.pace)):
                    return wait.predicate()
                leads = self._waits[0] is wait  # only one of the waiting threads checks for all
                if leads:
                    self._held = self._anybody_works()

                if self._held or not leads:
                    self.lock.wait(_LOOK if leads else _LONGEST_REAL_WAIT)
                else:
                    self._pass_time(min(self._next(), *(each.deadline for each in self._waits)))

            return True
        finally:
            self._waits.remove(wait)
            self.lock.notify_all()

    def _pass_time(self, until: float) -> None:
        """Let time pass up to `until`, or towards it if there is a pace: no client has anything to do before."""
        if self.pace:
            begun = realtime.monotonic()
            before = self._time
            self.lock.wait(min((until - before) / self.pace, _LONGEST_REAL_WAIT))
            until = min(until, before + (realtime.monotonic() - begun) * self.pace)
        self._advance(until)
        self.lock.notify_all()

    def _anybody_works(self) -> bool:
        """Return whether a client is busy, or resumes now because its wait is over."""
        goes_on = any(each.predicate() or self._time >= each.deadline for each in self._waits)
        return goes_on or self.working(len(self._waits)) > 0

    def _wait_in_background(self, me: Background, predicate: Callable[[], bool], seconds: float) -> bool:
        me.check()
        if predicate():
            return True
        me.handle = self.after(seconds, me.resume)
        me.predicate = predicate
        try:
            me.park()
        finally:
            me.predicate = None
        return predicate()
