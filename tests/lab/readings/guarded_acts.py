# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Single tasks that a guard has to refuse, each with its fault and the readings that show it."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import ENTER, LEAVE, PAIR, RESTART, SINGLE
from ansible_collections.mailops.exchange.tests.support.faults.administrator import organization, server, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, Site, task


@dataclass(frozen=True)
class GuardedAct:
    """A task, and words of its refusal. ``unread_on``: the hosts whose readings fail, if not all."""

    estate: dict[str, Any]
    arrange: Callable[[Site], object]
    task: dict[str, Any]
    refusal: str
    readings: Sequence[str]
    host: str = "ex2"
    unread_on: Sequence[str] = ()


def request(host: str, component: str, requester: str = "Maintenance") -> Callable[[Site], object]:
    return lambda here: server(here.bench, host).ask(component, requester, "Inactive")


def suspend_copies(here: Site) -> None:
    for database in organization(here.bench).databases:
        if database.server == "EX2":
            database.copy_on("EX1").lasting = "Suspended"


def switch_off_ex1(here: Site) -> None:
    with here.bench.world.clock.lock:
        here.bench.world.hosts["ex1"].crash(comes_back=False)
    wait(here.bench, 120)


def start_setup(here: Site) -> None:
    here.bench.world.hosts["ex2"].spawn("ExSetup.exe", "SYSTEM")


def start_setup_in_maintenance_mode(here: Site) -> None:
    here.run("ex2", [ENTER]).succeeded()
    start_setup(here)


_COMPONENTS = ("Get-ServerComponentState", "Get-ServerComponentState LocalStates")
_DAG = ("Get-MailboxServer", "Get-DatabaseAvailabilityGroup", "Get-MailboxDatabase", "Get-MailboxDatabaseCopyStatus")
_SERVERS = [
    {"host": host, "name": host.upper(), "dag": "DAG1", "front_end": True, "mailbox": True, "in_run": True}
    for host in ("ex1", "ex2")
]
_COVER = task("server_check", web_port=0, cover={"servers": _SERVERS, "wave": ["ex2"]})
_STOP_NODE = task("cluster_service", state="stopped")
_CHECK_MODE = {"check_mode": True}
"""A real task would wait two hours for the installer."""

ACTS = {
    "foreign maintenance mode": GuardedAct(SINGLE, request("ex2", "HubTransport"), ENTER, "did not put", _COMPONENTS),
    "a second member leaves": GuardedAct(
        PAIR, request("ex1", "HubTransport"), ENTER, "cannot enter", _COMPONENTS, unread_on=["ex1"]
    ),
    "the last copy leaves": GuardedAct(PAIR, suspend_copies, ENTER, "cannot enter", (*_DAG, "MSCluster_Node")),
    "the last copy restarts": GuardedAct(PAIR, suspend_copies, RESTART, "cannot go down", (*_DAG, "MSCluster_Node")),
    "the last vote restarts": GuardedAct(PAIR, switch_off_ex1, RESTART, "quorum", ("MSCluster_Node", "sc.exe")),
    "the last cover leaves": GuardedAct(
        PAIR, request("ex1", "MapiProxy", "HealthAPI"), _COVER, "last working server", _COMPONENTS, unread_on=["ex1"]
    ),
    "a restart during Setup": GuardedAct(SINGLE, start_setup, RESTART | _CHECK_MODE, "is running", ["Win32_Process"]),
    "a return during Setup": GuardedAct(
        SINGLE, start_setup_in_maintenance_mode, LEAVE | _CHECK_MODE, "is running", ["Win32_Process"]
    ),
    "the active 2003 node stops": GuardedAct(
        CLUSTER, lambda here: None, _STOP_NODE, "the node owns", ("cluster.exe", "sc.exe", "reg.exe"), host="n1"
    ),
    "a 2003 node stops during Setup": GuardedAct(
        {**CLUSTER, "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}}},
        lambda here: here.bench.world.hosts["n2"].spawn("update.exe", "SYSTEM"),
        _STOP_NODE,
        "an installer is running",
        ["tasklist.exe"],
        host="n2",
    ),
}
