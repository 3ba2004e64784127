# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Selects the members of an availability group that are updated at once, so that there are as few rounds as possible.

A round has the members that are out of service at the same time. Between two rounds all members serve, and databases
can be active wherever they have copies. So members that may share a round may do so at any time. The search tries which
member still fits into which round.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import count, permutations, product

from ...dag.activation import activation_obstacle_reason
from ...dag.maintenance_checks import copies_needed, keeps_majority
from ...dag.state import Dag, Database
from .placement_rules import Round

MOST_TRIES = 4000
"""How often a member is put into a round before a search is given up. No group of up to six members needs as many."""


class Together:
    """Decides whether members may be out of service at the same time. A single member always may.

    * at_once: the largest number of members, or None for any number.
    * copies_left: see ``dag.maintenance_checks``.
    * one_serves: sets of members of which one always has to serve.
    * can_place: returns whether the databases of members find places on the others.
    """

    def __init__(
        self,
        dag: Dag,
        at_once: int | None,
        copies_left: int | None,
        one_serves: Collection[Round],
        can_place: Callable[[Round], bool],
    ) -> None:
        self._dag, self._one_serves, self._can_place = dag, one_serves, can_place
        members = sorted((member.votes, name) for name, member in dag.members.items() if not member.why_unavailable)
        names = [name for unused, name in members]
        self.most = max((size for size in range(2, len(names)) if keeps_majority(dag, *names[:size])), default=1)
        """Largest number of members that may be away, as far as it depends only on their number."""
        if at_once is not None:
            self.most = min(self.most, at_once)
        self._known: dict[Round, bool] = {}
        self._spare: dict[Round, int] = {}
        for database in dag.databases_in_use.values():
            if len(database.copies) > 1:
                able = frozenset(member for member in database.copies if _serves(dag, database, member))
                spare = len(able) - copies_needed(dag, database, copies_left)
                self._spare[able] = min(spare, self._spare.get(able, spare))

    def __call__(self, members: Round) -> bool:
        """Return whether these members may be out of service at the same time."""
        if len(members) < 2:
            return True
        if members not in self._known:
            self._known[members] = (
                len(members) <= self.most
                and keeps_majority(self._dag, *members)
                and all(len(able & members) <= spare for able, spare in self._spare.items())
                and not any(each <= members for each in self._one_serves)
                and self._can_place(members)
            )
        return self._known[members]


def _serves(dag: Dag, database: Database, member: str) -> bool:
    """Return whether a copy can serve wherever the database is active now.

    The active copy is checked as if another one was active, because only then activation blocks apply to it.
    """
    if database.active == member:
        dag = dag.move(database.name, next(other for other in database.copies if other != member))
    # A standby copy is no reason to take more members at once.
    return activation_obstacle_reason(replace(dag, standby_copies=False), database.name, member) is None


def fewest_rounds(
    waiting: Collection[str],
    together: Together,
    before: Mapping[tuple[str, str], int],
    moves: Callable[[Sequence[Round]], int],
    least: int,
) -> list[Round]:
    """Return the rounds of these members in their order: as few as possible, then with as few moves as possible.

    moves: returns how often databases move with given rounds. That is ``least`` times at least, and more often if a
    member does not come in an earlier round than another one. before: (the one, the other) -> how much more often.
    """
    members = sorted(waiting)
    best: list[Round] = []
    for number in range(-(-len(members) // together.most), len(members) + 1):
        best = next(_fill_rounds(members, number, together, count()), [])
        if best:
            break
    best = _reduce_late_members(best, together, before)
    fewest, tries = moves(best), count()
    for more in range(fewest - least):
        for rounds in _fill_rounds(members, len(best), together, tries, before, more):
            if (needed := moves(rounds)) < fewest:
                best, fewest = rounds, needed
            if fewest <= least + more:
                return best
    return best


def _reduce_late_members(rounds: list[Round], together: Together, before: Mapping[tuple[str, str], int]) -> list[Round]:
    """Return rounds in which fewer members come too late, as far as a series of single exchanges can achieve that."""

    def late(each: Sequence[Round]) -> int:
        place = {member: number for number, members in enumerate(each) for member in members}
        return sum(more for (one, other), more in before.items() if place[one] >= place[other])

    best, least = rounds, late(rounds)
    improved = True
    while improved and least:
        improved = False
        for one, other in permutations(range(len(best)), 2):
            for here, there in _exchanges(best[one], best[other]):
                changed = [{one: here, other: there}.get(number, each) for number, each in enumerate(best)]
                if late(changed) < least and together(here) and together(there):
                    best, least, improved = changed, late(changed), True
                    break
    return best


def _exchanges(one: Round, other: Round) -> Iterator[tuple[Round, Round]]:
    """Yield two rounds in exchanged places, and with a member of one or of each moved to the other."""
    yield other, one
    nobody = Round()
    for goes, comes in product(
        [nobody, *(Round({each}) for each in sorted(one))], [nobody, *(Round({each}) for each in sorted(other))]
    ):
        yield one - goes | comes, other - comes | goes


def _fill_rounds(
    members: Collection[str],
    number: int,
    together: Together,
    tries: Iterator[int],
    before: Mapping[tuple[str, str], int] | None = None,
    more: int = 0,
) -> Iterator[list[Round]]:
    """Yield the ways to distribute the members to this number of rounds. Members with the fewest choices come first.

    before, more: yield only orders that cost at most this number of additional moves. Without ``before``, the order
    does not matter.
    """
    related: dict[str, list[tuple[str, int, int]]] = {member: [] for member in members}
    for (one, other), cost in (before or {}).items():
        related[one].append((other, cost, 0))
        related[other].append((one, 0, cost))

    def costs(member: str, place: int, placed: Mapping[str, int]) -> int:
        """Return how many additional moves this place of a member costs."""
        return sum(
            first * (placed[other] <= place) + second * (place <= placed[other])
            for other, first, second in related[member]
            if other in placed
        )

    def fill(rounds: list[Round], left: frozenset[str], spare: int) -> Iterator[list[Round]]:
        if not left:
            yield rounds
            return
        if next(tries, MOST_TRIES) >= MOST_TRIES:
            return

        placed = {member: place for place, each in enumerate(rounds) for member in each}
        places = {
            member: [
                (place, cost)
                for place, each in enumerate(rounds)
                if (before is not None or not place or rounds[place - 1])
                and (cost := costs(member, place, placed)) <= spare
                and together(each | {member})
            ]
            for member in sorted(left)
        }

        member = min(places, key=lambda each: len(places[each]))
        for place, cost in sorted(places[member], key=lambda each: len(rounds[each[0]])):
            filled = [*rounds[:place], rounds[place] | {member}, *rounds[place + 1 :]]
            yield from fill(filled, left - {member}, spare - cost)

    return fill([frozenset()] * number, frozenset(members), more)
