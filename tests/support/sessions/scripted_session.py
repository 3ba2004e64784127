# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A session with scripted responses, and a clock for it."""

from collections.abc import Callable

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import Clock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output, Session


class Still(Clock):
    """Clock on which time passes only during a sleep."""

    def __init__(self) -> None:
        super().__init__()
        self.time = 0.0

    def now(self) -> float:
        return self.time

    def sleep(self, seconds: float) -> None:
        self.time += seconds


class Scripted(Session):
    """Session whose responses come from a function. It records the lines that would have been sent."""

    def __init__(self, answer: Callable[[str], Output], **options: object) -> None:
        super().__init__("n1", clock=Still(), **options)  # type: ignore[arg-type]
        self.answer = answer
        self.sent: list[str] = []
        self.reconnected = 0

    def _send(self, call) -> Output:  # type: ignore[no-untyped-def]
        self._about_to_change(call)
        self.sent.append(call.line)
        return self.answer(call.line)

    def reconnect(self) -> None:
        self.reconnected += 1

    def close(self) -> None:
        pass
