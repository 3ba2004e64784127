# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters, DAGs and databases without copies in the estate."""

from collections.abc import Mapping
from typing import Any

from ..formats.cluster import ClusterFacts, GroupFacts
from ..formats.dag import DagFacts, DatabaseFacts
from ..formats.organization import MailboxDatabase
from .observed_servers import EstateNames, EstatePart, ObservedServers

#: States of a copy that the lab can simulate. Copies in a transient state count as healthy.
COPY_STATES = ("Suspended", "Failed", "FailedAndSuspended", "Seeding", "Resynchronizing")
#: The lab needs a group for the cluster's own name, even if the real one is in a virtual server.
_SPARE_CORE_GROUP = "Core Group"


def clusters(observed: ObservedServers, names: EstateNames) -> dict[str, EstatePart]:
    """Return the server clusters by their names, as the first running node sees them."""
    model: dict[str, EstatePart] = {}
    for facts in observed.usable_hosts.values():
        cluster_facts = facts["cluster"]
        if (
            cluster_facts
            and cluster_facts.get("service") == "running"
            and cluster_facts["name"]
            and cluster_facts["name"] not in model
        ):
            model[cluster_facts["name"]] = _drop_unknown(_cluster(observed, names, cluster_facts))
    return model


def unavailable_nodes(observed: ObservedServers, names: EstateNames) -> dict[str, str]:
    """Return the nodes that are not up, with their state in the words of the estate."""
    states: dict[str | None, str] = {}
    for facts in observed.usable_hosts.values():
        nodes = facts["cluster"]["nodes"] if facts["cluster"] else {}
        states |= {names.of(node): row["state"] for node, row in nodes.items()}
        # Members of a DAG.
        states |= {names.of(node): state for node, state in (facts["nodes"] or {}).items()}
    return {name: state for name, state in states.items() if name and state in ("paused", "down")}


def _cluster(observed: ObservedServers, names: EstateNames, cluster_facts: ClusterFacts) -> EstatePart:
    nodes = sorted(cluster_facts["nodes"], key=lambda node: cluster_facts["nodes"][node]["id"])
    model: EstatePart = {"nodes": names.all_of(nodes)}

    core_group = _find_core_group(cluster_facts)
    servers = {}
    others = {}
    for name, group in cluster_facts["groups"].items():
        owner = names.of(group["owner"])
        if group["virtual_server"]:
            servers[name] = _virtual_server(observed, names, name, group, nodes, cluster_facts)
            if group["quorum"]:
                model.setdefault("quorum", {"group": _SPARE_CORE_GROUP})["disk_of"] = name
        elif name == core_group:
            model.setdefault("quorum", {}).update(group=name, owner=owner)
        else:
            others[name] = {"owner": owner}
            if group["state"] in ("offline", "failed"):
                others[name]["state"] = group["state"]

    if cluster_facts["quorum_resource"] is None:
        model.setdefault("quorum", {})["found"] = False
    coordinators = [
        row for row in cluster_facts["resources"].values() if row["type"] == "Distributed Transaction Coordinator"
    ]
    if any(row["state"] == "offline" for row in coordinators):
        model["msdtc"] = "offline"

    if servers:
        model["virtual_servers"] = servers
    if others:
        model["other_groups"] = others
    return model


def _find_core_group(cluster_facts: ClusterFacts) -> str | None:
    """Return the group without Exchange that has the quorum, or else the cluster's name."""
    groups = {name: group for name, group in cluster_facts["groups"].items() if not group["virtual_server"]}
    with_quorum = [name for name, group in groups.items() if group["quorum"]]
    cluster_name = str(cluster_facts["name"]).upper()
    with_name = [name for name, group in groups.items() if str(group["network_name"]).upper() == cluster_name]
    return next(iter(with_quorum + with_name), None)


def _virtual_server(
    observed: ObservedServers,
    names: EstateNames,
    name: str,
    group: GroupFacts,
    nodes: list[str],
    cluster_facts: ClusterFacts,
) -> EstatePart:
    model: EstatePart = {"owner": names.of(group["owner"])}
    restricted_to = group["hold"]["possible_owners"] if group["hold"] else None
    possible = names.all_of(restricted_to or group["possible_owners"])
    if sorted(possible) != sorted(names.all_of(nodes)):
        model["possible_owners"] = possible
    model["preferred_owners"] = names.all_of(group["preferred_owners"])
    if group.get("failback"):
        model["failback"] = True
    entry = observed.directory_entry(str(group["network_name"]).upper())
    if entry and entry["product"]:
        model |= {"product": entry["product"], "service_pack": entry["service_pack"]}
    states = [row["state"] for row in cluster_facts["resources"].values() if row["group"] == name]
    if "failed" in states or group["state"] == "failed":
        model["state"] = "failed"
    elif group["state"] == "offline":
        model["state"] = "offline"
    if group["network_name"]:
        model["network_name"] = group["network_name"]
    return model


def _drop_unknown(model: EstatePart) -> EstatePart:
    """Return the same without unknown values. A node that was not read may own groups."""
    inner = {key: _drop_unknown(value) if isinstance(value, dict) else value for key, value in model.items()}
    return {key: value for key, value in inner.items() if value is not None}


def missing_members(observed: ObservedServers, names: EstateNames) -> dict[str, list[str]]:
    """Return the DAGs and clusters with computers that are missing in the estate, and these computers."""
    members = {name: list(dag["members"]) for name, dag in observed.dags.items() if names.all_of(dag["members"])}
    all_cluster_facts = [
        cluster_facts for facts in observed.usable_hosts.values() if (cluster_facts := facts["cluster"])
    ]
    members |= {
        cluster_facts["name"]: list(cluster_facts["nodes"])
        for cluster_facts in all_cluster_facts
        if cluster_facts["name"]
    }
    missing = {
        name: [computer for computer in computers if not names.of(computer)] for name, computers in members.items()
    }
    return {name: computers for name, computers in missing.items() if computers}


def dag_models(observed: ObservedServers, names: EstateNames) -> dict[str, EstatePart]:
    """Return the database availability groups."""
    return {name: _dag(names, dag) for name, dag in observed.dags.items() if names.all_of(dag["members"])}


def _dag(names: EstateNames, dag: DagFacts) -> EstatePart:
    model: EstatePart = {"members": names.all_of(dag["members"])}
    witness = dag["witness"]
    model["witness"] = witness.lower() if witness else None
    if core := names.of(dag["manager"]):
        model["core"] = core
    failback_seconds = dag["moves_home_every"]
    model["moves_home_every"] = failback_seconds / 60 if failback_seconds else None
    model["databases"] = {
        name: _database(names, database)
        for name, database in dag["databases"].items()
        if names.all_of(database["copies"])
    }
    return model


def _database(names: EstateNames, database: DatabaseFacts) -> EstatePart:
    copies = database["copies"]
    order = sorted(copies, key=lambda member: (copies[member]["preference"], member))
    model: EstatePart = {"copies": names.all_of(order)}
    if (active := names.of(database["active"])) and active != model["copies"][0]:
        model["active"] = active
    model |= _unused_flags(database)
    states = {
        names.of(member): copy["status"]
        for member, copy in copies.items()
        if member != database["active"] and copy["status"] in COPY_STATES
    }
    if states:
        model["states"] = states
    if suspended := names.all_of(member for member, copy in copies.items() if copy["activation_suspended"]):
        model["activation_suspended"] = suspended
    if lag := {names.of(member): copy["lag"] / 3600 for member, copy in copies.items() if copy["lag"]}:
        model["lag_hours"] = lag
    return model


def databases(observed: ObservedServers, names: EstateNames, dags: Mapping[str, EstatePart]) -> dict[str, Any]:
    """Return the databases without copies that are in no DAG."""
    in_dags = {name for dag in dags.values() for name in dag["databases"]}
    model = {}
    for name, database in (observed.organization["databases"] or {}).items():
        host = names.of(database["server"])
        if host and name not in in_dags:
            model[name] = {"host": host} | _unused_flags(database)
    return model


def _unused_flags(database: DatabaseFacts | MailboxDatabase) -> EstatePart:
    model: EstatePart = {"recovery": True} if database.get("recovery") else {}
    if database["mounted"] is False:
        model["mounted"] = False
    return model
