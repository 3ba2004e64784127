# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module host_restart, from its options to the restart of a server of the lab."""

from typing import Any

import pytest

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.mailops.exchange.lab.protocols import wmi
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.wmi import CLUSTER
from ansible_collections.mailops.exchange.plugins.action import exchange_info
from ansible_collections.mailops.exchange.plugins.action.host_restart import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.running_installers import (
    IN_PROGRESS_KEY,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import in_our_role, machine, run_task
from ansible_collections.mailops.exchange.tests.support.estates.modern import dag, modern_lab, session_to, unchanged
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make, run
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    LATE,
    add_fault,
    both_timeouts,
    ends_late,
    failing,
    intercepted,
    later,
    losing,
    responds_late,
    set_service,
    starts_late,
    take_short_steps,
)

pytestmark = pytest.mark.ci


def host_restart(server: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(server, ActionModule, {"reason": "an update", "web_port": 0, **options}, check_mode)


def test_restart(server: LabSession) -> None:
    boot_time = server.boot_time()

    result = host_restart(server, boot_time=boot_time, required=None)

    (command,) = server.changes
    assert "shutdown -r" in command
    assert "an update" in command
    assert server.world.hosts["mbx1"].service_running("MSExchangeIS")
    assert result["changed"]
    assert result["before"]["boot_time"] == boot_time
    assert result["after"]["boot_time"] == server.boot_time() != boot_time
    assert result["seconds"] > 0
    assert "due" not in result


def test_a_second_run_with_the_same_boot_time_changes_nothing(server: LabSession) -> None:
    boot_time = server.boot_time()
    host_restart(server, boot_time=boot_time)

    with unchanged(server.world):
        result = host_restart(server, boot_time=boot_time)

    assert result["failed"] is False
    assert result["changed"] is False


def test_restart_that_is_not_required_sends_nothing(server: LabSession) -> None:
    result = host_restart(server, required=False)

    assert result["failed"] is False
    assert result["changed"] is False
    assert server.lines == []


def test_a_host_that_restarts_by_itself_is_waited_for(server: LabSession) -> None:
    boot_time = server.boot_time()
    with server.world.clock.lock:
        server.world.hosts["mbx1"].crash(comes_back=True)

    result = host_restart(server, boot_time=boot_time)

    assert result["changed"] is False
    assert result["msg"] == "The host has already been restarted."
    assert server.changes == []


def test_check_mode_and_only_check_restart_nothing(server: LabSession) -> None:
    checked = host_restart(server, only_check=True)
    predicted = host_restart(server, check_mode=True)

    assert checked["failed"] is False
    assert checked["changed"] is False
    assert predicted["failed"] is False
    assert predicted["changed"] is True
    assert server.changes == []


def test_a_restart_that_nobody_can_predict_is_not_called_a_change(server: LabSession) -> None:
    step = {"step": "restart_host", "unpredictable": True, "before": {}, "after": {}}

    result = host_restart(server, step=step, check_mode=True)

    assert result["changed"] is False
    assert result["step"]["unpredictable"] is True


def test_a_host_that_stays_down_fails_the_task(server: LabSession) -> None:
    server.world.faults.load([{"host": "mbx1", "on": "restart", "do": "stay_down"}])

    result = host_restart(server, timeout=600)

    assert result["failed"] is True
    assert result["changed"] is True
    assert not server.world.hosts["mbx1"].up


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"step": {"before": ["up"]}}, "step.before is a list"),
        ({"step": {"before": ["up"]}, "check_mode": True}, "step.before is a list"),
    ],
)
def test_refused_before_any_change(server: LabSession, options: dict[str, Any], message: str) -> None:
    result = host_restart(server, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert server.changes == []


NO_WITNESS = "the witness is down"
LOST = "another member is down"
OLD = "before Windows Server 2012"
STOPPED = "its Cluster service is stopped"
SILENT = "its cluster lists nothing"


def restart_member(lab: Lab, **options: Any) -> dict[str, Any]:
    """Run the module on ex1 without cmdlets. The site accepts unread copies, so only the quorum counts."""
    action = make(ActionModule, {"reason": "test", "cluster_node": "EX1", **options}, session_to(lab))
    action._templar = Templar(loader=DataLoader())
    result: dict[str, Any] = action.run(task_vars={"inventory_hostname": "ex1", "mailops_exchange_copies_left": 0})
    return result


@pytest.mark.parametrize(
    ("members", "circumstances", "restarts"),
    [
        (3, (), True),
        (3, (LOST,), False),  # An odd number of members has no witness.
        (4, (LOST,), True),
        (2, (), True),
        (2, (NO_WITNESS,), False),
        (3, (LOST, NO_WITNESS), False),
        (3, (OLD,), True),
        (3, (OLD, LOST, NO_WITNESS), False),
        (3, (SILENT,), False),
        (3, (STOPPED, LOST), True),
        (1, (), True),
    ],
    ids=str,
)
def test_the_restart_never_costs_other_members_their_quorum(
    monkeypatch: pytest.MonkeyPatch, members: int, circumstances: tuple[str, ...], *, restarts: bool
) -> None:
    hosts = {f"ex{number + 1}": {"product": "2019"} for number in range(members)}
    dag = {"members": list(hosts), "databases": {"DB01": {"copies": list(hosts)}}}
    with modern_lab(hosts=hosts, dags={"DAG1": dag}) as lab:
        here, cluster = lab.world.hosts["ex1"], lab.world.failover["DAG1"]
        with lab.world.clock.lock:
            cluster.witness_fails = NO_WITNESS in circumstances
            if LOST in circumstances:
                lab.world.hosts["ex3"].crash(comes_back=False)
            if STOPPED in circumstances:
                here.stop_service("ClusSvc")
            lab.world.clock.sleep(60)

        if OLD in circumstances:
            monkeypatch.delitem(wmi.METHODS, (CLUSTER, "mscluster_node", "WillOfflineLoseQuorum"))
        if SILENT in circumstances:
            cluster.members["ex1"].joined = False

        started = here.boot_time
        result = restart_member(lab, web_port=0)
        assert (here.boot_time != started) == restarts, result
        assert result.get("rule") == (None if restarts else "quorum"), result


def test_a_host_without_a_cluster_service_has_no_quorum_to_keep() -> None:
    with modern_lab(hosts={"ex1": {"product": "2019"}}) as lab:
        here = lab.world.hosts["ex1"]
        started = here.boot_time
        session = session_to(lab)
        result = run(ActionModule, {"reason": "test", "cluster_node": "EX1", "web_port": 0}, session)
        assert result["failed"] is False, result
        assert here.boot_time != started, result


@both_timeouts
def test_a_host_that_returns_late_is_waited_for(server: LabSession, timeout: int, in_time: bool) -> None:
    add_fault(machine(server), "restart", "late", minutes=LATE / 60)

    result = host_restart(server, timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]


@pytest.mark.parametrize("settle", [True, False])
@pytest.mark.parametrize("by_itself", [True, False])
def test_settle_waits_for_a_service_that_starts_late(server: LabSession, settle: bool, by_itself: bool) -> None:
    boot_time = server.boot_time()
    starts_late(machine(server), "MSExchangeIS")
    if by_itself:
        with server.world.clock.lock:
            machine(server).crash(comes_back=True)

    assert not host_restart(server, boot_time=boot_time, settle=settle)["failed"]
    assert machine(server).service_running("MSExchangeIS") is settle


def test_the_end_of_an_installer_is_waited_for(server: LabSession) -> None:
    host = machine(server)
    host.registry.set(IN_PROGRESS_KEY, "", "REG_SZ", "agent.ipi")
    set_service(host, "MSIServer", "running")
    later(server.world, lambda: set_service(host, "MSIServer", "stopped"))

    assert not host_restart(server, only_check=True)["failed"]
    assert not host.service_running("MSIServer")


def test_the_end_of_setup_is_waited_for_since_exchange_2013() -> None:
    with modern_lab(hosts={"ex1": {"product": "2019"}}) as lab:
        installer = ends_late(lab.world.hosts["ex1"], "ExSetup.exe")

        assert not run(ActionModule, {"reason": "test", "only_check": True}, session_to(lab))["failed"]
        assert installer.ended


def test_a_vote_that_returns_late_is_waited_for() -> None:
    with modern_lab(**dag(members=3)) as lab:
        cluster = lab.world.failover["DAG1"]
        with lab.world.clock.lock:
            cluster.witness_fails = True
            lab.world.hosts["ex3"].crash(comes_back=True)
            lab.world.clock.sleep(30)
        take_short_steps(lab.world)

        result = restart_member(lab, only_check=True)

        assert result["failed"] is False
        assert cluster.state(lab.world.hosts["ex3"]) == "up"


def test_a_restart_whose_answer_is_lost_is_requested_once(server: LabSession) -> None:
    boot_time = server.boot_time()
    with losing("shutdown -r", 1, arrives=True) as sent:
        result = host_restart(server)

    assert result["failed"] is False
    assert server.boot_time() != boot_time
    assert len(sent) == 1


def test_a_failed_shutdown_fails_the_task(server: LabSession) -> None:
    with failing("shutdown"):
        result = host_restart(server)

    assert result["failed"] is True
    assert result["exit_code"] == 5


@pytest.mark.parametrize(
    ("step", "is_task"), [({"step": "restart_host"}, True), (None, False)], ids=["for the mark", "own task"]
)
def test_a_mark_that_outlasts_its_restart_is_a_follow_up_task(step: Any, is_task: bool) -> None:
    with modern_lab(hosts={"ex1": {"product": "2019", "restart_mark_stays": "servicing"}}) as lab:
        result = run(ActionModule, {"reason": "test", "web_port": 0, "step": step}, session_to(lab))

    assert result["failed"] is False
    assert ("due" in result) == is_task


def test_a_scheduled_restart_that_cannot_be_cancelled_fails_the_task(server: LabSession) -> None:
    already_scheduled = 1190
    with failing("shutdown -r", already_scheduled), failing("shutdown -a"):
        result = host_restart(server)

    assert result["failed"]
    assert "shutdown /a" in result["remedy"]


def test_a_scheduled_restart_is_cancelled_and_reported(server: LabSession) -> None:
    exit_codes = iter([1190, None])
    with intercepted("shutdown -r", lambda call: next(exit_codes)):
        result = host_restart(server)
    assert not result["failed"]
    assert "was cancelled" in result["due"][0]


@pytest.mark.parametrize("goes_down", [True, False])
def test_a_shutdown_that_is_under_way_has_to_end_in_a_restart(server: LabSession, goes_down: bool) -> None:
    began = server.clock.now()
    if goes_down:
        later(server.world, lambda: machine(server).shutdown(restart=True))
    with failing("shutdown -r", 1115):
        result = host_restart(server)
    assert result["failed"] == (not goes_down)
    assert ("did not shut down" in result["msg"]) == (not goes_down)
    assert server.clock.now() - began > (LATE if goes_down else 1800)


def test_a_service_that_keeps_starting_fails_no_restart(server: LabSession) -> None:
    machine(server).services["MSExchangeIS"].start_seconds = 3000
    take_short_steps(server.world)
    assert not host_restart(server)["failed"]
    assert not machine(server).service_running("MSExchangeIS")


def test_the_timeout_ends_the_wait_for_a_host_that_is_starting(server: LabSession) -> None:
    boot_time = server.boot_time()
    responds_late(machine(server))
    assert "after" not in host_restart(server, boot_time=boot_time, timeout=30)
    assert machine(server).booting


@pytest.mark.parametrize("by_itself", [True, False])
def test_the_next_task_waits_for_a_further_restart_and_its_services(server: LabSession, by_itself: bool) -> None:
    host = machine(server)
    boot_time = server.boot_time()
    if by_itself:
        with server.world.clock.lock:
            host.crash(comes_back=True)
    host_restart(server, boot_time=boot_time)
    starts_late(host, "MSExchangeIS")
    add_fault(host, "restart", "late", minutes=20)
    with server.world.clock.lock:
        host.shutdown(restart=True)
        server.world.clock.sleep(60)
    result = run_task(server, exchange_info.ActionModule, {"reach_timeout": 10})
    assert result["exchange"]["services"]["MSExchangeIS"]["state"] == "running"


def test_a_run_restarts_no_server_that_has_users() -> None:
    ex1 = {"product": "2019", "components": {"ServerWideOffline": {"Maintenance": "Active"}}}
    with in_our_role(), modern_lab(hosts={"ex1": ex1}) as lab:
        result = run(ActionModule, {"reason": "test", "only_check": True}, session_to(lab))
        assert result["failed"]
        assert "ServerWideOffline is Active" in result["msg"]
