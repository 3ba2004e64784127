# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose a few cases of a sweep that takes days as a whole."""

from __future__ import annotations

#: With this step (the golden ratio), any number of cases are spread evenly.
GOLDEN = 0.6180339887
#: Cases that each night adds for each topology.
NIGHTLY = 2


def case_numbers(always: int, night: int) -> list[int]:
    """Return the numbers of the cases that are always tried, and of those of a night. Night 0 has none."""
    first = always + (night - 1) * NIGHTLY
    return [*range(always), *(range(first, first + NIGHTLY) if night else ())]
