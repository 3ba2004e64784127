# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last checks before a node of an Exchange 2000 or 2003 cluster is stopped or updated, or a group is changed.

They count if something changes after the preflight checks, and if a playbook uses the modules alone.
"""

import copy
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install import install
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions.virtual_server_recovery import (
    restore_virtual_server,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster import operations, service
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.owners import set_owners
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer import virtual_server
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.cluster55 import (
    restore_group,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.virtual_server import (
    upgrade,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import unchanged
from ansible_collections.mailops.exchange.tests.support.estates.upgradable_cluster import WorldDirectory, ready
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

SP2, HOTFIX = (load()[key] for key in ("exchange2003-sp2", "exchange2003-sp2-kb912442"))


def node(name: str, *more: str) -> LabSession:
    """Return a session to a host of an estate in which n1 owns the virtual server and the quorum."""
    estate = copy.deepcopy(CLUSTER)
    estate["hosts"] |= {each: dict(estate["hosts"]["n2"]) for each in more}
    return LabSession(world_of(estate), name)


def turn(session: LabSession, name: str, *states: str) -> None:
    """Bring the Cluster service of a running node into these states, one after the other."""
    host, clock = session.world.hosts[name], session.world.clock
    with clock.lock:
        for state in states:
            if state == "start_pending":
                host.start_service("ClusSvc")
            elif host.service_running("ClusSvc"):
                host.stop_service("ClusSvc")
            if state == "stopped":
                clock.sleep(300)
            assert host.services["ClusSvc"].state == state


def refused(session: LabSession, message: str, call: Callable[..., object], *arguments: Any, **options: Any) -> None:
    """Check that a call is refused with this message, and changes nothing."""
    with unchanged(session.world), pytest.raises(Refused, match=message):
        call(session, *arguments, **options)


def install_on(session: LabSession, update: dict[str, Any]) -> None:
    account = next(each for each in session.world.accounts.values() if each.exchange_admin)
    update = {**update, "command": r"C:\site\install.exe"}
    install(session, update, method="command", package=r"C:\sp.exe", account=account.name, password=account.password)


# ---- installers -------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("state", ["running", "start_pending", "stop_pending"])
def test_no_installer_starts_unless_the_cluster_service_is_stopped(state: str) -> None:
    session = node("n2")
    with session.world.clock.lock:
        session.world.hosts["n2"].services["ClusSvc"].state = state
    refused(session, f"the Cluster service of this node is {state}", install_on, SP2)


@pytest.mark.parametrize("program", ["setup.exe", "UPDATE.EXE", "xcopy.exe"])
def test_no_installer_starts_beside_a_running_setup(program: str) -> None:
    session = node("mbx1")
    with session.world.clock.lock:
        session.world.hosts["mbx1"].spawn(program, "SYSTEM")
    refused(session, f"was not installed: {program} is running", install_on, {**SP2, "processes": []})


# ---- the Cluster service ----------------------------------------------------------------------------------------


@pytest.mark.parametrize(("states", "word"), [(["stopped"], "down"), (["stopped", "start_pending"], "joining")])
def test_a_node_is_not_stopped_while_another_one_is_unavailable(states: list[str], word: str) -> None:
    session = node("n2", "n3")
    turn(session, "n3", *states)
    refused(session, f"N3 is {word}, and only one node", service.stop_cluster_service, 300)


def test_a_node_that_is_still_starting_is_not_stopped_while_another_one_is_down() -> None:
    session = node("n2", "n3")
    turn(session, "n3", "stopped")
    turn(session, "n2", "stopped", "start_pending")
    refused(session, "N3 is down, and only one node", service.stop_cluster_service, 300)


def test_a_node_that_is_still_starting_is_stopped_if_the_others_are_up() -> None:
    session = node("n2")
    turn(session, "n2", "stopped", "start_pending")
    assert service.stop_cluster_service(session, 300)["before"] == {"service": "start_pending"}
    assert service.read_service_state(session) == "stopped"


def test_a_node_that_its_cluster_does_not_know_is_not_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(service, "computer_name", lambda session: "RENAMED")
    refused(node("n1"), r"does not include this host \(RENAMED\)", service.stop_cluster_service, 300)


@pytest.mark.parametrize("call", [service.start_cluster_service, service.stop_cluster_service])
def test_a_host_without_a_cluster_service(call: Callable[..., object]) -> None:
    refused(node("mbx1"), "the Cluster service is not installed", call, 300)


# ---- groups -----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("call", "arguments", "message"),
    [
        (operations.move_group, ("EVS1", "N2", 60), "the Cluster service of this node is stopped"),
        (set_owners, ("Cluster Name", ["N1"], 60), "the Cluster service of this node is stopped"),
        (restore_group, ("EVS1", HOTFIX, "N1", 60), "the Cluster service is stopped on this node"),
        (restore_virtual_server, ("EVS1", HOTFIX, None, "N1", 60), "the Cluster service is stopped on this node"),
    ],
)
def test_a_stopped_node_changes_no_group(call: Callable[..., object], arguments: tuple[Any, ...], message: str) -> None:
    session = node("n2")
    turn(session, "n2", "stopped")
    refused(session, message, call, *arguments)


def test_a_virtual_server_stays_offline_if_no_node_with_its_version_is_up() -> None:
    session = ready()
    owner = session.world.clusters["mail"].groups["EVS1"].owner
    turn(session, "n2" if owner == "N1" else "n1", "stopped")
    directory = WorldDirectory(session)
    refused(session, "no suitable node was found", restore_virtual_server, "EVS1", SP2, directory, None, 60)


@pytest.mark.parametrize(
    ("group", "update", "message"),
    [
        ("EVS9", SP2, "the cluster has no group EVS9"),
        ("File Share", SP2, "FILESHARE was not found in Active Directory"),
        ("EVS1", load()["exchange2000-sp3"], "an Exchange 2000 virtual server upgrades itself"),
    ],
)
def test_only_a_virtual_server_of_exchange_2003_is_upgraded(group: str, update: dict[str, Any], message: str) -> None:
    session = ready()
    refused(session, message, upgrade, group, update, WorldDirectory(session), timeout=60)


def test_a_stopped_node_upgrades_no_virtual_server() -> None:
    session = ready()
    turn(session, "n1", "stopped")
    refused(session, "the Cluster service of this node is stopped", upgrade, "EVS1", SP2, WorldDirectory(session))


def test_a_group_without_a_network_name_is_not_upgraded(monkeypatch: pytest.MonkeyPatch) -> None:
    session = ready()
    state = read_cluster(session)
    nameless = replace(state, groups={**state.groups, "EVS1": replace(state.groups["EVS1"], network_name=None)})
    monkeypatch.setattr(virtual_server, "read_cluster", lambda session: nameless)
    refused(session, "EVS1 has no network name", upgrade, "EVS1", SP2, WorldDirectory(session), timeout=60)
