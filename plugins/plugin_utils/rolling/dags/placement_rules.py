# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules for where the databases of a group may be active, whatever the order of the turns. All searches use them."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from ...dag.activation import activation_obstacle_reason
from ...dag.state import Dag

Move = tuple[str, str]
"""A database, and the member on which it becomes active."""
Round = frozenset[str]
"""Members that are out of service at the same time."""


@dataclass(frozen=True)
class Stage:
    """The moves before the turn of a member."""

    member: str
    """Empty for the moves home after all turns."""
    moves: tuple[Move, ...] = ()
    beside: tuple[str, ...] = ()
    """Other members that are out of service at the same time."""


class NoWay(Exception):
    """A database cannot leave a member whose turn has come."""

    def __init__(self, database: str, member: str) -> None:
        super().__init__(f"{database} cannot leave {member}")
        self.database = database
        self.member = member


class PlacementRules:
    """The databases that have copies on several members. Every member is assumed to be in service.

    original: where each database was active before the update. It may return there in any case.
    """

    def __init__(self, dag: Dag, original: Mapping[str, str]) -> None:
        self.dag, self.found = dag, original
        moving = {name: each for name, each in dag.databases_in_use.items() if each.active and len(each.copies) > 1}
        self.start = {name: str(each.active) for name, each in moving.items()}
        """Database -> member on which it is active."""
        self.targets = {name: {member: self._from(name, member) for member in moving[name].copies} for name in moving}
        """Database -> member on which it is active -> members to which it may move from there, the best one first."""
        self.room = {
            name: member.database_limit - sum(1 for each in dag.active_on(name) if each not in moving)
            for name, member in dag.members.items()
            if member.database_limit is not None
        }
        """Member -> how many of these databases it may have. Members without a limit are missing."""

    def _from(self, database: str, member: str) -> list[str]:
        """Return the members to which a database may move from ``member``, whether or not they have room."""
        there = self.dag.move(database, member)
        return [
            other
            for other in there.databases[database].by_preference
            if other != member
            and activation_obstacle_reason(there, database, other, is_named_target=other == self.found.get(database))
            is None
        ]

    def has_room(self, member: str, active: int) -> bool:
        """Return whether a member may have one more active database than it has (``active``)."""
        return member not in self.room or active < self.room[member]

    def elsewhere(self, member: str, home: str) -> bool:
        """Return whether a member is known to be in another site than the home of a database."""
        sites = {self.dag.members[each].site for each in (member, home)}
        return None not in sites and len(sites) > 1

    def homes(self, wanted: Mapping[str, list[str]], waiting: Collection[str]) -> dict[str, str]:
        """Return the member on which each database belongs at the end.

        It is the first of the ``wanted`` members on which the database may be active, and that is not the home of too
        many others. If there is none, the database belongs where it is now. waiting: members that their databases have
        to leave once. So these databases must be able to return. A standby copy is no home.
        """
        usual = PlacementRules(replace(self.dag, standby_copies=False), self.found) if self.dag.standby_copies else self
        homes: dict[str, str] = {}
        for name, start in self.start.items():
            open_to = {other for members in usual.targets[name].values() for other in members}
            may_be_standby = self.dag.standby_copies and start != self.found.get(name)
            if start not in waiting and not may_be_standby:
                open_to.add(start)
            taken = list(homes.values())
            homes[name] = next(
                (each for each in wanted[name] if each in open_to and self.has_room(each, taken.count(each))), start
            )
        return homes


def to_go(at: str, home: str, waiting: Collection[str]) -> int:
    """Return how often a database has to move at least until it is at home.

    It also has to leave a member whose turn is to come.
    """
    if at in waiting:
        return 2 if at == home else 1
    return int(at != home)


def count_moves(stages: Sequence[Stage]) -> int:
    """Return how often databases move."""
    return sum(len(stage.moves) for stage in stages)
