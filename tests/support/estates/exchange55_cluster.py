# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A running lab with a cluster of Exchange 5.5, and sessions to its nodes over SMB and RPC, as on NT 4.0."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE, write_files
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.cluster import Group
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import package
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer import cluster55 as plugin
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.node_install import (
    install_on_node,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabClock
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import DirectRpcSession, servers

SP4 = "exchange55-sp4"
FIX = "exchange55-kb894689"


class Cluster55:
    """Cluster of the nodes n1, which owns the group Exchange, and n2."""

    def __init__(self, lab: Lab, folder: Path, wire: bool) -> None:
        write_files(lab, folder)
        self._wire, self._server = wire, servers(lab)
        self.lab, self.world = lab, lab.world
        self.updates = catalogue.load([str(folder / CATALOGUE)])
        self.said: list[str] = []

    @property
    def group(self) -> Group:
        """Cluster group with Exchange."""
        return self.world.clusters["mail"].groups["Exchange"]

    def session(self, name: str) -> RpcSession:
        """Open a session to a node."""
        host = self.world.hosts[name]
        user = f"{self.world.prefix}\\exadmin"
        share = {"share_address": self.lab.share_address, "share_port": self.lab.smb_port}
        password = self.lab.password("exadmin")
        endpoint = Endpoint(host.address, user, password, port=host.port, signing="when_possible", **share)
        if self._wire:
            session = RpcSession(endpoint, host=name, clock=SteppedClock(), progress=self.said.append)
        else:
            options = {"host": name, "clock": LabClock(self.world), "poll_interval": 15.0, "progress": self.said.append}
            session = DirectRpcSession(endpoint, self._server(name), lambda: False, **options)
        # Every action does this first. Otherwise a wait would end with the first response, which has the estate's time.
        session.sync_rehearsal_clock()
        return session

    def stage(self, name: str, key: str) -> str:
        """Copy the package to a node, and return its path."""
        update = self.updates[key]
        with self.session(name) as session:
            share = {"share_user": f"{self.world.prefix}\\exadmin", "share_password": self.lab.password("exadmin")}
            return str(package.stage(session, update, None, session.run_path(key), **share)["after"]["path"])

    def tell(self, name: str, key: str) -> dict[str, Any]:
        """Return the state of a node, which the installation on the other one needs."""
        with self.session(name) as session:
            return plugin.read_node(session, self.updates[key])

    def install(self, name: str, key: str, *, peers: list[dict[str, Any]] | None = None) -> dict[str, Any]:
        """Install an update on a node as a run does, which reads the other node immediately before."""
        other = "n2" if name == "n1" else "n1"
        peers = [self.tell(other, key)] if peers is None else peers
        path = self.stage(name, key)
        account, password = f"{self.world.prefix}\\exsetup", self.lab.password("exsetup")
        with self.session(name) as session:
            return install_on_node(
                session, self.updates[key], peers=peers, package=path, account=account, password=password, timeout=3600
            )

    def leftovers(self) -> list[str]:
        """Return the temporary services that runs have left on the nodes."""
        found = []
        for name, host in self.world.hosts.items():
            found += [f"{name}: {service}" for service in host.services if service.lower().startswith("mailops-")]
        return found


@contextmanager
def cluster55(
    folder: Path,
    update: str = SP4,
    *,
    language: str = "en",
    os: str = "nt4",
    faults: list[dict[str, Any]] | None = None,
    wire: bool = True,
    **changes: Any,
) -> Iterator[Cluster55]:
    """Run a lab with a cluster of two nodes, and check at its end that it had no errors of its own.

    With ``wire``, messages go through sockets. Otherwise they are passed directly, which takes much less time.
    """
    settings = {"os": os, "product": "5.5", "service_pack": 3 if update == SP4 else 4, "cluster": "mail"}
    estate = {
        "update": update,
        "speed": 0,
        "language": language,
        "hosts": {"n1": {**settings, **changes.pop("n1", {})}, "n2": {**settings, **changes.pop("n2", {})}},
        "clusters": {"mail": {"virtual_servers": {"Exchange": {"owner": "n1", "preferred_owners": ["n1"]}}}},
        **changes,
    }
    lab = Lab(complete(estate), [{"times": 1, **fault} for fault in faults or []])
    lab.start()
    try:
        lab.world.referee.run_started()
        yield Cluster55(lab, folder, wire)
    finally:
        lab.stop()
    assert lab.trouble == []
