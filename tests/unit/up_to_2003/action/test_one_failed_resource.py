# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A virtual server of the lab with one failed resource: its rescue, and what stays offline under an override."""

import copy

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.programs import cluster_groups
from ansible_collections.mailops.exchange.plugins.action import cluster_info
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.abandoned_resources import mark_abandoned
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.cluster_resources import MailState
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.signed_statements import Override
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions import virtual_server_recovery
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster import operations
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_words import StateWords
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.state_files import owners
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import run_task
from ansible_collections.mailops.exchange.tests.support.estates.upgradable_cluster import WorldDirectory
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

SEARCH = "Exchange MS Search Instance (EVS1)"
HTTP = "Exchange HTTP Virtual Server Instance (EVS1)"
SMTP = "Exchange SMTP Virtual Server Instance (EVS1)"
MTA = "Exchange Message Transfer Agent (EVS1)"
STORE = "Exchange Information Store (EVS1)"
OVERRIDE = Override("cluster_groups", "nobody uses it")


@pytest.fixture(params=["stays_failed", pytest.param("goes_offline", marks=pytest.mark.ci)])
def node(request):
    """Return the updated node N1, on which the upgraded EVS1 is offline. N2 is not updated."""
    estate = copy.deepcopy(CLUSTER)
    estate["hosts"]["n1"]["service_pack"] = 2
    estate["clusters"]["mail"]["virtual_servers"]["EVS1"]["service_pack"] = 2
    estate["clusters"]["mail"]["failed_resource"] = request.param
    session = LabSession(world_of(estate), "n1")
    operations.take_offline(session, "EVS1")
    return session


def evs1(node):
    return node.world.clusters["mail"].groups["EVS1"]


def not_online(node):
    return [resource.name for resource in evs1(node).resources if resource.state != "online"]


def fail_to_start(node, resource):
    evs1(node).cluster.resources[resource].fails_on = {"N1"}
    with pytest.raises(CommandFailed) as caught:
        operations.bring_online(node, "EVS1", 900)
    return caught.value


def fail_on_old_node(node):
    operations.move_group(node, "EVS1", "N2", 900)
    with pytest.raises(CommandFailed):
        operations.bring_online(node, "EVS1", 900)


def rescue(node, update="exchange2003-sp2"):
    virtual_server_recovery.restore_virtual_server(
        node, "EVS1", load()[update], WorldDirectory(node), "N2", 900, ["N1"]
    )


def unreadable(*arguments, **options):
    raise Unreadable("access is denied")


@pytest.mark.parametrize(("resource", "keeps_mail"), [(MTA, True), (SEARCH, True), (SMTP, False), (STORE, False)])
def test_the_other_resources_are_started(node, resource, keeps_mail):
    error = fail_to_start(node, resource)

    assert resource in error.message
    assert not_online(node) == [resource]
    assert read_cluster(node).mail_state("EVS1", ()) is (MailState.HAS_MAIL if keeps_mail else MailState.NO_MAIL)
    assert [event["event"] for event in error.details["events"]] == (["online"] if keeps_mail else [])


def test_the_rescue_keeps_the_group_on_the_updated_node(node):
    fail_on_old_node(node)
    evs1(node).cluster.resources[SEARCH].fails_on = {"N1"}

    with pytest.raises(CommandFailed, match="Search"):
        rescue(node)

    assert not_online(node) == [SEARCH]
    assert evs1(node).possible_owners == ["N1"]


def test_a_failed_restriction_keeps_no_mail_offline(node, monkeypatch):
    monkeypatch.setattr(virtual_server_recovery, "set_owners", unreadable)
    rescue(node)
    assert not_online(node) == []


def test_the_rescue_after_a_hotfix_bars_no_node(node):
    rescue(node, "exchange2003-kb912442")
    assert evs1(node).possible_owners == ["N1", "N2"]


def test_the_rescue_goes_on_in_an_unknown_language(node, monkeypatch):
    fail_on_old_node(node)
    monkeypatch.setattr(StateWords, "language_known", False)
    rescue(node)
    assert not_online(node) == []


def test_a_resource_that_fails_while_it_stops(node):
    operations.bring_online(node, "EVS1", 900)
    evs1(node).cluster.resources[STORE].stop_seconds = 200

    with pytest.raises(CommandFailed) as caught:
        operations.take_offline(node, "EVS1")

    assert f'cluster res "{STORE}" /prop PendingTimeout=600000' in caught.value.remedy


def test_the_rescue_starts_everything_but_what_has_just_failed(node):
    resources = evs1(node).cluster.resources
    resources[HTTP].depends_on.append(SEARCH)
    fail_to_start(node, SEARCH)
    resources[SEARCH].fails_on.clear()
    node.run(f'cluster res "{MTA}" /off /wait:60', changes=True)

    with pytest.raises(CommandFailed, match="is not started again"):
        rescue(node)

    assert not_online(node) == [SEARCH, HTTP]


TRIED_AGAIN = {"mail needs it": (SMTP, 0, MTA), "an old failure": (SEARCH, 3600, MTA), "no store": (SEARCH, 0, STORE)}


@pytest.mark.parametrize(("resource", "seconds", "offline"), TRIED_AGAIN.values(), ids=TRIED_AGAIN)
def test_what_the_rescue_tries_again(node, resource, seconds, offline):
    fail_to_start(node, resource)
    evs1(node).cluster.resources[resource].fails_on.clear()
    node.run(f'cluster res "{offline}" /off /wait:60', changes=True)
    node.clock.sleep(seconds)

    rescue(node)

    assert not_online(node) == []


def refuse(code):
    def command(name):
        raise Win32Error(code, name)

    return command


@pytest.mark.parametrize("store", ["offline", "failed"])
def test_after_a_refused_command_for_the_group_its_resources_are_started(node, store):
    evs1(node).cluster.resources[STORE].state = store
    evs1(node).cluster.online_group = refuse(5071)

    operations.bring_online(node, "EVS1", 900)

    assert not_online(node) == []


def test_a_lasting_refusal_is_reported(node):
    evs1(node).cluster.online_group = refuse(5)
    evs1(node).cluster.online_resource = refuse(5)
    with pytest.raises(CommandFailed, match="exit code 5,"):
        operations.bring_online(node, "EVS1", 900)


def test_a_failed_resource_is_taken_offline_once(node):
    fail_to_start(node, SEARCH)

    assert operations.take_offline(node, "EVS1")["after"]["state"] == "partially_online"
    assert not operations.take_offline(node, "EVS1")["changed"]


def test_a_refusal_to_take_a_failed_resource_offline_is_reported(node):
    fail_on_old_node(node)
    evs1(node).cluster.offline_resource = refuse(5)
    with pytest.raises(CommandFailed, match="exit code 5,"):
        operations.take_offline(node, "EVS1")


def test_the_rescue_needs_no_persistent_state_in_the_registry(node, monkeypatch):
    fail_on_old_node(node)
    monkeypatch.setattr(type(read_cluster(node)), "with_persistent_state", lambda state, wanted: set())
    rescue(node)
    assert not_online(node) == []


def test_a_move_goes_on_although_cluster_exe_ends_at_the_word_failed(monkeypatch):
    session = LabSession(world_of(CLUSTER), "n1")
    evs1(session).cluster.resources[SEARCH].stop_seconds = 200
    monkeypatch.setattr(
        cluster_groups,
        "_settle",
        lambda call, group, seconds: call.wait_until(lambda: group.state != "pending", seconds),
    )
    assert operations.move_group(session, "EVS1", "N2", 900)["after"] == {"owner": "N2", "state": "online"}


def test_cluster_info_has_the_words_of_the_cluster(node):
    fail_to_start(node, SEARCH)
    node.run(f'cluster res "{SEARCH}" /off /wait:60', changes=True)

    cluster = run_task(node, cluster_info.ActionModule, {})["cluster"]

    assert cluster["groups"]["EVS1"]["state"] == evs1(node).state
    assert cluster["resources"][SEARCH]["state"] == evs1(node).cluster.resources[SEARCH].state


def abandoned(node, offline, overrides=(OVERRIDE,)):
    for resource in offline:
        node.run(f'cluster res "{resource}" /off /wait:60', changes=True)
    cluster = read_cluster(node).to_dict()
    mark_abandoned(node, "n1", cluster, overrides)
    return cluster["groups"]["EVS1"].get("abandoned", [])


ABANDONED = {
    "taken offline": (SEARCH, [SEARCH], [OVERRIDE], [SEARCH]),
    "still failed": (SEARCH, [], [OVERRIDE], []),
    "no override": (SEARCH, [SEARCH], [Override("quorum", "why")], []),
    "an override for this cluster": (SEARCH, [SEARCH], [Override("cluster_groups", "why", ("MAIL",))], [SEARCH]),
    "one for another cluster": (SEARCH, [SEARCH], [Override("cluster_groups", "why", ("other",))], []),
    "a killed run has left a protocol offline": (SEARCH, [SEARCH, HTTP], [OVERRIDE], [SEARCH]),
    "it has left the store offline": (SEARCH, [SEARCH, STORE], [OVERRIDE], []),
    "mail needs it": (SMTP, [SMTP], [OVERRIDE], []),
}


@pytest.mark.parametrize(("failing", "offline", "overrides", "expected"), ABANDONED.values(), ids=ABANDONED)
def test_what_stays_offline(node, failing, offline, overrides, expected):
    fail_to_start(node, failing)
    assert abandoned(node, offline, overrides) == expected


def test_a_dependent_resource_stays_offline_too(node):
    evs1(node).cluster.resources[HTTP].depends_on.append(SEARCH)
    fail_to_start(node, SEARCH)
    assert abandoned(node, [SEARCH]) == [HTTP, SEARCH]


def test_without_the_log_the_resource_is_tried_again(node, monkeypatch):
    fail_to_start(node, SEARCH)
    monkeypatch.setattr(node, "events", unreadable)
    assert abandoned(node, [SEARCH]) == []


def test_the_state_file_gains_offline_resources_but_loses_none(node):
    def save(*offline):
        return owners.write_state_file(node, owners.make_state_file({"EVS1": "N1"}, offline={"EVS1": list(offline)}))

    save(HTTP)
    assert save(HTTP, SEARCH)
    with pytest.raises(Refused):
        save(SEARCH)
