# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Moving a virtual server, taking it offline and bringing it online, as in KB 328839.

Each row has the state before, the effects of the command (none: as the lab does it), words of the outcome, and events.
"""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster import configuration
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.operations import (
    bring_online,
    move_group,
    take_offline,
)
from ansible_collections.mailops.exchange.tests.unit.up_to_2003.cluster.scripted_cluster import (
    SMTP,
    STORE,
    ScriptedNode,
    group,
    node,
)

NO_EFFECT = [group()]
ON_N2 = group(owner="N2")
SLOWLY = [group("online_pending", STORE)] * 4


def only_on_n1(cluster):
    cluster.groups["EVS1"].resources[0].possible_owners = ["N1"]


MOVES = {
    "online": ([], [], "changed", "offline moved online"),
    "already there": ([ON_N2], [], "as it was", ""),
    "a paused target": ([node("N2", "paused")], [], "the node is paused", ""),
    "no possible owner": ([only_on_n1], [], "Choose one of N1", ""),
    "slowly": ([], [*SLOWLY, group("online", owner="N2")], "changed", "offline moved online"),
    "offline stays offline": ([group("offline")], [ON_N2], "changed", "moved"),
    "offline comes online": ([group("offline")], [group("online", owner="N2")], "changed", "moved online"),
    "in service without SMTP": ([group("offline", SMTP)], [ON_N2], "changed", "offline moved online"),
    "failed stays failed": ([group("failed", STORE)], [ON_N2], "is failed on N2", ""),
    "online goes offline": ([], [group("offline", owner="N2")], "is offline on N2", "offline"),
    "it comes back": ([], NO_EFFECT, "came back to, N1", "offline online"),
    "it goes to a third node": ([], [group(owner="N3")], "went to N3", "offline online"),
}
OFFLINE = {
    "online": ([], [], "changed", "offline"),
    "already offline": ([group("offline")], [], "as it was", ""),
    "its store was offline": ([group("offline", STORE)], [group("offline")], "changed", ""),
    "slowly": ([], [*[group("offline_pending")] * 4, group("offline")], "changed", "offline"),
    "no effect": ([], NO_EFFECT, "is online", "offline"),
    "a resource fails": ([], [group("failed")], "is failed", "offline"),
    "an unknown word": ([], [group("unknown")], "Add the language", "offline"),
}
ONLINE = {
    "offline": ([group("offline")], [], "changed", "online"),
    "already online": ([], [], "as it was", ""),
    "slowly": ([group("offline")], [*SLOWLY, group("online")], "changed", "online"),
    "offline again for a moment": (
        [group("offline")],
        [*SLOWLY[:2], group("offline"), group("online")],
        "changed",
        "online",
    ),
    "the group's command skips a resource": ([group("offline", SMTP)], NO_EFFECT, "changed", "online"),
    "a resource fails": ([group("offline")], [group("failed", STORE)], "does not come online on N1", ""),
}


def check_row(row, operation, *arguments):
    before, effects, words, expected_events = row
    session = ScriptedNode(before, effects)
    outcome, events = session.attempt(operation, "evs1", *arguments)
    assert words in outcome
    assert events == expected_events
    assert bool(session.commands) == bool(effects or words == "changed")
    return session


@pytest.mark.parametrize("case", MOVES)
def test_move(case):
    check_row(MOVES[case], move_group, "n2")


@pytest.mark.ci
@pytest.mark.parametrize("case", OFFLINE)
def test_take_offline(case):
    check_row(OFFLINE[case], take_offline)


@pytest.mark.parametrize("case", ONLINE)
def test_bring_online(case):
    session = check_row(ONLINE[case], bring_online)
    assert all(command.startswith("cluster group") for command in session.commands[:1])
    # After a failure, the nine other resources are tried one by one.
    single_commands = 9 if case == "a resource fails" else int("skips" in case)
    assert len(session.commands[1:]) == single_commands


OTHER_NAMES = {
    "an unknown node": (move_group, ["EVS1", "N9"], "has no node N9"),
    "an unknown group": (move_group, ["EVS9", "N2"], "has no group EVS9"),
    "the quorum moves without an outage": (move_group, ["Cluster Group", "N2"], "changed"),
    "the quorum stays online": (take_offline, ["Cluster Group"], "holds the quorum resource"),
}


@pytest.mark.parametrize(("operation", "arguments", "words"), OTHER_NAMES.values(), ids=OTHER_NAMES)
def test_other_groups_and_nodes(operation, arguments, words):
    outcome, events = ScriptedNode().attempt(operation, *arguments)
    assert words in outcome
    assert events == ""


def test_only_exchange_goes_offline_and_what_was_offline_stays_so():
    session = ScriptedNode([group("offline", SMTP)])
    resources = session.cluster.groups["EVS1"].resources
    (smtp,) = (resource.name for resource in resources if SMTP in resource.type)
    result = take_offline(session, "EVS1")
    assert result["left"] == [smtp]
    assert not any(smtp in command for command in session.commands)
    assert {smtp, *result["taken"]} == {resource.name for resource in resources if resource.is_exchange}
    bring_online(session, "EVS1", 600, leave_offline=[smtp.upper()])
    assert [resource.name for resource in resources if resource.state != "online"] == [smtp]


def meant_to_run(session):
    return [
        each.name for each in session.cluster.groups["EVS1"].resources if each.is_exchange and each.persistent_state
    ]


def test_a_resource_that_is_offline_only_by_a_failure_is_stopped():
    session = ScriptedNode([group("offline"), group("offline", STORE, by_command=False)])
    (store,) = meant_to_run(session)

    result = take_offline(session, "EVS1")

    assert result["taken"] == [store]
    assert store not in result["left"]
    assert meant_to_run(session) == []


def test_what_a_failover_has_ended_meanwhile_is_stopped():
    session = ScriptedNode(effects=[group("offline", owner="N2", by_command=False)])
    take_offline(session, "EVS1")
    assert meant_to_run(session) == []


def test_an_offline_resource_whose_persistent_state_is_unreadable_gets_no_command(monkeypatch):
    monkeypatch.setattr(configuration, "_read_persistent_state", lambda key: None)
    session = ScriptedNode([group("offline", by_command=False)])
    assert session.attempt(take_offline, "EVS1") == ("as it was", "")
    assert session.commands == []


def test_an_unreadable_configuration_at_the_end_is_no_failure():
    def stop_and_damage(cluster):
        group("offline")(cluster)
        cluster.quorum_known = False

    session = ScriptedNode([group("offline"), group("online", SMTP)], [stop_and_damage])
    assert session.attempt(take_offline, "EVS1")[0] == "changed"
    assert len(session.commands) == 1


@pytest.mark.parametrize(("state", "is_repeated"), [("online", True), ("failed", False)])
def test_after_a_temporary_error_only_a_command_without_effect_is_repeated(state, is_repeated):
    session = ScriptedNode([group("offline"), group("online", SMTP)], [group(state, SMTP)])
    session.exit_code = 1722
    session.attempt(take_offline, "EVS1")
    assert len(session.commands) == (2 if is_repeated else 1)


@pytest.mark.parametrize("needs", [{SMTP: STORE}, {STORE: SMTP}, {SMTP: STORE, STORE: SMTP}], ids=str)
def test_a_dependent_resource_goes_offline_first(needs):
    def add_dependencies(cluster):
        by_kind = {
            kind: resource for resource in cluster.resources.values() for kind in (SMTP, STORE) if kind in resource.type
        }
        for dependent, provider in needs.items():
            by_kind[dependent].depends_on.append(by_kind[provider].name)

    before = [group("offline"), group("online", SMTP), group("online", STORE), add_dependencies]
    session = ScriptedNode(before, [group("offline")])
    (first,) = take_offline(session, "EVS1")["taken"]
    assert any(dependent in session.cluster.resources[first].type for dependent in needs)


def test_a_single_resource_that_stays_offline_is_a_failure():
    session = ScriptedNode([group("offline", SMTP)], NO_EFFECT)
    outcome, _events = session.attempt(bring_online, "EVS1", leave_offline=["another resource"])
    assert "stay offline" in outcome


#: Case -> the state before, the states that follow by themselves, the operation, and words of the outcome.
UNSETTLED = {
    "a transient state is waited for": (SLOWLY[:1], [*SLOWLY, group("offline")], take_offline, "as it was"),
    "an unknown word that passes": ([group("unknown", SMTP)], [group("offline")], take_offline, "as it was"),
    "an unknown word that stays": ([group("unknown", SMTP)], [], take_offline, "is unknown"),
    "an unknown word beside a transient state": (
        [group("unknown", SMTP)],
        [*SLOWLY, group("online")],
        bring_online,
        "as it was",
    ),
}


@pytest.mark.parametrize(("before", "later", "operation", "words"), UNSETTLED.values(), ids=UNSETTLED)
def test_no_command_is_sent_to_an_unsettled_group(before, later, operation, words):
    session = ScriptedNode(before, later=later)
    outcome, _events = session.attempt(operation, "EVS1")
    assert words in outcome
    assert session.commands == []


def test_an_unknown_word_keeps_no_group_offline():
    session = ScriptedNode([group("offline", SMTP)], [group("online")], words={"Offline": "Spenta?"})
    assert session.attempt(bring_online, "EVS1") == ("changed", "online")


@pytest.mark.parametrize(("keeps_all", "words"), [(False, "unknown language"), (True, "as it was")])
def test_nothing_goes_offline_in_an_unknown_language(keeps_all, words):
    session = ScriptedNode(words={"Online": "En ligne"})
    types = [resource.type for resource in session.cluster.resources.values()]
    outcome, _events = session.attempt(take_offline, "EVS1", types if keeps_all else [])
    assert words in outcome
    assert session.commands == []
