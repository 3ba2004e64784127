# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last checks before a server enters or leaves maintenance mode.

They count if something changes after the preflight checks, and if a playbook uses the modules alone.
"""

from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell.copies import Database
from ansible_collections.mailops.exchange.lab.powershell.organization import Server
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import server_maintenance
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import dag_member
from ansible_collections.mailops.exchange.tests.support.estates.modern import dag, modern_lab, perform, unchanged

pytestmark = pytest.mark.ci

SINGLE = {"ex1": {"product": "2019"}}
DRAINING = {"HubTransport": {"Maintenance": "Draining"}}


def refused(lab: Lab, message: str, **options: Any) -> None:
    """Check that server_maintenance fails with this message, and changes nothing."""
    with unchanged(lab.world):
        result = perform(lab, server_maintenance, **options)
    assert result["failed"], result
    assert message in result["msg"], result
    assert not result["changed"]


def server(lab: Lab, name: str = "ex1") -> Server:
    (organization,) = lab.organizations.values()
    found = organization.find(name)
    assert found is not None
    return found


def database(lab: Lab) -> Database:
    (organization,) = lab.organizations.values()
    (found,) = organization.databases
    return found


def after_the_check(monkeypatch: pytest.MonkeyPatch, lab: Lab, event: Callable[[], object]) -> None:
    """Let something happen right after a member has found that it may leave."""
    check = dag_member.Membership.check

    def checked(*arguments: Any, **keywords: Any) -> dict[str, Any]:
        found = check(*arguments, **keywords)
        with lab.world.clock.lock:
            event()
        return found

    monkeypatch.setattr(dag_member.Membership, "check", checked)


# ---- any server -------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("state", ["entered", "left"])
def test_maintenance_mode_of_somebody_else_is_left_alone(state: str) -> None:
    with modern_lab(hosts={"ex1": {"product": "2019", "components": DRAINING}}) as lab:
        refused(lab, "but this collection did not put it", state=state)


@pytest.mark.parametrize("state", ["entered", "left"])
def test_an_edge_server_that_somebody_else_has_paused_is_left_alone(state: str) -> None:
    with modern_lab(hosts={**SINGLE, "edge1": {"product": "2019", "role": "edge"}}) as lab:
        with lab.world.clock.lock:
            lab.world.hosts["edge1"].service_manager.set_at_once("MSExchangeTransport", "paused", "command")
        refused(lab, "is paused, but not by this collection", host="edge1", state=state)


@pytest.mark.parametrize(
    ("fault", "message"),
    [
        ({"on": "answer Get-ServerComponentState", "do": "missing"}, "returns nothing for HubTransport"),
        (
            {"on": "answer Get-ServerComponentState State", "do": "other", "value": "Inactive"},
            "the requester of that state is unknown",
        ),
    ],
)
def test_a_server_with_unknown_component_states_stays_in_service(fault: dict[str, Any], message: str) -> None:
    with modern_lab({"host": "ex1", **fault}, hosts=SINGLE) as lab:
        refused(lab, message, state="entered")


@pytest.mark.parametrize("program", ["ExSetup.exe", "ExSetupUI.exe", "wusa.exe"])
def test_services_that_a_running_installer_has_disabled_stay_disabled(program: str) -> None:
    with modern_lab(hosts=SINGLE) as lab:
        host = lab.world.hosts["ex1"]
        with lab.world.clock.lock:
            host.service_manager.set_at_once("MSExchangeDelivery", "stopped", "installer")
            host.service_manager.configure("MSExchangeDelivery", "disabled")
            host.spawn(program, "SYSTEM")
        refused(lab, f"{program} is running on ", state="left")


def test_the_snap_in_is_not_used_beside_another_server() -> None:
    with modern_lab(hosts={name: {"product": "se", "remote_shell": False} for name in ("ex1", "ex2")}) as lab:
        server(lab).ask("ServerWideOffline", "Functional", "Inactive")
        result = perform(lab, server_maintenance, state="left", snap_in=True)
        assert result["failed"], result
        assert "EX1 is not the only server" in result["msg"], result
        assert server(lab).offline


# ---- a member of a DAG --------------------------------------------------------------------------------------------


def test_a_member_stays_while_another_one_is_in_maintenance_mode() -> None:
    with modern_lab(**dag(3, components=DRAINING)) as lab:
        refused(lab, "EX2 in DAG1 cannot enter maintenance mode now", host="ex2", state="entered")


def test_a_member_with_the_last_healthy_copy_stays() -> None:
    with modern_lab(**dag()) as lab:
        database(lab).copy_on("ex2").lasting = "Failed"
        refused(lab, "EX1 in DAG1 cannot enter maintenance mode now", state="entered")


@pytest.mark.parametrize(
    ("fault", "message"),
    [
        (
            {"host": "ex1", "on": "answer Get-MailboxServer DatabaseAvailabilityGroup", "do": "null"},
            "EX1 is a cluster node",
        ),
        ({"host": "ex2", "on": "answer Get-MailboxServer", "do": "missing"}, "Get-MailboxServer does not list it"),
    ],
)
def test_a_member_stays_if_exchange_hides_a_part_of_its_dag(fault: dict[str, Any], message: str) -> None:
    with modern_lab(fault, **dag()) as lab:
        refused(lab, message, state="entered")


def test_the_second_of_two_members_that_leave_at_once_stays(monkeypatch: pytest.MonkeyPatch) -> None:
    with modern_lab(**dag(3)) as lab:
        after_the_check(monkeypatch, lab, lambda: server(lab).ask("HubTransport", "Maintenance", "Draining"))
        result = perform(lab, server_maintenance, host="ex2", state="entered")
        assert result["failed"], result
        assert "EX2 stays in service" in result["msg"], result
        second = server(lab, "ex2")
        assert second.state("HubTransport") == "Active"
        assert second.offline is False
        assert lab.world.failover["DAG1"].paused == []


def test_a_member_stays_if_another_one_goes_down_after_the_check(monkeypatch: pytest.MonkeyPatch) -> None:
    def crash() -> None:
        lab.world.hosts["ex3"].crash(comes_back=False)
        lab.world.clock.sleep(60)

    monkeypatch.setattr(dag_member, "RESTART_SECONDS", 1.0)
    with modern_lab(**dag(3)) as lab:
        after_the_check(monkeypatch, lab, crash)
        result = perform(lab, server_maintenance, state="entered")
        assert result["failed"], result
        assert "EX3 has gone down since the check" in result["msg"], result
        assert database(lab).server == "EX1"
        assert server(lab).offline is False
        assert lab.world.failover["DAG1"].paused == []


def test_a_member_whose_database_does_not_move_is_not_taken_offline(monkeypatch: pytest.MonkeyPatch) -> None:
    with modern_lab(**dag()) as lab:
        after_the_check(monkeypatch, lab, lambda: setattr(database(lab).copy_on("ex2"), "lasting", "Failed"))
        result = perform(lab, server_maintenance, state="entered")
        assert result["failed"], result
        assert "DB01 did not switch over from EX1" in result["msg"], result
        assert database(lab).server == "EX1"
        assert server(lab).offline is False


@pytest.mark.parametrize(("fault", "fails"), [("suppressed", False), ("fail", True)])
def test_only_a_suppressed_failback_is_a_follow_up_task(fault: str, fails: bool) -> None:
    with modern_lab(**dag()) as lab:
        assert not perform(lab, server_maintenance, state="entered").get("failed")
        (organization,) = lab.organizations.values()
        organization.dag_of(server(lab)).trouble = lambda name: fault
        result = perform(lab, server_maintenance, state="left")
        assert bool(result.get("failed")) == fails, result
        assert ("To fail it back, wait an hour" in str(result.get("due"))) != fails
        assert database(lab).server == "EX2"
        assert server(lab).offline is False


def test_a_primary_active_manager_without_a_successor_is_not_taken_offline(monkeypatch: pytest.MonkeyPatch) -> None:
    estate = dag()
    estate["dags"]["DAG1"]["databases"] = {"DB01": {"copies": ["ex2", "ex1"]}}
    with modern_lab(**estate) as lab:
        cluster = lab.world.failover["DAG1"]
        after_the_check(monkeypatch, lab, lambda: cluster.pause(lab.world.hosts["ex2"]))
        result = perform(lab, server_maintenance, state="entered")
        assert result["failed"], result
        assert "no other member of DAG1 can become" in result["msg"], result
        assert cluster.core_owner.name == "ex1"
        assert server(lab).offline is False
