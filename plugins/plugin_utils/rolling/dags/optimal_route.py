# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Searches for the fewest moves of databases, if the greedy search may not have found them (A*)."""

from collections.abc import Collection, Iterator, Mapping
from heapq import heappop, heappush
from math import prod

from .placement_rules import Move, PlacementRules, Stage, to_go

MOST_TRIES = 60000
"""How many states are tried before the search is given up. It is enough for four members with four databases."""

MOST_STATES = 5000
"""If a group has more states, the search only runs if no solution is known. It does not look for a better one."""

_State = tuple[frozenset[str], tuple[str, ...]]
"""The members whose turn is to come, and the member of each database."""


def fewest_moves(
    rules: PlacementRules, waiting: Collection[str], homes: Mapping[str, str], away: str | None, below: int | None
) -> list[Stage] | None:
    """Return the stages with the fewest moves that bring every database home.

    None if there are none, if all of them need as many moves as ``below``, or if the search would take too long.
    """
    names = list(rules.start)
    if below is not None and prod(len(rules.targets[name]) for name in names) << len(waiting) > MOST_STATES:
        return None
    goals = tuple(homes[name] for name in names)

    def moves_left(state: _State) -> int:
        return sum(to_go(at, home, state[0]) for at, home in zip(state[1], goals, strict=True))

    first: _State = (frozenset(waiting), tuple(rules.start[name] for name in names))
    came: dict[_State, tuple[_State, Move] | None] = {first: None}
    best = {first: 0}
    # Among equally good states, the one that is nearest to the end comes first. So the search goes straight ahead if it
    # can.
    queue = [(moves_left(first), 0, 0, first)]
    tries = 0
    while queue and tries < MOST_TRIES:
        entry = heappop(queue)
        total, state = entry[0], entry[-1]
        moved = best[state]
        if below is not None and total >= below:
            return None
        if total > moved + moves_left(state):
            continue
        if not state[0] and state[1] == goals:
            return _stages(came, state)
        for after, step in _following(rules, names, state, away):
            tries += 1
            cost = moved + int(bool(step[0]))
            if cost < best.get(after, cost + 1):
                best[after], came[after] = cost, (state, step)
                heappush(queue, (cost + moves_left(after), len(after[0]) - cost, tries, after))
    return None


def _following(
    rules: PlacementRules, names: list[str], state: _State, away: str | None
) -> Iterator[tuple[_State, Move]]:
    """Yield each possible next state, and what leads to it: a move, or a member's turn (with an empty database)."""
    waiting, places = state
    for member in sorted(waiting):
        if member not in places and (away not in waiting or member == away):
            yield (waiting - {member}, places), ("", member)
    for number, name in enumerate(names):
        for goal in rules.targets[name][places[number]]:
            if rules.has_room(goal, places.count(goal)) and not (goal == away and goal in waiting):
                yield (waiting, (*places[:number], goal, *places[number + 1 :])), (name, goal)


def _stages(came: Mapping[_State, tuple[_State, Move] | None], state: _State) -> list[Stage]:
    """Return the stages that lead to a state."""
    path: list[Move] = []
    while (before := came[state]) is not None:
        state, step = before
        path.append(step)
    stages, moves = [], []
    for name, goal in reversed(path):
        if name:
            moves.append((name, goal))
        else:
            stages.append(Stage(goal, tuple(moves)))
            moves = []
    return [*stages, Stage("", tuple(moves))]
