# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module server_maintenance: a server enters maintenance mode and leaves it unchanged, also if calls are lost."""

from contextlib import nullcontext
from datetime import datetime
from typing import Any
from unittest.mock import patch

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.powershell import cmdlets
from ansible_collections.mailops.exchange.lab.powershell.active_manager import carry_out
from ansible_collections.mailops.exchange.lab.powershell.cmdlets import CMDLETS
from ansible_collections.mailops.exchange.lab.powershell.organization import Queue
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows import tasks
from ansible_collections.mailops.exchange.plugins.action import dag_hold, server_maintenance
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.cmdlets import order_shell_servers
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.waiting.restarts import remember_restart
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.dag_member import Membership
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.service_snapshot import (
    take_snapshot,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.server_record import (
    SERVICES,
    write_entries,
)
from ansible_collections.mailops.exchange.tests.support.estates import modern, three_members
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import changes
from ansible_collections.mailops.exchange.tests.support.estates.modern import dag, modern_lab, unchanged
from ansible_collections.mailops.exchange.tests.support.estates.single_server import asked, estate, perform, server
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_messages import handed_over
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    LATE,
    add_fault,
    both_timeouts,
    denied,
    ends_late,
    failing,
    failing_cmdlet,
    is_starting,
    later,
    passing_fault,
    set_service,
    starts_late,
    take_short_steps,
    takes_effect_late,
)

pytestmark = pytest.mark.ci

EDGE = {"ex1": {"product": "se", "role": "edge"}}


def test_out_of_service_and_back() -> None:
    with estate() as lab:
        would = perform(lab, "entered", check=True)
        assert would["changed"] is True
        assert would["after"] == {"serving": False}
        assert not any(entry["changes"] for entry in lab.world.journal.entries)

        gone = perform(lab, "entered", hand_to=["ex2.contoso.example"])
        assert gone["failed"] is False, gone
        assert gone["changed"] is True, gone
        assert gone["messages_left"] == 0, gone
        assert asked(lab) == {
            "HubTransport": {"Sidelined": "Inactive", "Maintenance": "Draining"},
            "ServerWideOffline": {"Maintenance": "Inactive"},
        }
        assert sum(queue.messages for queue in server(lab, "ex2").queues if queue.name == "Submission") >= 3
        left = {queue.name: queue.messages for queue in server(lab).queues}
        assert left == {"3": 0, "Submission": 0, r"Shadow\7": 5, r"Shadow\20": 40}
        assert any("ServerWideOffline -Requester Maintenance -State Inactive" in call for call in shell_calls(lab))
        assert not perform(lab, "entered")["changed"]

        # A setup that failed halfway leaves this state.
        server(lab).ask("Monitoring", "Functional", "Inactive")
        back = perform(lab, "left")
        assert back["failed"] is False, back
        assert back["changed"] is True, back
        assert back["lifted"] == ["Monitoring"], back
        assert asked(lab) == {"HubTransport": {"Sidelined": "Inactive"}}
        assert not perform(lab, "left")["changed"]
        assert (
            (gone["before"], gone["after"])
            == (back["after"], back["before"])
            == ({"serving": True}, {"serving": False})
        )
        assert gone["switched"] < back["switched"]
        assert "-State Active" in str(gone["by_hand"])
        transport = [
            call.split()[1] for call in changes(lab.world) if call.startswith("sc ") and '"MSExchangeTransport"' in call
        ]
        assert transport == ["stop", "start"] * 2


def test_a_backup_running_at_the_start_of_maintenance_mode_is_reported() -> None:
    with estate(backups={"running": True}) as lab:
        (told,) = perform(lab, "entered")["due"]
        assert told.startswith("A backup of Mailbox Database "), told
        assert " was running when EX1 entered maintenance mode" in told
        # A run that continues after an interrupted one reports it, too.
        assert perform(lab, "entered")["due"] == [told]


def shell_calls(lab: Lab) -> list[str]:
    """Return the cmdlets that Exchange's shells have received, in order."""
    return [entry["call"] for entry in lab.world.journal.entries if entry["channel"] == "shell"]


@pytest.fixture(scope="module")
def undisturbed() -> list[str]:
    """Return the cmdlets of an undisturbed run. The number of repeated checks depends on how long a state takes."""
    with estate() as lab:
        perform(lab, "entered", hand_to=["ex2.contoso.example"])
        perform(lab, "left")
        return shell_calls(lab)


@pytest.mark.release(ci=["refuse-ServerWideOffline -Requester Maintenance -State Inactive"])
@pytest.mark.parametrize(
    ("do", "struck"),
    [
        ("drop", "HubTransport -Requester Maintenance -State Draining"),
        ("refuse", "Redirect-Message"),
        ("refuse", "ServerWideOffline -Requester Maintenance -State Inactive"),
        ("drop", "HubTransport -Requester Maintenance -State Active"),
    ],
)
def test_maintenance_mode_survives_the_loss_of_any_call(undisturbed: list[str], do: str, struck: str) -> None:
    number = next(index for index, call in enumerate(undisturbed, 1) if struck in call)
    with estate([{"host": "ex2", "on": f"shell call {number}", "do": do}]) as lab:
        gone = perform(lab, "entered", hand_to=["ex2.contoso.example"])
        assert not gone["failed"], gone
        assert server(lab).offline, gone
        assert not perform(lab, "left")["failed"]
        assert asked(lab) == {"HubTransport": {"Sidelined": "Inactive"}}
        assert lab.world.hosts["ex1"].service_running("MSExchangeTransport")
        assert struck in shell_calls(lab)[number - 1]


def test_a_run_that_was_cut_off_is_gone_on_with() -> None:
    """The connection is lost when the server is drained, but not offline yet."""
    faults = [{"host": "ex2", "on": f"shell call {number}", "do": "refuse"} for number in (10, 11, 12)]
    with estate(faults) as lab:
        assert perform(lab, "entered")["failed"]
        assert not server(lab).offline
        assert not perform(lab, "entered")["failed"]
        assert server(lab).offline
        assert not perform(lab, "left")["failed"]
        assert asked(lab) == {"HubTransport": {"Sidelined": "Inactive"}}


def test_a_rerun_saves_the_state_that_a_killed_run_did_not_save() -> None:
    """The server is out of service. Until the note contains that, the plan still includes the step."""
    with estate() as lab:
        perform(lab, "entered")
        last = lab.world.journal.count("ex1")
    faults = [{"host": "ex1", "on": f"call {number}", "do": "refuse"} for number in range(last, last + 7)]
    with estate(faults) as lab:
        assert perform(lab, "entered")["failed"]
        assert server(lab).offline
        assert [perform(lab, "entered")["changed"] for unused in range(2)] == [True, False]
        assert not perform(lab, "left")["failed"]


def test_maintenance_mode_set_by_an_administrator_is_left_alone() -> None:
    with estate(components={"HubTransport": {"Maintenance": "Draining"}}) as lab:
        for state in ("entered", "left"):
            result = perform(lab, state)
            assert result["failed"]
            assert "this collection did not put it there" in result["msg"]
            assert "-Requester Maintenance -State Active" in result["remedy"]
        assert not any(entry["changes"] for entry in lab.world.journal.entries)


@pytest.mark.parametrize(
    ("servers", "order"),
    [
        (["EX1.contoso.example", "ex2.contoso.example"], ["ex2.contoso.example", "EX1.contoso.example"]),
        (["10.0.0.1", "10.0.0.2", "ex3"], ["10.0.0.2", "ex3", "10.0.0.1"]),
        (["ex1"], ["ex1"]),
    ],
)
def test_the_server_at_hand_is_asked_last(servers: list[str], order: list[str]) -> None:
    assert order_shell_servers(servers, "EX1", "10.0.0.1") == order


def test_without_redirecting_the_messages_wait_on_the_server(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cmdlets, "_MOST_QUEUES", 5)
    with estate() as lab:
        (organization,) = lab.organizations.values()
        organization.roles[rf"{lab.world.prefix}\exsetup"] = set(CMDLETS) - {"Redirect-Message"}
        # More queues than Get-Queue returns precede the one with the messages.
        server(lab).queues[:0] = [Queue(str(number)) for number in range(5)]
        gone = perform(lab, "entered", hand_to=["ex2.contoso.example"], timeout=60)
        assert gone["failed"] is False
        assert gone["messages_left"] == 3
        assert server(lab).offline
        assert "3 messages are still queued" in gone["msg"]


@pytest.mark.parametrize(("more", "left"), [([], 3), (["ex2.contoso.example"], 0)])
def test_a_server_that_does_not_take_the_messages_stops_nobody(more: list[str], left: int) -> None:
    with estate() as lab:
        gone = perform(lab, "entered", hand_to=["ex9.contoso.example", *more], timeout=60)
        assert gone["failed"] is False, gone
        assert gone["messages_left"] == left, gone
        assert server(lab).offline, gone


def test_servers_that_do_not_answer_are_no_unreachable_host() -> None:
    with estate() as lab:
        result = perform(lab, "entered", port=1)
        assert result["failed"]
        assert "unreachable" not in result
        assert "another Exchange server" in result["remedy"]


@pytest.mark.parametrize("others", [[], ["ex2"]])
def test_without_any_iis_the_snap_in_returns_the_only_server_of_an_organisation(others: list[str]) -> None:
    hosts = {name: {"product": "se", "remote_shell": False} for name in ("ex1", *others)}
    with Lab(complete({"speed": 0, "hosts": hosts})) as lab, handed_over(lab):
        assert not perform(lab, "entered", cmdlets="local")["failed"]
        for name in hosts:
            lab.world.hosts[name].services["W3SVC"].state = "stopped"
        lab.world.faults.load([{"host": "ex1", "on": "start W3SVC", "do": "fail", "times": 99}])
        assert "mailops_exchange_snap_in" in perform(lab, "left", cmdlets="local")["remedy"]
        told = perform(lab, "left", cmdlets="local", snap_in=True)["msg"]
        assert server(lab).offline == bool(others)
        assert ("EX1 is not the only server" if others else "EX1 is back in service, but not everything") in told


@both_timeouts
def test_queues_that_drain_late_are_waited_for(timeout: int, in_time: bool) -> None:
    with estate() as lab:
        passing_fault(lab.world.hosts["ex1"], "answer Get-Queue MessageCount", "other", value=1)

        result = perform(lab, "entered", hand_to=["ex2.contoso.example"], timeout=timeout)

    assert result["failed"] is False
    assert (result["messages_left"] == 0) == in_time


@both_timeouts
def test_the_queues_of_an_edge_server_are_waited_for(timeout: int, in_time: bool) -> None:
    with modern_lab(hosts={"ex1": {"product": "se", "role": "edge", "queue_minutes": LATE / 60}}) as lab:
        result = modern.perform(lab, server_maintenance, state="entered", queue_timeout=timeout)

    assert result["failed"] is False
    assert (result["messages_left"] == 0) == in_time


def test_a_service_that_starts_late_is_waited_for() -> None:
    with estate() as lab:
        host = lab.world.hosts["ex1"]
        perform(lab, "entered", hand_to=["ex2.contoso.example"])
        set_service(host, "MSExchangeDelivery", "stopped")
        add_fault(host, "start MSExchangeDelivery", "late", minutes=2 * LATE / 60, times=1)

        assert not perform(lab, "left")["failed"]
        assert host.service_running("MSExchangeDelivery")


@pytest.mark.release
def test_the_end_of_setup_is_waited_for() -> None:
    with estate() as lab:
        perform(lab, "entered", hand_to=["ex2.contoso.example"])
        installer = ends_late(lab.world.hosts["ex1"], "ExSetup.exe")

        assert not perform(lab, "left")["failed"]
        assert installer.ended
        assert not server(lab).offline


@pytest.mark.release
def test_cmdlets_that_respond_late_are_waited_for() -> None:
    with estate() as lab:
        perform(lab, "entered", hand_to=["ex2.contoso.example"])
        is_starting(lab.world.hosts["ex2"], "W3SVC")

        result = perform(lab, "left")

        assert not result["failed"]
        assert not server(lab).offline


@pytest.mark.release
@pytest.mark.parametrize("mounts", [True, False])
def test_a_database_has_to_be_mounted_again(mounts: bool) -> None:
    with estate(databases={"DB01": {"host": "ex1"}}) as lab:
        perform(lab, "entered", hand_to=["ex2.contoso.example"])
        fault = passing_fault(lab.world.hosts["ex1"], "answer Get-MailboxDatabase Mounted", "other", value=False)

        with nullcontext() if mounts else failing_cmdlet(lab.world, "Mount-Database"):
            result = perform(lab, "left")

        assert result["failed"] == (not mounts)
        assert fault.left == (not mounts)
        assert server(lab).offline is False


@both_timeouts
@pytest.mark.release
def test_copies_that_catch_up_late_are_waited_for(timeout: int, in_time: bool) -> None:
    with modern_lab(**dag()) as lab:
        assert not modern.perform(lab, server_maintenance, state="entered")["failed"]
        passing_fault(
            lab.world.hosts["ex1"], "answer Get-MailboxDatabaseCopyStatus CopyQueueLength", "other", value=500
        )

        result = modern.perform(lab, server_maintenance, state="left", copies_timeout=timeout)

        assert result["failed"] is not in_time, result["msg"]
        assert not server(lab).offline


@pytest.mark.release
def test_a_member_that_joins_its_cluster_late_is_waited_for() -> None:
    with modern_lab(**dag()) as lab:
        assert not modern.perform(lab, server_maintenance, state="entered")["failed"]
        member = lab.world.failover["DAG1"].members["ex1"]
        member.joined = False
        later(lab.world, lambda: setattr(member, "joined", True))

        result = modern.perform(lab, server_maintenance, state="left")

        assert not result["failed"]
        assert lab.world.failover["DAG1"].state(lab.world.hosts["ex1"]) == "up"


@pytest.mark.parametrize("cmdlet", ["Set-ServerComponentState", "Set-MailboxServer", "Move-ActiveMailboxDatabase"])
def test_a_member_does_not_go_offline_after_a_failed_cmdlet(cmdlet: str) -> None:
    with modern_lab(**dag()) as lab, failing_cmdlet(lab.world, cmdlet):
        result = modern.perform(lab, server_maintenance, state="entered")

        assert result["failed"]
        assert cmdlet in result["msg"]
        assert not server(lab).offline


@pytest.mark.release
def test_a_transport_service_that_does_not_start_is_told_to_the_record() -> None:
    with estate() as lab:
        perform(lab, "entered", hand_to=["ex2.contoso.example"])
        with failing("sc start MSExchangeTransport"):
            result = perform(lab, "left", timeout=30)

    assert result["failed"]
    assert "MSExchangeTransport" in result["msg"]
    assert result["details"]["serving"]
    assert result["details"]["lacks_mail_service"]


@pytest.mark.release
def test_a_core_group_that_moves_late_is_waited_for() -> None:
    pair = dag()
    pair["dags"]["DAG1"]["core_seconds"] = 100
    with modern_lab(**pair) as lab:
        take_short_steps(lab.world)

        assert not modern.perform(lab, server_maintenance, state="entered")["failed"]
        assert three_members.group(lab)["manager"] == "EX2"


@pytest.mark.release
def test_a_partner_that_restarts_once_more_is_waited_for() -> None:
    with modern_lab(**dag()) as lab:
        remember_restart("ex2", "2026-12-01T00:00:00+00:00")
        take_short_steps(lab.world)
        with lab.world.clock.lock:
            lab.world.hosts["ex2"].crash(comes_back=True)
            lab.world.clock.sleep(30)

        result = modern.perform(lab, server_maintenance, state="entered", servers=[lab.world.hosts["ex1"].address])

        assert not result["failed"], result["msg"]
        assert three_members.active(lab) == {"DB01": "EX2"}


@pytest.mark.release
def test_a_database_on_its_way_to_a_partner_is_waited_for() -> None:
    with modern_lab(**dag()) as lab:
        fault = passing_fault(
            lab.world.hosts["ex2"], "answer Get-MailboxDatabaseCopyStatus Status", "other", value="Mounting", seconds=90
        )

        result = modern.perform(lab, server_maintenance, state="entered")

    assert result["failed"] is False, result["msg"]
    assert fault.left is False, result["msg"]


@both_timeouts
@pytest.mark.release
def test_an_edge_server_that_pauses_late_is_waited_for(timeout: int, in_time: bool) -> None:
    with modern_lab(hosts=EDGE) as lab:
        host = lab.world.hosts["ex1"]

        with takes_effect_late(lab.world, host.service_manager, "pause"):
            result = modern.perform(lab, server_maintenance, state="entered", timeout=timeout)

        assert result["failed"] is not in_time, result["msg"]
        assert (host.services["MSExchangeTransport"].state == "paused") is in_time


@pytest.mark.release
def test_an_edge_server_that_continues_late_is_waited_for() -> None:
    with modern_lab(hosts=EDGE) as lab:
        host = lab.world.hosts["ex1"]
        modern.perform(lab, server_maintenance, state="entered")

        with takes_effect_late(lab.world, host.service_manager, "resume"):
            result = modern.perform(lab, server_maintenance, state="left")

        assert result["failed"] is False
        assert host.services["MSExchangeTransport"].state == "running"


@pytest.mark.release
@pytest.mark.parametrize(("before", "state", "verb"), [("left", "entered", "pause"), ("entered", "left", "continue")])
def test_a_failed_command_on_an_edge_server_fails_the_task(before: str, state: str, verb: str) -> None:
    with modern_lab(hosts=EDGE) as lab:
        modern.perform(lab, server_maintenance, state=before)

        with failing(f"sc {verb}"):
            result = modern.perform(lab, server_maintenance, state=state)

    assert result["failed"]
    assert f"did not {verb}: error 5" in result["msg"]


@both_timeouts
@pytest.mark.release
@pytest.mark.parametrize("role", ["tools", "edge"])
def test_a_late_service_is_waited_for_on_a_host_without_mailboxes(role: str, timeout: int, in_time: bool) -> None:
    with modern_lab(hosts={"ex1": {"product": "2019", "role": role}}) as lab:
        host = lab.world.hosts["ex1"]
        with modern.session_to(lab) as session:
            write_entries(session, {SERVICES: take_snapshot(session)})
        set_service(host, "mpssvc", "stopped")
        passing_fault(host, "start mpssvc", "fail")

        result = modern.perform(lab, server_maintenance, state="left", timeout=timeout)

        assert result["failed"] is not in_time, result["msg"]
        assert host.service_running("mpssvc") is in_time


@pytest.mark.release
@pytest.mark.parametrize(("seconds", "in_time"), [(90, True), (900, False)])
def test_a_database_that_leaves_late_is_waited_for(seconds: int, in_time: bool) -> None:
    with modern_lab(**dag()) as lab:
        (organization,) = lab.organizations.values()
        group = organization.dags["DAG1"]
        moving = group.moving

        def move_later(*arguments: Any) -> list[float]:
            later(lab.world, lambda: carry_out(lab.world, moving(*arguments)), seconds)
            return []

        with patch.object(group, "moving", move_later):
            result = modern.perform(lab, server_maintenance, state="entered")

        assert result["failed"] == (not in_time), result["msg"]
        assert server(lab).offline == in_time, result["msg"]
        assert ("DB01 did not switch over" in result["msg"]) is not in_time


@pytest.mark.release
@pytest.mark.parametrize(("seconds", "in_time"), [(10, True), (LATE, False)])
def test_a_local_shell_gets_some_time_to_end_by_itself(seconds: int, in_time: bool) -> None:
    with estate() as lab:
        host = lab.world.hosts["ex1"]
        delete = tasks.delete

        def delete_slowly(on_host: Any, name: str) -> None:
            """Hold up the script, which deletes its own task at its end."""
            if name in host.tasks and not end.called:
                lab.world.clock.sleep(seconds)
            delete(on_host, name)

        with patch.object(tasks, "delete", delete_slowly), patch.object(tasks, "end", wraps=tasks.end) as end:
            result = perform(lab, "entered", cmdlets="local", check=True)

        assert result["failed"] is False, result["msg"]
        assert end.called == (not in_time), result["msg"]
        assert host.tasks == {}, result["msg"]


@pytest.mark.release
@pytest.mark.parametrize("method", ["pause", "move_core"])
def test_a_member_does_not_go_offline_if_its_cluster_refuses(method: str) -> None:
    with modern_lab(**dag()) as lab, denied(lab.world.failover["DAG1"], method):
        result = modern.perform(lab, server_maintenance, state="entered")

        assert result["failed"], result["msg"]
        assert not server(lab).offline, result["msg"]


@pytest.mark.release
def test_a_node_that_stays_paused_fails_the_task_but_transports_mail() -> None:
    with modern_lab(**dag()) as lab:
        modern.perform(lab, server_maintenance, state="entered")

        with denied(lab.world.failover["DAG1"], "resume"):
            result = modern.perform(lab, server_maintenance, state="left")

        assert lab.world.hosts["ex1"].service_running("MSExchangeTransport") is True
        assert asked(lab) == {}
        assert result["failed"]
        assert "cluster" in result["msg"]
        assert not modern.perform(lab, server_maintenance, state="left")["failed"]
        assert lab.world.failover["DAG1"].paused == []


@pytest.mark.release
def test_replication_is_restarted_only_when_all_controllers_can_know_the_interval() -> None:
    """Domain controllers notify each other after 15 seconds."""
    with three_members.estate(every=60) as lab:
        three_members.perform(lab, dag_hold, dag="DAG1")
        three_members.perform(lab, server_maintenance, state="entered")
        lab.world.hosts["ex1"].services["MSExchangeRepl"].stop_seconds = 0
        earlier_calls = len(lab.world.journal.entries)

        assert not three_members.perform(lab, server_maintenance, state="left", databases=False)["failed"]

    def time_of(*words: str) -> datetime:
        entries = lab.world.journal.entries[earlier_calls:]
        return datetime.fromisoformat(
            next(entry["time"] for entry in entries if all(word in entry["call"] for word in words))
        )

    assert (time_of("sc start", "MSExchangeRepl") - time_of("-PreferenceMoveFrequency")).total_seconds() > 15


def maintain(lab: Lab, state: str, **options: Any) -> dict[str, Any]:
    """Run the module on ex1, or on the option ``host``."""
    return modern.perform(lab, server_maintenance, state=state, **options)


@pytest.mark.release
@pytest.mark.parametrize(("host", "other", "goes_first"), [("ex1", "ex2", True), ("ex2", "ex1", False)])
def test_of_two_members_that_begin_together_the_first_waits_until_the_other_has_backed_off(
    host: str, other: str, goes_first: bool
) -> None:
    read = Membership.members_in_maintenance
    with modern_lab(**dag()) as lab:

        def collide_once(member: Membership) -> list[str]:
            if readings.call_count == 1:
                server(lab, other).ask("HubTransport", "Maintenance", "Draining")
                later(lab.world, lambda: server(lab, other).ask("HubTransport", "Maintenance", "Active"), 55)
            return read(member)

        with patch.object(Membership, "members_in_maintenance", autospec=True, side_effect=collide_once) as readings:
            result = maintain(lab, "entered", host=host)
        assert server(lab, host).offline == goes_first
        assert result.get("rule") == (None if goes_first else "one-away")
        assert (server(lab, host).state("HubTransport") == "Active") is not goes_first


@pytest.mark.release
@pytest.mark.parametrize(("databases", "active"), [(True, "EX1"), (False, "EX2")])
def test_a_member_hands_over_its_duties_and_gets_them_back(databases: bool, active: str) -> None:
    with modern_lab(**dag()) as lab:
        maintain(lab, "entered")
        assert not maintain(lab, "entered")["changed"]
        assert asked(lab)["HighAvailability"] == {"Maintenance": "Inactive"}
        member = three_members.group(lab)["members"]["EX1"]
        assert member["policy"] == "Blocked"
        assert len(lab.world.failover["DAG1"].paused) == 1
        assert not maintain(lab, "left", databases=databases)["failed"]
        found = three_members.group(lab)
        assert found["members"]["EX1"]["policy"] == "Unrestricted"
        assert found["databases"]["DB01"]["active"] == active


@pytest.mark.release
def test_enough_copies_members_and_votes_have_to_stay() -> None:
    with modern_lab(**dag(members=3)) as lab:
        with unchanged(lab.world):
            assert maintain(lab, "entered", copies_left=3)["failed"]
        assert not maintain(lab, "entered", copies_left=2)["failed"]
        assert maintain(lab, "entered", host="ex3")["rule"] == "one-away"
        assert maintain(lab, "entered", host="ex3", at_once=["ex1.contoso.example"])["rule"] == "quorum"


@pytest.mark.release
def test_a_member_that_is_down_has_to_be_declared_dead() -> None:
    with modern_lab(**dag(members=4)) as lab:
        with lab.world.clock.lock:
            lab.world.hosts["ex4"].crash(comes_back=False)
            lab.world.clock.sleep(60)
        assert perform(lab, "entered", check=True)["failed"]
        assert not perform(lab, "entered", check=True, dead_members=["EX4"])["failed"]


@pytest.mark.release
def test_a_standby_copy_is_activated_only_on_request() -> None:
    with modern_lab(**dag()) as lab:
        add_fault(
            lab.world.hosts["ex2"], "answer Get-MailboxDatabaseCopyStatus ActivationSuspended", "other", value=True
        )
        assert maintain(lab, "entered")["failed"]
        assert not maintain(lab, "entered", standby_copies=True)["failed"]
        assert "-ActivateOnServer EX2" in str(shell_calls(lab))


@pytest.mark.release
@pytest.mark.parametrize("options", [{"wait": False}, {"tell_only": ["copies"]}], ids=str)
def test_copies_that_stay_behind_need_not_fail_the_task(options: dict[str, Any]) -> None:
    with modern_lab(**dag()) as lab:
        maintain(lab, "entered")
        add_fault(lab.world.hosts["ex1"], "answer Get-MailboxDatabaseCopyStatus CopyQueueLength", "other", value=500)
        result = maintain(lab, "left", copies_timeout=30, **options)
        assert result["failed"] is False
        assert ("copy queue" in str(result.get("due"))) == ("tell_only" in options)
        assert not server(lab).offline
        assert "-ActivateOnServer EX1" not in str(shell_calls(lab))


@pytest.mark.release
def test_a_replication_check_that_passes_late_is_waited_for() -> None:
    with modern_lab(**dag()) as lab:
        maintain(lab, "entered")
        fault = passing_fault(
            lab.world.hosts["ex1"], "answer Test-ReplicationHealth Result", "other", 600, value="Failed"
        )
        assert maintain(lab, "left")["failed"] is False
        assert fault.left is False


@pytest.mark.release
@pytest.mark.parametrize(
    ("role", "service", "message"),
    [
        ("mailbox", "MSExchangeADTopology", "unavailable to users"),
        ("mailbox", "MSExchangeDelivery", "not everything"),
        ("edge", "mpssvc", "not everything"),
    ],
)
def test_a_service_that_stays_stopped_fails_the_task_and_is_retried_on_request(
    role: str, service: str, message: str
) -> None:
    with modern_lab(hosts=EDGE) if role == "edge" else estate() as lab:
        host = lab.world.hosts["ex1"]
        maintain(lab, "entered", timeout=120)
        set_service(host, service, "stopped")
        fault = add_fault(host, f"start {service}", "fail")
        result = maintain(lab, "left", timeout=120)
        assert result["failed"]
        assert service in result["msg"]
        assert message in result["msg"]
        assert not maintain(lab, "left", timeout=120, retry=False)["failed"]
        fault.times = 0
        assert not maintain(lab, "left")["failed"]
        assert host.service_running(service)


@pytest.mark.release
@both_timeouts
def test_transport_has_the_timeout_of_services(timeout: int, in_time: bool) -> None:
    with estate() as lab:
        starts_late(lab.world.hosts["ex1"], "MSExchangeTransport")
        result = perform(lab, "entered", timeout=60, service_timeout=timeout)
    assert result["failed"] is not in_time, result["msg"]


@pytest.mark.release
def test_transport_that_was_stopped_is_not_restarted() -> None:
    with estate() as lab:
        set_service(lab.world.hosts["ex1"], "MSExchangeTransport", "stopped")
        lab.world.hosts["ex1"].services["MSExchangeTransport"].start_type = "manual"
        for state in ("entered", "left"):
            assert not perform(lab, state)["failed"]
            assert not lab.world.hosts["ex1"].service_running("MSExchangeTransport")


@pytest.mark.release
def test_an_edge_server_changes_once_and_the_pause_of_an_administrator_stays() -> None:
    with modern_lab(hosts=EDGE) as lab:
        results = [maintain(lab, state) for state in ("entered", "entered", "left", "left")]
        assert [result["changed"] for result in results] == [True, False, True, False]
        assert [result["before"]["serving"] for result in results] == [True, False, False, True]
        set_service(lab.world.hosts["ex1"], "MSExchangeTransport", "paused")
        for state in ("entered", "left"):
            assert "not by this collection" in maintain(lab, state)["msg"]


@pytest.mark.release
def test_an_edge_server_that_setup_has_left_offline_fails_the_task() -> None:
    with modern_lab(
        hosts={"ex1": {**EDGE["ex1"], "components": {"ServerWideOffline": {"Functional": "Inactive"}}}}
    ) as lab:
        result = maintain(lab, "left")
    assert result["failed"] is True
    assert result["after"] == {"serving": False}


@pytest.mark.release
def test_the_cmdlets_get_the_name_of_the_task() -> None:
    with modern_lab(**dag()) as lab, unchanged(lab.world):
        result = maintain(lab, "entered", name="EX9")
    assert result["failed"]
    assert "EX9" in result["msg"]


@pytest.mark.release
def test_a_member_in_quarantine_fails_the_task() -> None:
    with modern_lab({"host": "ex1", "on": "restart", "do": "quarantine", "minutes": 600}, **dag()) as lab:
        maintain(lab, "entered")
        take_short_steps(lab.world)
        with lab.world.clock.lock:
            lab.world.hosts["ex1"].shutdown(restart=True)
            lab.world.clock.sleep(1800)
        result = maintain(lab, "left", timeout=60)
    assert result["failed"]
    assert "in quarantine until" in result["msg"]
    assert "-ClearQuarantine" in result["remedy"]


@pytest.mark.release
@pytest.mark.parametrize(("seconds", "recovers"), [(700, True), (1800, False)])
def test_a_failed_index_gets_a_quarter_of_an_hour(seconds: int, recovers: bool) -> None:
    with modern_lab(**dag(product="2016")) as lab:
        maintain(lab, "entered")
        fault = passing_fault(
            lab.world.hosts["ex1"],
            "answer Get-MailboxDatabaseCopyStatus ContentIndexState",
            "other",
            seconds,
            value="Failed",
        )
        result = maintain(lab, "left", copies_timeout=3600, databases=False)
        assert result["failed"] == (not recovers), result["msg"]
        assert fault.left == (not recovers), result["msg"]


@pytest.mark.release
@pytest.mark.parametrize("wait", [True, False])
@pytest.mark.parametrize("is_refused", [True, False])
def test_the_database_of_a_partner_that_went_down_meanwhile_is_activated(wait: bool, is_refused: bool) -> None:
    with modern_lab(**dag()) as lab:
        maintain(lab, "entered")
        with lab.world.clock.lock:
            lab.world.hosts["ex2"].crash(comes_back=False)
            lab.world.clock.sleep(60)
        earlier = len(shell_calls(lab))
        if is_refused:
            lab.world.faults.load([{"dag": "DAG1", "on": "move DB01", "do": "fail", "times": 99}])
        result = maintain(
            lab, "left", servers=[lab.world.hosts["ex1"].address], wait=wait, databases=False, copies_timeout=60
        )
        assert result["failed"] is is_refused, result["msg"]
        assert str(shell_calls(lab)[earlier:]).count("Move-ActiveMailboxDatabase") == 1
