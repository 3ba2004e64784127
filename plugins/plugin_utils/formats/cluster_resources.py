# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The resources of a virtual server: which of them mail needs, which have failed, and whether it has mail."""

from collections.abc import Collection, Iterable, Mapping
from enum import Enum, auto

from .cluster import ClusterFacts, GroupStatus, ResourceFacts

Resources = Mapping[str, ResourceFacts]
"""The resources of one group, by name."""

_STORE = "Microsoft Exchange Information Store"
_TRANSPORT_IN_5_5 = ("Microsoft Exchange Message Transfer Agent", "Microsoft Exchange Internet Mail Service")
"""The resources of Exchange 5.5 have no types of their own, but the names of its services [R]."""
_PARTLY_DOWN = ("failed", "partially_online")
"""The states of a group that has settled, and of which only the resources tell whether it has mail."""


class MailState(Enum):
    """Whether the users of a virtual server have mail."""

    HAS_MAIL = auto()
    """All that mail needs is online."""
    STORE_ONLY = auto()
    """The group has not settled. Its store is online, and something else that mail needs is not."""
    PENDING = auto()
    """The group has not settled. Its store is not online, but nothing that mail needs has failed."""
    NO_MAIL = auto()
    """Something that mail needs has failed, or is down in a group that has settled."""

    @property
    def is_outage(self) -> bool:
        """True if the users are without mail now, even if the cluster may be about to end that."""
        return self in (MailState.PENDING, MailState.NO_MAIL)


def resources_of(cluster: ClusterFacts, group: str) -> Resources:
    """Return the resources of a group."""
    return {name: resource for name, resource in cluster["resources"].items() if resource["group"] == group}


def providers_of(names: Iterable[str], resources: Resources) -> set[str]:
    """Return all resources on which these depend, also indirectly."""
    providers: set[str] = set()
    to_visit = resources.keys() & names
    while to_visit:
        direct = resources.keys() & resources[to_visit.pop()]["depends_on"]
        to_visit |= direct - providers
        providers |= direct
    return providers


def stores_of(resources: Resources) -> set[str]:
    """Return the resources that are recognized as an Information Store."""
    return {name for name, resource in resources.items() if _STORE in (resource.get("type"), name)}


def needed_for_mail(resources: Resources) -> set[str]:
    """Return the store, SMTP, and what they depend on. Return all resources if no store is recognized."""
    stores = stores_of(resources)
    if not stores:
        return set(resources)
    # No source has the whole name of SMTP's type.
    smtp = {name for name, resource in resources.items() if "SMTP" in resource.get("type", "").upper()}
    needed = stores | smtp | (resources.keys() & _TRANSPORT_IN_5_5)
    return needed | providers_of(needed, resources)


def mail_state(
    group_state: str, resources: Resources, left_offline: Collection[str] | None = None, stores: Collection[str] = ()
) -> MailState:
    """Return whether a virtual server has mail.

    ``left_offline``: the unused resources, such as a second SMTP server. With None, all but the store may be offline on
    purpose. ``stores``: for a caller that knows the store of Exchange 5.5 by its service, whatever its name is.
    """
    stores = stores or stores_of(resources)
    if left_offline is None:
        left_offline = [name for name in resources if resources[name]["state"] == "offline" and name not in stores]
    needed_states = {resources[name]["state"] for name in needed_for_mail(resources).difference(left_offline)}

    if group_state == "offline" or "failed" in needed_states:
        return MailState.NO_MAIL
    if needed_states == {"online"}:
        return MailState.HAS_MAIL
    if group_state in _PARTLY_DOWN:
        return MailState.NO_MAIL
    if any(resources[name]["state"] != "online" for name in stores):
        return MailState.PENDING
    return MailState.STORE_ONLY


def is_stranded(state: str, owner: str, possible_owners: Collection[str]) -> bool:
    """Return whether a group has settled without its service on a node that is none of its possible owners.

    The cluster puts it there while no possible owner is up [V, MS-CMRP 3.1.4.1.25], and somebody has to move it back
    [V, KB 313882]. By the first source it is partially online there, and by the second one offline.

    ``state``: that of the group, but ``online`` as long as its store runs.
    """
    nodes = [node.upper() for node in possible_owners]
    return bool(nodes) and owner.upper() not in nodes and state in ("offline", *_PARTLY_DOWN)


def shows_stranded(cluster: ClusterFacts, name: str, stores: Collection[str] = ()) -> bool:
    """Return whether the facts of a cluster show a group as stranded. ``stores``: as for ``mail_state``."""
    group = cluster["groups"][name]
    resources = resources_of(cluster, name)
    has_running_store = any(resources[store]["state"] == "online" for store in stores or stores_of(resources))
    return is_stranded("online" if has_running_store else group["state"], group["owner"], group["possible_owners"])


def failed_resources(resources: Resources) -> list[str]:
    """Return the resources whose state is failed."""
    return sorted(name for name, resource in resources.items() if resource["state"] == "failed")


def group_status(owner: str, state: str, resources: Resources, left_offline: Collection[str] = ()) -> GroupStatus:
    """Return the status of a virtual server."""
    status: GroupStatus = {"owner": owner, "state": state}
    if state in _PARTLY_DOWN and mail_state(state, resources, left_offline) is MailState.HAS_MAIL:
        status["has_mail"] = True
    if failed := failed_resources(resources):
        status["failed"] = failed
        status["dispensable"] = dispensable_failures(resources, failed)
    return status


def serves_users(status: GroupStatus) -> bool:
    """Return whether the users of a virtual server with this status have mail."""
    return status["state"] == "online" or status.get("has_mail", False)


def dispensable_failures(resources: Resources, failed: Collection[str]) -> list[str]:
    """Return those of the failed resources without which a run can update the cluster. Exchange 5.5 has none."""
    if not any(resource.get("type") == _STORE for resource in resources.values()):
        return []
    return sorted(set(failed) - needed_for_mail(resources))
