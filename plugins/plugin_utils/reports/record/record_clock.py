# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clock of a record: that of the control node, or in a rehearsal that of the simulated servers."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from ..times import parse_time, seconds_between, timestamp_or_default, to_timestamp

_TOLERANCE_SECONDS = 60.0
"""Two clocks count as equal if they differ by less, because a result takes a moment to arrive."""


class RecordClock:
    """Converts the times of the control node into those of the record. All are ISO 8601 in UTC."""

    def __init__(self, started: str) -> None:
        self.started = started
        """The start of the run."""
        self.latest = started
        """The latest time that a server has reported."""
        self._started_on_control_node = started
        self._offset = timedelta()
        """How far the servers are ahead of the control node."""

    def synchronise(self, result: Mapping[str, Any], now: str) -> None:
        """Follow the times in a task's result, if they differ from ``now``, the time of the control node."""
        started = timestamp_or_default(result.get("started"), "")
        ended = timestamp_or_default(result.get("ended"), "")
        if not (started and ended):
            return
        is_ahead = seconds_between(now, ended) >= _TOLERANCE_SECONDS
        is_behind = seconds_between(started, self._started_on_control_node) >= _TOLERANCE_SECONDS
        if not (is_ahead or is_behind):
            return
        if not self._offset:
            self.started = started
            self.latest = started
        self._offset = parse_time(ended) - parse_time(now)

    def advance_to(self, time: str) -> None:
        """Record a time that a server has reported. The clock never goes back behind it."""
        self.latest = max(self.latest, time)

    def convert(self, time_of_control_node: str) -> str:
        """Return the time for the record."""
        return max(self.latest, to_timestamp(parse_time(time_of_control_node) + self._offset))
