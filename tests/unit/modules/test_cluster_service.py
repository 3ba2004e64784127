# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cluster_service, from its options to the commands that a node of the lab gets."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action.cluster_service import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install import job_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import (
    in_our_role,
    machine,
    node_session,
    run_task,
    setup_account,
    site_catalogue,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import unchanged
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    add_fault,
    both_timeouts,
    cluster_responds_late,
    failing,
    ignoring,
    is_starting,
    later,
    losing,
    set_service,
)

HOTFIX = "exchange2003-kb912442"


@pytest.fixture
def node() -> LabSession:
    """Return the passive node."""
    return node_session("n2")


@pytest.fixture
def stopped_node(node: LabSession) -> LabSession:
    cluster_service(node, state="stopped")
    return node


def cluster_service(node: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(node, ActionModule, options, check_mode)


def service_state(node: LabSession) -> str:
    return node.world.hosts[node.host].services["ClusSvc"].state


def test_stop(node: LabSession) -> None:
    result = cluster_service(node, state="stopped")

    assert node.changes == ['sc stop "ClusSvc"']
    assert service_state(node) == "stopped"
    assert result["changed"]
    assert result["before"] == {"state": "running"}
    assert result["after"] == {"state": "stopped"}


def test_start(stopped_node: LabSession) -> None:
    result = cluster_service(stopped_node, state="started")

    assert stopped_node.changes[1:] == ['sc start "ClusSvc"']
    assert service_state(stopped_node) == "running"
    assert result["changed"]
    assert result["before"] == {"state": "stopped"}
    assert result["after"] == {"state": "running"}


@pytest.mark.parametrize("state", ["stopped", "started"])
def test_a_second_run_changes_nothing(stopped_node: LabSession, state: str) -> None:
    cluster_service(stopped_node, state=state)

    with unchanged(stopped_node.world):
        result = cluster_service(stopped_node, state=state)

    assert not result["failed"]
    assert not result["changed"]


def test_check_mode_predicts_the_stop(node: LabSession) -> None:
    result = cluster_service(node, state="stopped", check_mode=True)

    assert node.changes == []
    assert result["changed"]
    assert result["before"] == {"state": "running"}
    assert result["after"] == {"state": "stopped"}


def test_a_planned_start_counts_as_a_change_if_a_restart_has_made_it(node: LabSession) -> None:
    step = {"step": "start_cluster_service", "before": {"state": "stopped"}, "after": {"state": "running"}}

    result = cluster_service(node, state="started", step=step)

    assert node.changes == []
    assert result["changed"] is True
    assert result["before"] == {"state": "stopped"}


def test_the_active_node_is_not_stopped() -> None:
    node = node_session("n1")

    result = cluster_service(node, state="stopped")

    assert result["failed"]
    assert result["details"]["groups"] == ["Cluster Group", "EVS1"]
    assert node.changes == []


@pytest.mark.parametrize(
    ("state", "program"),
    [
        ("started", "Update.EXE"),
        ("started", "Exchange2003-KB912442-x86-ENU.exe"),
        ("started", "ours.EXE"),
        ("stopped", "ours.EXE"),
    ],
)
def test_refused_beside_an_installer(node: LabSession, tmp_path: Path, state: str, program: str) -> None:
    """A hotfix runs under the name of its package, which the site may have chosen."""
    catalogue = site_catalogue(tmp_path, "exchange2003-kb931832", package={"path": r"\\dc1\updates\Ours.exe"})
    if state == "started":
        cluster_service(node, state="stopped")
    with node.world.clock.lock:
        node.world.hosts["n2"].spawn(program, "SYSTEM")

    with unchanged(node.world):
        result = cluster_service(node, state=state, catalogue=catalogue)

    assert result["failed"] is True
    assert result["changed"] is False
    assert program in result["msg"]


def test_no_start_beside_the_job_of_an_update(stopped_node: LabSession) -> None:
    job = job_of(stopped_node, load()[HOTFIX])
    job.start(["ping -n 600 127.0.0.1 >nul"], *setup_account(stopped_node.world).values())

    result = cluster_service(stopped_node, state="started", updates=[HOTFIX])

    assert result["failed"] is True
    assert result["changed"] is False
    assert f"the job of {HOTFIX}" in result["msg"]
    assert service_state(stopped_node) == "stopped"


def test_the_timeout_ends_the_wait(node: LabSession) -> None:
    node.world.hosts["n2"].services["ClusSvc"].state = "start_pending"
    began = node.clock.now()

    result = cluster_service(node, state="started", timeout=30)

    assert result["failed"]
    assert 30 <= node.clock.now() - began < 600, "600 s is the default"


def test_check_mode_finds_a_play_without_serial(node: LabSession, tmp_path: Path) -> None:
    def stop(host: str) -> dict[str, Any]:
        session = LabSession(node.world, host)
        session.run_facts = RunFacts(tmp_path)
        action = make(ActionModule, {"state": "stopped"}, session, check=True)
        action._task._uuid = "the same task"
        return action.run(task_vars={"inventory_hostname": host, "ansible_play_batch": ["n1", "n2"]})

    assert not stop("n2")["failed"]
    assert stop("n1")["rule"] == "one-away"


@both_timeouts
def test_a_node_that_joins_late_is_waited_for(stopped_node: LabSession, timeout: int, in_time: bool) -> None:
    with cluster_responds_late(stopped_node.world):
        result = cluster_service(stopped_node, state="started", timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]


@both_timeouts
def test_a_service_that_is_starting_is_stopped_after_its_start(node: LabSession, timeout: int, in_time: bool) -> None:
    is_starting(machine(node), "ClusSvc")

    result = cluster_service(node, state="stopped", timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (service_state(node) == "stopped") is in_time


@pytest.mark.parametrize(
    ("before", "state", "command"), [("started", "stopped", "sc stop"), ("stopped", "started", "sc start")]
)
def test_a_failed_command_fails_the_task(node: LabSession, before: str, state: str, command: str) -> None:
    cluster_service(node, state=before)

    with failing(command):
        result = cluster_service(node, state=state)

    assert result["failed"] is True
    assert result["exit_code"] == 5


def test_a_service_that_ends_after_its_start_fails_the_task(stopped_node: LabSession) -> None:
    add_fault(machine(stopped_node), "start_cluster_service", "fail")

    result = cluster_service(stopped_node, state="started")

    assert result["failed"]
    assert "stopped again" in result["msg"]


@pytest.mark.ci
@pytest.mark.parametrize("state", ["started", "stopped"])
def test_a_standalone_server_is_refused(server: LabSession, state: str) -> None:
    result = cluster_service(server, state=state)
    assert result["failed"]
    assert "is not installed" in result["msg"]


@pytest.mark.ci
def test_only_one_node_is_down_at_a_time(node: LabSession) -> None:
    node.world.clusters["mail"].node("N1").state = "joining"
    result = cluster_service(node, state="stopped")
    assert result["failed"]
    assert "only one node" in result["msg"]
    assert node.changes == []


@pytest.mark.ci
def test_a_paused_node_stops_a_run_and_warns_a_users_task(node: LabSession) -> None:
    node.run("cluster node N2 /pause", changes=True)
    result = cluster_service(node, state="started")
    assert not result["failed"]
    assert "still paused" in result["warnings"][0]
    with in_our_role():
        assert "stays paused" in cluster_service(node, state="started")["msg"]


@pytest.mark.ci
@both_timeouts
def test_a_service_that_stops_late_is_waited_for(node: LabSession, timeout: int, in_time: bool) -> None:
    set_service(machine(node), "ClusSvc", "stop_pending")
    later(node.world, lambda: set_service(machine(node), "ClusSvc", "stopped"))
    result = cluster_service(node, state="stopped", timeout=timeout)
    assert (result["failed"], service_state(node) == "stopped") == (not in_time, in_time)


@pytest.mark.release
@both_timeouts
def test_a_node_that_is_joining_is_not_up_yet(node: LabSession, timeout: int, in_time: bool) -> None:
    member = node.world.clusters["mail"].node("N2")
    member.state = "joining"
    later(node.world, lambda: setattr(member, "state", "up"))
    result = cluster_service(node, state="started", timeout=timeout)
    assert result["failed"] == (not in_time)
    assert (member.state == "up") == in_time


@pytest.mark.release
@pytest.mark.parametrize("arrives", [True, False])
@pytest.mark.parametrize(
    ("before", "state", "command"), [("started", "stopped", "sc stop"), ("stopped", "started", "sc start")]
)
def test_only_a_command_that_was_lost_is_repeated(
    node: LabSession, before: str, state: str, command: str, arrives: bool
) -> None:
    cluster_service(node, state=before)
    with losing(command, 1, arrives=arrives) as sent:
        result = cluster_service(node, state=state)
    assert result["failed"] is False, result["msg"]
    assert len(sent) == (1 if arrives else 2), result["msg"]
    assert service_state(node) == result["after"]["state"]


@pytest.mark.release
def test_a_stop_without_an_effect_fails_the_task(node: LabSession) -> None:
    with ignoring("sc stop"):
        assert cluster_service(node, state="stopped", timeout=60)["failed"]


@pytest.mark.release
@pytest.mark.parametrize("group", ["EVS1", "Cluster Group"])
def test_a_virtual_server_or_the_quorum_alone_prevents_the_stop(node: LabSession, group: str) -> None:
    node.run(f'cluster group "{group}" /moveto:N2 /wait:900', changes=True)
    assert cluster_service(node, state="stopped")["details"]["groups"] == [group]
    assert service_state(node) == "running"


@pytest.mark.release
@pytest.mark.parametrize(("broken_on", "state", "owner"), [(set(), "stopped", "N1"), ({"N1"}, "running", "N2")])
def test_a_store_that_is_restarting_on_the_other_node_is_waited_for(
    node: LabSession, broken_on: set[str], state: str, owner: str
) -> None:
    cluster = node.world.clusters["mail"]
    (store,) = (resource for resource in cluster.resources.values() if resource.service == "MSExchangeIS")
    with node.world.clock.lock:
        store.fails_on |= broken_on
        cluster.fail_resource(store.name)
        node.world.clock.wait_until(lambda: store.state == "online_pending", 60)

    result = cluster_service(node, state="stopped")

    assert bool(result.get("failed")) is (state == "running")
    assert service_state(node) == state
    assert cluster.groups["EVS1"].owner == owner


@pytest.mark.release
def test_the_wait_for_a_pending_store_leaves_the_stop_its_time(
    node: LabSession, monkeypatch: pytest.MonkeyPatch
) -> None:
    resources = node.world.clusters["mail"].resources.values()
    with node.world.clock.lock:
        next(resource for resource in resources if resource.service == "MSExchangeIS").state = "online_pending"
    timeouts = []
    monkeypatch.setattr(type(node), "stop_service", lambda _session, _name, timeout: timeouts.append(timeout))
    started = node.clock.now()

    cluster_service(node, state="stopped", timeout=300)

    assert node.clock.now() - started >= 300
    (seconds_for_stop,) = timeouts
    assert seconds_for_stop > 200


def test_a_service_that_is_still_stopping_is_started_afterwards(stopped_node: LabSession) -> None:
    set_service(machine(stopped_node), "ClusSvc", "stop_pending")
    later(stopped_node.world, lambda: set_service(machine(stopped_node), "ClusSvc", "stopped"))
    assert not cluster_service(stopped_node, state="started")["failed"]
    assert service_state(stopped_node) == "running"
    assert str(stopped_node.lines).count("sc start") == 1
