# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A member leaves its availability group and returns unchanged."""

import json

import pytest

from ansible_collections.mailops.exchange.lab.powershell.organization import Queue
from ansible_collections.mailops.exchange.plugins.action import (
    dag_hold,
    database_move,
    server_check,
    server_maintenance,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.guards import return_to_service
from ansible_collections.mailops.exchange.tests.support.estates.three_members import (
    DATABASES,
    active,
    estate,
    group,
    perform,
)

pytestmark = pytest.mark.ci


def test_a_member_leaves_and_comes_back_as_it_was() -> None:
    with estate(activation_policy="IntrasiteOnly") as lab:
        before = group(lab)
        gone = perform(lab, server_maintenance, state="entered")
        assert gone["failed"] is False, gone
        assert gone["changed"] is True, gone
        meanwhile = group(lab)
        assert "EX1" not in active(lab).values()
        assert meanwhile["manager"] != "EX1"
        here = meanwhile["members"]["EX1"]
        assert here["policy"] == "Blocked"
        assert set(here["held"]) == {
            "HubTransport",
            "HighAvailability",
            "ServerWideOffline",
        }
        assert not perform(lab, server_maintenance, state="entered")["changed"]

        other = perform(lab, server_maintenance, host="ex2", state="entered")
        assert other["failed"], other
        assert "EX1 is out of service" in other["msg"], other
        assert other["rule"] == "one-away"

        back = perform(lab, server_maintenance, state="left")
        assert back["failed"] is False, back
        assert back["changed"] is True, back
        after = group(lab)
        assert after["members"] == before["members"]
        assert {name: each["active"] for name, each in after["databases"].items()} == {
            name: each["active"] for name, each in before["databases"].items()
        }
        assert not perform(lab, server_maintenance, state="left")["changed"]


def test_its_messages_go_to_a_member_of_its_site() -> None:
    with estate() as lab:
        (organization,) = lab.organizations.values()
        organization.servers["ex2"].site = "Rome"
        organization.servers["ex1"].queues.append(Queue("Submission", "Undefined", 3))
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        (call,) = (entry["call"] for entry in lab.world.journal.entries if "Redirect-Message" in entry["call"])
    assert "ex3.contoso.example" in call
    assert "ex2.contoso.example" not in call


@pytest.mark.parametrize("is_broken", [False, True])
def test_only_a_broken_installation_may_keep_a_needed_copy_in_maintenance_mode(
    monkeypatch: pytest.MonkeyPatch, is_broken: bool
) -> None:
    with estate(databases={"DB01": {"copies": ["ex2", "ex1"]}}) as lab:
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        with lab.world.clock.lock:
            lab.world.mishaps.switch_off(lab.world.hosts["ex2"])
            lab.world.clock.sleep(60)
        monkeypatch.setattr(return_to_service, "has_broken_installation", lambda session: is_broken)
        again = perform(lab, server_maintenance, state="entered")
    assert again.get("rule") == (None if is_broken else "last-copy")
    assert again["failed"] is not is_broken


@pytest.mark.parametrize("outgoing", [0, 200])
def test_messages_are_redirected_although_no_internal_mail_is_queued(outgoing: int) -> None:
    with estate(idle_queues=True, outgoing_messages=outgoing) as lab:
        (organization,) = lab.organizations.values()
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        calls = [entry["call"] for entry in lab.world.journal.entries]
        left = [queue.name for queue in organization.servers["ex1"].queues if queue.messages and not queue.stays]
    assert sum("Redirect-Message" in call for call in calls) == 1
    assert left == []


@pytest.mark.parametrize("policy", ["Unrestricted", "IntrasiteOnly", "Blocked"])
@pytest.mark.parametrize("leaves_through", ["ex1", "ex2"])
def test_the_policy_is_restored_although_the_block_has_not_reached_its_site(policy: str, leaves_through: str) -> None:
    databases = {"DB01": {"copies": ["ex2", "ex1"]}}
    with estate(databases=databases, activation_policy=policy, site="Rome") as lab:
        (organization,) = lab.organizations.values()
        organization.site_link_seconds = 3 * 3600
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        assert organization.policy_in("Rome", organization.servers["ex1"]) == policy

        servers = [lab.world.hosts[leaves_through].address]
        assert not perform(lab, server_maintenance, state="left", servers=servers)["failed"]
        assert organization.servers["ex1"].activation_policy == policy


def test_the_block_for_switchovers_is_undone_although_it_has_not_reached_its_site() -> None:
    move = {"step": "move_database", "host": "ex1", "object": "DB01", "node": "EX2", "blocks": "EX1"}
    with estate(site="Rome") as lab:
        (organization,) = lab.organizations.values()
        organization.site_link_seconds = 3 * 3600
        assert not perform(lab, dag_hold, state="saved", dag="DAG1")["failed"]
        assert not perform(lab, database_move, steps=[move])["failed"]
        assert organization.servers["ex1"].activation_policy == "Blocked"

        own_site = [lab.world.hosts["ex1"].address]
        assert not perform(lab, dag_hold, state="released", dag="DAG1", servers=own_site)["failed"]
        assert organization.servers["ex1"].activation_policy == "Unrestricted"


@pytest.mark.release(ci=["refuse-21", "refuse-27"])
@pytest.mark.parametrize("number", range(9, 32, 6))
@pytest.mark.parametrize("do", ["drop", "refuse"])
def test_maintenance_mode_survives_the_loss_of_any_cmdlet_response(do: str, number: int) -> None:
    with estate([{"host": "ex2", "on": f"shell call {number}", "do": do}]) as lab:
        for state in ("entered", "left"):
            done = perform(lab, server_maintenance, state=state)
            assert not done["failed"], done
        here = group(lab)["members"]["EX1"]
        assert here["policy"] == "Unrestricted"
        assert here["node"] == "up"
        assert here["held"] == {}


def test_the_cluster_says_itself_whether_it_can_do_without_a_member() -> None:
    """An administrator has removed the votes of the other members, though all of them are up."""
    with estate() as lab:
        with lab.world.clock.lock:
            lab.world.failover["DAG1"].found(weights={"ex2": 0, "ex3": 0})
        stays = perform(lab, server_maintenance, state="entered")
        assert stays["failed"], stays
        assert stays["rule"] == "quorum", stays
        assert "Get-ClusterNode" in stays["remedy"]
        assert not perform(lab, server_maintenance, host="ex2", state="entered")["failed"]


def test_an_activation_block_set_by_an_operator_is_kept() -> None:
    with estate(activation_policy="Blocked", node_state="paused") as lab:
        perform(lab, database_move, moves=[{"database": name, "to": "EX2"} for name in ("DB01", "DB02")])
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        assert not perform(lab, server_maintenance, state="left")["failed"]
        assert group(lab)["members"]["EX1"]["policy"] == "Blocked"
        assert lab.world.failover["DAG1"].state(lab.world.hosts["ex1"]) == "paused"


def test_a_database_that_returned_to_a_drained_member_is_switched_over_again() -> None:
    with estate() as lab:
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        perform(lab, database_move, moves=[{"database": "DB01", "to": "EX1"}])
        assert active(lab)["DB01"] == "EX1"
        again = perform(lab, server_maintenance, state="entered")
        assert again["failed"] is False, again
        assert again["changed"] is True, again
        assert active(lab)["DB01"] != "EX1", again


@pytest.mark.release(ci=["FailedAndSuspended-0"])
@pytest.mark.parametrize(("status", "hours"), [("Failed", 0), ("FailedAndSuspended", 0), ("FailedAndSuspended", 24)])
def test_an_unhealthy_member_is_reported_and_returned_to_service(status: str, hours: int) -> None:
    """This includes lagged copies, which always have logs to replay."""
    with estate(databases={**DATABASES, "DB03": {**DATABASES["DB03"], "lag_hours": {"ex1": hours}}}) as lab:
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        (organization,) = lab.organizations.values()
        ill = next(each for each in organization.databases if each.name == "DB03").copy_on("ex1")
        ill.lasting = status
        back = perform(lab, server_maintenance, state="left", copies_timeout=60)
        assert back["failed"]
        assert f"its copy of DB03 is {status}" in back["msg"]
        assert "Test-ReplicationHealth EX1" in back["remedy"]
        assert (r"Update-MailboxDatabaseCopy DB03\EX1" in back["remedy"]) is (status != "Failed"), back["remedy"]
        assert group(lab)["members"]["EX1"]["held"] == {}
        assert "its copy of DB03" in perform(lab, server_maintenance, state="left", copies_timeout=60)["msg"]
        ill.lasting = "Healthy"
        for unused in range(2):
            assert not perform(lab, server_maintenance, state="left")["failed"]


def test_a_lagged_copy_with_only_a_replay_queue_counts_as_healthy() -> None:
    with estate(databases={"DB01": {"copies": ["ex2", "ex3", "ex1"], "lag_hours": {"ex1": 24}}}) as lab:
        before = perform(lab, server_check, web_port=0)["look"]
        assert before["found"]["copies"] == {"DB01": ""}, before
        (organization,) = lab.organizations.values()
        organization.databases[0].copy_on("ex1").lasting = "FailedAndSuspended"
        after = perform(lab, server_check, web_port=0, before=before, settle_timeout=60)
    assert after["failed"], after
    assert "its copy of DB01 is FailedAndSuspended" in after["msg"], after


def test_a_member_is_back_when_its_content_indexes_are() -> None:
    """An index that was incomplete before is not waited for, but other problems of that copy are still reported."""
    with estate(product="2016") as lab:
        (organization,) = lab.organizations.values()
        copies = {each.name: each.copy_on("ex1") for each in organization.databases}
        copies["DB03"].indexing = 1e6
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        copies["DB04"].indexing = 900.0
        back = perform(lab, server_maintenance, state="left")
        assert not back["failed"], back
        assert copies["DB04"].indexing == 0 < copies["DB03"].indexing, back
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        copies["DB03"].lasting = "FailedAndSuspended"
        assert "its copy of DB03 is FailedAndSuspended" in perform(lab, server_maintenance, state="left")["msg"]


def test_a_database_fails_back_with_its_previous_content_index_state() -> None:
    """Exchange refuses to activate a copy without a complete index, unless that check is skipped."""
    with estate(product="2016") as lab:
        (organization,) = lab.organizations.values()
        database = next(each for each in organization.databases if each.name == "DB01")
        database.copy_on("ex1").indexing = 1e6
        assert database.server.lower() == "ex1"
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        assert database.server.lower() != "ex1"
        back = perform(lab, server_maintenance, state="left")
        assert not back["failed"], back
        assert database.server.lower() == "ex1", back


@pytest.mark.parametrize("state", ["Failed", "FailedAndSuspended"])
def test_a_content_index_that_stays_failed_is_reported_with_a_remedy(state: str) -> None:
    """The run waits for indexes that are not complete yet, and some minutes for one that has failed."""
    with estate(product="2016") as lab:
        (organization,) = lab.organizations.values()
        copies = {each.name: each.copy_on("ex1") for each in organization.databases}
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        copies["DB03"].broken_index, copies["DB04"].indexing = state, 1500.0
        begun = lab.world.clock.time
        back = perform(lab, server_maintenance, state="left")
        assert back["failed"], back
        assert f"its copy of DB03 has a content index that is {state}" in back["msg"], back
        assert r"(Update-MailboxDatabaseCopy DB03\EX1 -CatalogOnly)" in back["remedy"]
        assert "DB04" not in back["msg"]
        assert 1500 < lab.world.clock.time - begun < 2400
        copies["DB03"].broken_index = ""
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        copies["DB03"].broken_index = state
        lab.world.clock.after(600, lambda: setattr(copies["DB03"], "broken_index", ""))
        back = perform(lab, server_maintenance, state="left")
        assert not back["failed"], back
        assert not copies["DB03"].broken_index, back


@pytest.mark.parametrize(("times", "leaves"), [(3, True), (99, False)])
def test_a_database_on_its_way_to_another_member_is_waited_for(times: int, *, leaves: bool) -> None:
    moving = {"host": "ex2", "on": "answer Get-MailboxDatabaseCopyStatus Status", "do": "other", "value": "Mounting"}
    with estate([{**moving, "times": times}]) as lab:
        gone = perform(lab, server_maintenance, state="entered")
    assert gone["failed"] is not leaves, gone
    assert leaves or "its status is Mounting" in gone["msg"], gone


@pytest.mark.parametrize(("seconds", "behind"), [(40, False), (60, True)])
def test_a_copy_is_behind_only_if_it_stays_so(seconds: int, behind: bool) -> None:
    """Only a copy that was behind all the time is not waited for after the update."""
    with estate(databases={"DB01": {"copies": ["ex2", "ex3", "ex1"], "burst_seconds": seconds}}) as lab:
        with lab.world.clock.lock:
            lab.world.clock.sleep(60 - lab.world.clock.now() % 60)
        entered = perform(lab, server_maintenance, state="entered", copies_left=1)
        assert not entered["failed"], entered
        saved = json.loads(lab.world.hosts["ex1"].files.read(r"C:\Windows\mailops\roll\server.json"))
    assert saved["maintenance"]["member"]["not_ready"] == ["DB01"] * behind
