# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The least number of rounds for a group, found by exhaustive search without any code of the planner.

A round is a set of members that are out of service together. Members and databases are numbers.
"""

import random
from collections.abc import Collection, Iterator
from functools import cache, reduce
from itertools import combinations, product
from operator import and_
from typing import NamedTuple


class Group(NamedTuple):
    """Availability group. ``copies``: the members of each database, by preference.

    ``ill``: for each database the members with an unhealthy copy. ``most``: the limit of active databases for each
    member. ``at_once``: how many members may be out of service together, or None for any number.
    """

    members: int
    witness: bool
    copies: tuple[tuple[int, ...], ...]
    active: tuple[int, ...]
    ill: tuple[frozenset[int], ...]
    most: tuple[int | None, ...]
    at_once: int | None
    copies_left: int | None


def any_group(seed: int) -> Group:
    """Return a random group of up to ten databases. Most groups have six members, as smaller ones cannot spare two."""
    chosen = random.Random(seed)
    members = chosen.choice([3, 4, 5, 6, 6, 6, 6, 6, 6])
    copies = [
        tuple(chosen.sample(range(members), chosen.randint(2, min(4, members))))
        for _number in range(chosen.randint(1, 10))
    ]
    active = tuple(chosen.choice(each) if chosen.random() < 0.3 else each[0] for each in copies)
    ill = tuple(
        frozenset({chosen.choice([member for member in each if member != at])} if chosen.random() < 0.05 else ())
        for each, at in zip(copies, active, strict=True)
    )
    limited = chosen.random() < 0.4
    most = [chosen.randint(1, 4) if limited and chosen.random() < 0.7 else None for _member in range(members)]
    # No member is above its limit at the start.
    most = [each and max(each, active.count(member)) for member, each in enumerate(most)]
    at_once, left = chosen.choice([2, 3, None, None]), chosen.choice([None, None, 1])
    return Group(members, chosen.random() < 0.8, tuple(copies), active, ill, tuple(most), at_once, left)


def _may(group: Group, out: frozenset[int]) -> bool:
    """Return True if these members may be out of service together."""
    if len(out) > 1 and group.at_once is not None and len(out) > group.at_once:
        return False
    votes = group.members + (group.witness and group.members % 2 == 0)
    # The group must survive the failure of one more member if several are out of service.
    if 2 * (votes - len(out) - (len(out) > 1)) <= votes:
        return False
    for holders, ill in zip(group.copies, group.ill, strict=True):
        left = [member for member in holders if member not in out and member not in ill]
        if out & set(holders) and len(left) < (group.copies_left or (2 if len(holders) > 2 else 1)):
            return False
    return _placed(group, out, 0, (0,) * group.members)


def _placed(group: Group, out: frozenset[int], number: int, load: tuple[int, ...]) -> bool:
    """Return True if all databases from this number on can be active on the remaining members."""
    if number == len(group.copies):
        return True
    for member in group.copies[number]:
        most = group.most[member]
        if member not in out and member not in group.ill[number] and (most is None or load[member] < most):
            more = (*load[:member], load[member] + 1, *load[member + 1 :])
            if _placed(group, out, number + 1, more):
                return True
    return False


def fewest(group: Group) -> tuple[int, int] | None:
    """Return the least number of rounds, and the least number of moves with so many rounds if no limit applies.

    The result is None if one of the members can never be out of service.
    """
    may = cache(lambda out: _may(group, out))
    everybody = frozenset(range(group.members))
    if not all(may(frozenset({member})) for member in everybody):
        return None

    def orders(left: frozenset[int], number: int) -> Iterator[tuple[frozenset[int], ...]]:
        if not left and not number:
            yield ()
        for size in range(1, len(left) + 1) if number else ():
            for out in map(frozenset, combinations(sorted(left), size)):
                if may(out):
                    yield from ((out, *others) for others in orders(left - out, number - 1))

    for number in range(1, group.members + 1):
        found = [
            sum(_moves(group, each, order) for each in range(len(group.copies))) for order in orders(everybody, number)
        ]
        if found:
            return number, min(found)
    raise AssertionError("one after the other is always a way")


def fewest_moves(group: Group, number: int, homes: tuple[int, ...]) -> int:
    """Return the least number of moves with ``number`` rounds in which no member exceeds its limit.

    The search looks at all databases together: for each set of updated members, at every placement of the databases.
    """
    able = [[member for member in each if member not in ill] for each, ill in zip(group.copies, group.ill, strict=True)]
    full = [
        places
        for places in product(*able)
        if all(most is None or places.count(member) <= most for member, most in enumerate(group.most))
    ]
    everybody = frozenset(range(group.members))
    outs = [frozenset(out) for size in everybody for out in combinations(sorted(everybody), size + 1)]
    outs = [out for out in outs if _may(group, out)]
    found = {frozenset[int](): {group.active: 0}}

    for _round in range(number):
        after: dict[frozenset[int], dict[tuple[int, ...], int]] = {}
        for updated, stands in found.items():
            reached = _moved(stands, able)
            for out in (out for out in outs if not out & updated):
                there = after.setdefault(updated | out, {})
                for places in full:
                    if not out.intersection(places):
                        there[places] = min(there.get(places, reached[places]), reached[places])
        found = after

    return _moved(found[everybody], able)[homes]


def _moved(stands: dict[tuple[int, ...], int], able: list[list[int]]) -> dict[tuple[int, ...], int]:
    """Return the number of moves to each placement, moving one database after the other."""
    for number, members in enumerate(able):
        least: dict[tuple[int, ...], int] = {}
        for places, moves in stands.items():
            rest = (*places[:number], -1, *places[number + 1 :])
            least[rest] = min(least.get(rest, moves), moves)
        stands = {
            (*rest[:number], member, *rest[number + 1 :]): min(
                moves + 1, stands.get((*rest[:number], member, *rest[number + 1 :]), moves + 1)
            )
            for rest, moves in least.items()
            for member in members
        }
    return stands


def fewest_of_many(members: int, at_once: int, forbidden: Collection[Collection[int]]) -> int:
    """Return the least number of rounds for more members, whose databases may be active anywhere.

    ``forbidden`` lists members that must not be out of service together. A set of members is a number with one bit for
    each member, and a set of such sets is a number with one bit for each set. Each round extends the sets that can be
    covered.
    """
    every, full = (1 << (1 << members)) - 1, (1 << members) - 1
    # For each member, the sets that contain it.
    having = [
        sum(((1 << (1 << one)) - 1) << first for first in range(1 << one, 1 << members, 2 << one))
        for one in range(members)
    ]
    allowed = every
    for together in forbidden:
        allowed &= ~reduce(and_, (having[one] for one in together))

    larger = [every] + [0] * (at_once + 1)
    for one in range(members):
        larger = [every, *(larger[size] | larger[size - 1] & having[one] for size in range(1, at_once + 2))]
    allowed &= ~larger[-1]
    most = [
        out
        for out in range(full)
        if allowed >> out & 1
        and not any(allowed >> (out | 1 << one) & 1 for one in range(members) if not out >> one & 1)
    ]
    covered, number = allowed, 1

    while not covered >> full & 1:
        found = 0
        for out in most:
            more = covered
            for one in (one for one in range(members) if out >> one & 1):
                without = more & ~having[one]
                more = without | without << (1 << one)
            found |= more
        covered, number = found, number + 1

    return number


def _moves(group: Group, number: int, order: tuple[frozenset[int], ...]) -> int:
    """Return the least number of moves that keep a database off members out of service and end at its home."""
    able = [member for member in group.copies[number] if member not in group.ill[number]]
    ring = {group.active[number]: 0}
    for out in (*order, frozenset(set(range(group.members)) - {able[0]})):
        ring = {goal: min(moves + (goal != at) for at, moves in ring.items()) for goal in able if goal not in out}
    return min(ring.values())
