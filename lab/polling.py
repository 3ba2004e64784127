# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect whether a client polls, which means that it repeats a request. At speed 0 this lets time pass.

Clients that report their waits (`World.waited`) need no detection.

With WinRM a request is a command line that reads everything at once. With SMB and remote procedure calls, one check
consists of some dozens of small requests, and may send one of them twice: for the length of the response, and for its
content. Therefore a client counts as polling when it sends the same small request for the third time, and then once in
each further round. This can be wrong, because several checks in a row send the same requests, too. So time does not
pass in one leap then, but in steps that grow while nothing happens.
"""

from enum import Enum

#: Number of recent requests to compare with. The small ones cover at least two rounds of a client.
_WHOLE = 3
_SMALL = 128
#: Seconds that pass after a small request that found no change. The step doubles each further time.
_FIRST_STEP = 60.0
_LONGEST_STEP = 3600.0
#: Earlier occurrences of a small request when it is sent for the third time, at two in a round.
_TWICE = 4


class Asks(Enum):
    """The traits of a client that a request shows."""

    ANEW = "something else than before"
    AGAIN = "the same, and meanwhile something has changed on the estate"
    IN_VAIN = "the same, and nothing has changed"


class PollDetector:
    """Recent requests to one host."""

    def __init__(self) -> None:
        self._whole: list[tuple[str, int]] = []
        self._small: list[tuple[str, int]] = []
        self._step = _FIRST_STEP
        self._waited_at = -1
        self.tells = False
        """Whether the client reports how long it has waited."""

    def put(self, text: str, generation: int, *, small: bool) -> Asks:
        """Classify a request. `generation` counts the changes of the world."""
        asked, often = (self._small, _TWICE) if small else (self._whole, 1)
        before = [then for earlier, then in asked if earlier == text]
        if len(before) < often:
            return Asks.ANEW
        if small:
            # This round is now counted. Its other requests, and a repetition of this one, are no further waits.
            asked[:] = [(text, before[-1])] * 2
        return Asks.IN_VAIN if before[-1] == generation else Asks.AGAIN

    def patience(self, generation: int, *, small: bool) -> float:
        """Return the maximum of seconds that may pass for a request that found no change since `generation`."""
        if not small:
            return _LONGEST_STEP
        self._step = min(self._step * 2, _LONGEST_STEP) if self._waited_at == generation else _FIRST_STEP
        self._waited_at = generation
        return self._step

    def answered(self, text: str, generation: int, *, small: bool) -> None:
        """Record a request that was answered when the world was at this generation."""
        asked, most = (self._small, _SMALL) if small else (self._whole, _WHOLE)
        asked.append((text, generation))
        del asked[:-most]
