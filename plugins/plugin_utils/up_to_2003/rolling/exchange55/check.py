# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the state of an Exchange 5.5 cluster, and refuses states with which no plan may begin.

Such a cluster has one group with Exchange, and no virtual server that is upgraded. It needs no entry in Active
Directory, because the group has the version of the node that owns it. The group is PARKED while only its IP Address,
Network Name and Physical Disk are online, and MIXED while some resources of Exchange are online, too.

``kind_of(update).cluster55`` is ``in_place`` for a service pack, and ``offline`` for a hotfix. The last argument of
``problems.add`` is the released name of the rule that is broken; ``one-away``: only one node may be out of service.
"""

from collections.abc import Mapping
from dataclasses import replace

from ....formats.states import BUSY_PHASES, ENDED_PHASES
from ....rolling.draft import Draft
from ....rolling.model import MIXED, OFFLINE, ONLINE, PARKED, Cluster, Group, Host
from ....updates.kinds import kind_of
from ....updates.levels import describe_service_pack
from ....updates.problems import Problems
from ....updates.saved_progress import BEGUN_PHASES
from ....updates.updates import Updates
from ....wording.commands import windows_name
from ....wording.failed_groups import NO_OUTDATED_OWNER
from .rules import STATES_DURING_SETUP, nodes_without_hotfix, nodes_without_service_pack
from .state import PRODUCT


def read_group(where: str, group: Group, owner: Host | None, updates: Updates, problems: Problems) -> Group:
    """Return the group with Exchange, with the version of its owner. Refuse a state that an operator has to resolve."""
    _check_state(where, group, owner, updates, problems)
    if owner is None:
        return group
    return replace(group, service_pack=owner.level.service_pack, build=owner.level.build, version_known=True)


def stopped_for_service_pack(node: str, nodes: Mapping[str, str], hosts: Mapping[str, Host], owners: set[str]) -> bool:
    """Return whether a run has stopped the Cluster service of a 5.5 node for a service pack that all others have.

    nodes: node -> inventory name. owners: the nodes that own virtual servers, in upper case.
    """
    host = hosts[nodes[node]]
    others = [hosts[name] for other, name in nodes.items() if other != node]
    if node.upper() in owners or not all(other.is_updated for other in others):
        return False
    return bool(host.missing_updates) or any(phase in BEGUN_PHASES for phase in host.installation_phases.values())


def check_cluster(draft: Draft, cluster: Cluster, problems: Problems) -> None:
    """Refuse a state for which no order of turns exists."""
    hosts = [draft.model.hosts[name] for name in cluster.hosts.values()]
    other_versions = sorted(host.name for host in hosts if host.product != PRODUCT)
    if other_versions:
        problems.add(
            cluster.name,
            f"The nodes of the cluster run different versions of Exchange: {', '.join(other_versions)} not {PRODUCT}.",
            "Upgrade all nodes of the cluster to the same Exchange version first.",
        )
        return
    if len(cluster.virtual_servers) > 1:
        problems.add(
            cluster.name,
            "The cluster has more than one group with Exchange 5.5: "
            f"{', '.join(group.name for group in cluster.virtual_servers)}.",
            "Exchange 5.5 supports one group in a cluster. Check which one is in use, and remove the other one.",
        )
        return

    for group in cluster.virtual_servers:
        _check_updates_fit(draft, cluster, problems)
        _check_levels(draft, cluster, group, problems)
        _check_group(draft, cluster, group, problems)


def _check_updates_fit(draft: Draft, cluster: Cluster, problems: Problems) -> None:
    """Refuse updates and restarts that do not fit into the order of a 5.5 cluster."""
    updates = draft.updates
    without_service_pack = nodes_without_service_pack(draft.model, cluster, draft.updates)
    if without_service_pack and nodes_without_hotfix(draft.model, cluster, updates):
        service_packs = [
            str(update["id"]) for update in updates.for_product(PRODUCT) if kind_of(update).cluster55 == "in_place"
        ]
        hotfixes = updates.hotfixes(PRODUCT)
        problems.add(
            cluster.name,
            f"An Exchange 5.5 cluster cannot get a service pack ({', '.join(service_packs)}) and a hotfix "
            f"({', '.join(hotfixes)}) in one run: the hotfix moves the group, and the service pack must not.",
            f"Use two runs for this cluster: {', '.join(service_packs)} first, then {', '.join(hotfixes)}.",
            "stays-on-node",
        )

    for host in (draft.model.hosts[name] for name in cluster.hosts.values()):
        for update_id in host.missing_updates:
            update = updates.by_id[update_id]
            if not kind_of(update).cluster55 or update["restart"] == "always":
                problems.add(
                    host.name,
                    f"{update_id} cannot be installed automatically on an Exchange 5.5 cluster node: "
                    f"{'it restarts the node' if kind_of(update).cluster55 else 'it is for Windows'}, and the "
                    "group must not leave its node for it.",
                    f"Install {update_id} manually when downtime of {cluster.name} is acceptable, or remove it "
                    "from this run.",
                    "stays-on-node",
                )

        if host.restart_pending:
            problems.add(
                host.name,
                f"The node {host.node} has a pending restart from an installer. No update of Exchange "
                "5.5 requires one, and restarting the active node would move the group.",
                "Make sure that the node does not own the Exchange group, or take the group offline; restart the node, "
                "bring the group online.",
                "stays-on-node",
            )


def _check_levels(draft: Draft, cluster: Cluster, group: Group, problems: Problems) -> None:
    """Refuse a group whose owner has an older version than another node, and an installer on the wrong node."""
    where = f"{cluster.name}/{group.name}"
    owner = draft.model.host_of(cluster.name, group.owner)
    for node in cluster.nodes:
        host = draft.model.host_of(cluster.name, node)
        if host.level.service_pack > owner.level.service_pack:
            problems.add(
                where,
                f"The group {group.name} is on {group.owner}, which has "
                f"{describe_service_pack(owner.level.service_pack)}, while {node} has "
                f"{describe_service_pack(host.level.service_pack)}: {node} was updated first, or the group was moved "
                "since. Databases opened by a newer Exchange build do not start on an older one.",
                f"Look for MSExchangeIS Private events 1197 and 1005 on {group.owner}. Then move the group to "
                f"{node} manually (cluster group {windows_name(group.name)} /moveto:{windows_name(node)}), "
                f"bring it online there. The run continues with {group.owner}.",
                "newer-node",
            )
        elif (
            host.is_installer_running
            and host is not owner
            and (owner.missing_updates or _hotfix_runs(host, draft.updates))
        ):
            problems.add(
                host.name,
                f"An installer is running on {node}, which does not own the group {group.name}; it must run on "
                f"{group.owner} first.",
                "Wait for it to finish, and check its log.",
                "newer-node",
            )


def _hotfix_runs(host: Host, updates: Updates) -> bool:
    return any(
        phase == "running" and kind_of(updates.by_id[update_id]).cluster55 == "offline"
        for update_id, phase in host.installation_phases.items()
    )


def _check_group(draft: Draft, cluster: Cluster, group: Group, problems: Problems) -> None:
    """Refuse a group in an unsuitable state, unless a run of this update has brought it into that state."""
    where = f"{cluster.name}/{group.name}"
    owner = draft.model.host_of(cluster.name, group.owner)
    bring_online = f"Bring it online (cluster group {windows_name(group.name)} /on)."
    if group.owner not in group.possible_owners:
        problems.add(
            where,
            f"{group.owner} owns the group {group.name}, but is not a possible owner of all its resources "
            f"({', '.join(group.possible_owners) or 'none'}).",
            f"Move it to one of them. {NO_OUTDATED_OWNER}",
            "possible-owner",
        )
    if group.owner not in cluster.up:
        problems.add(
            where,
            f"{group.owner} owns the group {group.name}, and its Cluster service is not running.",
            f"Start the Cluster service on {group.owner} (net start clussvc), and check that the group is online.",
            "one-away",
        )

    without_service_pack = nodes_without_service_pack(draft.model, cluster, draft.updates)
    without_hotfix = nodes_without_hotfix(draft.model, cluster, draft.updates)
    non_owners = [node for node in without_hotfix if node not in group.possible_owners]
    if non_owners:
        problems.add(
            where,
            f"The hotfix is installed where the disks of {group.name} are, and {', '.join(non_owners)} cannot own it.",
            f"Add {', '.join(non_owners)} to the possible owners of every resource of {group.name}, but no node that "
            f"lacks the service pack of {group.owner}.",
            "possible-owner",
        )
    if without_hotfix and cluster.up != frozenset(cluster.hosts):
        problems.add(
            where,
            f"The group {group.name} must move to every node for the hotfix, but "
            f"{', '.join(sorted(frozenset(cluster.hosts) - cluster.up))} is down; a hotfix run never stops it.",
            "Find out why the Cluster service is not running, and start it (net start clussvc).",
            "one-away",
        )

    if group.state in (ONLINE, "failed") or _is_caused_by_setup(owner, group, draft.updates):
        return
    if group.state == "pending":
        problems.add(
            where,
            f"The group {group.name} is still coming online or going offline.",
            "Wait until it is online, or check the cluster if it stays pending.",
            "group-state",
        )
    elif without_service_pack or not cluster.has_saved_owners:
        condition = "completely offline" if group.state == OFFLINE else "only partly online"
        ended_setups = [
            update_id for update_id in owner.missing_updates if owner.installation_phases.get(update_id) in ENDED_PHASES
        ]
        cause = f"the setup of {ended_setups[0]} left it that way" if ended_setups else "this update did not cause that"
        problems.add(where, f"The group {group.name} is {condition}, and {cause}.", bring_online, "group-state")
    elif without_hotfix and group.state == OFFLINE:
        problems.add(
            where,
            f"The group {group.name} is completely offline; its disks are needed for the hotfix.",
            "Bring its IP Address, Network Name and Physical Disk resources online (cluster res NAME /on).",
            "group-state",
        )


def _is_caused_by_setup(owner: Host, group: Group, updates: Updates) -> bool:
    """Return whether the setup of a service pack, running on the group's owner, has caused the group's state."""
    service_packs = [
        update_id for update_id in owner.missing_updates if kind_of(updates.by_id[update_id]).cluster55 == "in_place"
    ]
    return group.state in STATES_DURING_SETUP and any(
        owner.installation_phases.get(update_id) in BUSY_PHASES for update_id in service_packs
    )


def _check_state(where: str, group: Group, owner: Host | None, updates: Updates, problems: Problems) -> None:
    """Refuse states of the group that always need an operator, even if there is nothing to install.

    A failed group is refused where those of all versions are, in ``clusters/reading.py``.
    """
    if group.state == "pending" and (owner is None or not _is_caused_by_setup(owner, group, updates)):
        problems.add(
            where,
            f"The group {group.name} is still coming online or going offline.",
            "Wait until it is online, or check the cluster if it stays pending.",
            "group-state",
        )
    elif group.state not in (ONLINE, OFFLINE, PARKED, MIXED, "pending", "partially_online", "failed"):
        problems.add(
            where,
            f"The state of the group {group.name} is unknown ({group.state}).",
            "Check the cluster.",
            "group-state",
        )
    elif group.state == "partially_online":
        problems.add(
            where,
            f"The group {group.name} is only partly online: not all of its IP Address, Network Name and Physical "
            "Disk resources are.",
            f"Bring it online (cluster group {windows_name(group.name)} /on).",
            "group-state",
        )
