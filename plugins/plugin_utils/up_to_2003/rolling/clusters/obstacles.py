# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unusual states of a cluster, which explain why one of its steps cannot be planned.

They are not refused in advance, because a plan that never needs that step is good.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from ....rolling.draft import Draft
from ....rolling.model import Cluster, Host, PlannerError
from ....updates.levels import describe_service_pack
from ....updates.problems import Problems
from ....updates.updates import Updates
from ....wording.failed_groups import NO_OUTDATED_OWNER


@contextmanager
def refusing_obstacles(draft: Draft, cluster_name: str) -> Iterator[None]:
    """Raise NoPlan instead of PlannerError if the cluster's state is a cause of it."""
    try:
        yield
    except PlannerError:
        problems = Problems()
        _check_nodes(draft, draft.cluster(cluster_name), problems)
        _check_owners(draft.cluster(cluster_name), problems)
        problems.stop_if_any()
        raise


def _check_nodes(draft: Draft, cluster: Cluster, problems: Problems) -> None:
    """Add a problem if the nodes differ in a way that this run does not end."""
    hosts = {node: draft.model.host_of(cluster.name, node) for node in cluster.nodes}
    service_packs = {node: _final_service_pack(host, draft.updates) for node, host in hosts.items()}
    if len({host.product for host in hosts.values()}) > 1:
        versions = ", ".join(f"{node} has {host.product}" for node, host in hosts.items())
        problems.add(
            cluster.name,
            f"The nodes of the cluster run different versions of Exchange: {versions}.",
            "Upgrade all nodes of the cluster to the same Exchange version first.",
        )
    elif len(set(service_packs.values())) > 1:
        levels = ", ".join(f"{node} with {describe_service_pack(level)}" for node, level in service_packs.items())
        problems.add(
            cluster.name,
            "A virtual server cannot move between nodes with different service packs, and this run would leave "
            f"{levels}.",
            "First run the update with the newest of these service packs for the cluster.",
            "newer-node",
        )


def _final_service_pack(host: Host, updates: Updates) -> int:
    level = host.level
    for key in host.missing_updates:
        level = updates.level_after(key, level)
    return level.service_pack


def _check_owners(cluster: Cluster, problems: Problems) -> None:
    """Add a problem for each needed group that is on a node where it may not be, or cannot leave its node."""
    for group in cluster.groups.values():
        if not (group.virtual_server or group.quorum):
            continue
        first_owner = cluster.original_owners[group.name]
        possible_owners = ", ".join(group.possible_owners) or "none"
        if first_owner not in group.possible_owners:
            problems.add(
                f"{cluster.name}/{group.name}",
                f"The group {group.name} was found on {first_owner}, but its possible owners are {possible_owners}.",
                f"Move it to one of them. {NO_OUTDATED_OWNER}",
                "possible-owner",
            )
        elif len(group.possible_owners) == 1:
            problems.add(
                f"{cluster.name}/{group.name}",
                f"The group {group.name} cannot leave {first_owner}, which is its only possible owner.",
                f"Add another node to the possible owners of every resource of {group.name}. {NO_OUTDATED_OWNER}",
                "possible-owner",
            )
