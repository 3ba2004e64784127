# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ends a step whose node has died while a virtual server is offline for an update, and can still go back.

Silence alone proves nothing, because the control node may have lost its network. So another node has to show the silent
one as down. In all other cases the step keeps its own timeout.
"""

from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass
from typing import NamedTuple

from ...exchange.installer.preparations import MailStaysOffline
from ...formats.cluster import ClusterFacts
from ...hosts.errors import LOGON_REFUSED, HostError, Unreachable
from ...hosts.restart import NODE_LOST_SECONDS
from ...hosts.session import Session
from ...legacy_loader import legacy_for_host
from ...rolling.data_format import Plan, Step, is_cluster_hotfix_of_55
from ...updates.usable_nodes import running_servers
from ...wording.durations import format_wait

_ASK_AGAIN_SECONDS = 60.0


class GroupReturn(NamedTuple):
    """A virtual server that is offline for a step, the node that sends the step, and the one to which it can return."""

    group: str
    silent_node: str
    back: str | None
    """None during a hotfix of Exchange 5.5, whose group can run on the other node at any time."""


def find_way_back(plan: Plan, host: str, step: Step) -> GroupReturn | None:
    """Return the way back if the step leads to the upgrade of a virtual server, or is that. ``host`` sends it.

    Only Exchange 2003 has that step. Other moves keep mail online, or upgrade what they move. During a hotfix of
    Exchange 5.5, each task has a way back.
    """
    own_turn = plan["turns"].get(host)
    if own_turn and is_cluster_hotfix_of_55(own_turn):
        group = next(iter(plan["first_owners"][str(own_turn["cluster"])]))
        return GroupReturn(group, own_turn["node"] or host, None)

    turn = plan["turns"].get(step["host"])
    if turn is None:
        return None
    for server in turn["virtual_servers"]:
        upgrade = next((each for each in server["steps"] if each["step"] == "upgrade_virtual_server"), None)
        back = server.get("back")
        if upgrade and back and server["steps"][0]["index"] <= step["index"] <= upgrade["index"]:
            node = upgrade["node"] if host == upgrade["node_host"] else turn["node"]
            return GroupReturn(server["group"], node or host, back)
    return None


def is_lost(cluster: ClusterFacts, way: GroupReturn, *, has_begun: bool) -> bool:
    """Return whether a reading of another node shows that the step should end. ``has_begun``: it has sent a command."""
    states = {name: node["state"] for name, node in cluster["nodes"].items()}
    is_offline = way.group not in running_servers(cluster)
    can_go_back = ((has_begun or is_offline) and states.get(way.back) == "up") if way.back else is_offline
    return can_go_back and states.get(way.silent_node) == "down"


@dataclass
class LostNodeWatch:
    """Watches the silence of the node of one task. ``read_step``: returns the plan, and the task's step in it."""

    session: Session
    read_step: Callable[[], tuple[Plan, Step]]
    open_session: Callable[[str], AbstractContextManager[Session]]
    _next_question: float = 0.0

    def check(self) -> None:
        """Raise MailStaysOffline if the node has been silent for too long, and another one shows it as down."""
        session = self.session
        seconds = session.caller.silence.seconds(session.clock.now())
        if seconds <= NODE_LOST_SECONDS or session.clock.now() < self._next_question:
            return

        plan, step = self.read_step()
        way = find_way_back(plan, session.host, step)
        self._next_question = session.clock.now() + _ASK_AGAIN_SECONDS if way else float("inf")
        cluster = self._ask(plan["peers"].get(session.host, [])) if way else None
        if way and cluster and is_lost(cluster, way, has_begun=session.mutated):
            raise MailStaysOffline(
                f"{session.host} has not responded for {format_wait(seconds)} while {way.group} is offline, and its"
                " cluster shows it as down",
                remedy="Check its console and bring it back online.",
            )

    def _ask(self, peers: list[str]) -> ClusterFacts | None:
        """Return the cluster as the first of the other nodes shows it that responds, or None."""
        for peer in peers:
            try:
                with self.open_session(peer) as other:
                    other.use_short_timeout()
                    legacy = legacy_for_host(other)
                    cluster = legacy.read_cluster(other).to_dict() if legacy else None
            except HostError as error:
                self.session.trace(f"{peer} cannot say whether {self.session.host} is down: {error.message}")
                if isinstance(error, Unreachable) and error.why == LOGON_REFUSED:
                    # Further attempts could lock the account.
                    self._next_question = float("inf")
                continue
            if cluster and cluster["nodes"]:
                return cluster
        return None
