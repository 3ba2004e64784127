# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the member of each database during each round, if the rounds and their order are known.

For a single database this is easy. From the last round back to the first, the search calculates for each member what
the rest of the night costs. If members may have few active databases, the databases compete for places. Then a place
that too many of them want becomes more expensive, until some choose another one, or come or leave in another round.
"""

from collections import Counter
from collections.abc import Mapping, Sequence

from .placement_rules import PlacementRules, Round

MOVE = 10**9
"""Cost of a move. Smaller costs only decide between paths with the same number of moves: first the home site of a
database counts, then its activation preference, then how many others were sent to the member."""
OTHER_SITE = 10**6
_PREFERENCE = 10**3
_NEVER = 10**15

_SWEEPS = 12
"""How often all databases search for a new path while some members have too many. More sweeps have never helped."""

Places = tuple[int, ...]
"""For each round the number of the member on which a database is active."""
_Prices = Sequence[tuple[int, Sequence[int]]]
"""The number of a round, and what it costs to be active on each copy during it."""


class Budget:
    """The number of steps that the search may still take.

    It counts steps instead of seconds, so that the plan is the same on every machine.
    """

    def __init__(self, steps: int) -> None:
        self.left = steps

    def take(self, steps: int) -> bool:
        """Take some steps, and return whether any are left. A step is the search for one database in one round."""
        self.left -= steps
        return self.left > 0


class _Path:
    """A database, and the costs of its moves between copies. Copies have numbers, in the order of ``members``."""

    def __init__(self, rules: PlacementRules, name: str, home: str, numbers: Mapping[str, int]) -> None:
        targets = rules.targets[name]
        names = list(targets)
        self.name, self.members = name, [numbers[each] for each in names]
        self.start, self.home = names.index(rules.start[name]), names.index(home)
        preferences = {each: copy.preference for each, copy in rules.dag.databases[name].copies.items()}

        def cost(goal: str) -> int:
            if goal == home:
                return MOVE
            return MOVE + rules.elsewhere(goal, home) * OTHER_SITE + preferences[goal] * _PREFERENCE

        # Most copies have the same targets. For these, the cheapest target is searched only once.
        reach = [frozenset({*targets[each], each}) for each in names]
        kinds = list(dict.fromkeys(reach))
        self.kind = [kinds.index(each) for each in reach]
        self.goals = [[cost(goal) if goal in each else _NEVER for goal in names] for each in kinds]
        self.ends = [
            0 if number == self.home else MOVE if home in each else _NEVER for number, each in enumerate(reach)
        ]
        self.known: dict[tuple[int, ...], int] = {}

    def find(self, rounds: int, prices: _Prices, sent: Sequence[int] = ()) -> tuple[int, Places]:
        """Return the cheapest path through this number of rounds, and its cost.

        If paths are equal, each move comes as late as possible. prices: what it costs to be active on each copy during
        a round. Rounds without costs are left out, because no database moves for them. sent: how many databases were
        sent to each member.
        """
        arrive = self.goals
        if sent:
            more = [0 if copy == self.home else sent[member] for copy, member in enumerate(self.members)]
            arrive = [[one + two for one, two in zip(goals, more, strict=True)] for goals in self.goals]

        after, trail = self.ends, []
        for number, price in reversed(prices):
            stays = [cost + more for cost, more in zip(after, price, strict=True)]
            after, goes = list(stays), []
            for goals in arrive:
                costs = [cost + more for cost, more in zip(goals, stays, strict=True)]
                least = min(costs)
                goes.append((least, costs.index(least)))
            for copy, each in enumerate(self.kind):
                after[copy] = min(after[copy], goes[each][0])
            trail.append((number, stays, goes))

        at = self.start
        places: list[int] = []
        for number, stays, goes in reversed(trail):
            places += [self.members[at]] * (number - len(places))
            cost, goal = goes[self.kind[at]]
            at = goal if cost < stays[at] else at
            places.append(self.members[at])
        places += [self.members[at]] * (rounds - len(places))
        return after[self.start], tuple(places)

    def outage_prices(self, turn: Sequence[int], rounds: int) -> _Prices:
        """Return prices that exclude members while they are out of service. turn: see ``PlacementSearch._turns``."""
        turns = [turn[member] for member in self.members]
        return [(each, [_NEVER * (one == each) for one in turns]) for each in sorted({*turns} - {rounds})]

    def cost(self, places: Places) -> int:
        """Return the cost of a path."""
        at, total = self.start, 0
        for member in places:
            goal = self.members.index(member)
            if goal != at:
                total += self.goals[self.kind[at]][goal]
            at = goal
        return total + self.ends[at]


class PlacementSearch:
    """Finds the member of each database during each round."""

    def __init__(self, rules: PlacementRules, homes: Mapping[str, str]) -> None:
        self.members = list(rules.dag.members)
        self._numbers = {member: number for number, member in enumerate(self.members)}
        self._paths = [_Path(rules, name, homes[name], self._numbers) for name in rules.start]
        self._nobody = [0] * len(self.members)
        self._limited = [self._numbers[member] for member in rules.room]
        self._most = [rules.room.get(member, len(rules.start)) for member in self.members]
        load = Counter(rules.start.values())
        # A member that was found with more databases than it may have keeps them until its turn.
        self._found = {self._numbers[each]: load[each] for each, room in rules.room.items() if load[each] > room}

    def least(self, rounds: Sequence[Round]) -> int:
        """Return what the rounds cost at least, as if every member had room for all databases."""
        turn = self._turns(rounds)
        total = 0
        for path in self._paths:
            # Only the order matters in which the members with a copy leave.
            turns = [turn[member] for member in path.members]
            order = sorted(turns)
            key = tuple([order.index(each) for each in turns])
            if key not in path.known:
                path.known[key] = path.find(len(rounds), path.outage_prices(turn, len(rounds)))[0]
            total += path.known[key]
        return total

    def _turns(self, rounds: Sequence[Round]) -> list[int]:
        """Return for each member the round in which it is out of service, or the number of rounds if it never is."""
        turn = [len(rounds)] * len(self.members)
        for number, out in enumerate(rounds):
            for member in out:
                turn[self._numbers[member]] = number
        return turn

    def find(self, rounds: Sequence[Round], below: int, budget: Budget) -> tuple[int, list[dict[str, str]]] | None:
        """Return the cost, and for each round the member of every database. None if nothing costs less than ``below``.

        The result is the best one, unless databases compete for places. Then it is the best one that was found.
        """
        turn, sent = self._turns(rounds), list(self._nobody)
        places: list[Places] = []
        costs: list[int] = []
        for path in self._paths:
            cost, placed = path.find(len(rounds), path.outage_prices(turn, len(rounds)), sent)
            costs.append(cost)
            places.append(placed)
            for member in {*placed} - {path.members[path.start], path.members[path.home]}:
                sent[member] += 1
        if sum(costs) >= min(below, _NEVER):
            return None

        if self._limited:
            spread = _Spread(self._paths, turn, self._room(rounds), self._limited, places)
            if not spread.find(below, budget):
                return None
            places, costs = spread.places, spread.costs

        stands = [
            {path.name: self.members[placed[number]] for path, placed in zip(self._paths, places, strict=True)}
            for number in range(len(rounds))
        ]
        return sum(costs), stands

    def _room(self, rounds: Sequence[Round]) -> list[list[int]]:
        """Return for each round how many databases may be active on each member."""
        rows, free_room = [], dict(self._found)
        for out in rounds:
            free_room = {member: room for member, room in free_room.items() if self.members[member] not in out}
            rows.append([free_room.get(member, room) for member, room in enumerate(self._most)])
        return rows


class _Spread:
    """Moves databases that compete for places, until there is room for all of them.

    * turn: see ``PlacementSearch._turns``.
    * rooms: for each round how many databases may be active on each member.
    * limited: members with such a limit.
    * places: the best places for each database on its own.
    """

    def __init__(
        self,
        paths: Sequence[_Path],
        turn: Sequence[int],
        rooms: Sequence[Sequence[int]],
        limited: Sequence[int],
        places: list[Places],
    ) -> None:
        self.places = places
        self.costs = [path.cost(placed) for path, placed in zip(paths, places, strict=True)]
        self._paths, self._turn, self._rooms, self._limited, self._ideal = paths, turn, rooms, limited, list(self.costs)
        self._used = [[0] * len(turn) for unused in rooms]
        for placed in places:
            self._count(placed, 1)
        self._dear = [[0] * len(turn) for unused in rooms]

    def find(self, below: int, budget: Budget) -> bool:
        """Return whether places were found for all databases that cost less than ``below``."""
        for sweep in range(_SWEEPS):
            if self._fits():
                # Places that have become expensive may be free again.
                self._dear = [[0] * len(self._turn) for unused in self._rooms]
                self._sweep(_NEVER, budget)
                return sum(self.costs) < below
            for used, dear, room in zip(self._used, self._dear, self._rooms, strict=True):
                for member in self._limited:
                    more = MOVE // (4 + sweep // 2) * (used[member] - room[member])
                    dear[member] = max(0, dear[member] + more)
            if not self._sweep(MOVE // 2 + sweep * MOVE // 4, budget):
                return False
        return False

    def _fits(self) -> bool:
        rows = zip(self._used, self._rooms, strict=True)
        return all(used[member] <= room[member] for used, room in rows for member in self._limited)

    def _sweep(self, pressure: int, budget: Budget) -> bool:
        """Search for a better path for each database. pressure: cost of each database that is too many on a member."""
        rows = list(zip(self._dear, self._used, self._rooms, strict=True))
        for number, path in enumerate(self._paths):
            old = self.places[number]
            if self.costs[number] == self._ideal[number] and not any(
                dear[at] or used[at] > room[at] for at, (dear, used, room) in zip(old, rows, strict=True)
            ):
                continue
            if not budget.take(len(rows)):
                return False

            self._count(old, -1)
            prices = []
            for place, (dear, used, room) in enumerate(rows):
                price = [
                    _NEVER
                    if self._turn[at] == place
                    else dear[at] + (pressure * (used[at] + 1 - room[at]) if used[at] >= room[at] else 0)
                    for at in path.members
                ]
                if any(price):
                    prices.append((place, price))
            self.places[number] = path.find(len(rows), prices)[1]
            self.costs[number] = path.cost(self.places[number])
            self._count(self.places[number], 1)
        return True

    def _count(self, places: Places, by: int) -> None:
        for used, member in zip(self._used, places, strict=True):
            used[member] += by
