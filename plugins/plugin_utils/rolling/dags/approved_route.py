# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The approved order of an availability group, which stays as long as the rules allow it.

Between equally good orders the searches decide by the state of the moment, such as the primary active manager or the
members of the databases. That state can change in the hours between the approval of a plan and its night.
"""

from collections.abc import Collection, Mapping

from ..data_format import Plan
from ..steps import DATABASE_MOVES
from .placement_rules import Move, PlacementRules, Stage


def read_stages(approved: Plan | None, name: str, members: Mapping[str, str]) -> list[Stage]:
    """Return the approved moves before each turn of a group, and those home at the end.

    Empty without an approved plan. members: host -> member, for the members in the run.
    """
    if not approved:
        return []
    moves: dict[str, list[Move]] = {"": []}
    order = [members[host] for wave in approved["waves"] for host in wave if host in members]
    for step in approved["steps"]:
        if step["cluster"] == name and step["step"] in DATABASE_MOVES:
            turn = "" if step["phase"] == "finish" else members.get(step["host"], step["host"])
            moves.setdefault(turn, []).append((step["object"], step["node"]))
    return [Stage(member, tuple(moves.get(member, ()))) for member in [*order, ""]]


def keep_stages(
    rules: PlacementRules, approved: list[Stage], waiting: Collection[str], homes: Mapping[str, str], away: str | None
) -> list[Stage]:
    """Return the approved stages for the places of the databases now. Empty if the rules do not allow them any more.

    Moves that are no longer needed are left out. A database that has failed over since, and would be in the way, moves
    home. waiting, homes, away: see ``greedy_route.find_route``.
    """
    stages = [stage for stage in approved if stage.member in waiting or not stage.member]
    order = [stage.member for stage in stages if stage.member]
    if sorted(order) != sorted(waiting) or (away and order[0] != away):
        return []

    at, kept = dict(rules.start), []
    for stage in stages:
        moves = []
        for number, (name, goal) in enumerate([*stage.moves, *homes.items()]):
            here = at.get(name, goal)
            in_the_way = stage.member in (here, "")
            if here == goal or (number >= len(stage.moves) and not in_the_way):
                continue
            if goal not in rules.targets[name][here] or not rules.has_room(goal, list(at.values()).count(goal)):
                return []
            at[name] = goal
            moves.append((name, goal))
        if stage.member in at.values():
            return []
        kept.append(Stage(stage.member, tuple(moves)))
    return kept if at == dict(homes) else []
