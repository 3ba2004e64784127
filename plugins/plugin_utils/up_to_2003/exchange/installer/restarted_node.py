# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The states that a cluster node has at a prompt, and loses by a restart: a stopped Cluster service, or a group."""

from collections.abc import Callable
from functools import partial

from ....exchange.installer.preparations import FAILURES, MailStaysOffline, Preparation, has_started
from ....formats.host import CLUSTER_SERVICE
from ....hosts.errors import Refused
from ....hosts.session import Session
from ...cluster import operations
from ...cluster.model import ClusterState
from ...cluster.service import stop_cluster_service
from ...cluster.state_reader import read_cluster, read_running_cluster
from ...cluster.staying_online import staying_online

FindGroup = Callable[[ClusterState], str]
"""Returns the name of the group that a prompt is about."""

_SECONDS = 300.0
"""Seconds for the Cluster service of an empty node to stop, and for an offline group to move."""
_OTHERWISE = "If that takes over ten minutes, report a failure (see below)."


def stopped_cluster_service(session: Session) -> Preparation:
    """Return the preparation of a node that has left its cluster for Setup [V, KB 328839]."""

    def is_ready() -> bool:
        return has_started(session, CLUSTER_SERVICE) and not read_cluster(session).transient_states

    return Preparation(
        act="stop the Cluster service again",
        is_ready=is_ready,
        repeat=partial(stop_cluster_service, session, _SECONDS),
        # No command is given: if the partner has died, it would stop all mail.
        condition="Begin only while the Cluster service is stopped (see Services), but never stop it yourself. "
        f"After a restart, wait until the run has stopped it again. {_OTHERWISE}",
    )


def online_group(session: Session, node: str, group: str) -> Preparation:
    """Return the preparation of the active node of Exchange 5.5, whose group must not be moved [V, KB 328839]."""

    def check_owner() -> None:
        state = read_running_cluster(session)
        owner = state.groups[group].owner
        if owner != state.find_node(node):
            raise Refused(f"it has failed over to {owner}, which now has to be updated first")

    return Preparation(
        act=f"confirm that {node} still owns {group}",
        is_ready=partial(_has_joined, session, node, lambda _state: group),
        repeat=check_owner,
        condition=f"{_only_on_owner(node)} Otherwise, report a failure (see below).",
    )


def offline_group(session: Session, node: str, find_group: FindGroup) -> Preparation:
    """Return the preparation of a node that owns a group whose Exchange resources are offline."""
    return Preparation(
        act="move the offline group back",
        is_ready=partial(_has_joined, session, node, find_group),
        repeat=partial(_fetch_offline_group, session, node, find_group),
        condition=f"{_only_on_owner(node)} After a restart, wait until the run has moved it back. {_OTHERWISE}",
    )


def _only_on_owner(node: str) -> str:
    return f"Begin only while {node} owns the Exchange group (see Cluster Administrator)."


def _has_joined(session: Session, node: str, find_group: FindGroup) -> bool:
    """Return whether the node is in its cluster again, or will not join it, and the group is at rest."""
    if not has_started(session, CLUSTER_SERVICE):
        return False
    state = read_cluster(session)
    this_node = state.find_node(node)
    if this_node is None:
        return True
    return state.nodes[this_node].state in ("up", "paused") and state.groups[find_group(state)].state != "pending"


def _fetch_offline_group(session: Session, node: str, find_group: FindGroup) -> None:
    """Move the group back. Raises Refused if it has users, and MailStaysOffline if it cannot return."""
    try:
        state = read_running_cluster(session)
        group = find_group(state)
        if state.store_states(group).isdisjoint({"online", "online_pending"}):
            _check_offline(state, group)
            operations.move_group(session, group, node, _SECONDS)
            return
    except FAILURES as error:
        raise MailStaysOffline(
            f"{node} has restarted at the prompt, and its offline group cannot return: {error.message}",
            remedy=f"Check {node} and the group in Cluster Administrator. Do not restart a node at a prompt.",
            taken_over=bool(error.typed_details.get("taken_over")),
        ) from error
    raise Refused(f"{group} has users on {state.groups[group].owner} now")


def _check_offline(state: ClusterState, group: str) -> None:
    """Raise Refused unless the resources are as at the prompt. A move would start others on a node of any version."""
    kept = staying_online(state.to_dict(), group)
    for name, resource in state.resources_of(group).items():
        if resource.state != ("online" if name in kept else "offline"):
            raise Refused(f"{name} is {resource.state.replace('_', ' ')}")
