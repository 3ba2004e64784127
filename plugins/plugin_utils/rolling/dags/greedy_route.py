# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order in which the members of a group are updated, and the moves before each turn, with as few moves as possible.

A database has to leave a member only if it is active there when its turn comes. So the member with the fewest active
databases comes first. That gives the fewest moves, unless databases are not at home when the run begins, or members may
have few active ones. Then other orders are tried, and in a tiny group all of them.
"""

from collections import Counter, deque
from collections.abc import Callable, Collection, Mapping, Sequence

from .optimal_route import fewest_moves
from .placement_rules import Move, NoWay, PlacementRules, Stage, count_moves, to_go
from .round_order import TurnOrder


def find_route(
    rules: PlacementRules, waiting: Collection[str], homes: Mapping[str, str], away: str | None = None
) -> list[Stage]:
    """Return the moves before each turn, and those home at the end.

    waiting: members whose turn is to come. away: the one of them that is already out of service, which comes first.
    Raises NoWay if a database cannot leave a member in any order, because the others may have no more active ones.
    """
    least = sum(to_go(at, homes[name], waiting) for name, at in rules.start.items())
    plain, refused = _search_greedily(rules, waiting, homes, away)
    order = [stage.member for stage in plain] or sorted(waiting, key=lambda member: (member != away, member))
    rounds = [frozenset({member}) for member in order if member]
    route = TurnOrder(rules, homes, lambda members: len(members) < 2, int(away is not None)).find(rounds)
    ends_at_home = plain and final_members(rules, plain) == dict(homes)
    if ends_at_home and (route is None or count_moves(plain) < count_moves(route)):
        route = plain
    if route is None or count_moves(route) > least:
        # In a better solution, a database may move only for a moment, to make room for another one.
        route = fewest_moves(rules, waiting, homes, away, count_moves(route) if route else None) or route
    if refused and not route:
        # Members that were found with more active databases than they may have do not help, either.
        raise refused
    return route or plain


def _search_greedily(
    rules: PlacementRules, waiting: Collection[str], homes: Mapping[str, str], away: str | None
) -> tuple[list[Stage], NoWay | None]:
    """Return the stages that the greedy search finds, or none and the reason."""
    try:
        return GreedySearch(rules, waiting, homes, away).run(), None
    except NoWay as error:
        return [], error


def final_members(rules: PlacementRules, stages: Sequence[Stage]) -> dict[str, str]:
    """Return where each database is active after these stages."""
    return {**rules.start, **{name: goal for stage in stages for name, goal in stage.moves}}


class GreedySearch:
    """Chooses turn after turn what is best at that moment."""

    def __init__(
        self, rules: PlacementRules, waiting: Collection[str], homes: Mapping[str, str], away: str | None
    ) -> None:
        self.rules, self.homes, self.away = rules, homes, away
        self.waiting = set(waiting)
        self.at = dict(rules.start)
        self.load = Counter(self.at.values())

    def run(self) -> list[Stage]:
        """Return the stages."""
        stages = []
        while self.waiting:
            member = self.away if self.away in self.waiting else min(self.waiting, key=self._burden)
            self.waiting.remove(member)
            stages.append(Stage(member, tuple(self._leave(member))))
        return [*stages, Stage("", tuple(self.go_home()))]

    def _burden(self, member: str) -> tuple[int, int, int, bool, str]:
        """Return what counts against the turn of a member now, the most important first.

        These are databases that would move straight home if another member came first, then databases that no updated
        member can take, which move once more, then all active databases, and last the role of the primary active
        manager.
        """
        here = [name for name, at in self.at.items() if at == member]
        early = sum(1 for name in here if self.homes[name] != member and self.homes[name] in self.waiting)
        again = sum(1 for name in here if not set(self.rules.targets[name][member]) - self.waiting)
        return early, again, len(here), member == self.rules.dag.manager, member

    def _leave(self, member: str) -> list[Move]:
        """Move all databases off a member. Those with the fewest targets choose first."""

        def goals_of(name: str) -> list[str]:
            return [goal for goal in self.rules.targets[name][self.at[name]] if goal != member]

        here = [name for name, at in self.at.items() if at == member]
        moves = []
        for name in sorted(here, key=lambda name: (len(self.rules.targets[name][member]), name)):
            chain = self._chain(name, goals_of, self._rank)
            if chain is None:
                raise NoWay(name, member)
            for each in chain:
                self.move(*each)
            moves += chain
        return moves

    def _chain(
        self, name: str, goals_of: Callable[[str], list[str]], rank: Callable[[str, str], tuple[int | str, ...]]
    ) -> list[Move] | None:
        """Return the moves that bring a database off its member: those that make room for it, then its own."""
        came: dict[str, tuple[str, str] | None] = {name: None}
        queue = deque([name])
        while queue:
            mover = queue.popleft()
            goals = goals_of(mover)
            free = [goal for goal in goals if self.rules.has_room(goal, self.load[goal])]
            if free:
                chain = [(mover, min(free, key=lambda goal: rank(mover, goal)))]
                while (before := came[mover]) is not None:
                    chain.append(before)
                    mover = before[0]
                return chain
            for goal in (goal for goal in goals if self.rules.has_room(goal, self.load[goal] - 1)):
                for other, at in self.at.items():
                    if at == goal and other not in came:
                        came[other] = (mover, goal)
                        queue.append(other)
        return None

    def _rank(self, name: str, goal: str) -> tuple[int, bool, bool, int, int, str]:
        """Return the rank of a target; a lower one is better.

        It depends on the remaining moves, then on whether the target is updated, its site, the activation preference,
        and the number of its databases.
        """
        place = self.rules.dag.databases[name].copies[goal].preference
        go = to_go(goal, self.homes[name], self.waiting)
        return go, goal in self.waiting, self.rules.elsewhere(goal, self.homes[name]), place, self.load[goal], goal

    def go_home(self) -> list[Move]:
        """Move databases home until no more of them can."""
        moves: list[Move] = []
        while True:
            ready = [
                (name, home)
                for name, home in self.homes.items()
                if home in self.rules.targets[name][self.at[name]] and self.rules.has_room(home, self.load[home])
            ]
            if not ready:
                return moves
            self.move(*ready[0])
            moves.append(ready[0])

    def move(self, name: str, goal: str) -> None:
        """Record the new member of a database."""
        self.load[self.at[name]] -= 1
        self.load[goal] += 1
        self.at[name] = goal
