# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cluster_resource, from its options to the commands that a node of the lab gets."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import cluster_state_file
from ansible_collections.mailops.exchange.plugins.action.cluster_resource import ActionModule
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import cluster_commands, run_task
from ansible_collections.mailops.exchange.tests.support.estates.modern import unchanged
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    add_fault,
    both_timeouts,
    cluster_responds_late,
    cluster_returns_early,
    failing,
    ignoring,
    losing,
    lost_connections,
    store_is_late,
)

KEPT_TYPES = {"IP Address", "Network Name", "Physical Disk"}
ATTENDANT = "Exchange System Attendant (EVS1)"


def cluster_resource(node: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(node, ActionModule, {"group": "EVS1", **options}, check_mode)


def resources(node: LabSession) -> list[Any]:
    return node.world.clusters["mail"].groups["EVS1"].resources


def states(node: LabSession) -> dict[str, str]:
    """Return the real state of each resource of the virtual server."""
    return {resource.name: resource.state for resource in resources(node)}


def online_types(node: LabSession) -> set[str]:
    return {resource.type for resource in resources(node) if resource.state == "online"}


def test_offline_keeps_address_name_and_disk(node: LabSession) -> None:
    result = cluster_resource(node, state="offline")

    assert cluster_commands(node)[-1] == f'cluster res "{ATTENDANT}" /off'
    assert online_types(node) == KEPT_TYPES
    assert result["changed"]
    assert result["after"] == {"owner": "N1", "state": "partially_online", "resources": states(node)}
    assert set(result["taken"]) == {name for name, state in states(node).items() if state == "offline"}
    assert result["left"] == []
    assert [event["event"] for event in result["events"]] == ["offline"]


def test_online(node: LabSession) -> None:
    cluster_resource(node, state="offline")

    result = cluster_resource(node, state="online")

    assert cluster_commands(node)[-1] == 'cluster group "EVS1" /on'
    assert set(states(node).values()) == {"online"}
    assert result["changed"]
    assert result["after"]["state"] == "online"
    assert [event["event"] for event in result["events"]] == ["online"]


def test_a_resource_that_was_offline_can_stay_so(node: LabSession) -> None:
    (mta,) = (resource.name for resource in resources(node) if "Message Transfer" in resource.type)
    node.run(f'cluster res "{mta}" /off /wait:60', changes=True)
    left = cluster_resource(node, state="offline")["left"]
    predicted = cluster_resource(node, state="online", leave_offline=left, check_mode=True)

    result = cluster_resource(node, state="online", leave_offline=left)

    assert left == [mta]
    assert {name: state for name, state in states(node).items() if state != "online"} == {mta: "offline"}
    assert result["after"]["resources"] == states(node)
    assert predicted["after"] == result["after"]


def test_what_the_state_file_lists_as_offline_stays_so(node: LabSession) -> None:
    smtp = "Exchange SMTP Virtual Server Instance (EVS1)"
    node.run(f'cluster res "{smtp}" /off /wait:60', changes=True)
    run_task(node, cluster_state_file.ActionModule, {"owners": {"EVS1": "N1"}, "offline": {"EVS1": [smtp]}})

    result = cluster_resource(node, state="online")

    assert result["failed"] is False
    assert result["changed"] is False
    assert states(node)[smtp] == "offline"
    cluster_resource(node, state="offline")
    assert cluster_resource(node, state="online", check_mode=True)["after"]["resources"][smtp] == "offline"


@pytest.mark.parametrize("state", ["offline", "online"])
def test_a_second_run_changes_nothing(node: LabSession, state: str) -> None:
    cluster_resource(node, state=state)

    with unchanged(node.world):
        result = cluster_resource(node, state=state)

    assert not result["failed"]
    assert not result["changed"]
    assert result["events"] == []


@pytest.mark.parametrize("keep_types", [["Physical Disk"], []], ids=str)
def test_check_mode_predicts_what_stays_online(node: LabSession, keep_types: list[str]) -> None:
    predicted = cluster_resource(node, state="offline", keep_types=keep_types, check_mode=True)

    assert predicted["changed"]
    assert node.changes == []
    assert predicted["after"] == cluster_resource(node, state="offline", keep_types=keep_types)["after"]
    assert online_types(node) == set(keep_types)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"state": "paused"}, "state is 'paused'"),
        ({"group": "EVS9", "state": "online"}, "no group EVS9"),
        ({"group": "Cluster Group", "state": "offline"}, "holds the quorum resource"),
    ],
)
def test_refused_before_any_change(node: LabSession, options: dict[str, Any], message: str) -> None:
    result = cluster_resource(node, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert node.changes == []


def test_the_timeout_ends_the_wait(node: LabSession) -> None:
    cluster_resource(node, state="offline")

    result = cluster_resource(node, state="online", timeout=1)

    assert result["failed"]
    assert "EVS1 to come online" in result["msg"]


def test_event_1025_is_explained(node: LabSession) -> None:
    cluster_resource(node, state="offline")
    node.world.hosts["n1"].reinstall_needed = True

    result = cluster_resource(node, state="online")

    assert result["failed"]
    assert result["trouble"]["id"] == "evicted_node"


@both_timeouts
def test_a_store_that_stops_late_is_waited_for(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool
) -> None:
    store_is_late(node.world, monkeypatch, "offline")

    result = cluster_resource(node, state="offline", timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (online_types(node) == KEPT_TYPES) is in_time


def test_a_store_that_starts_late_is_waited_for(node: LabSession, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster_resource(node, state="offline")
    store_is_late(node.world, monkeypatch, "online")

    assert not cluster_resource(node, state="online")["failed"]
    assert set(states(node).values()) == {"online"}


@pytest.mark.parametrize(("before", "state", "switch"), [("online", "offline", "/off"), ("offline", "online", "/on")])
def test_a_failed_command_fails_the_task(node: LabSession, before: str, state: str, switch: str) -> None:
    cluster_resource(node, state=before)

    with failing(f"cluster {switch}"):
        result = cluster_resource(node, state=state)

    assert result["failed"] is True
    assert result["exit_code"] == 5
    assert states(node)[ATTENDANT] == before


@pytest.mark.release
@pytest.mark.parametrize(("before", "state"), [("online", "offline"), ("offline", "online")])
def test_a_command_that_returns_early_is_followed_to_its_end(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, before: str, state: str
) -> None:
    cluster_resource(node, state=before)
    store_is_late(node.world, monkeypatch, state)
    cluster_returns_early(monkeypatch)

    result = cluster_resource(node, state=state, timeout=3600)

    assert not result["failed"], result["msg"]
    assert {resource.state for resource in resources(node) if resource.type not in KEPT_TYPES} == {state}
    assert result["after"]["resources"] == states(node)


@pytest.mark.release
@lost_connections
def test_only_a_command_that_was_lost_is_repeated(
    node: LabSession, times: int, arrives: bool, attempts: int, works: bool
) -> None:
    with losing(f'"{ATTENDANT}" /off', times, arrives=arrives) as sent:
        result = cluster_resource(node, state="offline")
    assert result["failed"] == (not works), result["msg"]
    assert len(sent) == attempts, result["msg"]
    assert (online_types(node) == KEPT_TYPES) is works


@pytest.mark.release
def test_a_store_that_fails_to_start_fails_the_task(node: LabSession) -> None:
    cluster_resource(node, state="offline")
    add_fault(node.world.hosts["n1"], "start MSExchangeIS", "fail")
    node.run("cluster node N2 /pause", changes=True)
    result = cluster_resource(node, state="online")
    assert result["failed"]
    assert "does not come online on N1" in result["msg"]


@pytest.mark.release
@pytest.mark.parametrize(("before", "state", "switch"), [("online", "offline", "/off"), ("offline", "online", "/on")])
def test_exit_code_0_without_an_effect_fails_the_task(node: LabSession, before: str, state: str, switch: str) -> None:
    cluster_resource(node, state=before)
    with ignoring(switch):
        result = cluster_resource(node, state=state)
    assert result["failed"]
    assert "ClusSvc" in result["remedy"]


@pytest.mark.release
def test_resources_that_the_command_for_the_group_skips_come_online_one_by_one(node: LabSession) -> None:
    cluster_resource(node, state="offline")
    with ignoring('group "EVS1" /on'):
        result = cluster_resource(node, state="online")
    assert result["failed"] is False
    assert node.world.clusters["mail"].groups["EVS1"].state == "online"


@pytest.mark.release
@both_timeouts
def test_a_cluster_that_responds_late_is_waited_for(node: LabSession, timeout: int, in_time: bool) -> None:
    with cluster_responds_late(node.world):
        result = cluster_resource(node, state="offline", timeout=timeout)
    assert result["failed"] == (not in_time), result["msg"]
    assert bool(node.changes) == in_time, result["msg"]


@pytest.mark.release
def test_a_command_that_the_cluster_accepts_late_is_repeated(node: LabSession) -> None:
    with cluster_responds_late(node.world, "/off"):
        result = cluster_resource(node, state="offline", timeout=900)
    assert not result["failed"]
    assert not node.world.hosts["n1"].service_running("MSExchangeSA")


@pytest.mark.release
@pytest.mark.parametrize(("before", "state"), [("online", "offline"), ("offline", "online")])
def test_the_command_of_an_interrupted_run_is_waited_for(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, before: str, state: str
) -> None:
    cluster_resource(node, state=before)
    store_is_late(node.world, monkeypatch, state)
    assert cluster_resource(node, state=state, timeout=90)["failed"]
    assert "EVS1 to settle" in cluster_resource(node, state=state, timeout=10)["msg"]
    assert not cluster_resource(node, state=state)["failed"]
