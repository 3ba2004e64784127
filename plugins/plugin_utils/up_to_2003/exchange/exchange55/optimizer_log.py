# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses Perfopt.log, the log of the Performance Optimizer of Exchange 5.5."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

# "Set # of directory buffers from 3110 to 7915" [V, Q172812], perhaps after date and time [U]. No known name
# contains "from". If one did, the last "from" would count.
_SET_LINE = re.compile(r"(?:^|\s)Set\s+(?P<option>\S.*?)\s+from\s+(?P<before>-?\d+)\s+to\s+(?P<after>-?\d+)\.?\s*$")


@dataclass(frozen=True)
class Setting:
    """One value that was set, as reported in the log."""

    option: str
    before: int
    after: int


@dataclass(frozen=True)
class Log:
    """Content of the log: the values that were set, and the lines that report a failure."""

    entries: list[Setting] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)


def read_log(lines: Iterable[str], failure_phrases: Sequence[str]) -> Log:
    """Parse lines of the log. ``failure_phrases`` are matched in any case. All other lines are ignored."""
    log = Log()
    for line in lines:
        text = line.strip()
        match = _SET_LINE.search(text)
        if match:
            log.entries.append(Setting(match["option"], int(match["before"]), int(match["after"])))
        elif any(phrase.casefold() in text.casefold() for phrase in failure_phrases):
            log.failures.append(text)
    return log
