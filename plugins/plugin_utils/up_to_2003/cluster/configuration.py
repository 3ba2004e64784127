# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

r"""The configuration of a cluster, read from the registry below ``HKLM\Cluster``.

It does not depend on the language of Windows, and can be read while the Cluster service runs. It has the names of
nodes, groups and resources, with their types, dependencies and possible owners, but neither current owners nor states.

Documented are the value names ``ClusterName``, ``Resources\<GUID>\Name`` and ``Parameters``, and the meaning of
``AutoFailbackType``: with 1 a group moves back to its preferred owner when that node joins again; with 0, the default,
it stays. So is ``PersistentState`` (KB 259243). ``Contains``, ``PreferredOwners``, ``Type``, ``DependsOn``,
``PossibleOwners``, ``Nodes\<n>\NodeName`` and ``Quorum\Resource`` are general knowledge. Therefore their data is
compared with the tables of cluster.exe, and nothing is concluded from a missing value.
"""

from collections.abc import Mapping
from dataclasses import dataclass

from ...hosts.errors import Unreadable
from ...hosts.registry_fields import Key
from ...hosts.typed_fields import NotKnown

CLUSTER_KEY = "HKLM\\Cluster"
SYSTEM_ATTENDANT = "Microsoft Exchange System Attendant"
"""Resource type that makes a group an Exchange virtual server (Exchange 2000 and 2003; verified string)."""
INFORMATION_STORE = "Microsoft Exchange Information Store"
NETWORK_NAME = "Network Name"


@dataclass(frozen=True)
class ResourceConfiguration:
    """Configuration of a resource."""

    group: str | None
    """Group of the resource, or None if the registry does not name it."""
    type: str
    possible_owners: list[str]
    depends_on: list[str]
    private: Mapping[str, str]
    """Its private properties, such as ``address`` or ``servicename``, by their names in lower case."""
    key: str
    """Its key in the registry."""
    persistent_state: int | None = None
    """0 if it was taken offline, 1 if the cluster starts it with its group, and None if that is unreadable."""


@dataclass(frozen=True)
class Configuration:
    """Configuration of a cluster."""

    name: str | None
    nodes: dict[str, int]
    """Number of each node by its name."""
    groups: dict[str, list[str]]
    """Preferred owners of each group by its name."""
    resources: dict[str, ResourceConfiguration]
    quorum_resource: str | None
    failback: frozenset[str] = frozenset()
    """Groups that move back to a preferred owner by themselves."""


def read_configuration(tree: Mapping[str, Key]) -> Configuration:
    """Return the configuration in a registry tree (relative key -> its values). Raises ``Unreadable``."""
    keys = {key.strip("\\").lower(): values for key, values in tree.items()}
    node_names = {
        number: _read_text(keys, f"nodes\\{number}", "NodeName")
        for number in _subkey_names(keys, "nodes")
        if number.isdigit()
    }
    resource_names = {guid: _read_text(keys, f"resources\\{guid}", "Name") for guid in _subkey_names(keys, "resources")}

    groups: dict[str, list[str]] = {}
    failback: set[str] = set()
    group_by_resource: dict[str, str] = {}
    for guid in _subkey_names(keys, "groups"):
        name = _read_text(keys, f"groups\\{guid}", "Name")
        groups[name] = _resolve_names(keys, f"groups\\{guid}", "PreferredOwners", node_names)
        if groups[name] and keys[f"groups\\{guid}"].value("AutoFailbackType", 0):
            failback.add(name)
        for member in _resolve_names(keys, f"groups\\{guid}", "Contains", resource_names):
            group_by_resource[member] = name

    ordered_nodes = [node_names[number] for number in sorted(node_names, key=int)]
    resources: dict[str, ResourceConfiguration] = {}
    for guid, name in resource_names.items():
        key = f"resources\\{guid}"
        owners = set(_resolve_names(keys, key, "PossibleOwners", node_names))
        private_properties = keys[f"{key}\\parameters"].known_fields() if f"{key}\\parameters" in keys else {}
        resources[name] = ResourceConfiguration(
            key=f"{CLUSTER_KEY}\\{key}",
            group=group_by_resource.get(name),
            type=_read_text(keys, key, "Type"),
            persistent_state=_read_persistent_state(keys[key]),
            # Without a list of possible owners, every node is one.
            possible_owners=[node for node in ordered_nodes if not owners or node in owners],
            depends_on=_resolve_names(keys, key, "DependsOn", resource_names),
            private={
                property_name.lower(): data
                for property_name, data in private_properties.items()
                if isinstance(data, str)
            },
        )

    if len(resources) != len(resource_names) or len(groups) != len(_subkey_names(keys, "groups")):
        raise Unreadable("two groups or two resources of the cluster have the same name")
    quorum_guid = keys["quorum"].value("Resource", "") if "quorum" in keys else ""
    return Configuration(
        name=keys[""].value("ClusterName") if "" in keys else None,
        nodes={name: int(number) for number, name in node_names.items()},
        groups=groups,
        resources=resources,
        quorum_resource=resource_names.get(quorum_guid.lower()),
        failback=frozenset(failback),
    )


def network_name_of(members: Mapping[str, ResourceConfiguration]) -> str | None:
    """Return the network name of a virtual server from the resources of its group, or None if there is none.

    It is the private property ``Name`` of the Network Name resource on which the System Attendant depends. In a group
    without a System Attendant it is that of the only Network Name resource.
    """
    name_resources = {name: resource for name, resource in members.items() if resource.type == NETWORK_NAME}
    attendant = system_attendant_of(members)
    for provider in members[attendant].depends_on if attendant is not None else []:
        if provider in name_resources:
            return name_resources[provider].private.get("name")
    if len(name_resources) == 1:
        return next(iter(name_resources.values())).private.get("name")
    return None


def is_virtual_server(members: Mapping[str, ResourceConfiguration]) -> bool:
    """Return whether the group with these resources is an Exchange virtual server.

    In Exchange 2000 and 2003 it has a System Attendant resource. In Exchange 5.5 it has Generic Service resources for
    the services of Exchange (documented), one of them for MSExchangeSA.
    """
    return system_attendant_of(members) is not None


def system_attendant_of(members: Mapping[str, ResourceConfiguration]) -> str | None:
    """Return the System Attendant resource, which makes a group a virtual server, or None if there is none."""
    for name, resource in members.items():
        service = resource.private.get("servicename", "").lower()
        is_generic_attendant = resource.type == "Generic Service" and service == "msexchangesa"
        if resource.type == SYSTEM_ATTENDANT or is_generic_attendant:
            return name
    return None


def _subkey_names(keys: Mapping[str, object], parent: str) -> list[str]:
    children: dict[str, None] = {}
    for key in keys:
        if key.startswith(parent + "\\"):
            children[key[len(parent) + 1 :].split("\\")[0]] = None
    return list(children)


def _read_persistent_state(resource: Key) -> int | None:
    """Return 0 for a resource that was taken offline, 1 for any other, and None if the value is unreadable.

    Only 0 has one meaning. An online resource has no such value [V, "PersistentState" in Microsoft's Cluster SDK], or
    0xffffffff on Server 2003, or 1 [V, KB 259243]. With the first two it follows its group, whose own value is not
    read. So 1 does not prove that a resource should run while its whole group is offline.
    """
    try:
        return 0 if resource["PersistentState"] == 0 else 1
    except NotKnown:
        return None


def _read_text(keys: Mapping[str, Key], key: str, value: str) -> str:
    """Return a text from the registry. Raises Unreadable, also if the key does not exist."""
    if key not in keys:
        raise Unreadable(f"the cluster's configuration in the registry is incomplete: there is no {CLUSTER_KEY}\\{key}")
    text: str = keys[key][value]
    return text


def _resolve_names(keys: Mapping[str, Key], key: str, value: str, names: Mapping[str, str]) -> list[str]:
    """Return the names for a list of numbers or GUIDs, or an empty list if the value does not exist."""
    resolved = []
    for entry in filter(None, keys[key][value] or []):
        name = names.get(entry.lower())
        if name is None:
            raise Unreadable(f"{CLUSTER_KEY}\\{key}: {value} names {entry}, which the cluster does not know")
        resolved.append(name)
    return resolved
