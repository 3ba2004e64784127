# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the tasks of several hosts in parallel: one task of one host at a time, in a random order."""

import random
import threading
from collections.abc import Callable, Mapping


class _Stopped(BaseException):
    """The play has ended for another host, and therefore for this one."""


class Relay:
    """Chooses the next host with ``draw``, so that the same seed gives the same order."""

    def __init__(self, draw: random.Random) -> None:
        self._draw = draw
        self._changed = threading.Condition()
        self._left: list[str] = []
        self._turn = ""
        self._error: BaseException | None = None
        self._own = threading.local()

    def run(self, works: Mapping[str, Callable[[], object]]) -> None:
        """Run the work of all hosts. If one of them raises an error, the others stop and the error is raised here."""
        self._left, self._error = list(works), None
        self._turn = self._draw.choice(self._left)
        threads = [threading.Thread(target=self._take_part, args=each, daemon=True) for each in works.items()]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        if self._error is not None:
            raise self._error

    def pass_on(self) -> None:
        """Let the next host continue. A host calls this between two of its tasks."""
        if name := getattr(self._own, "name", ""):
            with self._changed:
                self._next()
                self._wait(name)

    def _take_part(self, name: str, work: Callable[[], object]) -> None:
        self._own.name = name
        try:
            with self._changed:
                self._wait(name)
            work()
        except _Stopped:
            pass
        except BaseException as error:
            self._error = self._error or error
        with self._changed:
            self._left.remove(name)
            self._next()

    def _next(self) -> None:
        self._turn = self._draw.choice(self._left) if self._left else ""
        self._changed.notify_all()

    def _wait(self, name: str) -> None:
        self._changed.wait_for(lambda: self._turn == name or self._error is not None)
        if self._error is not None:
            raise _Stopped
