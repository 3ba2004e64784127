# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab of one topology, with the same means to break, repair and read it in every version."""

import io
from collections.abc import Callable
from contextlib import ExitStack, redirect_stdout
from copy import deepcopy
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.windows.cluster import Group
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.data.parity_table import SITUATIONS, Topology, exemption
from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, NT4, QUICK, WINDOWS_2000
from ansible_collections.mailops.exchange.tests.support.faults.administrator import organization, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import Site

HOSTS = ("ex1", "ex2")
STORE = "MSExchangeIS"
WEB = "W3SVC"
UPDATES = {"se": "exchange-2026-10-su", "2003": "exchange2003-sp2", "2000": "exchange2000-sp3", "5.5": "exchange55-sp4"}
_SERVERS: dict[str, dict[str, Any]] = {
    "se": {"product": "se"},
    "2003": {"hotfixes": ["KB831464"]},
    "2000": WINDOWS_2000,
    "5.5": {**NT4, "services": {"MSExchangeIMC": "running"}},
}
_ALWAYS = 10_000


def _estate(topology: Topology, names: tuple[str, ...]) -> dict[str, Any]:
    """Return the smallest estate. In a DAG or cluster, the mailboxes are on the first server."""
    server = {**_SERVERS[topology.version], "setup": {"minutes": 1}}
    estate: dict[str, Any] = {"update": UPDATES[topology.version], "speed": 0, "weather": "calm"}
    if topology.shape == "pool":
        server |= {"load_balanced": "web", "balancer": "nlb"}
    if topology.has_front_ends:
        server["role"] = "front_end"
    elif topology.is_cluster:
        server["cluster"] = "mail"
        # The cluster starts them on the active node.
        server["services"] = {name: {"state": "stopped", "start_type": "manual"} for name in server.get("services", ())}
        estate["clusters"] = {"mail": {"virtual_servers": {"EVS1": {"owner": "ex1", "preferred_owners": ["ex1"]}}}}
        estate["operator"] = {"upgrades_virtual_servers": False}
    elif topology.shape == "dag":
        estate["dags"] = {"DAG1": {"members": list(names), "databases": {"DB": {"copies": list(names)}}}}
    elif topology.is_modern:
        estate["databases"] = {f"DB-{name}": {"host": name} for name in names}
    return {**estate, "hosts": dict.fromkeys(names, server)}


def _merged(base: dict[str, Any], changes: dict[str, Any]) -> dict[str, Any]:
    merged = {key: deepcopy(value) for key, value in base.items()}
    for key, value in changes.items():
        merged[key] = _merged(base.get(key) or {}, value) if isinstance(value, dict) else value
    return merged


def last_lines(run: Ended) -> str:
    """Return what an operator reads at the end of a run."""
    return "\n".join(summary(run.record, "record.html"))


def has_changed(run: Ended) -> bool:
    """Return whether a run has changed a server."""
    return any(call["changes"] for call in run.calls)


class Stage(ExitStack):
    """A lab, and the verdicts on the situations that were played on it."""

    def __init__(self, topology: Topology, folder: Path) -> None:
        super().__init__()
        self.topology = topology
        self.folder = folder
        self.vital_service = WEB if topology.shape == "pool" else STORE
        self.installations: list[str] = []
        """The host of each installer that has started."""
        self.verdicts: dict[int, bool] = {}
        self.mistakes: list[str] = []
        self._records: list[dict[str, Any]] = []

    def build(
        self,
        every_host: dict[str, Any] | None = None,
        *,
        names: tuple[str, ...] = HOSTS,
        imitated: bool = True,
        **changes: Any,
    ) -> None:
        """Start the lab. ``every_host`` and ``changes`` are added to the servers and to the estate."""
        estate = _merged(_estate(self.topology, names), {"hosts": dict.fromkeys(names, every_host or {})})
        extra = {**QUICK, **(BY_TOOL if self.topology.is_cluster else {}), "mailops_exchange_lanes": 1}
        completed = complete(_merged(estate, changes))
        self.lab = self.enter_context(bench(completed, self.folder, extra=extra, imitated=imitated))
        self.site = Site(self.lab, self.folder)
        self.world = self.lab.world
        self.hosts = self.world.hosts
        self.witness = self.world.referee.witness
        self.on("installer_started", lambda host: self.installations.append(host.name))

    def run(self, playbook: str = "apply", **options: Any) -> Ended:
        """Run a playbook with the records of the earlier ones. Its last lines are shown if the test fails."""
        with redirect_stdout(io.StringIO()) as output:
            run = self.lab.run(playbook, saved=self._records, **options)
        run.said += output.getvalue().splitlines()
        self._records.append(run.record)
        print(output.getvalue(), playbook, last_lines(run))
        return run

    def applies(self, situation: int) -> bool:
        """Return whether this topology has a cell for the situation."""
        return not exemption(situation, self.topology)

    def expect(self, situation: int, found: object, expected: object) -> None:
        """Record a verdict, and go on, so that one wrong cell hides no other."""
        if not self.applies(situation):
            return
        self.verdicts[situation] = self.verdicts.get(situation, True) and found == expected
        if found != expected:
            self.mistakes.append(f"{situation}. {SITUATIONS[situation]}: {found}, expected {expected}")

    # -- faults

    def on(self, event: str, do: Callable[[Host], object]) -> None:
        """Do something with the host of each such event of the lab."""
        self.world.observers.append(lambda kind, facts: do(facts["host"]) if kind == event else None)

    def fault(self, host: Host, on: str, do: str = "fail", times: int = _ALWAYS, **more: Any) -> None:
        """Add a fault, which by default lasts until it is repaired."""
        self.world.faults.load([{"host": host.name, "on": on, "do": do, "times": times, **more}])

    def break_service(self, host: Host, service: str) -> None:
        """Stop a service or its cluster resource, and let each start fail."""
        with self.world.clock.lock:
            self.fault(host, f"start {service}")
            if not host.services[service].cluster_managed:
                host.service_manager.set_at_once(service, "stopped", "itself")
            elif host.service_running(service):
                self.group.cluster.fail_resource(next(it.name for it in self.group.resources if it.service == service))

    def repair(self) -> None:
        """Remove all faults, and start by hand what users lack. The pool is left to the run."""
        self.world.faults.faults.clear()
        with self.world.clock.lock:
            for name, host in self.hosts.items():
                for lack in self.witness.lacks(name):
                    if lack.kind == "service" and host.services[lack.name].state == "stopped":
                        host.service_manager.start(lack.name, "itself")
            for host, store in self.world.stores.running():
                if store not in self.world.stores.mounted:
                    self.world.stores.mount(host, store)
            for database in organization(self.lab).databases if self.topology.is_modern else ():
                if database.mounted is False:
                    organization(self.lab).mount(database)
            if self.topology.is_cluster and self.group.state != "online":
                self._bring_online_on(self.hosts[self.installations[-1]])
        wait(self.lab, 600)

    def _bring_online_on(self, host: Host) -> None:
        if self.group.owner != host.computer_name:
            self.group.cluster.move_group(self.group.name, host.computer_name)
            wait(self.lab, 600)
        self.group.cluster.online_group(self.group.name)

    # -- the lab's state

    @property
    def group(self) -> Group:
        """The virtual server."""
        return self.world.clusters["mail"].groups["EVS1"]

    @property
    def first_wave(self) -> int:
        """How many servers get the update before any is checked."""
        return 2 if str(self.topology) == "2003-pool" else 1

    def lacking(self, service: str) -> list[str]:
        """Return the servers on which a service does not run."""
        return [name for name, host in self.hosts.items() if not host.service_running(service)]

    def in_pool(self) -> list[str]:
        """Return the servers to which the load balancer sends users."""
        members = {name: self.world.balancing.member(host) for name, host in self.hosts.items()}
        return [name for name, member in members.items() if member and member.in_rotation]

    def unserved(self) -> list[str]:
        """Return the mailboxes without mail, and a pool without a working member."""
        has_dead_pool = self.topology.shape == "pool" and set(self.in_pool()) <= set(self.lacking(WEB))
        return [mailboxes.name for mailboxes in self.witness.without_mail()] + (["pool"] if has_dead_pool else [])
