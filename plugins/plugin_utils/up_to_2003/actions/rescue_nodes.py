# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes on which a rescue tries to bring a virtual server online, and the readings that decide their order."""

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace

from ...exchange.directory.entries import has_service_pack
from ...exchange.installer.outcome import shows_whole_update
from ...exchange.servers.exchange_info import read_version_facts
from ...exchange.servers.hotfix_keys import hotfixes_showing
from ...formats.forecast import Forecast
from ...formats.host import DirectoryServer
from ...formats.update import Update
from ...hosts.clock import CLOCK_SKEW_SECONDS
from ...hosts.computer import computer_name
from ...hosts.errors import HostError, Refused, Unreadable
from ...hosts.session import Event, Session
from ...rolling.data_format import Step
from ...updates.procedures import procedure_of
from ...updates.usable_nodes import ClusterView, Obstacle, Version, VirtualServer, nodes_with, usable_nodes
from ..cluster.model import ClusterState, Group
from ..exchange.installer.virtual_server import ServerDirectory
from .overtaken_plan import current_view

_DATABASE_TOO_NEW = 1197
"""An event of the store [V, Q244976, for 5.5; R for 2000]. Without it, only the run's own moves show an upgrade."""
_WRONG_VERSION = 1025
"""An event of MSExchangeCluster [V, KB 328839; R on an older node]. Without it, only the directory shows an upgrade."""


def nodes_to_try(
    cluster: ClusterView, server: VirtualServer, versions: Sequence[Version], fallback: str | None
) -> list[str]:
    """Return the nodes for a virtual server in their order: the known ones first, and the unknown ones last.

    ``versions``: those that it may have, the likelier one first. ``fallback``: the node from which it has come.
    """

    def is_elsewhere(node: str) -> bool:
        return node not in (server.owner, fallback)

    variants = [replace(server, version=version) for version in versions]
    nodes = [node for variant in variants for node in sorted(usable_nodes(cluster, variant), key=is_elsewhere)]
    # On an updated node the store would upgrade the databases, which cannot be undone.
    must_stay_old = procedure_of(cluster.product).upgrades_databases and bool(versions[0].lacks)
    if not must_stay_old:
        nodes += nodes_with(Obstacle.UNKNOWN_VERSION, cluster, server)
    if nodes:
        return nodes
    # This cluster may start a second virtual server on a node after all, and a paused node may keep its own.
    taken = [node for node in nodes_with(Obstacle.NO_ROOM, cluster, variants[0]) if not is_elsewhere(node)]
    return taken or [node for node in nodes_with(Obstacle.NOT_UP, cluster, variants[0]) if node == server.owner]


def _nodes_after_setup_in_place(cluster: ClusterView, name: str, group: Group, forecast: Forecast) -> list[str]:
    """Return the nodes for the group of Exchange 5.5: the plan's active node, and those known to have its version.

    Setup has started the store on that node, which has upgraded the databases [V, KB 328839, Q248138].
    """
    active = forecast["owners"][name]
    suitable = {active}
    if forecast.get("updating") != active:
        suitable |= {node for node, version in cluster.versions.items() if version == cluster.versions[active]}
    # A paused node may keep its own group.
    nodes = [node for node in group.possible_owners if node in suitable and node in (*cluster.up, group.owner)]
    return sorted(nodes, key=lambda node: node != group.owner)


@contextmanager
def remembering_upgrade(session: Session, step: Step) -> Iterator[None]:
    """Remember for the rescue that a move which upgrades the databases was issued, however it ends."""
    try:
        yield
    finally:
        if session.mutated and step.get("upgrades") and "forecast" in step:
            session.run_facts.remember(_upgrade_fact(step["forecast"], step["object"]))


def _upgrade_fact(forecast: Forecast, name: str) -> str:
    lacks = forecast["virtual_servers"][name]["lacks"]
    return f"{name} of {', '.join(sorted(forecast['nodes']))} was sent to a node with {', '.join(lacks)}"


@dataclass
class NodeFinder:
    """Reads the versions of a virtual server and of this node. Those of the other nodes come from the run."""

    session: Session
    update: Update
    directory: ServerDirectory | None
    fallback_node: str | None
    forecast: Forecast | None = None
    catalogue: Mapping[str, Update] = field(default_factory=dict)
    _this_version: Version | None = None
    _updated_nodes: frozenset[str] = frozenset()
    _has_proved_newer: bool = False
    _was_on_updated_node: bool = False

    def find(self, state: ClusterState, name: str) -> list[str]:
        """Return the nodes to try for a virtual server whose store does not run."""
        group = state.groups[name]
        forecast = self.forecast or self._forecast_without_run()
        view = current_view(state, forecast)
        versions = dict(view.versions)
        this_node = state.find_node(computer_name(self.session)) or ""
        this_version = self._this_version or self._read_node_version(view.versions.get(this_node))
        self._this_version = this_version
        if this_node and this_version:
            versions[this_node] = this_version
        if updating := forecast.get("updating"):
            reading = this_version if updating == this_node else None
            versions[updating] = self._version_after_update(updating, Version.of(forecast["nodes"][updating]), reading)

        if self.forecast and not procedure_of(view.product).needs_empty_node:
            return _nodes_after_setup_in_place(replace(view, versions=versions), name, group, forecast)

        planned = forecast["virtual_servers"].get(name)
        old = Version.of(planned) if planned else self._version_without_run(this_version)
        awaits_upgrade = self.update["upgrades_virtual_server"] and self.update["id"] in old.lacks
        entry = directory_entry(self.directory, group.network_name) if awaits_upgrade else None
        if entry and not planned:
            old = replace(old, service_pack=int(entry["service_pack"] or 0))
        new = Version(max(old.service_pack, int(self.update["result"].get("service_pack", 0))))

        fallback = state.find_node(self.fallback_node or "")
        if fallback:
            versions[fallback] = versions[fallback] or old

        self._updated_nodes = frozenset(node for node, version in versions.items() if version == new)
        self._was_on_updated_node |= group.owner in self._updated_nodes
        if self._has_proved_newer or has_service_pack(self.update, entry):
            possible = [new]
        elif procedure_of(view.product).upgrades_databases and self._has_reached_updated_node(name):
            possible = [new, old]
        else:
            possible = [old]
        if not awaits_upgrade:
            # Nothing shows that its node is the wrong one, and staying there needs no move.
            versions[group.owner] = versions.get(group.owner) or possible[0]

        server = VirtualServer(name, group.owner, group.possible_owners, old)
        return nodes_to_try(
            replace(view, versions=versions), server, possible, fallback or forecast["owners"].get(name)
        )

    def read_failure(self, state: ClusterState, name: str, since: float) -> None:
        """Read whether an attempt has failed because the virtual server, or its databases, have been upgraded."""
        procedure = procedure_of(self.forecast["product"] if self.forecast else self.update["product"])
        if procedure.upgrades_databases and "failed" in state.store_states(name):
            self._has_proved_newer |= bool(self._read_events(_DATABASE_TOO_NEW, "msexchangeis", since))
        elif procedure.upgrade == "menu" and self.update["upgrades_virtual_server"] and self._was_on_updated_node:
            # The log has the events of all nodes. An updated node logs the same one if the upgrade has failed.
            outdated_nodes = set(state.nodes) - self._updated_nodes
            self._has_proved_newer |= any(
                state.find_node(event.computer) in outdated_nodes
                and any(resource in " ".join((*event.strings, event.text)) for resource in state.resources_of(name))
                for event in self._read_events(_WRONG_VERSION, "msexchangecluster", since)
            )

    def _read_events(self, event_id: int, source: str, since: float) -> list[Event]:
        """Return the events of the Application log whose source begins so, or none if it cannot be read."""
        try:
            events = self.session.events("Application", ids=[event_id], since=since - CLOCK_SKEW_SECONDS)
        except HostError as error:
            self.session.progress(f"the event log cannot be searched for the cause: {error.message}")
            return []
        return [event for event in events if event.source.casefold().startswith(source)]

    def _version_after_update(self, node: str, before: Version, reading: Version | None) -> Version | None:
        """Return the version of the node whose update has stopped. Keep its reading for a rescue from another node."""
        if not before.lacks:
            return reading or before
        key = f"the version of {node} after the update from {before.to_dict()}"
        if reading:
            self.session.run_facts.save(key, json.dumps(reading.to_dict()).encode())
            return reading
        saved = self.session.run_facts.load(key)
        return Version.of(json.loads(saved)) if saved else None

    def _has_reached_updated_node(self, name: str) -> bool:
        if self._was_on_updated_node or not self.forecast:
            return self._was_on_updated_node
        return self.session.run_facts.knows(_upgrade_fact(self.forecast, name))

    def _read_node_version(self, planned: Version | None) -> Version | None:
        """Return the version of this node, or None if it cannot be read. ``planned``: that before its update."""
        updates = {**self.catalogue, self.update["id"]: self.update}
        before = planned or self._version_without_run(None)
        hotfixes = [hotfix for key in before.lacks for hotfix in hotfixes_showing(updates[key])]
        try:
            exchange = read_version_facts(self.session, hotfixes)
        except Unreadable as error:
            self.session.progress(f"the version of this node cannot be read: {error.message}")
            return None
        if exchange["service_pack"] is None:
            return None
        lacks = frozenset(key for key in before.lacks if not shows_whole_update(updates[key], exchange))
        return Version(exchange["service_pack"], lacks)

    def _version_without_run(self, node_version: Version | None) -> Version:
        """Return the version before the update, as far as a task outside of a run can tell."""
        changes_version = self.update["upgrades_virtual_server"] or self.update["databases"]
        lacks = [self.update["id"]] if changes_version else []
        return Version(node_version.service_pack if node_version else 0, frozenset(lacks))

    def _forecast_without_run(self) -> Forecast:
        return {"product": self.update["product"], "nodes": {}, "virtual_servers": {}, "owners": {}, "shared": []}


def directory_entry(directory: ServerDirectory | None, network_name: str | None) -> DirectoryServer | None:
    """Return a virtual server as the directory shows it now. Raises Refused without a directory."""
    if directory is None or not network_name:
        raise Refused(
            "the virtual server's version is unknown without Active Directory",
            remedy="Configure the directory (address, user, password), or bring the virtual server online manually",
        )
    return directory.servers().get(network_name.upper())
