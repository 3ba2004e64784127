# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting in simulated time for a process of a host, which ends with the host."""

from collections.abc import Callable

from ..errors import ProcessEnded
lazy from ..world import Context

# Seconds after which a program that waits for an input or a dialog continues, as if the input had ended. Any client has
# given up by then.
HANG = 600.0


class Timer:
    """The timer of one process tree, which ends with the host's current session."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._boot = context.host.boot_time

    def check(self) -> None:
        """Raise ProcessEnded if the host has gone down since the start, even if it is up again."""
        host = self._context.host
        if not host.up or host.boot_time != self._boot:
            raise ProcessEnded(f"{host.name} went down")

    def sleep(self, seconds: float) -> None:
        """Let ``seconds`` of simulated time pass."""
        if seconds > 0:
            self.wait_until(lambda: False, seconds)

    def wait_until(self, predicate: Callable[[], bool], seconds: float) -> bool:
        """Wait until ``predicate()`` holds, at most ``seconds``; return whether it holds."""
        if predicate():
            return True
        if seconds > 0:
            self._context.world.clock.wait_until(lambda: self._dead() or predicate(), seconds)
            self.check()
        return predicate()

    def hang(self) -> None:
        """Wait for an input that never comes."""
        self.sleep(HANG)

    def _dead(self) -> bool:
        host = self._context.host
        return not host.up or host.boot_time != self._boot
