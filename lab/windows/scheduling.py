# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The units of work in simulated time: events, flows of events, and background programs, which are threads.

A background program runs only while another thread, which holds the world's lock, waits for it. Meanwhile that thread
lends it the lock (a `Baton`).
"""

import threading
from collections.abc import Callable, Generator

from ..errors import ProcessEnded
lazy from .clock import Clock

#: A course of work: a generator that yields seconds to wait, or another Flow to wait for.
Course = Generator["float | Flow"]


class TransferableLock:
    """A re-entrant lock that its owner can lend to another thread, for `threading.Condition`."""

    def __init__(self) -> None:
        self._block = threading.Lock()
        self._owner: int | None = None
        self.count = 0

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        """Acquire the lock; its owner can acquire it several times."""
        me = threading.get_ident()
        if self._owner == me:
            self.count += 1
            return True
        got = self._block.acquire(blocking, timeout)
        if got:
            self._owner = me
            self.count = 1
        return got

    def release(self) -> None:
        """Release the lock once."""
        if self._owner != threading.get_ident():
            raise RuntimeError("cannot release a lock that another thread owns")
        self.count -= 1
        if not self.count:
            self._owner = None
            self._block.release()

    def locked(self) -> bool:
        """Return whether a thread owns the lock. `threading.Condition` needs this."""
        return self._block.locked()

    __enter__ = acquire

    def __exit__(self, *details: object) -> None:
        self.release()

    def _is_owned(self) -> bool:
        return self._owner == threading.get_ident()

    def _release_save(self) -> int:
        count = self.count
        self.count = 0
        self._owner = None
        self._block.release()
        return count

    def _acquire_restore(self, count: int) -> None:
        self._block.acquire()
        self._owner = threading.get_ident()
        self.count = count

    def lend(self, owner: int | None, count: int) -> tuple[int | None, int]:
        """Make another thread the owner without releasing the lock; return the previous owner and count."""
        saved = (self._owner, self.count)
        self._owner = owner
        self.count = count
        return saved


class Handle:
    """An event that is due later."""

    __slots__ = ("action", "awaited", "when")

    def __init__(self, when: float, action: Callable[[], object], awaited: bool = True) -> None:
        self.when = when
        self.awaited = awaited
        self.action: Callable[[], object] | None = action

    def cancel(self) -> None:
        """Cancel the event; no effect if it has already run."""
        self.action = None

    @property
    def pending(self) -> bool:
        """True if the event has neither run nor been cancelled."""
        return self.action is not None


class Flow:
    """A course of work in simulated time, driven by events (no thread)."""

    def __init__(self, clock: Clock, course: Course, on_end: Callable[[], object] | None = None) -> None:
        self._clock = clock
        self._course = course
        self._handle: Handle | None = None
        self._stepping = False
        self._cancelled = False
        self.done = False
        self._on_end = on_end
        self._waiting: list[Callable[[], object]] = []
        self._step()

    def cancel(self) -> None:
        """Stop the course where it is. Its `on_end` is not called, but flows that wait for it continue."""
        if self.done or self._cancelled:
            return
        self._cancelled = True
        if self._handle:
            self._handle.cancel()
        if not self._stepping:
            self._course.close()
            self._finish(cancelled=True)

    def wait(self, action: Callable[[], object]) -> None:
        """Call `action` when the course has ended, or at once if it has."""
        if self.done:
            action()
        else:
            self._waiting.append(action)

    def _step(self) -> None:
        if self.done or self._cancelled:
            return
        self._stepping = True
        try:
            pause = next(self._course)
        except StopIteration:
            self._stepping = False
            self._finish(cancelled=self._cancelled)
            return
        finally:
            self._stepping = False
        if self._cancelled:
            self._course.close()
            self._finish(cancelled=True)
        elif isinstance(pause, Flow):
            pause.wait(lambda: self._later(0.0))
        else:
            self._later(pause)

    def _later(self, seconds: float) -> None:
        if not self.done and not self._cancelled:
            self._handle = self._clock.after(seconds, self._step)

    def _finish(self, cancelled: bool) -> None:
        self.done = True
        if self._on_end and not cancelled:
            self._on_end()
        for action in self._waiting:
            action()


class Background:
    """A program in a thread of its own that runs only when an event of the clock wakes it."""

    def __init__(self, clock: Clock, function: Callable[[], object], name: str) -> None:
        self._clock = clock
        self._function = function
        self._go = threading.Semaphore(0)
        self._back = threading.Semaphore(0)
        self._count = 1
        self._active = False
        self._verdict: str | None = None
        self.handle: Handle | None = None
        self.predicate: Callable[[], bool] | None = None
        self.done = False
        self._error: BaseException | None = None
        self.thread = threading.Thread(target=self._main, name=name, daemon=True)
        self.thread.start()

    def resume(self) -> None:
        """Let the program run until it waits again or ends; only for the thread that holds the lock."""
        if self.done or self._active:
            return
        baton = self._clock.baton
        with self._clock.standing_still():
            saved = baton.lend(self.thread.ident, self._count)
            self._active = True
            self._go.release()
            self._back.acquire()
            self._active = False
            baton.lend(*saved)
        error = self._error
        self._error = None
        if error is not None:
            raise error

    def park(self) -> None:
        """Wait for the next `resume`; only for the program's own thread."""
        self.check()
        self._count = self._clock.baton.count
        self._back.release()
        self._go.acquire()
        self.check()

    def check(self) -> None:
        """Raise ProcessEnded if the program was killed."""
        if self._verdict is not None:
            raise ProcessEnded(self._verdict)

    def kill(self, reason: str) -> None:
        """End the program: its current wait raises ProcessEnded."""
        if self.done or self._verdict is not None:
            return
        self._verdict = reason
        if self.handle:
            self.handle.cancel()
        self.predicate = None
        if not self._active:
            self.resume()

    def _main(self) -> None:
        self._go.acquire()
        try:
            self.check()
            self._function()
        except ProcessEnded:
            self._error = None  # a killed process is no fault of the lab
        except BaseException as error:
            self._error = error  # raised again in `resume`, so that a fault of the lab does not go unnoticed
        finally:
            self.done = True
            self._clock.forget(self)
            self._back.release()
