# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a cmdlet gets to Exchange and its output back, whatever connection does that."""

from abc import ABC, abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, ClassVar

from ..hosts.clock import Clock
from ..hosts.wait import Progress


@dataclass
class Outcome:
    """The output of one cmdlet."""

    objects: list[Any] = field(default_factory=list)
    """Objects of psrpcore, which ``values.properties`` reads."""
    warnings: list[str] = field(default_factory=list)
    errors: list[Any] = field(default_factory=list)
    """Error records of psrpcore."""
    ended: bool = False
    failed: bool = False
    """True if an error has ended the cmdlet."""


class Runner(ABC):
    """Runs the cmdlets of one ExchangeShell. Nothing is sent before the first one."""

    attempts_by_reason: ClassVar[Mapping[str, int]] = {}
    """Reason of an error -> how many shells are tried before it counts, because the next one may differ."""

    def __init__(self, clock: Clock | None, limit: float, trace: Progress | None) -> None:
        """``limit``: seconds for one cmdlet."""
        self.clock = clock if clock is not None else Clock()
        self.limit = limit
        self._trace = trace

    @property
    @abstractmethod
    def server(self) -> str:
        """The server that runs the cmdlets, by the name that messages show."""

    @abstractmethod
    def run(self, cmdlet: str, parameters: Mapping[str, Any]) -> Outcome:
        """Run one cmdlet, and return its output.

        Raises Unreachable if the cmdlet has certainly not begun, ConnectionLost if nobody knows what has become of it,
        and WaitTimeout if it does not end in time.
        """

    @abstractmethod
    def leave(self) -> None:
        """Leave the shell, in which a cmdlet may still be running. The next cmdlet gets a new one."""

    @abstractmethod
    def close(self) -> None:
        """End what is open on the server. Never raises."""

    def another(self) -> Runner | None:
        """Return a runner with a shell of its own on the same servers, or None if there can only be this one."""
        return None

    def trace(self, text: str) -> None:
        """Trace a detail."""
        if self._trace is not None:
            self._trace(text)
