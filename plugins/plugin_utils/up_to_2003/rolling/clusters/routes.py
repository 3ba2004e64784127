# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The route of the virtual servers through the turns of a cluster: the next node, and the moves before its update.

Without a limit on the virtual servers of a node, only the order of the nodes matters (``moves.turn_order``). With a
limit, a virtual server may have to wait for a node, use another one, or make room for another server. The search begins
with routes on which every virtual server moves only once, then allows one more move, and so on. Therefore the first
route that it finds has the fewest outages. Among equal routes the best one leaves most virtual servers at home, because
each of the others is offline once more when it is moved home.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from ....rolling.model import Cluster, Group, Model, can_move_without_upgrade
from .moves import choose_target, rank_targets, turn_order

MOST_TRIES = 60000
"""Maximum number of moves that are tried. It is enough for every cluster of up to four nodes."""
MORE_TRIES = 5000
"""Maximum number of moves that are tried after the first route, to find an equally short one with fewer moves home at
the end. It is enough for every cluster of up to four nodes."""

Move = tuple[str, str]
"""A virtual server and the node to which it moves."""

_State = tuple[frozenset[str], tuple[str, ...], str | None]
"""The updated nodes, the current node of each virtual server, and the node that has to be freed next."""


class NoWay(Exception):
    """A virtual server cannot leave a node whose turn has come."""

    def __init__(self, group: Group, node: str) -> None:
        super().__init__(f"{group.name} cannot leave {node}")
        self.group = group
        self.node = node


@dataclass(frozen=True)
class Stage:
    """The moves before the update of ``node``."""

    node: str
    over: tuple[Move, ...] = ()
    """Moves to nodes that are updated by then."""
    aside: tuple[Move, ...] = ()
    """Moves to nodes that are not updated yet."""


def find_route(
    model: Model, name: str, waiting: Sequence[str], done: Sequence[str], homes: Mapping[str, str], limit: int
) -> list[Stage] | None:
    """Return the stages of the nodes in ``waiting``, or None if no route keeps to ``limit``.

    A node that is already out of the cluster comes first. limit: maximum number of virtual servers on a node, or 0 for
    no limit. A node that initially carries more keeps them, but gets no others. Raises NoWay if a virtual server cannot
    leave its node in any order, whatever the limit.
    """
    cluster = model.clusters[name]
    down = sorted(node for node in waiting if node not in cluster.up)
    up = [node for node in waiting if node in cluster.up]
    ready = [*done, *down]
    old = {
        group.name: [
            node
            for node in up
            if node in group.possible_owners
            and can_move_without_upgrade(group, model.host_of(name, group.owner), model.host_of(name, node))
        ]
        for group in cluster.virtual_servers
    }
    order = turn_order(cluster, up, ready, homes, old)
    # A node that is down joins the cluster again with its turn. From then on it can take over groups.
    all_up = replace(cluster, up=cluster.up | frozenset(down))
    first = [Stage(node) for node in down]
    if limit:
        route = _Search(all_up, order, ready, homes, old, limit).run()
        return None if route is None else first + route
    return first + _in_order(all_up, order, ready, homes, old, limit=1 if cluster.one_virtual_server_per_node else 0)


def _in_order(
    cluster: Cluster,
    order: Sequence[str],
    done: Sequence[str],
    homes: Mapping[str, str],
    old: Mapping[str, Sequence[str]],
    limit: int,
) -> list[Stage]:
    """Return the stages for a given order of nodes, with every virtual server moving to its best node."""
    stages = []
    for number, node in enumerate(order):
        ready = [*done, *order[:number]]
        over, aside = [], []
        for group in cluster.virtual_servers_on(node):
            home, later = homes[group.name], [other for other in order[number + 1 :] if other in old[group.name]]
            target = choose_target(cluster, group, ready, home, limit=limit)
            if target:
                over.append((group.name, target))
            else:
                target = choose_target(cluster, group, later, home, order, limit)
                if target is None:
                    raise NoWay(group, node)
                aside.append((group.name, target))
            cluster = replace(cluster, groups={**cluster.groups, group.name: replace(group, owner=target)})
        stages.append(Stage(node, tuple(over), tuple(aside)))
    return stages


class _Search:
    """Searches for the route with the fewest moves on which no node gets more virtual servers than the limit."""

    def __init__(
        self,
        cluster: Cluster,
        order: Sequence[str],
        done: Sequence[str],
        homes: Mapping[str, str],
        old: Mapping[str, Sequence[str]],
        limit: int,
    ) -> None:
        self.order, self.limit = order, limit
        self.start = frozenset(done)
        self.groups = {group.name: group for group in cluster.virtual_servers}
        self.names = list(self.groups)
        self.owners = tuple(group.owner for group in self.groups.values())
        self.old = {name: frozenset(nodes) for name, nodes in old.items()}
        nodes = [*done, *order]
        self.targets = {
            # The owner is included, because a virtual server may return to it after its update.
            name: rank_targets(cluster, replace(group, owner=""), nodes, homes[name], order)
            for name, group in self.groups.items()
        }
        self.homes = tuple(homes[name] for name in self.names)
        self.tries = MOST_TRIES
        self.goal: _State | None = None
        self.homeless = len(self.names) + 1
        # At least these have to move home at the end, because they leave their homes and otherwise move only once.
        self.least = sum(
            home == owner and owner not in self.start for home, owner in zip(self.homes, self.owners, strict=True)
        )

    def run(self) -> list[Stage] | None:
        """Return the stages, or None if there is no route or the search was too long.

        In the first round every virtual server moves once. Each further round allows one more move in total. Within a
        round, all routes are followed as far as possible without an additional move.
        """
        if not self._room():
            return None
        first = (self.start, self.owners, None)
        self.came: dict[_State, tuple[_State, Move | None] | None] = {first: None}
        settled = self._follow([first])
        while settled and self.goal is None and self.tries > 0:
            self.least -= 1
            came = dict(self.came)
            further = self._follow(self._again(settled))
            if self.homeless > self.least:
                # Leaving a node early costs nothing and makes room. That only helps virtual servers that move once
                # more.
                self.came = came
                early = self._follow(self._early(settled))
                while early:
                    settled += early
                    early = self._follow(self._early(early))
                further = self._follow(self._again(settled))
            settled = further
        return None if self.goal is None else self._stages(self.path)

    def _room(self) -> bool:
        """Return whether all virtual servers fit on one node less, whichever it is. Otherwise no node can be freed."""
        nodes = [*self.start, *self.order]
        room = {node: max(self.limit, self.owners.count(node)) for node in nodes}
        return all(sum(room.values()) - room[node] >= len(self.owners) for node in self.order)

    def _follow(self, states: list[_State]) -> list[_State]:
        """Follow ``states`` by the moves that every virtual server has to make, and return all visited states.

        Only the virtual servers on the node to be freed move, one after the other. Their order is irrelevant, because
        only that node gets free places.
        """
        seen = []
        stack = states[::-1]
        while stack and self.tries > 0:
            state = stack.pop()
            seen.append(state)
            updated, owners, node = state
            if node is None:
                rest = [other for other in self.order if other not in updated]
                if not rest:
                    self._save_route(state)
                    if self.homeless <= self.least:
                        return seen
                    continue
                rest.sort(key=lambda other: other in owners)
                after = [(updated, owners, other) for other in rest]
                stack += [each for each in after[::-1] if self._is_new(each, state, None)]
            elif node not in owners:
                following = (updated | {node}, owners, None)
                if self._is_new(following, state, ("", node)):
                    stack.append(following)
            else:
                moves = self._moves(state, [owners.index(node)], once=True)
                stack += [each for each, move in moves[::-1] if self._is_new(each, state, move)]
        return seen

    def _save_route(self, state: _State) -> None:
        """Save the route to a state with all nodes updated, if fewer virtual servers than before have to move home."""
        homeless = sum(owner != home for owner, home in zip(state[1], self.homes, strict=True))
        if homeless < self.homeless:
            self.goal, self.homeless, self.path = state, homeless, self._path(state)
            self.tries = min(self.tries, MORE_TRIES)

    def _again(self, states: list[_State]) -> list[_State]:
        """Return the states after an additional move of one virtual server."""
        return self._after(states, lambda state, each: True, once=False)

    def _early(self, states: list[_State]) -> list[_State]:
        """Return the states after a virtual server has left a node before that node's turn."""
        return self._after(states, lambda state, each: state[1][each] != state[2], once=True)

    def _after(self, states: list[_State], who: Callable[[_State, int], bool], *, once: bool) -> list[_State]:
        following = []
        for state in states:
            if state[2] is None:
                continue
            movers = [each for each in range(len(self.names)) if who(state, each)]
            following += [
                each for each, move in self._moves(state, movers, once=once) if self._is_new(each, state, move)
            ]
        return following

    def _moves(self, state: _State, movers: list[int], *, once: bool) -> list[tuple[_State, Move]]:
        """Return the states after a move of one of ``movers``, the best first.

        once: moves from a node that is not updated to an updated one; otherwise all other moves.
        """
        updated, owners, node = state
        moves = []
        for index in movers:
            name, owner = self.names[index], owners[index]
            for target in self.targets[name]:
                if target == owner or owners.count(target) >= self.limit:
                    continue
                forth = target in updated and owner not in updated
                if forth != once or (target not in updated and (owner in updated or target not in self.old[name])):
                    continue
                self.tries -= 1
                moves.append(((updated, (*owners[:index], target, *owners[index + 1 :]), node), (name, target)))
        return moves

    def _is_new(self, state: _State, before: _State, move: Move | None) -> bool:
        if state in self.came:
            return False
        self.came[state] = (before, move)
        return True

    def _path(self, state: _State) -> list[Move]:
        """Return the moves and updates that led to a state, the last one first. An update is a move of the group ""."""
        path = []
        while (step := self.came[state]) is not None:
            state, move = step
            if move:
                path.append(move)
        return path

    def _stages(self, planned: list[Move]) -> list[Stage]:
        """Return the stages. In each one, moves to updated nodes come before the others, which only make room."""
        stages: list[Stage] = []
        over: list[Move] = []
        aside: list[Move] = []
        updated = set(self.start)
        for name, node in reversed(planned):
            if not name:
                stages.append(Stage(node, tuple(over), tuple(aside)))
                updated.add(node)
                over, aside = [], []
            else:
                (over if node in updated else aside).append((name, node))
        return stages
