# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The resources of a virtual server that stay online while Exchange is offline for an update."""

from collections.abc import Iterable, Mapping

from ...formats.cluster import STAY_ONLINE_TYPES, ClusterFacts, GroupFacts, ResourceFacts
from ...formats.cluster_resources import providers_of, resources_of
from ...wording.names import is_among

_PROGRAM_TYPES = ("generic service", "generic application")
"""Types of resources that run a program, such as a virus scanner."""


def staying_online(cluster: ClusterFacts, group: str, kept_types: Iterable[str] = STAY_ONLINE_TYPES) -> set[str]:
    """Return the resources of a group that stay online. Without one of the usual types, only ``kept_types`` do."""
    resources = resources_of(cluster, group)
    types = {kind.lower() for kind in kept_types}
    kept = {name for name, resource in resources.items() if resource["type"].lower() in types}
    if all(kind.lower() in types for kind in STAY_ONLINE_TYPES):
        kept |= needed_by_attendant(cluster["groups"][group], resources)
        if cluster["groups"][group].get("quorum") and (quorum := cluster["quorum_resource"]):
            kept |= {quorum, *providers_of([quorum], resources)}
    return kept


def needed_by_attendant(group: GroupFacts, resources: Mapping[str, ResourceFacts]) -> set[str]:
    """Return the resources on which the System Attendant depends. A program counts only if one of the others needs it.

    The shared disks of most vendors' cluster products do not have the type Physical Disk [V, Q184880].
    """
    # ``hold`` names the group's System Attendant resource.
    hold = group["hold"]
    providers = providers_of([hold["resource"]] if hold else [], resources)
    needed = {name for name in providers if not _is_program(name, resources)}
    return needed | providers_of(needed, resources)


def _is_program(name: str, resources: Mapping[str, ResourceFacts]) -> bool:
    """Return whether a resource runs a program. One of a vendor's type counts as that if it needs a Physical Disk."""
    kind = resources[name]["type"]
    if is_among(kind, STAY_ONLINE_TYPES):
        return False
    needed_types = [resources[other]["type"] for other in providers_of([name], resources)]
    return is_among("Physical Disk", needed_types) or is_among(kind, _PROGRAM_TYPES)
