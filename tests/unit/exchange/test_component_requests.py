# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who has requested a component's state, and what follows from that for a server and for a DAG member."""

from types import SimpleNamespace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.action import dag_info, server_maintenance
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import values
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.result_fields import Answer
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.offline_advice import describe_other_requests
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.remedies import back_in_service
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.state import Dag, Member
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import dags
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.component_requests import (
    STATES_KEY,
    read_registry,
    requesters,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.components import restrictions_by_component
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.output import registry_sections
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import RegistryReading
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.server_state import server_state
from ansible_collections.mailops.exchange.tests.support.estates.modern import dag, modern_lab, perform

WIDE = "ServerWideOffline"
HUB = "HubTransport"
UNNAMED = "Microsoft.Exchange.Data.Directory.Management.ServerComponentStatePresentationObject+RequesterDetails"
"""The text of each request in an export from Exchange 2013 CU23."""


def row(component: str, state: str, *requests: str, offline: bool = False) -> Answer:
    fields = {"Component": component, "State": state, "ServerWideOfflineIsOffline": offline}
    return Answer("Get-ServerComponentState", "ex1", {**fields, "LocalStates": [*requests], "RemoteStates": []})


def inactive(component: str, requester: str) -> Answer:
    return row(component, "Inactive", f"Requestor:{requester}; State:Inactive; Timestamp:9/28/2021 5:32:01 PM")


def registry_with(key: str, **texts: str) -> Any:
    tree = {"": {}, key: {name: ("REG_SZ", text) for name, text in texts.items()}}
    return read_registry(SimpleNamespace(registry_read=lambda trees: RegistryReading(trees={STATES_KEY: tree})))


def test_the_registry_names_every_requester() -> None:
    found = registry_with(
        "hubtransport", maintenance="1:3:5", HealthApi="1:0:5", Functional="1:1:637587651526789707", Other="on"
    )
    assert found == {HUB: {"Maintenance": "Draining", "HealthAPI": "Inactive", "Functional": "Active", "Other": "?"}}


@given(st.text("01:x -", max_size=9))
def test_only_a_zero_in_the_second_of_three_numbers_is_inactive(text: str) -> None:
    parts = text.split(":")
    expected = len(parts) == 3 and all(map(str.isdigit, parts)) and parts[1] == "0"
    assert (registry_with(WIDE, Functional=text) == {WIDE: {"Functional": "Inactive"}}) == expected


def test_a_typed_blank_stays_in_the_name() -> None:
    assert values.requesters(["Requestor:Maintenance ; State:Inactive"]) == {"Maintenance ": "Inactive"}
    output = "HKEY_USERS\n    Maintenance    REG_SZ    1:0:5\n    Maintenance     REG_SZ    1:1:4\n"
    assert list(registry_sections(output)["HKEY_USERS"]) == ["Maintenance", "Maintenance "]


def test_an_active_component_needs_no_requesters() -> None:
    assert requesters(row(WIDE, "Active", UNNAMED), None) == {}


@pytest.mark.parametrize(
    ("component", "state", "offline", "found", "counts"),
    [
        (HUB, "Draining", False, ["Active", "Draining"], True),
        (HUB, "Inactive", False, ["Inactive", "Draining"], True),
        (HUB, "Inactive", True, ["Active", "Active"], True),
        (HUB, "Inactive", False, ["Active", "Draining"], False),
        (HUB, "Draining", False, ["Inactive", "Draining"], False),
        (HUB, "Inactive", False, ["Inactive"], False),
        (HUB, "Inactive", True, ["Inactive", "?"], False),
        (WIDE, "Inactive", True, ["Active", "Active"], False),
    ],
)
def test_the_registry_counts_only_if_it_agrees_with_the_shell(
    component: str, state: str, offline: bool, found: list[str], counts: bool
) -> None:
    requests = dict(zip(("Functional", "Maintenance"), found, strict=False))
    answer = row(component, state, UNNAMED, UNNAMED, offline=offline)
    if counts:
        assert requesters(answer, {component: requests}) == requests
    else:
        with pytest.raises(Unreadable):
            requesters(answer, {component: requests})


def test_the_check_sees_the_other_requests_of_an_offline_server() -> None:
    registry = {WIDE: {"Functional": "Inactive"}, HUB: {"Maintenance": "Draining"}}
    facts = {"state": "Inactive", "requests": {}, "unread_requests": 1}
    assert restrictions_by_component({WIDE: facts}, registry) == registry
    assert restrictions_by_component({WIDE: {**facts, "unread_requests": 2}}, registry) == {WIDE: {}}


def member(answer: Answer, *, listed: bool, node: str = "up") -> Member:
    """Return EX2, which is outside the run. ``node``: what the cluster says about it."""
    names = ["EX1", "EX2"]
    fields = {"Servers": names, "OperationalServers": names, "ServersInMaintenance": ["EX2"] if listed else []}
    group = Answer(
        "Get-DatabaseAvailabilityGroup", "ex1", {**fields, "PrimaryActiveManager": "EX1", "WitnessServer": "FS1"}
    )
    facts = dags.dag_without_databases(group, {}, {"EX1": {"held": {}}, "EX2": dags.component_facts([answer])}, ())
    host = read_host_facts({"exchange": {"computer_name": "EX1"}, "nodes": {"EX1": "up", "EX2": node}}, "facts")
    return Dag.read("DAG1", facts).with_host_facts([host]).members["EX2"]


@pytest.mark.parametrize(
    ("answer", "listed", "advice"),
    [
        (inactive(WIDE, "Functional"), True, "-Requester Functional"),
        (inactive(WIDE, "Functional"), False, "-Requester Functional"),
        (inactive("HighAvailability", "Sidelined"), True, "-Requester Sidelined"),
        (row(HUB, "Draining", UNNAMED), False, "LocalStates"),
        (row(WIDE, "Active"), True, "LocalStates"),
    ],
)
def test_an_unavailable_member_gets_no_guessed_cause(answer: Answer, listed: bool, advice: str) -> None:
    found = member(answer, listed=listed)
    assert found.why_unavailable
    assert "paused" not in found.why_unavailable
    assert advice in back_in_service(found)
    assert "-Requester Maintenance" not in back_in_service(found)


@pytest.mark.parametrize(
    "answer",
    [inactive(HUB, "Sidelined"), inactive("HighAvailability", "Sidelined"), row("UMCallRouter", "Inactive", UNNAMED)],
)
def test_other_requests_leave_a_member_in_service(answer: Answer) -> None:
    assert member(answer, listed=False).why_unavailable is None


def test_a_paused_member_outside_the_run_stays_unavailable() -> None:
    assert member(row(WIDE, "Active"), listed=True, node="paused").why_unavailable == "its cluster node is paused"


@pytest.mark.ci
@pytest.mark.parametrize(("members", "is_refused"), [(2, True), (4, False)])
def test_the_copies_of_an_offline_spare_do_not_count(members: int, is_refused: bool) -> None:
    written = dag(members)
    written["hosts"]["ex2"]["components"] = {WIDE: {"Sidelined": "Inactive"}}
    with modern_lab(**written) as lab:
        result = perform(lab, server_maintenance, state="entered")
    assert result["failed"] == is_refused, result


@pytest.mark.ci
def test_a_dag_of_2019_is_read_through_a_shell_of_2013() -> None:
    written = dag()
    written["hosts"]["old"] = {"product": "2013"}
    with modern_lab(**written) as lab:
        result = perform(lab, dag_info, servers=[lab.world.hosts["old"].address])
    assert result["dags"]["DAG1"]["databases"]["DB01"]["copies"]["EX2"]["index"] == "NotApplicable"


@pytest.mark.parametrize(
    ("start_type", "more", "state"),
    [
        ("auto", {}, "offline_by_setup"),
        ("auto", {"manual_maintenance": True}, "manual_maintenance"),
        ("auto", {"unwell": {"no_mail": True, "services": ["MSExchangeIS"], "databases": []}}, "not_recovered"),
        ("disabled", {}, "disabled"),
        ("disabled", {"retired": True}, "retired"),
        ("disabled", {"retired": True, "component_requests": {HUB: {"Maintenance": "Draining"}}}, "retired"),
    ],
)
def test_the_request_of_setup_hides_no_other_state(start_type: str, more: dict[str, Any], state: str) -> None:
    services = {"MSExchangeIS": {"state": "stopped", "start_type": start_type}}
    facts = {
        "exchange": {"build": "15.2.2562.17", "role": "mailbox", "services": services},
        "offline_by_setup": {"name": "EX1", "is_edge": False, "setup": "ended"},
    }
    assert server_state("ex1", read_host_facts(facts | more, "facts")) == state


@pytest.mark.parametrize(
    ("component", "requester", "state", "has_task"),
    [
        (WIDE, "Sidelined", "Inactive", True),
        (HUB, "Maintenance", "Draining", True),
        (WIDE, "Functional", "?", False),
        (WIDE, "Functional", "Draining", False),
        ("PopProxy", "Maintenance", "Inactive", False),
    ],
)
def test_other_requests_raise_no_alarm(component: str, requester: str, state: str, has_task: bool) -> None:
    registry = {component: {requester: state}}
    assert server_state("ex1", read_host_facts({"component_requests": registry}, "facts")) == "in_service"
    assert (f"-Requester {requester}" in describe_other_requests("EX1", registry)) == has_task
