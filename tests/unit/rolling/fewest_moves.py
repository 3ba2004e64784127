# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The least number of moves of databases, found by exhaustive search without any code of the planner.

Members are numbers. A member can have its turn while no database is active on it. A database can move to a member that
has a copy, up to that member's limit of active databases. At the end all members are updated and all databases at home.
"""

import random
from typing import NamedTuple


class Group(NamedTuple):
    """Availability group. The first ``ready`` members are updated. ``copies``: members per database, by preference."""

    members: int
    ready: int
    copies: tuple[tuple[int, ...], ...]
    active: tuple[int, ...]
    most: tuple[int | None, ...]


def any_group(seed: int, *, limited: bool, databases: int = 4) -> Group:
    """Return a random group of up to four members. With ``limited``, members may have a limit of active databases."""
    chosen = random.Random(seed)
    members = chosen.randint(2, 4)
    copies = []
    for _number in range(chosen.randint(databases - 3, databases)):
        copies.append(tuple(chosen.sample(range(members), chosen.randint(2, members))))
    active = tuple(chosen.choice(each) if chosen.random() < 0.5 else each[0] for each in copies)
    most = [chosen.choice([None, *range(databases - 3, databases)]) if limited else None for _member in range(members)]
    # No member is above its limit at the start.
    most = [each and max(each, active.count(member)) for member, each in enumerate(most)]
    return Group(members, chosen.randint(0, members - 1), tuple(copies), active, tuple(most))


def fewest(group: Group, homes: tuple[int, ...] | None) -> int | None:
    """Return the least number of moves, or None if there is no solution. Without ``homes``, any final place will do."""
    everything = (1 << group.members) - 1
    ring, seen, moves = [((1 << group.ready) - 1, group.active)], set(), 0
    while ring:
        following = []
        while ring:
            state = ring.pop()
            if state in seen:
                continue
            seen.add(state)
            updated, active = state
            if updated == everything and active == (homes or active):
                return moves

            ring += [
                (updated | 1 << n, active) for n in range(group.members) if not updated >> n & 1 and n not in active
            ]
            for number, holders in enumerate(group.copies):
                for goal in holders:
                    most = group.most[goal]
                    if goal != active[number] and (most is None or active.count(goal) < most):
                        following.append((updated, (*active[:number], goal, *active[number + 1 :])))

        ring, moves = following, moves + 1

    return None
