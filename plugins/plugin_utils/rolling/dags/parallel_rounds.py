# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the moves of the databases of a group if several of its members are updated at once.

All members of a round give away their databases at the same time, each in its own order. So the moves of one member
must not wait for those of another one, and must not lead to a member that leaves in the same round.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from .greedy_route import GreedySearch, find_route
from .placement_rules import Move, NoWay, PlacementRules, Round, Stage, to_go
from .round_order import TurnOrder
from .rounds import Together, fewest_rounds

_NEVER = 1000
"""Number of moves that stands for an impossible path. It is higher than any real one."""


def find_rounds(
    rules: PlacementRules,
    waiting: Collection[str],
    homes: Mapping[str, str],
    away: Collection[str],
    at_once: int | None,
    copies_left: int | None,
    one_serves: Collection[Round],
) -> list[Stage]:
    """Return the moves before the turns of the members, in as few rounds as possible, and those home at the end.

    away: members of ``waiting`` that are already out of service. They return before any other member leaves. For the
    other parameters see ``rounds.Together``. Raises NoWay if a database cannot leave a member.
    """

    def can_place(members: Round) -> bool:
        """Return whether the databases of these members find places on the others."""
        if not rules.room:
            return True
        try:
            _GreedyRounds(rules, [members], homes).leave(0)
        except NoWay:
            return False
        return True

    first = [frozenset(away)] if away else []
    astray = {name: at for name, at in rules.start.items() if at != homes[name]}

    def moves(rounds: Sequence[Round]) -> int:
        """Return how often the databases move that are not at home. For the others the order does not matter."""
        return sum(_remaining_moves(rules, name, homes[name], [*first, *rounds])[0][at] for name, at in astray.items())

    later = set(waiting) - set(away)
    before = Counter((homes[name], at) for name, at in astray.items() if {at, homes[name]} <= later)
    least = sum(to_go(at, homes[name], waiting) for name, at in astray.items())
    together = Together(rules.dag, at_once, copies_left, one_serves, can_place)
    # If members may have few active databases, most moves are caused by that. Then only ``TurnOrder`` searches for
    # fewer.
    enough = _NEVER if rules.room else least
    rounds = [*first, *fewest_rounds(later, together, before, moves, enough)]
    if (route := TurnOrder(rules, homes, together, len(first)).find(rounds)) is not None:
        return route
    try:
        return _GreedyRounds(rules, rounds, homes).stages()
    except NoWay:
        if len(away) > 1:
            raise
        # If a member was found with more active databases than it may have, these cannot return to it after they have
        # left.
        return find_route(rules, waiting, homes, next(iter(away), None))


def _remaining_moves(rules: PlacementRules, name: str, home: str, rounds: Sequence[Round]) -> list[dict[str, int]]:
    """Return for each number of finished rounds: member -> how often the database still moves if it is active there."""
    targets = rules.targets[name]
    remaining = [{member: int(member != home) for member in targets}]
    for out in reversed(rounds):
        after = remaining[0]
        stays = {member: after[member] for member in targets if member not in out}
        goes = {
            member: min((1 + stays[goal] for goal in targets[member] if goal in stays), default=_NEVER)
            for member in targets
        }
        remaining.insert(0, {member: min(goes[member], stays.get(member, _NEVER)) for member in targets})
    return remaining


class _GreedyRounds(GreedySearch):
    """Chooses round after round what is best at that moment.

    A place that a database leaves for another one is taken by that one only.
    """

    def __init__(self, rules: PlacementRules, rounds: Sequence[Round], homes: Mapping[str, str]) -> None:
        super().__init__(rules, {member for each in rounds for member in each}, homes, None)
        self._rounds = rounds
        self._left = {name: _remaining_moves(rules, name, homes[name], rounds) for name in rules.start}

    def stages(self) -> list[Stage]:
        """Return the stages, those of a round one after the other."""
        stages = []
        for number, out in enumerate(self._rounds):
            moves = self.leave(number)
            stages += [Stage(member, moves[member], tuple(sorted(out - {member}))) for member in sorted(out)]
        return [*stages, Stage("", tuple(self.go_home()))]

    def leave(self, number: int) -> dict[str, tuple[Move, ...]]:
        """Move all databases off the members of a round, and return the moves of each member."""
        out, begun = self._rounds[number], dict(self.at)
        here = [name for name, at in begun.items() if at in out]
        for name in sorted(here, key=lambda name: (len(self.rules.targets[name][begun[name]]), name)):
            self._find_place(name, number, begun)

        # Find which database makes room for which one. Each of them moves only once, whatever was tried.
        room = {
            member: [name for name, at in begun.items() if at == member != self.at[name]] for member in begun.values()
        }
        moves: dict[str, tuple[Move, ...]] = dict.fromkeys(out, ())
        for name in here:
            chain, goal = [(name, self.at[name])], self.at[name]
            while room.get(goal):
                other = room[goal].pop()
                goal = self.at[other]
                chain.append((other, goal))
            moves[begun[name]] += tuple(reversed(chain))

        for name in (name for member, names in room.items() if member not in out for name in names):
            # These databases would only have changed places with each other.
            self.at[name] = begun[name]
        return moves

    def _find_place(self, name: str, number: int, begun: Mapping[str, str]) -> None:
        """Move a database to a member that stays in service. If necessary, others make room for it."""
        out = self._rounds[number]

        def goals_of(mover: str) -> list[str]:
            stood = begun[mover]
            return [goal for goal in (stood, *self.rules.targets[mover][stood]) if goal not in (*out, self.at[mover])]

        chain = self._chain(name, goals_of, lambda mover, goal: self._price(mover, goal, number))
        if chain is None:
            raise NoWay(name, begun[name])
        for each in chain:
            self.move(*each)

    def _price(self, name: str, goal: str, number: int) -> tuple[int, bool, int, int, str]:
        """Return the price of a target; a lower one is better.

        It depends on the remaining moves, then on the site, the activation preference, and the number of active
        databases.
        """
        place = self.rules.dag.databases[name].copies[goal].preference
        elsewhere = self.rules.elsewhere(goal, self.homes[name])
        return self._left[name][number + 1][goal], elsewhere, place, self.load[goal], goal
