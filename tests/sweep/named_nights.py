# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Play and judge a named night in a test."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.sweep.observations import Observations
from ansible_collections.mailops.exchange.tests.sweep.oracle import Finding, find_faults
from ansible_collections.mailops.exchange.tests.sweep.report import describe_night
from ansible_collections.mailops.exchange.tests.sweep.space import read_night
from ansible_collections.mailops.exchange.tests.sweep.stage import play
from ansible_collections.mailops.exchange.tests.sweep.verdicts import judge


def play_night(name: str, folder: Path, *, imitated: bool = True) -> tuple[Observations, list[Finding]]:
    """Return what a night has shown, and all that the oracle finds, limits included. Print its story."""
    seen = play(read_night(name), folder, imitated=imitated)
    print(describe_night(seen, judge(seen)))
    assert not seen["is_impossible"], f"the mishap of {name} has not struck"
    return seen, find_faults(seen)
