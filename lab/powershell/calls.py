# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hooks around each cmdlet call, by which a caller counts or records the calls, or interrupts connections."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from .error_records import Problem
from .objects import Thing
from .organization import Organization, Server

#: Output of a cmdlet.
Results = Iterator[Thing | Problem]


class CmdletCall:
    """A cmdlet call that has arrived. ``fate``: what happens to its connection."""

    def __init__(self, fate: str = "") -> None:
        self.fate = fate

    def change(
        self, organization: Organization, here: Server, cmdlet: str, parameters: Mapping[str, Any], results: Results
    ) -> Results:
        """Return the results that the client receives; a subclass may change them."""
        return results

    def end(self, *, failed: bool, changes: bool) -> None:
        """Record that the cmdlet has ended."""


class Calls:
    """A counter of the cmdlets that reach a server.

    ``interrupt`` takes the number of a call, and returns what happens to its connection: ``refuse`` breaks it before
    the cmdlet runs, ``drop`` loses the response afterwards.
    """

    def __init__(self, interrupt: Callable[[int], str] | None = None) -> None:
        self.number = 0
        self._interrupt = interrupt or (lambda number: "")

    def begin(self, text: str) -> CmdletCall:
        """Count a cmdlet call. ``text``: its command line."""
        self.number += 1
        return CmdletCall(self._interrupt(self.number))
