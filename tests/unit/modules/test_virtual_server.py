# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module virtual_server, from its options to the version that the directory of the lab shows."""

import copy
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import cluster_group
from ansible_collections.mailops.exchange.plugins.action.virtual_server import ActionModule
from ansible_collections.mailops.exchange.tests.support.estates.exchange55_cluster import FIX, Cluster55, cluster55
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import (
    changes,
    cluster_commands,
    directory_options,
    node_session,
    run_task,
    setup_account,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, unchanged
from ansible_collections.mailops.exchange.tests.support.estates.upgradable_cluster import WorldDirectory
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on, run
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    add_fault,
    both_timeouts,
    cluster_returns_early,
    failing,
    ignoring,
    losing,
    passing_fault,
    slow,
    store_is_late,
    take_short_steps,
)

TOOL = r'C:\Site\UpgradeVirtualServer.exe "{group}"'
OLD = {"version": {"service_pack": 1, "build": 7226}}
NEW = {"version": {"service_pack": 2, "build": 7638}}


@pytest.fixture
def lab(request: pytest.FixtureRequest) -> Iterator[Lab]:
    """Yield a cluster before the upgrade: N1 has SP2, and EVS1 is offline there with SP1, which N2 still has."""
    estate = copy.deepcopy(CLUSTER)
    estate["hosts"]["n1"]["service_pack"] = 2
    estate["clusters"]["mail"]["virtual_servers"]["EVS1"]["service_pack"] = 1
    with modern_lab(**estate, operator=getattr(request, "param", {"reacts_after": 120})) as running:
        yield running


@pytest.fixture
def node(lab: Lab) -> LabSession:
    return LabSession(lab.world, "n1")


@pytest.fixture
def task(lab: Lab, tmp_path: Path) -> dict[str, Any]:
    """Return the options that every task has."""
    return {
        "group": "evs1",
        "update": "exchange2003-sp2",
        "directory": directory_options(lab, tmp_path),
        **setup_account(lab.world),
    }


def virtual_server(
    node: LabSession, task: dict[str, Any], /, *, check_mode: bool = False, **options: Any
) -> dict[str, Any]:
    return run_task(node, ActionModule, task | options, check_mode)


def service_pack_in_directory(node: LabSession) -> int:
    return WorldDirectory(node).servers()["EVS1"]["service_pack"]


def evs1(node: LabSession) -> Any:
    return node.world.clusters["mail"].groups["EVS1"]


def test_an_operator_upgrades_it(node: LabSession, task: dict[str, Any]) -> None:
    result = virtual_server(node, task)

    assert "Upgrade Exchange Virtual Server" in " ".join(result["instructions"])
    assert "N1" in " ".join(result["instructions"])
    assert service_pack_in_directory(node) == 2
    assert result["changed"] is True
    assert result["before"] == OLD
    assert result["after"] == NEW
    assert "7638.2" in result["version_shown"]


def test_the_command_of_the_task_upgrades_it_once(node: LabSession, task: dict[str, Any]) -> None:
    result = virtual_server(node, task, command=TOOL)

    assert any('UpgradeVirtualServer.exe ^"EVS1^"' in line for line in node.changes)
    assert result["changed"] is True
    assert result["exit_code"] == 0
    assert result["after"] == NEW
    assert node.world.referee.violations == []

    with unchanged(node.world):
        second = virtual_server(node, task, command=TOOL)
    assert second["changed"] is False
    assert second["after"] == NEW


@pytest.mark.ci
def test_an_upgrade_since_the_plan_counts_as_a_change(node: LabSession, task: dict[str, Any]) -> None:
    virtual_server(node, task)
    step = {"step": "upgrade_virtual_server", "after": NEW}

    assert not virtual_server(node, task)["changed"]
    assert not virtual_server(node, task, step={**step, "before": NEW})["changed"]
    assert virtual_server(node, task, step={**step, "before": OLD})["changed"]


def test_check_mode_predicts_the_upgrade(node: LabSession, task: dict[str, Any]) -> None:
    result = virtual_server(node, task, check_mode=True)

    assert result["changed"] is True
    assert result["after"]["version"] == NEW["version"]
    assert node.changes == []


@pytest.mark.parametrize("lab", [None], ids=["nobody comes"], indirect=True)
def test_the_timeout_ends_the_wait_for_the_operator(node: LabSession, task: dict[str, Any]) -> None:
    began = node.clock.now()

    result = virtual_server(node, task, timeout=60)

    assert result["failed"]
    assert "after 1 min waiting for an operator" in result["msg"], "the readings before the prompt count, too"
    assert "Upgrade Exchange Virtual Server" in result["remedy"]
    assert service_pack_in_directory(node) == 1
    assert node.clock.now() - began < 3600, "3600 s is the default"


def test_without_its_upgrade_it_goes_online_on_the_fallback_node(node: LabSession, task: dict[str, Any]) -> None:
    result = virtual_server(node, task, state="serving", fallback_node="n2.contoso.example")

    assert cluster_commands(node)[0] == 'cluster group "EVS1" /moveto:"N2"'
    assert result["changed"]
    assert evs1(node).owner == "N2"
    assert evs1(node).state == "online"
    assert virtual_server(node, task, state="verified", timeout=10)["failed"], "the directory still shows SP1"
    assert [event["event"] for event in result["events"]] == ["moved", "online"]
    assert result["before"]["owner"] == "N1"
    assert result["after"] == {"owner": "N2", "state": "online"}
    assert not virtual_server(node, task, state="serving")["changed"]
    assert not virtual_server(node, task, state="verified", update="exchange2003-kb912442")["failed"]


def test_a_task_of_the_user_does_not_wait_for_a_dead_fallback_node(node: LabSession, task: dict[str, Any]) -> None:
    with node.world.clock.lock:
        node.world.hosts["n2"].crash(comes_back=False)
    node.clock.sleep(60)
    started = node.clock.now()

    result = virtual_server(node, task, state="serving", fallback_node="N2")

    assert result["failed"]
    assert node.clock.now() - started < 300


def test_after_its_upgrade_it_goes_online_and_is_verified(node: LabSession, task: dict[str, Any]) -> None:
    virtual_server(node, task, command=TOOL)
    virtual_server(node, task, state="serving", fallback_node="N2")

    with unchanged(node.world):
        result = virtual_server(node, task, state="verified", owner="N1")
        elsewhere = virtual_server(node, task, state="verified", owner="N2", timeout=10)

    assert result["failed"] is False
    assert result["changed"] is False
    assert result["before"] == result["after"] == {"owner": "N1", "state": "online", **NEW}
    assert "the directory shows Exchange Server 2003 Service Pack 2" in result["msg"]
    assert elsewhere["failed"]
    assert elsewhere["remedy"]


@pytest.mark.parametrize(("owner", "fails"), [("N2", False), ("n2", False), ("N1", True)])
def test_check_mode_believes_the_plan_and_compares_the_owner(owner: str, fails: bool) -> None:
    state = {"owner": "N2", "state": "online", "version": {"service_pack": 3, "build": 6249}}
    step = {"step": "verify_virtual_server", "before": state, "after": state}
    options = {"group": "EVS1", "update": "exchange2000-sp3", "state": "verified", "owner": owner, "step": step}

    result = run(ActionModule, options, check=True)

    assert result["changed"] is False
    assert result["failed"] == fails


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"method": "command"}, "missing: command"),
        ({"directory": {}}, "without Active Directory"),
        ({"update": "exchange2003-kb912442"}, "does not require"),
        ({"group": "EVS9"}, "no group EVS9"),
        ({"command": "upgrade {server}"}, "unknown placeholders"),
        ({"update": "exchange2000-sp3"}, "upgrades itself"),
        ({"state": "serving", "directory": {}}, "without Active Directory"),
        ({"state": "verified"}, "must be online"),
    ],
)
def test_refused_before_any_change(
    node: LabSession, task: dict[str, Any], options: dict[str, Any], message: str
) -> None:
    result = virtual_server(node, task, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert node.changes == []


def test_only_its_owner_upgrades_it(lab: Lab, task: dict[str, Any]) -> None:
    result = virtual_server(LabSession(lab.world, "n2"), task)

    assert result["failed"]
    assert "it is on N1" in result["msg"]
    assert changes(lab.world) == []


@pytest.mark.ci
@pytest.mark.parametrize("step", [None, {"step": "upgrade_virtual_server"}], ids=["task", "step"])
def test_only_a_step_of_a_plan_waits_long_for_the_directory(node: LabSession, task: dict[str, Any], step: Any) -> None:
    node.world.faults.load([{"host": "dc1", "on": f"call {number}", "do": "drop"} for number in range(1, 5)])

    result = virtual_server(node, task, step=step)

    assert result["failed"] == (step is None)


@pytest.mark.ci
def test_an_operator_who_comes_late_is_waited_for(node: LabSession, task: dict[str, Any]) -> None:
    take_short_steps(node.world)

    assert virtual_server(node, task)["after"] == NEW


@pytest.mark.ci
@both_timeouts
def test_a_slow_command_is_waited_for(node: LabSession, task: dict[str, Any], timeout: int, in_time: bool) -> None:
    with slow("UpgradeVirtualServer"):
        result = virtual_server(node, task, command=TOOL, timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (service_pack_in_directory(node) == 2) is in_time


@pytest.mark.ci
@both_timeouts
def test_a_store_that_starts_late_is_waited_for(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, task: dict[str, Any], timeout: int, in_time: bool
) -> None:
    store_is_late(node.world, monkeypatch, "online")

    result = virtual_server(node, task, state="serving", fallback_node="N2", timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (evs1(node).state == "online") is in_time


@pytest.mark.ci
@pytest.mark.parametrize("state", ["upgraded", "verified"])
@both_timeouts
def test_a_directory_that_shows_the_upgrade_late_is_waited_for(
    node: LabSession, task: dict[str, Any], state: str, timeout: int, in_time: bool
) -> None:
    old_version = WorldDirectory(node).servers()["EVS1"]["serial_number"]
    if state == "verified":
        virtual_server(node, task, command=TOOL)
        virtual_server(node, task, state="serving")
    passing_fault(node.world.machines["dc1"], "answer ldap serialNumber", "other", value=old_version)

    result = virtual_server(node, task, state=state, command=TOOL, timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]


@pytest.mark.ci
@pytest.mark.parametrize(
    ("command", "options"),
    [
        ("UpgradeVirtualServer", {"command": TOOL}),
        ("cluster /moveto", {"state": "serving", "fallback_node": "N2"}),
        ("cluster /on", {"state": "serving", "fallback_node": "N2"}),
    ],
)
def test_a_failed_command_fails_the_task(
    node: LabSession, task: dict[str, Any], command: str, options: dict[str, str]
) -> None:
    with failing(command):
        result = virtual_server(node, task, **options)

    assert result["failed"] is True
    assert result["exit_code"] == 5


@pytest.mark.ci
def test_each_unmet_precondition_is_named(task: dict[str, Any]) -> None:
    node = node_session("n1")
    for resource in node.world.clusters["mail"].resources.values():
        if resource.type == "Distributed Transaction Coordinator":
            resource.state = "offline"
    message = virtual_server(node, task)["msg"]
    assert "N1 is not updated" in message
    assert "must be offline" in message
    assert "no Distributed" in message
    assert node.changes == []


@pytest.mark.release
def test_an_upgraded_one_leaves_the_old_node(node: LabSession, task: dict[str, Any]) -> None:
    assert virtual_server(node, task, command=TOOL, method="operator")["exit_code"] is None
    node.run('cluster group "EVS1" /moveto:N2 /wait:600', changes=True)
    assert evs1(node).owner == "N2"
    assert virtual_server(node, task, state="serving", fallback_node="N2")["after"] == {
        "owner": "N1",
        "state": "online",
    }


@pytest.mark.release
@both_timeouts
def test_a_group_that_is_coming_online_is_verified_afterwards(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, task: dict[str, Any], timeout: int, in_time: bool
) -> None:
    virtual_server(node, task, command=TOOL)
    store_is_late(node.world, monkeypatch, "online")
    with node.world.clock.lock:
        node.world.clusters["mail"].online_group("EVS1")
    result = virtual_server(node, task, state="verified", timeout=timeout)
    assert result["failed"] is not in_time, result["msg"]


@pytest.mark.release
def test_a_command_that_returns_early_is_followed_to_its_end(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, task: dict[str, Any]
) -> None:
    store_is_late(node.world, monkeypatch, "online")
    cluster_returns_early(monkeypatch)
    result = virtual_server(node, task, state="serving", fallback_node="N2")
    assert result["failed"] is False, result["msg"]
    assert evs1(node).state == "online", result["msg"]


@pytest.mark.release
def test_a_store_that_fails_to_start_fails_the_task(node: LabSession, task: dict[str, Any]) -> None:
    add_fault(node.world.hosts["n2"], "start MSExchangeIS", "fail")
    node.run("cluster node N1 /pause", changes=True)
    result = virtual_server(node, task, state="serving", fallback_node="N2")
    assert result["failed"]
    assert "does not come online on N2" in result["msg"]


@pytest.mark.release
@pytest.mark.parametrize(("switch", "message"), [("/moveto", "stayed on"), ("/on", "stay offline")])
def test_exit_code_0_without_an_effect_fails_the_task(
    node: LabSession, task: dict[str, Any], switch: str, message: str
) -> None:
    with ignoring(switch):
        result = virtual_server(node, task, state="serving", fallback_node="N2")
    assert result["failed"]
    assert message in result["msg"]


@pytest.mark.release
def test_a_move_that_was_lost_is_repeated(node: LabSession, task: dict[str, Any]) -> None:
    with losing("/moveto", 1, arrives=False) as sent:
        result = virtual_server(node, task, state="serving", fallback_node="N2")
    assert result["failed"] is False
    assert len(sent) == 2
    assert evs1(node).owner == "N2"


@pytest.mark.release
def test_a_rerun_waits_for_the_group_that_is_coming_online(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, task: dict[str, Any]
) -> None:
    virtual_server(node, task, command=TOOL)
    store_is_late(node.world, monkeypatch, "online")
    assert virtual_server(node, task, state="serving", timeout=30)["failed"]
    result = virtual_server(node, task, state="serving")
    assert result["failed"] is False
    assert result["changed"] is False
    assert evs1(node).state == "online"


@pytest.fixture
def offline55(tmp_path: Path) -> Iterator[Cluster55]:
    """Yield a cluster of Exchange 5.5 as a failed hotfix leaves it: the group of N1 is offline on N2."""
    with cluster55(tmp_path, FIX, wire=False) as estate:
        for options in ({"state": "offline"}, {"node": "N2"}):
            assert on(estate.session("n2"), cluster_group.ActionModule, {"name": "Exchange", **options})["changed"]
        yield estate


def bring_online55(estate: Cluster55) -> dict[str, Any]:
    task = {"group": "Exchange", "update": FIX, "state": "serving", "fallback_node": "n1"}
    return on(estate.session("n2"), ActionModule, task)


@pytest.mark.release
def test_a_slow_move_back_of_exchange_55_is_waited_for(offline55: Cluster55) -> None:
    with slow("cluster /moveto"):
        result = bring_online55(offline55)

    assert result["failed"] is False
    assert offline55.group.owner == "N1"
    assert offline55.group.state == "online"
    assert [event["event"] for event in result["events"]] == ["moved", "online"]


@pytest.mark.release
@pytest.mark.parametrize(("broken", "owner", "fails"), [(["N1"], "N2", False), (["N1", "N2"], "N1", True)])
def test_exchange_55_tries_the_other_node_and_returns_if_that_is_no_better(
    offline55: Cluster55, broken: list[str], owner: str, fails: bool
) -> None:
    (store,) = (each for each in offline55.group.cluster.resources.values() if each.service == "MSExchangeIS")
    store.fails_on.update(broken)

    result = bring_online55(offline55)

    assert result["failed"] is fails
    assert offline55.group.owner == owner
    assert ("does not come online on N1" if fails else "is online on N2") in result["msg"]


@pytest.mark.release
def test_exchange_55_comes_online_where_it_is_if_the_move_back_fails(offline55: Cluster55) -> None:
    with failing("cluster /moveto"):
        result = bring_online55(offline55)

    assert result["failed"] is False
    assert offline55.group.owner == "N2"
    assert offline55.group.state == "online"
    assert result["msg"] == "Exchange is online on N2."
