# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The file of a sweep's results, with one line of JSON for each night."""

import fcntl
import json
from collections.abc import Iterable
from pathlib import Path

from ansible_collections.mailops.exchange.tests.sweep.observations import Observations

Results = dict[str, Observations]
"""By the name of the night."""


def read_results(file: Path) -> Results:
    """Return the nights in a file. A line that a kill has cut off is left out, so its night is played again."""
    results = {}
    for line in file.read_text(encoding="utf-8").splitlines() if file.exists() else ():
        try:
            seen = json.loads(line)
        except ValueError:
            continue
        results[seen["night"]] = seen
    return results


def add_results(file: Path, nights: Iterable[Observations]) -> None:
    """Append nights to a file, which other processes may do at the same time."""
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.open("a", encoding="utf-8") as stream:
        fcntl.flock(stream, fcntl.LOCK_EX)
        # The line break comes first, which also ends a line that was cut off.
        stream.writelines(f"\n{json.dumps(seen)}" for seen in nights)
