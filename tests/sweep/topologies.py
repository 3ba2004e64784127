# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The estates of the sweep. Each server has a virus scanner, and a Setup of six minutes."""

from copy import deepcopy
from enum import StrEnum
from typing import Any, NamedTuple

from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, NT4, QUICK, WINDOWS_2000

SCANNER = "McShield"
#: One server at a time, so that the steps have one order.
_SETTINGS = {**QUICK, "mailops_exchange_lanes": 1}
#: No service pack of the shipped catalogue has a command, so this is what a new user gets.
_BY_OPERATOR = {"mailops_exchange_setup_method": "operator"}


class Installer(StrEnum):
    """The kinds of installers, which fail in different ways."""

    SERVICE_PACK = "service_pack"
    HOTFIX = "hotfix"
    SECURITY_UPDATE = "security_update"
    CUMULATIVE_UPDATE = "cumulative_update"


class Update(NamedTuple):
    key: str
    server: dict[str, Any]
    """A server that needs it."""


class Topology(NamedTuple):
    estate: dict[str, Any]
    settings: dict[str, Any]
    has_moments: bool = True
    """False if it gets only the updates that fail."""
    is_quiet: bool = False
    """True if an operator runs a Setup that logs no event. It gets only the failures of that operator."""
    is_only_damaged: bool = False
    """True if it gets only the mishaps of ``quiet_damage``."""

    @property
    def is_modern(self) -> bool:
        """True for Exchange 2013 and later."""
        return all(server.get("product") in ("2019", "se") for server in self.estate["hosts"].values())

    @property
    def has_operator(self) -> bool:
        """True if an operator runs Setup."""
        return _BY_OPERATOR.items() <= self.settings.items()

    @property
    def can_move(self) -> bool:
        """True if it has a virtual server or a database that more than one server can run."""
        return "clusters" in self.estate or "dags" in self.estate

    @property
    def has_witness(self) -> bool:
        """True if it has a DAG whose witness has a vote."""
        return any(len(dag["members"]) % 2 == 0 for dag in self.estate.get("dags", {}).values())


_SP_2003 = Update("exchange2003-sp2", {"hotfixes": ["KB831464"]})
_SP_2003_WITH_RESTART = Update(_SP_2003.key, {**_SP_2003.server, "setup": {"exit_code": 3010}})
_HOTFIX_2003 = Update("exchange2003-kb912442", {"hotfixes": ["KB831464"], "service_pack": 2})
_SP_2000 = Update("exchange2000-sp3", WINDOWS_2000)
_SP_55 = Update("exchange55-sp4", NT4)
_HOTFIX_55 = Update("exchange55-kb894689", {**NT4, "service_pack": 4})
_SECURITY_UPDATE = Update("exchange-2026-10-su", {"product": "se"})
_CUMULATIVE_UPDATE = Update("exchange2019-cu15", {"product": "2019", "build": "15.2.1544.25"})


def installer_of(host: Host) -> Installer:
    """Return the kind of installer that a server gets in its topology."""
    key = host.world.estate["update"]
    if key == _SECURITY_UPDATE.key:
        return Installer.SECURITY_UPDATE
    return Installer(host.world.packages.described(key)["kind"])


def _estate(update: Update, hosts: dict[str, dict[str, Any]], **more: Any) -> dict[str, Any]:
    setup = {"minutes": 6, **update.server.get("setup", {})}
    server = {**update.server, "setup": setup, "services": {SCANNER: "running"}}
    servers = {name: deepcopy(server | own) for name, own in hosts.items()}
    return {"update": update.key, "speed": 0, "weather": "calm", "hosts": servers, **more}


def _single(update: Update, *, has_moments: bool = True, **more: Any) -> Topology:
    return Topology(_estate(update, {"s1": {}}, **more), _SETTINGS, has_moments)


def _cluster(
    update: Update, *, nodes: int = 2, virtual_servers: int = 1, by_operator: bool = False, **more: Any
) -> Topology:
    """Return a cluster in which commands run Setup and the upgrades, or else an operator."""
    owners = {f"EVS{number}": f"n{number}" for number in range(1, virtual_servers + 1)}
    groups = {name: {"owner": owner, "preferred_owners": [owner]} for name, owner in owners.items()}
    estate = _estate(
        update,
        {f"n{number}": {"cluster": "mail"} for number in range(1, nodes + 1)},
        clusters={"mail": {"virtual_servers": groups, **more}},
        operator={"upgrades_virtual_servers": by_operator},
    )
    return Topology(estate, _SETTINGS | (_BY_OPERATOR if by_operator else BY_TOOL))


def _pool(update: Update) -> Topology:
    front_end = {"role": "front_end", "load_balanced": "web", "balancer": "nlb"}
    return Topology(_estate(update, {"fe1": front_end, "fe2": front_end, "be": {}}), _SETTINGS)


def _dag(*members: str, **more: Any) -> Topology:
    """Return a DAG in which each member has a copy of each database, and one active one."""
    databases = {f"DB{first + 1}": {"copies": [*members[first:], *members[:first]]} for first in range(len(members))}
    dags = {"DAG1": {"members": list(members), "databases": databases, **more}}
    return Topology(_estate(_SECURITY_UPDATE, {name: {} for name in members}, dags=dags), _SETTINGS)


def _quiet(topology: Topology) -> Topology:
    """Return the topology with an operator, whose Setup logs no event. No source says that a real one does."""
    estate = deepcopy(topology.estate)
    for server in estate["hosts"].values():
        server["setup"]["events"] = False
    return Topology(estate, topology.settings | _BY_OPERATOR, has_moments=False, is_quiet=True)


#: No source says how a stranded group reads, so the clusters of Exchange 2000 and 2003 have either reading.
#: The same goes for the DAGs, and whether a move from a dead member can be lossless.
TOPOLOGIES = {
    "2003-sp": _cluster(_SP_2003_WITH_RESTART, stranded_group="partially_online"),
    "2003-operator": _cluster(_SP_2003_WITH_RESTART, by_operator=True),
    "2003-hotfix": _cluster(_HOTFIX_2003),
    "2003-2+1": _cluster(_SP_2003, nodes=3, virtual_servers=2),
    "2000-ap": _cluster(_SP_2000),
    "2000-aa": _cluster(_SP_2000, virtual_servers=2, stranded_group="partially_online"),
    "55-cluster": _cluster(_SP_55),
    "55-hotfix": _cluster(_HOTFIX_55),
    "2003-single": _single(_SP_2003),
    "2000-single": _single(_SP_2000),
    "55-single": _single(_SP_55),
    "2003-pool": _pool(_SP_2003_WITH_RESTART),
    "dag": _dag("ex1", "ex2", "ex3"),
    "dag2": _dag("ex1", "ex2", witness="fs1", loses_open_log=True),
    "se-two": Topology(
        _estate(_SECURITY_UPDATE, {"s1": {}, "s2": {}}, databases={"DB1": {"host": "s1"}, "DB2": {"host": "s2"}}),
        _SETTINGS,
        is_only_damaged=True,
    ),
    "se-single": _single(_SECURITY_UPDATE, has_moments=False),
    "cu-single": _single(_CUMULATIVE_UPDATE, has_moments=False, directory={"prepared_for": _CUMULATIVE_UPDATE.key}),
}
_ALSO_QUIET = (
    "2003-operator",
    "2000-ap",
    "55-cluster",
    "55-hotfix",
    "2003-single",
    "2000-single",
    "55-single",
    "2003-pool",
)
TOPOLOGIES |= {f"quiet-{name}": _quiet(TOPOLOGIES[name]) for name in _ALSO_QUIET}
