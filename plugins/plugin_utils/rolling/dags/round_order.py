# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the order of the rounds with the fewest moves of databases, and these moves.

From a first order the search continues to better ones: a round comes earlier or later, or two rounds exchange members.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from heapq import heappop, heappush
from itertools import combinations, product
from typing import NamedTuple

from .move_order import stages
from .placement_rules import PlacementRules, Round, Stage, to_go
from .placement_search import MOVE, OTHER_SITE, Budget, PlacementSearch

STEPS = 220_000
"""How many steps the search may take for a group. On a slow processor they take one and a half seconds."""

Order = tuple[Round, ...]


class _Rank(NamedTuple):
    """The two parts of a cost that decide between orders. The search adds them up as one number, for speed."""

    moves: int
    to_other_site: int


def _rank(cost: int) -> _Rank:
    moves, rest = divmod(cost, MOVE)
    return _Rank(moves, rest // OTHER_SITE)


class TurnOrder:
    """Searches for the order with the fewest moves.

    may: returns whether members may be out of service at the same time. first: how many rounds keep their place at the
    beginning.
    """

    def __init__(
        self, rules: PlacementRules, homes: Mapping[str, str], may: Callable[[Round], bool], first: int = 0
    ) -> None:
        self._rules, self._homes, self._may, self._first = rules, homes, may, first
        self._stands, self._budget = PlacementSearch(rules, homes), Budget(STEPS)
        self._best: list[Stage] | None = None
        self._cost = 10**15

    def find(self, rounds: Sequence[Round]) -> list[Stage] | None:
        """Return the stages with the fewest moves that were found, or None if none bring all databases home."""
        waiting = Round().union(*rounds)
        least = sum(to_go(at, self._homes[name], waiting) for name, at in self._rules.start.items())
        order = tuple(rounds)
        self._try(order)
        order = self._descend(order, least)
        self._try(order)
        self._go_on(order, least)
        return self._best

    def _descend(self, order: Order, least: int) -> Order:
        """Return a better order, as far as it is better if every member has room for all databases.

        That is known at once, without a search.
        """
        cost = self._stands.least(order)
        ideal = _Rank(moves=least, to_other_site=0)
        better = True
        while better and _rank(cost) > ideal:
            better = False
            for other in self._others(order):
                if not self._budget.take(len(self._homes) // 5):
                    return order
                lowest = self._stands.least(other)
                if _rank(lowest) < _rank(cost):
                    order, cost, better = other, lowest, True
                    break
        return order

    def _go_on(self, order: Order, least: int) -> None:
        """Try the orders next to the best one, then those next to the others that were tried."""
        queue, seen = [(self._cost, 0, order)], {order}
        while queue and _rank(self._cost).moves > least:
            order = heappop(queue)[-1]
            others = [each for each in self._others(order) if each not in seen]
            if not self._budget.take(len(others) * len(self._homes) // 5):
                return
            for cost, unused, other in sorted(
                (self._stands.least(each), place, each) for place, each in enumerate(others)
            ):
                if _rank(cost).moves >= _rank(self._cost).moves or self._budget.left <= 0:
                    break
                seen.add(other)
                better = self._try(other)
                heappush(queue, (self._cost + (0 if better else MOVE), len(seen), other))
                if better:
                    heappush(queue, (self._cost + MOVE, 0, order))
                    break

    def _try(self, order: Order) -> bool:
        """Return whether an order is better than the best one so far. If it is, it becomes the best one."""
        below = self._cost // OTHER_SITE * OTHER_SITE
        if self._stands.least(order) >= below:
            return False
        solution = self._stands.find(order, below, self._budget)
        if solution is None:
            return False
        way = stages(self._rules, order, solution[1], self._homes)
        if way is None:
            return False
        cost = solution[0] % MOVE + sum(len(stage.moves) for stage in way) * MOVE
        if cost >= below:
            return False
        self._best, self._cost = way, cost
        return True

    def _others(self, order: Order) -> Iterator[Order]:
        """Yield the orders that differ from an order in a single exchange."""
        places = range(self._first, len(order))
        for here, there in product(places, places):
            if here != there and here != there + 1:
                rest = [*order[:here], *order[here + 1 :]]
                yield (*rest[:there], order[here], *rest[there:])
        for here, there in combinations(places, 2):
            if len(order[here]) == len(order[there]) == 1:
                continue
            nobody = Round()
            for goes, comes in product(
                [nobody, *(Round({each}) for each in sorted(order[here]))],
                [nobody, *(Round({each}) for each in sorted(order[there]))],
            ):
                one, two = order[here] - goes | comes, order[there] - comes | goes
                if goes | comes and one and two and self._may(one) and self._may(two):
                    yield (*order[:here], one, *order[here + 1 : there], two, *order[there + 1 :])
