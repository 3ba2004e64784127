# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cluster_group, from its options to the command that a node of the lab gets."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action.cluster_group import ActionModule
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import (
    cluster_commands,
    node_session,
    run_task,
)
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


def cluster_group(node: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(node, ActionModule, options, check_mode)


def evs1(node: LabSession) -> dict[str, str]:
    """Return where the virtual server really is, and its state."""
    group = node.world.clusters["mail"].groups["EVS1"]
    return {"owner": group.owner, "state": group.state}


def test_move(node: LabSession) -> None:
    result = cluster_group(node, name="EVS1", node="N2")

    assert cluster_commands(node) == ['cluster group "EVS1" /moveto:"N2"']
    assert result["changed"]
    assert result["before"] == {"owner": "N1", "state": "online"}
    assert result["after"] == evs1(node) == {"owner": "N2", "state": "online"}
    assert result["msg"] == "EVS1 is on N2 and online."
    assert [event["event"] for event in result["events"]] == ["offline", "moved", "online"]


def test_offline_includes_the_address_and_the_disk(node: LabSession) -> None:
    result = cluster_group(node, name="EVS1", state="offline")

    assert result["changed"]
    assert evs1(node) == {"owner": "N1", "state": "offline"}


def test_online(node: LabSession) -> None:
    cluster_group(node, name="EVS1", state="offline")

    result = cluster_group(node, name="EVS1", state="online")

    assert cluster_commands(node)[-1] == 'cluster group "EVS1" /on'
    assert result["changed"]
    assert evs1(node) == {"owner": "N1", "state": "online"}


@pytest.mark.parametrize("options", [{"node": "N2"}, {"state": "offline"}, {"state": "online"}], ids=str)
def test_a_second_run_changes_nothing(node: LabSession, options: dict[str, str]) -> None:
    cluster_group(node, name="EVS1", **options)
    first_commands = cluster_commands(node)

    result = cluster_group(node, name="EVS1", **options)

    assert not result["failed"]
    assert not result["changed"]
    assert cluster_commands(node) == first_commands


@pytest.mark.parametrize("options", [{"node": "N2"}, {"node": "n2.contoso.example"}, {"state": "offline"}], ids=str)
def test_check_mode_predicts_the_change(node: LabSession, options: dict[str, str]) -> None:
    predicted = cluster_group(node, name="EVS1", **options, check_mode=True)

    assert predicted["changed"]
    assert cluster_commands(node) == []
    cluster_group(node, name="EVS1", **options)
    assert predicted["after"] == evs1(node)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"name": "EVS1"}, "one of the following is required"),
        ({"name": "EVS1", "node": "N2", "state": "online"}, "mutually exclusive"),
        ({"name": "EVS1", "node": "N9"}, "no node N9"),
        ({"name": "EVS9", "node": "N2"}, "no group EVS9"),
        ({"name": "Cluster Group", "state": "offline"}, "holds the quorum resource"),
    ],
)
def test_refused_before_any_change(node: LabSession, options: dict[str, str], message: str) -> None:
    result = cluster_group(node, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert cluster_commands(node) == []


def test_the_timeout_ends_the_wait(node: LabSession) -> None:
    result = cluster_group(node, name="EVS1", node="N2", timeout=5)

    assert result["failed"]
    assert "EVS1 to move from N1 to N2" in result["msg"]


def test_event_1025_is_explained() -> None:
    node = node_session("n2")
    node.world.hosts["n2"].reinstall_needed = True

    result = cluster_group(node, name="EVS1", node="N2")

    assert result["failed"]
    assert result["trouble"]["id"] == "evicted_node"
    assert "Reinstall" in result["remedy"]


@pytest.mark.parametrize("options", [{"node": "N2"}, {"state": "offline"}], ids=str)
@both_timeouts
def test_a_store_that_stops_late_is_waited_for(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, options: dict[str, str], timeout: int, in_time: bool
) -> None:
    store_is_late(node.world, monkeypatch, "offline")

    result = cluster_group(node, name="EVS1", timeout=timeout, **options)

    assert result["failed"] is not in_time, result["msg"]
    assert (evs1(node)["state"] == options.get("state", "online")) is in_time


@both_timeouts
def test_a_store_that_starts_late_is_waited_for(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool
) -> None:
    cluster_group(node, name="EVS1", state="offline")
    store_is_late(node.world, monkeypatch, "online")

    result = cluster_group(node, name="EVS1", state="online", timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (evs1(node)["state"] == "online") is in_time


def test_the_move_of_an_interrupted_run_is_waited_for(node: LabSession, monkeypatch: pytest.MonkeyPatch) -> None:
    store_is_late(node.world, monkeypatch, "offline")
    assert cluster_group(node, name="EVS1", node="N2", timeout=5)["failed"]

    result = cluster_group(node, name="EVS1", node="N2")

    assert result["after"] == evs1(node) == {"owner": "N2", "state": "online"}
    assert len(cluster_commands(node)) == 1


@pytest.mark.parametrize(("options", "switch"), [({"node": "N2"}, "/moveto"), ({"state": "offline"}, "/off")], ids=str)
def test_a_failed_command_fails_the_task(node: LabSession, options: dict[str, str], switch: str) -> None:
    with failing(f"cluster {switch}"):
        result = cluster_group(node, name="EVS1", **options)

    assert result["failed"] is True
    assert result["exit_code"] == 5
    assert evs1(node) == {"owner": "N1", "state": "online"}
    assert result["events"][-1]["event"] == ("online" if "node" in options else "offline")


@pytest.mark.ci
@pytest.mark.parametrize(
    ("command", "message"),
    [
        ("cluster node N2 /pause", "the node is paused"),
        ('cluster res "Exchange System Attendant (EVS1)" /removeowner:N2', "not a possible owner"),
    ],
)
def test_no_move_to_a_node_that_cannot_take_the_group(node: LabSession, command: str, message: str) -> None:
    node.run(command, changes=True)
    result = cluster_group(node, name="EVS1", node="N2")
    assert result["failed"]
    assert message in result["msg"]
    assert "/moveto" not in str(node.lines)


@pytest.mark.release
def test_only_a_virtual_server_in_service_has_an_outage(node: LabSession) -> None:
    assert cluster_group(node, name="File Share", node="N1")["events"] == []
    cluster_group(node, name="EVS1", state="offline")
    result = cluster_group(node, name="EVS1", node="N2")
    assert result["after"] == {"owner": "N2", "state": "offline"}
    assert [event["event"] for event in result["events"]] == ["moved"]


@pytest.mark.ci
def test_the_timeout_ends_the_wait_for_an_earlier_move(node: LabSession, monkeypatch: pytest.MonkeyPatch) -> None:
    store_is_late(node.world, monkeypatch, "offline")
    cluster_group(node, name="EVS1", node="N2", timeout=5)
    assert "EVS1 to settle" in cluster_group(node, name="EVS1", node="N2", timeout=30)["msg"]


@pytest.mark.release
@pytest.mark.parametrize("options", [{"node": "N2"}, {"state": "offline"}, {"state": "online"}], ids=str)
def test_a_command_that_returns_early_is_followed_to_its_end(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, options: dict[str, str]
) -> None:
    state = options.get("state", "online")
    if options == {"state": "online"}:
        cluster_group(node, name="EVS1", state="offline")
    store_is_late(node.world, monkeypatch, state)
    cluster_returns_early(monkeypatch)
    result = cluster_group(node, name="EVS1", timeout=3600, **options)
    assert result["failed"] is False, result["msg"]
    assert evs1(node)["state"] == state, result["msg"]


@pytest.mark.ci
def test_a_group_that_stays_failed_on_its_new_node_fails_the_task(node: LabSession) -> None:
    add_fault(node.world.hosts["n2"], "start MSExchangeIS", "fail")
    # The cluster cannot move the group back to a paused node.
    node.run("cluster node N1 /pause", changes=True)

    result = cluster_group(node, name="EVS1", node="N2")

    assert evs1(node) == {"owner": "N2", "state": "failed"}
    assert result["failed"]
    assert "EVS1 is failed on N2" in result["msg"]
    assert "online" not in [event["event"] for event in result["events"]]


@pytest.mark.release
@lost_connections
def test_only_a_command_that_was_lost_is_repeated(
    node: LabSession, times: int, arrives: bool, attempts: int, works: bool
) -> None:
    with losing("/moveto", times, arrives=arrives) as sent:
        result = cluster_group(node, name="EVS1", node="N2")
    assert result["failed"] == (not works), result["msg"]
    assert len(sent) == attempts, result["msg"]
    assert (evs1(node) == {"owner": "N2", "state": "online"}) is works


@pytest.mark.release
def test_a_store_that_fails_to_start_fails_the_task(node: LabSession) -> None:
    cluster_group(node, name="EVS1", state="offline")
    add_fault(node.world.hosts["n1"], "start MSExchangeIS", "fail")
    node.run("cluster node N2 /pause", changes=True)
    result = cluster_group(node, name="EVS1", state="online")
    assert result["failed"]
    assert "does not come online on N1" in result["msg"]


@pytest.mark.release
@pytest.mark.parametrize(("before", "state", "switch"), [("online", "offline", "/off"), ("offline", "online", "/on")])
def test_exit_code_0_without_an_effect_fails_the_task(node: LabSession, before: str, state: str, switch: str) -> None:
    cluster_group(node, name="EVS1", state=before)
    with ignoring(switch):
        result = cluster_group(node, name="EVS1", state=state)
    assert result["failed"]
    assert "ClusSvc" in result["remedy"]


@pytest.mark.release
def test_resources_that_the_command_for_the_group_skips_come_online_one_by_one(node: LabSession) -> None:
    cluster_group(node, name="EVS1", state="offline")
    with ignoring('group "EVS1" /on'):
        result = cluster_group(node, name="EVS1", state="online")
    assert result["failed"] is False
    assert node.world.clusters["mail"].groups["EVS1"].state == "online"


@pytest.mark.release
@both_timeouts
def test_a_cluster_that_responds_late_is_waited_for(node: LabSession, timeout: int, in_time: bool) -> None:
    with cluster_responds_late(node.world):
        result = cluster_group(node, name="EVS1", state="offline", timeout=timeout)
    assert result["failed"] == (not in_time), result["msg"]
    assert bool(node.changes) == in_time, result["msg"]


@pytest.mark.release
def test_a_command_that_the_cluster_accepts_late_is_repeated(node: LabSession) -> None:
    with cluster_responds_late(node.world, "/off"):
        result = cluster_group(node, name="EVS1", state="offline", timeout=900)
    assert not result["failed"]
    assert not node.world.hosts["n1"].service_running("MSExchangeSA")
