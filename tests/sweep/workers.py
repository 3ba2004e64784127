# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Share the nights of a sweep among the cores."""

import os
import sys
import traceback
from collections.abc import Callable, Iterable, Iterator, Sequence

from ansible_collections.mailops.exchange.tests.sweep.space import Night

_BAND = 1200
"""The nights are begun in bands of this many, so that a sweep which is stopped has played the first of its draw."""
_FEWEST = 8
"""A batch plays the calm run once, which is not worth it for fewer nights unless the topology has no more."""


def batches(nights: Sequence[Night], cores: int) -> Iterator[list[Night]]:
    """Yield the nights in batches of one topology. The largest of each band come first, so that no core waits."""
    for first in range(0, len(nights), _BAND):
        band = nights[first : first + _BAND]
        most = max(len(nights) // (2 * cores), _FEWEST)
        by_topology: dict[str, list[Night]] = {}
        for night in band:
            by_topology.setdefault(night.topology, []).append(night)
        parts = [own[start : start + most] for own in by_topology.values() for start in range(0, len(own), most)]
        yield from sorted(parts, key=len, reverse=True)


def run_all(jobs: Iterable[Callable[[], None]], cores: int) -> bool:
    """Run each job in a fork of its own, as many at a time as there are cores. Return whether all have succeeded."""
    usable = os.sched_getaffinity(0)
    # The lab's threads take turns, which is faster on one core. With spare cores, the system chooses.
    free = [{core} for core in usable] if cores == len(usable) else [usable] * cores
    statuses = []
    running: dict[int, set[int]] = {}
    for job in jobs:
        if not free:
            process, status = os.wait()
            statuses.append(status)
            free.append(running.pop(process))
        place = free.pop()
        running[_start(job, place)] = place
    statuses += [os.wait()[1] for _process in running]
    return not any(statuses)


def _start(job: Callable[[], None], cores: set[int]) -> int:
    sys.stdout.flush()
    if process := os.fork():
        return process
    status = 1
    try:
        os.sched_setaffinity(0, cores)
        job()
        status = 0
    except Exception:
        traceback.print_exc()
    finally:
        sys.stdout.flush()
        os._exit(status)
