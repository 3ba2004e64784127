# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a task from restarting all nodes of a cluster together. KB 328839 takes one node at a time."""

from collections.abc import Callable

from ...hosts.caller import Expected
from ...hosts.errors import CommandFailed, Refused, Unreadable
from ...hosts.session import Session
from ...wording.servers import short
from .model import ClusterState
from .state_reader import read_cluster


def check_a_node_stays(session: Session, this_node: str, restarts_too: Callable[[str], bool]) -> None:
    """Raise Refused if the task's restarts leave no node for a virtual server that is online."""
    try:
        state = read_cluster(session)
    except (CommandFailed, Unreadable) as error:
        # A Cluster service that hangs may be the reason for the restart.
        session.caller.warnings.append(
            f"{session.host}: Its cluster was not checked before the restart: {error.message}"
        )
        return

    partners = [node for node in state.nodes if short(node) != this_node]
    restarting = [node for node in partners if restarts_too(short(node))]
    staying = [
        node for node in partners if node not in restarting and state.nodes[node].state not in ("down", "paused")
    ]
    online = _online_virtual_servers(state)
    if restarting and online and not staying:
        refusal = Refused(
            f"{session.host} was not restarted: the task also restarts {', '.join(restarting)}, so no node would be "
            f"left for {', '.join(online)}",
            remedy="Restart one node at a time (serial: 1), or take the virtual servers offline first, with "
            "mailops.exchange.cluster_group",
            rule="all-nodes",
        )
        session.caller.refuse(refusal, *(Expected(f"{name} is offline", "cluster_group") for name in online))


def _online_virtual_servers(state: ClusterState) -> list[str]:
    """Return those that are in service, or on their way from a node that is already shutting down."""
    return [
        name
        for name, group in state.groups.items()
        if group.virtual_server and (state.is_in_service(name) or group.state == "pending")
    ]
