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

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from ....rolling.model import Cluster, Group, Model, can_move_without_upgrade
from .moves import choose_target, rank_targets, turn_order

MAX_TRIES = 60000
"""Maximum number of moves that are tried. It is enough for every cluster of up to four nodes."""
MAX_TRIES_AFTER_FIRST_ROUTE = 5000
"""Maximum number of moves that are tried after the first route, to find an equally short one with fewer moves home at
the end. It is enough for every cluster of up to four nodes."""

Move = tuple[str, str]
"""A virtual server and the node to which it moves."""

_State = tuple[frozenset[str], tuple[str, ...], str | None]
"""The updated nodes, the current node of each virtual server, and the node that has to be freed next."""


class NoRoute(Exception):
    """A virtual server cannot leave a node whose turn has come."""

    def __init__(self, group: Group, node: str) -> None:
        super().__init__(f"{group.name} cannot leave {node}")
        self.group = group
        self.node = node


@dataclass(frozen=True)
class Stage:
    """The moves before the update of ``node``."""

    node: str
    to_updated: tuple[Move, ...] = ()
    """Moves to nodes that are updated by then."""
    to_not_updated: tuple[Move, ...] = ()
    """Moves to nodes that are not updated yet."""


def find_route(
    model: Model, name: str, waiting: Sequence[str], updated_nodes: Sequence[str], homes: Mapping[str, str], limit: int
) -> list[Stage] | None:
    """Return the stages of the nodes in ``waiting``, or None if no route keeps to ``limit``.

    ``name``: the cluster. ``homes``: virtual server -> the node on which it belongs at the end. ``limit``: maximum
    number of virtual servers on a node, or 0 for no limit. A node that initially carries more keeps them, but gets no
    others. A node that is already out of the cluster comes first. Raises NoRoute if a virtual server cannot leave its
    node in any order, whatever the limit.
    """
    cluster = model.clusters[name]
    down = sorted(node for node in waiting if node not in cluster.up)
    up = [node for node in waiting if node in cluster.up]
    ready = [*updated_nodes, *down]

    # Virtual server -> the nodes to which it can move before they are updated.
    old_targets = {
        group.name: [
            node
            for node in up
            if node in group.possible_owners
            and can_move_without_upgrade(group, model.host_of(name, group.owner), model.host_of(name, node))
        ]
        for group in cluster.virtual_servers
    }
    order = turn_order(cluster, up, ready, homes, old_targets)

    # A node that is down joins the cluster again with its turn. From then on it can take over groups.
    all_up = replace(cluster, up=cluster.up | frozenset(down))
    stages_of_down_nodes = [Stage(node) for node in down]
    if limit:
        route = _Search(all_up, order, ready, homes, old_targets, limit).run()
        return None if route is None else stages_of_down_nodes + route
    preferred_limit = 1 if cluster.one_virtual_server_per_node else 0
    return stages_of_down_nodes + _stages_for_order(all_up, order, ready, homes, old_targets, limit=preferred_limit)


def _stages_for_order(
    cluster: Cluster,
    order: Sequence[str],
    updated_nodes: Sequence[str],
    homes: Mapping[str, str],
    old_targets: Mapping[str, Sequence[str]],
    limit: int,
) -> list[Stage]:
    """Return the stages for a given order of nodes, with every virtual server moving to its best node."""
    stages = []
    for number, node in enumerate(order):
        ready = [*updated_nodes, *order[:number]]
        to_updated = []
        to_not_updated = []
        for group in cluster.virtual_servers_on(node):
            home = homes[group.name]
            later = [other for other in order[number + 1 :] if other in old_targets[group.name]]
            target = choose_target(cluster, group, ready, home, limit=limit)
            if target:
                to_updated.append((group.name, target))
            else:
                target = choose_target(cluster, group, later, home, order, limit)
                if target is None:
                    raise NoRoute(group, node)
                to_not_updated.append((group.name, target))
            cluster = replace(cluster, groups={**cluster.groups, group.name: replace(group, owner=target)})
        stages.append(Stage(node, tuple(to_updated), tuple(to_not_updated)))
    return stages


class _Search:
    """Searches for the route with the fewest moves on which no node gets more virtual servers than the limit."""

    def __init__(
        self,
        cluster: Cluster,
        order: Sequence[str],
        updated_nodes: Sequence[str],
        homes: Mapping[str, str],
        old_targets: Mapping[str, Sequence[str]],
        limit: int,
    ) -> None:
        self.order = order
        self.limit = limit
        self.initially_updated = frozenset(updated_nodes)
        self.groups = {group.name: group for group in cluster.virtual_servers}
        self.names = list(self.groups)
        self.owners = tuple(group.owner for group in self.groups.values())
        self.old_targets = {name: frozenset(nodes) for name, nodes in old_targets.items()}

        nodes = [*updated_nodes, *order]
        self.targets = {
            # The owner is included, because a virtual server may return to it after its update.
            name: rank_targets(cluster, replace(group, owner=""), nodes, homes[name], order)
            for name, group in self.groups.items()
        }
        self.homes = tuple(homes[name] for name in self.names)

        self.tries_left = MAX_TRIES
        self.goal: _State | None = None
        self.fewest_failbacks = len(self.names) + 1
        # At least these have to move home at the end, because they leave their homes and otherwise move only once.
        self.unavoidable_failbacks = sum(
            home == owner and owner not in self.initially_updated
            for home, owner in zip(self.homes, self.owners, strict=True)
        )

    def run(self) -> list[Stage] | None:
        """Return the stages, or None if there is no route or the search was too long.

        In the first round every virtual server moves once. Each further round allows one more move in total. Within a
        round, all routes are followed as far as possible without an additional move.
        """
        if not self._has_room():
            return None

        first = (self.initially_updated, self.owners, None)
        self.predecessors: dict[_State, tuple[_State, Move | None] | None] = {first: None}
        settled = self._follow([first])
        while settled and self.goal is None and self.tries_left > 0:
            self.unavoidable_failbacks -= 1
            predecessors = dict(self.predecessors)
            next_round = self._follow(self._after_extra_move(settled))
            if self.fewest_failbacks > self.unavoidable_failbacks:
                # Leaving a node early costs nothing and makes room. That only helps virtual servers that move once
                # more.
                self.predecessors = predecessors
                early = self._follow(self._after_early_move(settled))
                while early:
                    settled += early
                    early = self._follow(self._after_early_move(early))
                next_round = self._follow(self._after_extra_move(settled))
            settled = next_round
        return None if self.goal is None else self._stages(self.path)

    def _has_room(self) -> bool:
        """Return whether all virtual servers fit on one node less, whichever it is. Otherwise no node can be freed."""
        nodes = [*self.initially_updated, *self.order]
        room = {node: max(self.limit, self.owners.count(node)) for node in nodes}
        return all(sum(room.values()) - room[node] >= len(self.owners) for node in self.order)

    def _follow(self, states: list[_State]) -> list[_State]:
        """Follow ``states`` by the moves that every virtual server has to make, and return all visited states.

        Only the virtual servers on the node to be freed move, one after the other. Their order is irrelevant, because
        only that node gets free places.
        """
        visited = []
        stack = states[::-1]
        while stack and self.tries_left > 0:
            state = stack.pop()
            visited.append(state)
            updated, owners, node = state
            if node is None:
                not_updated = [other for other in self.order if other not in updated]
                if not not_updated:
                    self._save_route(state)
                    if self.fewest_failbacks <= self.unavoidable_failbacks:
                        return visited
                    continue
                not_updated.sort(key=lambda other: other in owners)
                successors = [(updated, owners, other) for other in not_updated]
                stack += [successor for successor in successors[::-1] if self._is_new(successor, state, None)]
            elif node not in owners:
                following = (updated | {node}, owners, None)
                if self._is_new(following, state, ("", node)):
                    stack.append(following)
            else:
                moves = self._possible_moves(state, [owners.index(node)], necessary=True)
                stack += [successor for successor, move in moves[::-1] if self._is_new(successor, state, move)]
        return visited

    def _save_route(self, state: _State) -> None:
        """Save the route to a state with all nodes updated, if fewer virtual servers than before have to move home."""
        failbacks = sum(owner != home for owner, home in zip(state[1], self.homes, strict=True))
        if failbacks < self.fewest_failbacks:
            self.goal = state
            self.fewest_failbacks = failbacks
            self.path = self._path(state)
            self.tries_left = min(self.tries_left, MAX_TRIES_AFTER_FIRST_ROUTE)

    def _after_extra_move(self, states: list[_State]) -> list[_State]:
        """Return the states after an additional move of one virtual server."""
        return self._successors(states, lambda state, index: True, necessary=False)

    def _after_early_move(self, states: list[_State]) -> list[_State]:
        """Return the states after a virtual server has left a node before that node's turn."""
        return self._successors(states, lambda state, index: state[1][index] != state[2], necessary=True)

    def _successors(
        self, states: list[_State], may_move: Callable[[_State, int], bool], *, necessary: bool
    ) -> list[_State]:
        following = []
        for state in states:
            if state[2] is None:
                continue
            movers = [index for index in range(len(self.names)) if may_move(state, index)]
            following += [
                successor
                for successor, move in self._possible_moves(state, movers, necessary=necessary)
                if self._is_new(successor, state, move)
            ]
        return following

    def _possible_moves(self, state: _State, movers: list[int], *, necessary: bool) -> list[tuple[_State, Move]]:
        """Return the states after a move of one of ``movers``, the best first.

        ``necessary``: moves from a node that is not updated to an updated one; otherwise all other moves.
        """
        updated, owners, node = state
        moves = []
        for index in movers:
            name = self.names[index]
            owner = owners[index]
            for target in self.targets[name]:
                if target == owner or owners.count(target) >= self.limit:
                    continue
                is_to_updated_node = target in updated and owner not in updated
                version_fits = target in updated or (owner not in updated and target in self.old_targets[name])
                if is_to_updated_node != necessary or not version_fits:
                    continue
                self.tries_left -= 1
                new_owners = (*owners[:index], target, *owners[index + 1 :])
                moves.append(((updated, new_owners, node), (name, target)))
        return moves

    def _is_new(self, state: _State, before: _State, move: Move | None) -> bool:
        if state in self.predecessors:
            return False
        self.predecessors[state] = (before, move)
        return True

    def _path(self, state: _State) -> list[Move]:
        """Return the moves and updates that led to a state, the last one first. An update is a move of the group ""."""
        path = []
        while (step := self.predecessors[state]) is not None:
            state, move = step
            if move:
                path.append(move)
        return path

    def _stages(self, planned: list[Move]) -> list[Stage]:
        """Return the stages. In each one, moves to updated nodes come before the others, which only make room."""
        stages: list[Stage] = []
        to_updated: list[Move] = []
        to_not_updated: list[Move] = []
        updated = set(self.initially_updated)
        for name, node in reversed(planned):
            if not name:
                stages.append(Stage(node, tuple(to_updated), tuple(to_not_updated)))
                updated.add(node)
                to_updated = []
                to_not_updated = []
            else:
                moves = to_updated if node in updated else to_not_updated
                moves.append((name, node))
        return stages
