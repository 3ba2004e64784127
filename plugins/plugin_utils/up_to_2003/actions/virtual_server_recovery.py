# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Brings a virtual server back online after a failed update, on a node that supports its version."""

from __future__ import annotations

from collections.abc import Sequence

from ...exchange.directory.entries import has_service_pack
from ...exchange.installer.outcome import shows_whole_update
from ...exchange.servers.exchange_info import read_version_facts
from ...formats.cluster import STAY_ONLINE_TYPES, ServerEvent
from ...formats.host import DirectoryServer
from ...formats.results import GroupResult, ObjectState
from ...formats.update import Update
from ...hosts.caller import Expected
from ...hosts.computer import computer_name
from ...hosts.errors import CommandFailed, HostError, Refused
from ...hosts.session import Session
from ...hosts.timeouts import seconds_left
from ...wording.names import is_among
from ..cluster import operations
from ..cluster.model import ClusterState, Group
from ..cluster.owners import set_owners
from ..cluster.state_reader import read_cluster, require_group
from ..exchange.installer.virtual_server import ServerDirectory
from ..exchange.maintenance.offline_resources import bring_online_after_failure, effective_group_state, left_offline

_RESTRICTION_SECONDS = 60.0
"""The longest time for which mail waits for a change of the possible owners."""


def restore_virtual_server(
    session: Session,
    group: str,
    update: Update,
    directory: ServerDirectory | None,
    fallback_node: str | None,
    timeout: float,
    updated_nodes: Sequence[str] = (),
) -> GroupResult:
    """Bring a virtual server online. If its current node does not support its version, move it first.

    One that is online is not moved. ``fallback_node``: its node before the update. ``timeout``: seconds for everything.
    ``updated_nodes``: those to which the plan restricts it after its upgrade. Raises Refused without a suitable node.
    """
    started = session.clock.now()
    events: list[ServerEvent] = []
    before: ObjectState = {}
    tried_nodes: list[str] = []
    try:
        while True:
            state = read_cluster(session, settle=seconds_left(session.clock, started, timeout), restoring=True)
            name = require_group(session, state, group)
            current = state.groups[name]
            after: ObjectState = {"owner": current.owner, "state": effective_group_state(session, state, name)}
            before = before or after
            if after["state"] == "online":
                is_restricted = _restrict(session, current, current.owner, update, directory, updated_nodes)
                return {**_online_result(name, before, after, events), "changed": bool(tried_nodes) or is_restricted}

            # A running store proves that its node is suitable, even if the directory lags.
            has_users = state.is_in_service(name)
            target = current.owner
            if not has_users:
                target = _choose_node(session, current, update, directory, fallback_node, name)
            tried_nodes.append(target)
            try:
                if target.casefold() != current.owner.casefold():
                    events += _move(session, state, name, target, seconds_left(session.clock, started, timeout))
                _restrict(session, current, target, update, directory, updated_nodes)
                offline_before = left_offline(session, name)
                change = bring_online_after_failure(
                    session, name, seconds_left(session.clock, started, timeout), leave_offline=offline_before
                )
            except CommandFailed as error:
                if has_users:
                    raise
                # An operator may have upgraded it just now. Then another node is suitable.
                new_target = _choose_node(session, current, update, directory, fallback_node, name)
                if new_target in tried_nodes:
                    raise
                events += error.typed_details.get("events", [])
                continue
            after = {"owner": change["after"]["owner"], "state": "online"}
            return _online_result(name, before, after, [*events, *change["events"]])
    except HostError as error:
        error.typed_details["events"] = [*events, *error.typed_details.get("events", [])]
        raise


def _move(session: Session, state: ClusterState, name: str, target: str, timeout: float) -> list[ServerEvent]:
    """Move a virtual server without users. A failed one moves offline, or one failing resource would send it back."""
    started = session.clock.now()
    session.progress(f"moving {name} to {target}, which supports its version")
    failed_types = {resource.type for resource in state.resources_of(name).values() if resource.state == "failed"}
    if failed_types:
        # A failed address or disk would keep the group failed.
        kept_types = STAY_ONLINE_TYPES if failed_types.isdisjoint(STAY_ONLINE_TYPES) else ()
        try:
            operations.take_offline(session, name, kept_types, timeout)
        except (CommandFailed, Refused) as error:
            session.progress(f"{name} is moved as it is: {error.message}")
    return operations.move_group(session, name, target, seconds_left(session.clock, started, timeout))["events"]


def _restrict(
    session: Session,
    group: Group,
    owner: str,
    update: Update,
    directory: ServerDirectory | None,
    updated_nodes: Sequence[str],
) -> bool:
    """Keep an upgraded virtual server on updated nodes, and return whether that was a change. Only report a failure."""
    if not update["upgrades_virtual_server"] or group.hold is None:
        return False
    nodes = [node for node in group.hold["possible_owners"] if is_among(node, updated_nodes)]
    if nodes == group.hold["possible_owners"] or not is_among(owner, nodes):
        return False
    try:
        if not has_service_pack(update, _directory_entry(directory, group.network_name)):
            return False
        return set_owners(session, group.hold["resource"], nodes, _RESTRICTION_SECONDS)["changed"]
    except HostError as error:
        session.progress(f"{group.network_name} could not be restricted to {', '.join(nodes)}: {error.message}")
        return False


def _online_result(name: str, before: ObjectState, after: ObjectState, events: list[ServerEvent]) -> GroupResult:
    message = f"{name} is online on {after['owner']}."
    return {"changed": True, "before": before, "after": after, "events": events, "msg": message}


def _choose_node(
    session: Session,
    group: Group,
    update: Update,
    directory: ServerDirectory | None,
    fallback_node: str | None,
    name: str,
) -> str:
    """Return the node that supports the virtual server, from the current data of host and directory. Raises Refused."""
    entry = _directory_entry(directory, group.network_name) if update["upgrades_virtual_server"] else None
    target = find_suitable_node(
        owner=group.owner,
        here=computer_name(session),
        fallback=fallback_node,
        node_updated=shows_whole_update(update, read_version_facts(session)),
        server_upgraded=has_service_pack(update, entry) if update["upgrades_virtual_server"] else None,
    )
    if target is None:
        error = Refused(
            f"{name} and {group.owner} have different versions, and no suitable node was found",
            remedy="Move it manually to a node with the Exchange version that the directory shows for it, and bring it "
            "online there; or upgrade it on an updated node",
            virtual_server=entry,
        )
        # Always ends the task. A user's task in check mode does not fail, but reports the expected state.
        session.caller.stop(error, Expected(f"{name} is on a node of its own version", "cluster_group"))
    return target


def find_suitable_node(
    *, owner: str, here: str, fallback: str | None, node_updated: bool, server_upgraded: bool | None
) -> str | None:
    """Return the node on which an offline virtual server can come online, or None if none is known.

    ``here``: the node that was being updated, the only one whose level was just read. ``fallback``: the node from which
    the virtual server has come. ``server_upgraded``: None if the update does not upgrade virtual servers; then every
    node is suitable. An upgraded virtual server needs an updated node, any other one a node that is not updated.
    """
    if server_upgraded is None:
        return owner
    is_on_this_node = owner.casefold() == here.casefold()
    is_on_previous_node = fallback is not None and owner.casefold() == fallback.casefold()
    is_on_old_node = is_on_previous_node or (is_on_this_node and not node_updated)
    if not server_upgraded:
        return owner if is_on_old_node else fallback
    if not is_on_old_node:
        return owner
    return here if node_updated else None


def _directory_entry(directory: ServerDirectory | None, network_name: str | None) -> DirectoryServer | None:
    if directory is None or not network_name:
        raise Refused(
            "the virtual server's version is unknown without Active Directory",
            remedy="Configure the directory (address, user, password), or bring the virtual server online manually",
        )
    return directory.servers().get(network_name.upper())
