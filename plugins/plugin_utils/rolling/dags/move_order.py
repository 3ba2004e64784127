# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order of the moves between two rounds, so that no member ever has more databases than it may.

The members of a round give away their databases at the same time, each in its own order. If a database can only come
after another one has left, both moves belong to the turn of the same member. They are a chain.
"""

from collections import Counter
from collections.abc import Mapping, Sequence

from .placement_rules import Move, PlacementRules, Round, Stage


def stages(
    rules: PlacementRules, rounds: Sequence[Round], stands: Sequence[Mapping[str, str]], homes: Mapping[str, str]
) -> list[Stage] | None:
    """Return the moves before the turn of each member, and those home at the end. None if there is no room for them.

    stands: for each round the member of every database.
    """
    ordered: list[Stage] = []
    at: Mapping[str, str] = rules.start
    for out, goals in zip([*rounds, Round()], [*stands, homes], strict=True):
        if not out.isdisjoint(goals.values()):
            # The search has found room for a database only on a member that is out of service.
            return None
        moves = _between(rules, out, at, goals)
        if moves is None:
            return None
        ordered += [
            Stage(member, tuple(moves[member]), tuple(sorted(out - {member}))) for member in sorted(out or {""})
        ]
        at = goals
    return ordered


def _between(
    rules: PlacementRules, out: Round, at: Mapping[str, str], goals: Mapping[str, str]
) -> dict[str, list[Move]] | None:
    """Return the moves from one round to the next, by the member in whose turn they come."""
    moves: dict[str, list[Move]] = {member: [] for member in sorted(out or {""})}
    anybody = next(iter(moves))
    leaving: dict[str, list[str]] = {}
    for name, here in at.items():
        if goals[name] != here:
            leaving.setdefault(here, []).append(name)
    arriving = Counter(goals[name] for names in leaving.values() for name in names)
    load = Counter(at.values()) | Counter(goals.values())
    if any(load[member] > rules.room.get(member, load[member]) for member in arriving):
        # The member was found with more databases than it may have. It takes none until enough of them have left.
        return None

    def chain(name: str) -> list[Move]:
        """Take a database, then one that makes room for it, and so on. The last one moves first."""
        links: list[Move] = []
        while name:
            goal = goals[name]
            links.append((name, goal))
            arriving[goal] -= 1
            name = leaving[goal].pop(0) if leaving.get(goal) else ""
        return links[::-1]

    for member in moves:
        while leaving.get(member):
            moves[member] += chain(leaving[member].pop(0))
    while any(leaving.values()):
        # Begin at a member that more databases leave than reach. If there is none, the databases change places in a
        # circle.
        first = next((member for member, names in leaving.items() if len(names) > arriving[member]), None)
        if first is not None:
            moves[anybody] += chain(leaving[first].pop(0))
            continue
        first = next(member for member, names in leaving.items() if names)
        circle = chain(leaving[first].pop(0))
        free = [member for member in rules.dag.members if member not in out and _has_room(rules, member, at, goals)]
        opened = _open(rules, circle, at, free)
        if opened is None:
            return None
        moves[anybody] += opened
    return moves


def _has_room(rules: PlacementRules, member: str, *stands: Mapping[str, str]) -> bool:
    """Return whether a member has room for one more database both before and after the moves, whatever moves first."""
    return all(rules.has_room(member, list(each.values()).count(member)) for each in stands)


def _open(rules: PlacementRules, circle: list[Move], at: Mapping[str, str], free: Sequence[str]) -> list[Move] | None:
    """Return the moves of databases that change places in a circle, or None if none of them can begin.

    The first one moves to a member with room for one more, or aside for a moment.
    """
    for number, (name, goal) in enumerate(circle):
        turned = [*circle[number + 1 :], *circle[:number]]
        if goal in free:
            return [(name, goal), *turned]
    for number, (name, goal) in enumerate(circle):
        for aside in free:
            if aside in rules.targets[name].get(at[name], ()) and goal in rules.targets[name].get(aside, ()):
                return [(name, aside), *circle[number + 1 :], *circle[:number], (name, goal)]
    return None
