# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters, availability groups and databases without copies in the estate."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..dag.state import HEALTHY, MOUNTED
from ..formats.cluster import ClusterFacts, GroupFacts
from ..formats.dag import DagFacts, DatabaseFacts
from ..formats.organization import MailboxDatabase
from .observed_servers import Names, ObservedServers, Written

#: States of a copy that the lab can simulate. Copies in a transient state count as healthy.
COPY_STATES = ("Suspended", "Failed", "FailedAndSuspended", "Seeding", "Resynchronizing")


def clusters(seen: ObservedServers, names: Names) -> dict[str, Written]:
    """Return the server clusters by their names, as the first running node sees them."""
    written: dict[str, Written] = {}
    for each in seen.usable_hosts.values():
        view = each["cluster"]
        if view and view.get("service") == "running" and view["name"] and view["name"] not in written:
            written[view["name"]] = _drop_unknown(_cluster(seen, names, view))
    return written


def down(seen: ObservedServers, names: Names) -> dict[str, str]:
    """Return the nodes that are not up, with their state in the words of the estate."""
    states: dict[str | None, str] = {}
    for each in seen.usable_hosts.values():
        nodes = each["cluster"]["nodes"] if each["cluster"] else {}
        states |= {names.of(node): row["state"] for node, row in nodes.items()}
        # Nodes of an availability group.
        states |= {names.of(node): state for node, state in (each["nodes"] or {}).items()}
    return {name: state for name, state in states.items() if name and state in ("paused", "down")}


def _cluster(seen: ObservedServers, names: Names, view: ClusterFacts) -> Written:
    nodes = sorted(view["nodes"], key=lambda node: view["nodes"][node]["id"])
    written: Written = {"nodes": names.all_of(nodes)}
    servers, others = {}, {}
    for name, group in view["groups"].items():
        owner = names.of(group["owner"])
        if group["quorum"]:
            written["quorum"] = {"group": name, "owner": owner}
        elif group["virtual_server"]:
            servers[name] = _virtual_server(seen, names, name, group, nodes, view)
        else:
            others[name] = {"owner": owner} | (
                {"state": group["state"]} if group["state"] in ("offline", "failed") else {}
            )
    if view["quorum_resource"] is None:
        written.setdefault("quorum", {})["found"] = False
    coordinators = [row for row in view["resources"].values() if row["type"] == "Distributed Transaction Coordinator"]
    if any(row["state"] == "offline" for row in coordinators):
        written["msdtc"] = "offline"
    if servers:
        written["virtual_servers"] = servers
    if others:
        written["other_groups"] = others
    return written


def _virtual_server(
    seen: ObservedServers, names: Names, name: str, group: GroupFacts, nodes: list[str], view: ClusterFacts
) -> Written:
    written: Written = {"owner": names.of(group["owner"])}
    held = group["hold"]["possible_owners"] if group["hold"] else None
    possible = names.all_of(held or group["possible_owners"])
    if sorted(possible) != sorted(names.all_of(nodes)):
        written["possible_owners"] = possible
    written["preferred_owners"] = names.all_of(group["preferred_owners"])
    if group.get("failback"):
        written["failback"] = True
    entry = seen.directory_entry(str(group["network_name"]).upper())
    if entry and entry["product"]:
        written |= {"product": entry["product"], "service_pack": entry["service_pack"]}
    states = [row["state"] for row in view["resources"].values() if row["group"] == name]
    if "failed" in states or group["state"] == "failed":
        written["state"] = "failed"
    elif group["state"] == "offline":
        written["state"] = "offline"
    return written | ({"network_name": group["network_name"]} if group["network_name"] else {})


def _drop_unknown(written: Written) -> Written:
    """Return the same without unknown values. A node that was not read may own groups."""
    inner = {key: _drop_unknown(value) if isinstance(value, dict) else value for key, value in written.items()}
    return {key: value for key, value in inner.items() if value is not None}


def left_out(seen: ObservedServers, names: Names) -> dict[str, list[str]]:
    """Return the groups and clusters with computers that are missing in the estate, and these computers."""
    members = {name: list(dag["members"]) for name, dag in seen.dags.items() if names.all_of(dag["members"])}
    views = [view for each in seen.usable_hosts.values() if (view := each["cluster"])]
    members |= {view["name"]: list(view["nodes"]) for view in views if view["name"]}
    missing = {name: [each for each in computers if not names.of(each)] for name, computers in members.items()}
    return {name: computers for name, computers in missing.items() if computers}


def groups(seen: ObservedServers, names: Names) -> dict[str, Written]:
    """Return the database availability groups."""
    return {name: _group(names, dag) for name, dag in seen.dags.items() if names.all_of(dag["members"])}


def _group(names: Names, dag: DagFacts) -> Written:
    written: Written = {"members": names.all_of(dag["members"])}
    witness = dag["witness"]
    written["witness"] = witness.lower() if witness else None
    if core := names.of(dag["manager"]):
        written["core"] = core
    every = dag["moves_home_every"]
    written["moves_home_every"] = every / 60 if every else None
    written["databases"] = {
        name: _database(names, each) for name, each in dag["databases"].items() if names.all_of(each["copies"])
    }
    return written


def _database(names: Names, database: DatabaseFacts) -> Written:
    copies = database["copies"]
    order = sorted(copies, key=lambda member: (copies[member]["preference"], member))
    written: Written = {"copies": names.all_of(order)}
    if (active := names.of(database["active"])) and active != written["copies"][0]:
        written["active"] = active
    written |= _idle(database)
    states = {
        names.of(member): copy["status"]
        for member, copy in copies.items()
        if copy["status"] not in (HEALTHY, MOUNTED) and member != database["active"] and copy["status"] in COPY_STATES
    }
    if states:
        written["states"] = states
    if suspended := names.all_of(member for member, copy in copies.items() if copy["activation_suspended"]):
        written["activation_suspended"] = suspended
    if lag := {names.of(member): copy["lag"] / 3600 for member, copy in copies.items() if copy["lag"]}:
        written["lag_hours"] = lag
    return written


def databases(seen: ObservedServers, names: Names, grouped: Mapping[str, Written]) -> dict[str, Any]:
    """Return the databases without copies that are in no availability group."""
    known = {name for group in grouped.values() for name in group["databases"]}
    written = {}
    for name, each in (seen.organization["databases"] or {}).items():
        host = names.of(each["server"])
        if host and name not in known:
            written[name] = {"host": host} | _idle(each)
    return written


def _idle(database: DatabaseFacts | MailboxDatabase) -> Written:
    written: Written = {"recovery": True} if database.get("recovery") else {}
    return written | ({"mounted": False} if database["mounted"] is False else {})
