# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reading and controlling a cluster that the lab simulates."""

import copy
import re
from contextlib import nullcontext
from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    CommandFailed,
    ReadOnlyViolation,
    Refused,
    WaitTimeout,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.operations import (
    bring_online,
    move_group,
    take_offline,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.service import (
    start_cluster_service,
    stop_cluster_service,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import (
    read_cluster,
    read_group_status,
)
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of


def estate(**changes: Any) -> dict[str, Any]:
    return {**copy.deepcopy(CLUSTER), **changes}


@pytest.fixture
def session() -> LabSession:
    return LabSession(world_of(estate()), "n1")


def owner(session: LabSession, group: str) -> tuple[str, str]:
    found = session.world.clusters["mail"].groups[group]
    return found.owner, found.state


def events(result: dict[str, Any]) -> list[str]:
    return [event["event"] for event in result["events"]]


def test_the_state_of_the_cluster_in_one_round_trip(session: LabSession) -> None:
    state = read_cluster(session).to_dict()
    assert len(session.lines) == 1
    assert state["service"] == "running"
    assert state["nodes"] == {"N1": {"id": 1, "state": "up"}, "N2": {"id": 2, "state": "up"}}

    evs = state["groups"]["EVS1"]
    assert evs == {
        "owner": "N1",
        "state": "online",
        "preferred_owners": ["N1"],
        "possible_owners": ["N1", "N2"],
        "virtual_server": True,
        "quorum": False,
        "network_name": "EVS1",
        "hold": {"resource": "Exchange System Attendant (EVS1)", "possible_owners": ["N1", "N2"]},
        "failback": False,
    }
    assert state["groups"]["Cluster Group"]["hold"] is None
    assert state["groups"]["Cluster Group"]["quorum"] is True
    assert state["groups"]["Cluster Group"]["virtual_server"] is False
    assert state["resources"][state["quorum_resource"]]["type"] == "Physical Disk"

    attendant = next(r for r in state["resources"].values() if r["type"] == "Microsoft Exchange System Attendant")
    assert attendant["state"] == "online"
    assert any(state["resources"][name]["type"] == "Network Name" for name in attendant["depends_on"])
    assert read_group_status(session, "EVS1") == ("N1", "online")


@pytest.mark.parametrize("language", ["en", "de", "it"])
def test_odd_names_in_every_language(language: str) -> None:
    clusters = {
        "post": {
            "quorum": {"owner": "knoten-3"},
            "virtual_servers": {
                "Büro & Außendienst (Köln)": {"owner": "knoten-1", "network_name": "POST1"},
                "Postfächer der Geschäftsleitung und Gäste": {"owner": "knoten-2", "network_name": "POST2"},
            },
            "other_groups": {"Dateien & Drucker KNOTEN-1": {"owner": "knoten-3"}},
        }
    }
    hosts = {f"knoten-{number}": {"cluster": "post"} for number in (1, 2, 3)}
    session = LabSession(world_of({"language": language, "hosts": hosts, "clusters": clusters}), "knoten-1")
    state = read_cluster(session, settle=60)
    assert {group.state for group in state.groups.values()} == {"online"}
    assert {resource.state for resource in state.resources.values()} == {"online"}
    assert {node.state for node in state.nodes.values()} == {"up"}
    assert state.groups["Dateien & Drucker KNOTEN-1"].owner == "KNOTEN-3"
    result = move_group(session, "Büro & Außendienst (Köln)", "KNOTEN-3", 600)
    assert result["after"] == {"owner": "KNOTEN-3", "state": "online"}


def test_a_host_without_a_cluster_and_one_whose_service_is_stopped(session: LabSession) -> None:
    assert read_cluster(LabSession(session.world, "mbx1")).to_dict()["service"] == "absent"
    move_group(session, "EVS1", "N2", 600)
    move_group(session, "Cluster Group", "N2", 600)
    stop_cluster_service(session, 300)
    assert read_cluster(session).to_dict()["service"] == "stopped"


def test_moving_a_virtual_server(session: LabSession) -> None:
    result = move_group(session, "EVS1", "n2", 600)
    assert result["changed"] is True
    assert result["before"] == {"owner": "N1", "state": "online"}
    assert result["after"] == {"owner": "N2", "state": "online"}
    assert events(result) == ["offline", "moved", "online"]
    times = [event["at"] for event in result["events"]]
    assert times == sorted(times)
    assert times[-1] - times[0] > 5
    again = move_group(session, "EVS1", "N2", 600)
    assert again["changed"] is False
    assert again["events"] == []
    assert len(session.changes) == 1


@pytest.mark.parametrize(
    ("resource", "state", "is_reported"),
    [
        ("Information Store", "offline", True),
        ("SMTP Virtual Server Instance", "failed", True),
        ("SMTP Virtual Server Instance", "offline", False),
        ("MS Search Instance", "failed", False),
    ],
)
def test_an_operation_says_if_it_has_found_no_mail(
    session: LabSession, resource: str, state: str, is_reported: bool
) -> None:
    session.world.clusters["mail"].resources[f"Exchange {resource} (EVS1)"].state = state
    (event,) = bring_online(session, "EVS1", 600)["events"]
    assert ("found_without_mail" in event) is is_reported


def test_a_group_that_is_no_virtual_server_has_no_outage(session: LabSession) -> None:
    assert move_group(session, "Cluster Group", "N2", 600)["events"] == []


def test_possible_owners_are_kept() -> None:
    changed = estate()
    changed["clusters"]["mail"]["virtual_servers"]["EVS1"]["possible_owners"] = ["n1"]
    session = LabSession(world_of(changed), "n1")
    with pytest.raises(Refused, match="not a possible owner"):
        move_group(session, "EVS1", "N2", 600)
    assert session.changes == []


def test_a_move_that_fails_on_the_target_is_a_failure() -> None:
    session = LabSession(world_of(estate(), [{"cluster": "mail", "on": "move EVS1", "do": "fail"}]), "n1")
    with pytest.raises(CommandFailed) as caught:
        move_group(session, "EVS1", "N2", 900)
    assert caught.value.remedy
    assert [event["event"] for event in caught.value.details["events"]][:1] == ["offline"]


@pytest.mark.ci
@pytest.mark.parametrize("do", ["drop", "refuse"])
@pytest.mark.parametrize("call", [1, 2, 3, 4])
def test_a_lost_connection_moves_the_group_exactly_once(do: str, call: int) -> None:
    session = LabSession(world_of(estate(), [{"host": "n1", "on": f"call {call}", "do": do}]), "n1")
    result = move_group(session, "EVS1", "N2", 900)
    assert result["after"] == {"owner": "N2", "state": "online"}
    assert owner(session, "EVS1")[0] in ("N2", "n2")
    assert len(session.changes) == 1


def test_dependent_resources_go_offline_before_those_that_they_need(session: LabSession) -> None:
    state = read_cluster(session)
    order = take_offline(session, "EVS1", timeout=900)["taken"]
    for index, name in enumerate(order):
        assert not set(state.resources[name].depends_on) & set(order[:index])


def test_the_store_stays_online_as_long_as_it_can(session: LabSession) -> None:
    order = take_offline(session, "EVS1", timeout=900)["taken"]
    assert order[-2:] == ["Exchange Information Store (EVS1)", "Exchange System Attendant (EVS1)"]


def test_a_group_is_not_taken_offline_if_its_state_cannot_be_verified() -> None:
    """On a French cluster the word for "online" is learnt, but the next session would not know that for "offline"."""

    class French(LabSession):
        def _send(self, call: Any) -> Output:
            output = super()._send(call)
            return replace(output, stdout=re.sub(r"\bOnline\b", "En ligne", output.stdout))

    session = French(world_of(estate()), "n1")
    assert move_group(session, "EVS1", "N2", 600)["after"] == {"owner": "N2", "state": "online"}
    with pytest.raises(Refused, match="unknown language"):
        take_offline(session, "EVS1", timeout=900)
    assert owner(session, "EVS1") == ("N2", "online")


def test_a_group_that_fails_to_come_online() -> None:
    session = LabSession(world_of(estate(), [{"cluster": "mail", "on": "online EVS1", "do": "fail", "times": 9}]), "n1")
    take_offline(session, "EVS1", timeout=900)
    with pytest.raises((CommandFailed, WaitTimeout)) as caught:
        bring_online(session, "EVS1", 900)
    assert "System Attendant (EVS1) is failed: the resource did not come online (exit code 5018" in str(caught.value)
    assert "sources ClusSvc, MSExchangeCluster" in caught.value.remedy


@pytest.mark.parametrize("over", ["goes_on", "breaks_off"])
def test_a_change_may_take_all_the_time_that_there_is(over: str) -> None:
    """At its timeout cluster.exe cancels the command. It is not documented whether that also stops the operation."""
    mail = {**CLUSTER["clusters"]["mail"], "wait_over": over}
    session = LabSession(world_of(estate(clusters={"mail": mail})), "n1")
    assert events(move_group(session, "EVS1", "N2", 900)) == ["offline", "moved", "online"]
    assert take_offline(session, "EVS1", timeout=900)["taken"]
    bring_online(session, "EVS1", 900)
    assert owner(session, "EVS1") == ("N2", "online")
    with pytest.raises((CommandFailed, WaitTimeout)) as caught:
        move_group(session, "EVS1", "N1", 5)
    assert ("exit code 1223" in str(caught.value)) == (over == "breaks_off")


def test_an_exit_code_that_nobody_knows_says_nothing_while_something_is_on_its_way() -> None:
    class Odd(LabSession):
        works = True

        def _send(self, call: Any) -> Output:
            if "moveto" not in call.line:
                return super()._send(call)
            line = re.sub(r"/wait:\d+", "/wait:1", call.line)
            return Output(4711, super()._send(replace(call, line=line)).stdout if self.works else "")

    session = Odd(world_of(estate()), "n1")
    assert move_group(session, "EVS1", "N2", 900)["after"] == {"owner": "N2", "state": "online"}
    session.works = False
    with pytest.raises(CommandFailed, match=r"N2 and is online: cluster\.exe failed \(exit code 4711"):
        move_group(session, "EVS1", "N1", 900)


@pytest.mark.ci
@pytest.mark.parametrize("do", ["drop", "refuse"])
@pytest.mark.parametrize("call", range(2, 9))
def test_offline_and_online_outlive_a_lost_connection(do: str, call: int) -> None:
    session = LabSession(world_of(estate(), [{"host": "n1", "on": f"call {call}", "do": do}]), "n1")
    take_offline(session, "EVS1", timeout=900)
    assert bring_online(session, "EVS1", 900)["after"]["state"] == "online"


def test_the_service_of_a_node_with_a_virtual_server_or_the_quorum_is_not_stopped(session: LabSession) -> None:
    with pytest.raises(Refused, match=r"owns .*EVS1"):
        stop_cluster_service(session, 300)
    move_group(session, "EVS1", "N2", 600)
    with pytest.raises(Refused, match="owns Cluster Group"):
        stop_cluster_service(session, 300)


def test_stopping_and_starting_the_service(session: LabSession) -> None:
    move_group(session, "EVS1", "N2", 600)
    move_group(session, "Cluster Group", "N2", 600)
    assert stop_cluster_service(session, 300)["changed"] is True
    assert stop_cluster_service(session, 300)["changed"] is False
    started = start_cluster_service(session, 600)
    assert started["changed"] is True
    assert started["after"] == {"service": "running", "node": "up"}
    assert start_cluster_service(session, 600)["changed"] is False


def test_one_node_of_a_cluster_at_a_time(session: LabSession) -> None:
    world = session.world
    for group in ("EVS1", "Cluster Group"):
        move_group(session, group, "N2", 600)
    stop_cluster_service(session, 300)
    with pytest.raises(Refused):
        stop_cluster_service(LabSession(world, "n2"), 300)
    with pytest.raises(Refused, match=r"not up|is down"):
        move_group(LabSession(world, "n2"), "EVS1", "N1", 60)


@pytest.mark.parametrize("times", [1, 2])
def test_a_service_that_does_not_start_is_started_once_more(times: int) -> None:
    fault = {"host": "n1", "on": "start_cluster_service", "do": "fail", "times": times}
    session = LabSession(world_of(estate(), [fault]), "n1")
    for group in ("EVS1", "Cluster Group"):
        move_group(session, group, "N2", 600)
    stop_cluster_service(session, 300)
    with pytest.raises((CommandFailed, WaitTimeout)) if times > 1 else nullcontext():
        start_cluster_service(session, 300)


def test_a_read_only_session_changes_nothing() -> None:
    session = LabSession(world_of(estate()), "n1", read_only=True)
    with pytest.raises(ReadOnlyViolation):
        move_group(session, "EVS1", "N2", 60)
    with pytest.raises(ReadOnlyViolation):
        take_offline(session, "EVS1", timeout=60)
    assert session.changes == []
    assert session.mutated is False
