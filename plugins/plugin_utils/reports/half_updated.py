# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the virtual servers that cannot use all their nodes, because their cluster is half updated.

A virtual server of Exchange 2003 or earlier belongs on nodes with the service pack of its own node [V, KB 328839: A10,
C4]. A run also removes older nodes from its possible owners, until it has updated them. A group that has failed may
have fallen back to a node that cannot run it, so its owner proves nothing unless it has mail there.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from ..formats.cluster import GroupStatus
from ..formats.cluster_resources import has_mail, resources_of, serves_users
from ..formats.host import HostFacts
from ..formats.states import LEVEL_STEPS
from ..rolling.data_format import Step
from ..updates.procedures import PROCEDURES
from ..wording.failed_groups import advise_doing_without, advise_move, advise_online
from ..wording.servers import Server, short
from .data_format import EstateStatus, RecordedStep, UsableNodes


@dataclass
class _VirtualServer:
    owner: str
    nodes: set[str]
    """Its possible owners without any update."""
    removed: set[str]
    """Those of them that a run has removed."""
    state: str
    product: str


class HalfUpdatedClusters:
    """Follows readings and steps, because a stop in the user's own tasks is followed by no reading."""

    def __init__(self) -> None:
        self._virtual_servers: dict[str, _VirtualServer] = {}
        self._node_of_host: dict[str, str] = {}
        self._service_packs: dict[str, int | None] = {}
        """Node -> its service pack, or None while it gets another one."""
        self._upgraded_to: dict[str, int | None] = {}
        """Virtual server -> the service pack that a step has found. An earlier reading of the directory may lag."""

    def server_read(self, host: str, facts: HostFacts) -> None:
        """Record the service pack of a node, and its cluster."""
        exchange = facts.get("exchange")
        if not exchange or not exchange.get("clustered"):
            return

        node = Server.of(host, facts).computer
        self._node_of_host[host] = node
        if exchange["service_pack"] is not None:
            self._service_packs[node] = exchange["service_pack"]

        cluster = facts["cluster"]
        if not cluster:
            return

        original_owners = facts["note"]["possible_owners"] if facts["note"] else {}
        for name, group in cluster["groups"].items():
            if not group.get("virtual_server"):
                continue
            removed: set[str] = set()
            if group["hold"]:
                removed = _nodes(original_owners.get(name, ())) - _nodes(group["hold"]["possible_owners"])
            nodes = _nodes(group["possible_owners"]) | removed
            state = "online" if has_mail(resources_of(cluster, name)) else group["state"]
            self._virtual_servers[f"{cluster['name']}/{name}"] = _VirtualServer(
                short(group["owner"]), nodes, removed, state, str(exchange["product"])
            )

    def step_taken(self, step: RecordedStep) -> None:
        """Record an installation, a move, or a change of possible owners."""
        node = self._node_of_host.get(step["host"])
        after = step.get("after") or {}
        if node is None or step["status"] != "ok":
            return
        if step["step"] in LEVEL_STEPS and "service_pack" in after:
            self._service_packs[node] = after["service_pack"]
        name = f"{step['cluster']}/{step['object']}"
        virtual_server = self._virtual_servers.get(name)
        if virtual_server and after.get("version"):
            self._upgraded_to[name] = after["version"]["service_pack"]
        if virtual_server and after.get("state"):
            virtual_server.state = after["state"]
        if virtual_server and after.get("owner"):
            virtual_server.owner = short(after["owner"])
        if virtual_server and step["step"] in ("limit_owners", "restore_owners") and "possible_owners" in after:
            virtual_server.removed = virtual_server.nodes - _nodes(after["possible_owners"])

    def cut_off_while_installing(self, host: str, planned: Iterable[Step]) -> None:
        """Record that the run ends while an installer continues on a host."""
        node = self._node_of_host.get(host, "")
        current = self._service_packs.get(node)
        installations = (step for step in planned if (step["host"], step["step"]) == (host, "install_update"))
        if current is not None and any((step["after"].get("service_pack") or 0) > current for step in installations):
            self._service_packs[node] = None

    def to_dict(self, status: EstateStatus | None) -> dict[str, UsableNodes]:
        """Return the key ``half_updated`` of a record. ``status`` shows where a rescue has moved a virtual server."""
        groups = status["virtual_servers"] if status else {}
        last_owners = {name: short(group["owner"]) for name, group in groups.items() if group["owner"]}
        found: dict[str, UsableNodes] = {}
        for name, virtual_server in sorted(self._virtual_servers.items()):
            owner = last_owners.get(name, virtual_server.owner)
            different = virtual_server.nodes & self._nodes_unlike(owner)
            state = groups[name]["state"] if name in last_owners else virtual_server.state
            has_users = name in last_owners and serves_users(groups[name])
            if state == "failed" and different and not has_users:
                found[name] = self._nodes_for_failed(name)
            elif excluded := (virtual_server.removed | different) - {owner}:
                found[name] = {"nodes": sorted({owner, *virtual_server.nodes} - excluded), "excluded": sorted(excluded)}
        return found

    def remedies_for_failed(self, status: EstateStatus | None) -> list[str]:
        """Return what to do about each virtual server that a run leaves failed, and for which a rerun is refused."""
        groups = status["virtual_servers"] if status else {}
        return [self._remedy(name, group) for name, group in groups.items() if group["state"] == "failed"]

    def _remedy(self, name: str, status: GroupStatus) -> str:
        group = name.partition("/")[2]
        owner = short(status["owner"] or "")
        sentences = [f"No update continues while {name} is failed, so first fix the cause."]
        may_await_upgrade = False
        if name in self._virtual_servers and not serves_users(status):
            virtual_server = self._virtual_servers[name]
            different = virtual_server.nodes & self._nodes_unlike(owner)
            own_pack = self._service_packs.get(owner) or 0
            newer = sorted(node for node in different if (self._service_packs[node] or 0) > own_pack)
            is_upgraded = name in self._upgraded_to
            if newer:
                sentences.append(advise_move(group, newer[0], is_upgraded=is_upgraded))
            elif different and not is_upgraded:
                may_await_upgrade = PROCEDURES[virtual_server.product].upgrade == "menu"

        sentences.append(advise_online(group, may_await_upgrade=may_await_upgrade))
        if status.get("dispensable") == status.get("failed"):
            sentences.append(advise_doing_without(status.get("dispensable", [])))
        return " ".join(filter(None, sentences))

    def _nodes_for_failed(self, name: str) -> UsableNodes:
        """Return the nodes with the service pack of a virtual server. Name none if that is unsure."""
        nodes = self._virtual_servers[name].nodes
        service_pack = self._upgraded_to.get(name)
        usable = {node for node in nodes if service_pack and self._service_packs.get(node) == service_pack}
        return {"nodes": sorted(usable), "excluded": sorted(nodes - usable) if usable else []}

    def _nodes_unlike(self, owner: str) -> set[str]:
        """Return the nodes that are known to have another service pack than this one."""
        if owner not in self._service_packs:
            return set()
        return {node for node, pack in self._service_packs.items() if pack != self._service_packs[owner]}


def _nodes(names: Iterable[str]) -> set[str]:
    return set(map(short, names))
