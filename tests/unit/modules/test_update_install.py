# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module update_install, from its options to the installer that runs on a server of the lab."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.faults import BUSY
from ansible_collections.mailops.exchange.lab.rehearsal import inventory
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows import tasks
from ansible_collections.mailops.exchange.plugins.action import exchange_info, server_maintenance, update_package
from ansible_collections.mailops.exchange.plugins.action.update_install import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.task_update_progress import (
    SERVICING_KEY,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files import backups_due
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.server_record import write_entries
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import optimizer_by_hand
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55.server import (
    read_optimizer_state,
)
from ansible_collections.mailops.exchange.tests.support.estates import modern
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import opened
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import (
    SP1,
    SP2,
    in_our_role,
    machine,
    node_session,
    run_task,
    server_session,
    setup_account,
    site_catalogue,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, session_to
from ansible_collections.mailops.exchange.tests.support.estates.topologies import NT4
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make, on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    LATE,
    add_fault,
    after_installer,
    both_timeouts,
    cluster_responds_late,
    ends_late,
    failing,
    intercepted,
    is_starting,
    later,
    misreporting,
    pauses,
    starts_late,
    take_short_steps,
    takes_effect_late,
)

SERVICE_PACK = "exchange2003-sp2"
HOTFIX = "exchange2003-kb912442"
PACKAGE = r"C:\Exchange2003-KB912442-x86-ENU.exe"
FIXED = {**SP2, "hotfixes": ["KB831464", "KB912442"]}
CLUSTER_55: dict[str, Any] = {
    "update": "exchange55-sp4",
    "hosts": {name: {**NT4, "cluster": "mail", "setup": {"minutes": 1}} for name in ("n1", "n2")},
    "clusters": {"mail": {"virtual_servers": {"Exchange": {"owner": "n1"}}}},
}


@pytest.fixture
def server() -> LabSession:
    """Return a server with Exchange 2003 SP2, and the package of a hotfix on its disk."""
    session = server_session(HOTFIX, service_pack=2, setup={"minutes": 1, "exit_code": 0})
    session.world.packages.place(session.world.hosts["mbx1"].files.volumes["C:"])
    return session


def update_install(server: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(server, ActionModule, options, check_mode)


def install_hotfix(server: LabSession, /, **options: Any) -> dict[str, Any]:
    task = {"update": HOTFIX, "source": PACKAGE, "verify": "size", **setup_account(server.world)}
    return update_install(server, **task | options)


def has_hotfix(server: LabSession) -> bool:
    return "KB912442" in server.world.hosts["mbx1"].hotfixes


def commands(server: LabSession) -> str:
    """Return the commands that have changed the server, without the escapes of cmd.exe."""
    return "\n".join(server.changes).replace("^", "")


def test_a_hotfix_is_installed_by_a_scheduled_task(server: LabSession) -> None:
    result = install_hotfix(server)

    assert r'\Exchange2003-KB912442-x86-ENU.exe" /quiet /norestart' in commands(server)
    assert "schtasks /run" in commands(server)
    assert has_hotfix(server)
    assert result["failed"] is False
    assert result["changed"] is True
    assert result["before"] == SP2
    assert result["after"] == FIXED
    assert result["method"] == "command"
    assert result["exit_code"] == 0
    assert result["restart_required"] is False
    assert setup_account(server.world)["password"] not in json.dumps(result)


def test_a_service_pack_is_installed_by_an_operator() -> None:
    server = server_session(setup={"minutes": 1})

    result = update_install(server, update=SERVICE_PACK, source=r"\\dc1\updates\E3SP2ENG.EXE")

    assert "E3SP2ENG.EXE" in commands(server), "the note on the server names the package"
    assert "schtasks" not in commands(server)
    assert server.world.hosts["mbx1"].service_pack == result["exchange"]["service_pack"] == 2
    assert result["method"] == "operator"
    assert result["changed"] is True
    assert result["before"] == SP1
    assert result["after"] == SP2
    assert backups_due.read_state_file(server)["installed_at"], "verify asks for a new backup"


def test_an_ad_hoc_command_leaves_a_backup_due_too() -> None:
    server = server_session(setup={"minutes": 1})
    action = make(ActionModule, {"update": SERVICE_PACK}, server)
    action._task.get_path = lambda: ""

    assert action.run(task_vars={"inventory_hostname": "mbx1"})["after"] == SP2
    assert backups_due.read_state_file(server)["installed_at"]


@pytest.mark.ci
@pytest.mark.parametrize("is_ad_hoc", [True, False])
def test_an_ad_hoc_command_leaves_the_optimizer_to_an_operator(is_ad_hoc: bool) -> None:
    with modern_lab(update="exchange55-sp4", hosts={"mbx1": {**NT4, "setup": {"minutes": 1}}}) as lab:
        action = make(ActionModule, {"update": "exchange55-sp4"}, opened(lab))
        if is_ad_hoc:
            action._task.get_path = lambda: ""

        assert action.run(task_vars={"inventory_hostname": "mbx1"})["after"]["service_pack"] == 4
        with opened(lab) as server:
            assert optimizer_by_hand.is_due(server) is is_ad_hoc
            assert (read_optimizer_state(server) is None) is is_ad_hoc


def test_the_command_of_the_task_wins(server: LabSession) -> None:
    result = install_hotfix(server, command="cmd /c exit 1603")

    assert not has_hotfix(server)
    assert result["failed"] is True
    assert result["exit_code"] == 1603
    assert result["after"] == SP2


def test_a_restart_is_reported_and_left_to_the_next_task(server: LabSession) -> None:
    server.world.hosts["mbx1"].setup["exit_code"] = 3010
    boot_time = server.boot_time()

    result = install_hotfix(server)

    assert result["failed"] is False
    assert result["exit_code"] == 3010
    assert result["restart_required"] is True
    assert result["boot_time"] == server.boot_time() == boot_time


def test_a_second_run_changes_nothing_and_the_job_is_cleared_once(server: LabSession) -> None:
    install_hotfix(server)

    for check_mode in (True, False):
        result = install_hotfix(server, check_mode=check_mode)
        assert result["failed"] is False
        assert result["changed"] is False
    assert commands(server).count("schtasks /run") == 1

    assert install_hotfix(server, state="cleared")["before"] == {"phase": "finished"}
    assert not install_hotfix(server, state="cleared")["changed"]


@pytest.mark.ci
def test_a_rerun_after_the_timeout_waits_for_the_same_installer(server: LabSession) -> None:
    assert install_hotfix(server, timeout=10)["failed"]

    assert not install_hotfix(server)["failed"]
    assert has_hotfix(server)
    assert commands(server).count("schtasks /run") == 1


@pytest.mark.ci
def test_a_hotfix_that_has_met_a_file_in_use_does_not_count(server: LabSession) -> None:
    server.world.faults.load([{"host": "mbx1", "on": "install", "do": "file_in_use", "file": "store.exe"}])

    result = install_hotfix(server)

    assert result["failed"] is True
    assert result["changed"] is True
    problem = next(problem for problem in result["problems"] if "store.exe" in problem["what"])
    assert problem["host"] == "mbx1"
    assert problem["remedy"] in result["remedy"]

    # The installer may have written its registry key all the same.
    server.world.hosts["mbx1"].hotfixes.append("KB912442")
    exchange = run_task(server, exchange_info.ActionModule, {"updates": [HOTFIX]})["exchange"]
    assert exchange["hotfixes"] == ["KB831464"]
    assert exchange["unproven_hotfixes"] == ["KB912442"]


def test_check_mode_predicts_a_hotfix(server: LabSession) -> None:
    result = install_hotfix(server, check_mode=True)

    assert result["changed"] is True
    assert result["before"] == SP2
    assert result["after"] == FIXED
    assert server.changes == []


def test_check_mode_predicts_a_service_pack() -> None:
    server = server_session()

    result = update_install(server, update=SERVICE_PACK, check_mode=True)

    assert result["changed"] is True
    assert result["before"] == SP1
    assert result["after"] == SP2
    assert result["restart_required"] is None
    assert server.changes == []


@pytest.mark.parametrize(("rule", "predicted"), [("asked", None), ("always", True), ("never", False)])
def test_check_mode_knows_a_restart_only_from_the_catalogue(
    server: LabSession, tmp_path: Path, rule: str, predicted: bool | None
) -> None:
    step = {"step": "install_update", "before": SP1, "after": SP2}
    catalogue = site_catalogue(tmp_path, SERVICE_PACK, restart=rule)

    result = update_install(server, update=SERVICE_PACK, catalogue=catalogue, step=step, check_mode=True)

    assert result["changed"] is True
    assert result["restart_required"] == predicted


@pytest.mark.ci
def test_the_level_of_small_business_server_includes_windows_and_the_suite() -> None:
    mbx1 = {"os": "2000", "edition": "small_business", "service_pack": 1, "os_service_pack": 2, "suite_service_pack": 0}
    with modern_lab(update="sbs2000-sp1", hosts={"mbx1": mbx1}) as lab:
        result = on(opened(lab), ActionModule, {"update": "sbs2000-sp1"}, check=True)

    assert result["before"]["windows_service_pack"] == 2
    assert result["before"]["suite_service_pack"] == 0
    assert result["after"] == {
        "service_pack": 3,
        "build": 6249,
        "hotfixes": [],
        "windows_service_pack": 3,
        "suite_service_pack": 1,
    }


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"command": "{packages} /q"}, "packages"),
        ({"source": r"C:\missing.exe"}, "is not on the host"),
        ({"update": "exchange2000-sp3"}, "is not for mbx1"),
        ({"peers": [{"installing": []}]}, "peers[0] lacks the key node"),
        ({"peers": [{"node": "N2", "cluster": "up"}]}, "peers[0].cluster is a"),
    ],
)
def test_refused_before_any_change(server: LabSession, options: dict[str, Any], message: str) -> None:
    result = install_hotfix(server, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert server.changes == []


def test_a_package_with_another_hash_is_not_run(server: LabSession, tmp_path: Path) -> None:
    result = install_hotfix(
        server, verify="hash", catalogue=site_catalogue(tmp_path, HOTFIX, package={"sha256": "ab" * 32})
    )

    assert result["failed"]
    assert "schtasks /run" not in commands(server)


def test_a_node_whose_cluster_service_runs_is_refused() -> None:
    node = node_session("n2")

    result = update_install(node, update=SERVICE_PACK)

    assert result["failed"]
    assert "mailops.exchange.cluster_service" in result["remedy"]
    assert node.changes == []


@pytest.mark.ci
@both_timeouts
def test_an_installer_that_ends_late_is_waited_for(server: LabSession, timeout: int, in_time: bool) -> None:
    machine(server).setup["minutes"] = LATE / 60
    take_short_steps(server.world)

    result = install_hotfix(server, timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert has_hotfix(server) is in_time


@pytest.mark.ci
@both_timeouts
def test_an_operator_is_waited_for(timeout: int, in_time: bool) -> None:
    server = server_session(setup={"minutes": LATE / 60})
    take_short_steps(server.world)

    result = update_install(server, update=SERVICE_PACK, timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (machine(server).service_pack == 2) is in_time


@pytest.mark.ci
@both_timeouts
def test_a_store_that_starts_after_the_installer_has_a_timeout_of_its_own(
    server: LabSession, timeout: int, in_time: bool
) -> None:
    after_installer(server.world, lambda: is_starting(machine(server), "MSExchangeIS"))

    result = install_hotfix(server, database_timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert machine(server).service_running("MSExchangeIS") is in_time


@pytest.mark.ci
@pytest.mark.parametrize("method", ["command", "operator"])
def test_a_program_that_outlives_the_installer_is_waited_for(server: LabSession, method: str) -> None:
    programs = []
    after_installer(server.world, lambda: programs.append(ends_late(machine(server), "update.exe")))

    assert not install_hotfix(server, method=method)["failed"]
    assert [program.ended for program in programs] == [True]


@pytest.mark.ci
@pytest.mark.parametrize("command", ["schtasks /create", "schtasks /run"])
def test_a_failed_task_scheduler_fails_the_task(server: LabSession, command: str) -> None:
    with failing(command):
        result = install_hotfix(server)

    assert result["failed"]
    assert not has_hotfix(server)


@pytest.mark.ci
@both_timeouts
def test_windows_is_waited_for_after_an_interrupted_run(timeout: int, in_time: bool) -> None:
    with modern_lab(hosts={"ex1": {"product": "2019"}}) as lab:
        registry = lab.world.hosts["ex1"].registry
        with session_to(lab) as session:
            write_entries(session, {"tasks": {"windows-updates": {"state": "begun", "at": session.host_time()}}})
        registry.set(SERVICING_KEY, "ServicingInProgress", "REG_DWORD", 2)
        later(lab.world, lambda: registry.set(SERVICING_KEY, "ServicingInProgress", "REG_DWORD", 0))

        result = on(session_to(lab), ActionModule, {"update": "windows-updates", "timeout": timeout})

    assert result["failed"] is not in_time, result["msg"]
    assert "Windows" in result["msg"]


@pytest.mark.release
def test_a_restart_by_the_installer_is_waited_for() -> None:
    update = "exchange2019-cu15-kb5128896"
    with modern_lab(
        update=update, hosts={"ex1": {"product": "2019", "setup": {"minutes": 1, "exit_code": 1641}}}
    ) as lab:
        host = lab.world.hosts["ex1"]
        boot_time = host.boot_time
        lab.world.packages.place(host.files.volumes["C:"])
        source = "C:\\" + lab.world.packages.package(update)["file"]
        modern.perform(lab, server_maintenance, state="entered")
        after_installer(lab.world, lambda: later(lab.world, lambda: host.shutdown(restart=True), seconds=120))
        task = {"update": update, "source": source, "verify": "size", **setup_account(lab.world)}

        result = on(session_to(lab), ActionModule, task)

        assert result["failed"] is False
        assert result["restart_required"] is False
        assert host.boot_time != boot_time


@pytest.mark.release
def test_a_cluster_with_exchange_55_is_waited_for_before_and_after_setup() -> None:
    with modern_lab(**CLUSTER_55) as lab:
        peer = on(opened(lab, "n2"), ActionModule, {"update": "exchange55-sp4", "state": "observed"})["node"]
        starts_late(lab.world.hosts["n1"], "MSExchangeIS")

        with cluster_responds_late(lab.world):
            result = on(opened(lab, "n1"), ActionModule, {"update": "exchange55-sp4", "peers": [peer]})

        assert result["failed"] is False
        assert lab.world.clusters["mail"].groups["Exchange"].state == "online"


@pytest.mark.ci
def test_a_restart_right_after_the_installer_is_waited_for(server: LabSession) -> None:
    host = machine(server)
    boot_time = host.boot_time

    def restart_once(call: Any) -> int | None:
        if not has_hotfix(server) or host.boot_time != boot_time:
            return None
        host.crash(comes_back=True)
        return 1

    with intercepted("schtasks /delete", restart_once):
        result = install_hotfix(server)

    assert result["failed"] is False, result["msg"]
    assert result.get("after") == FIXED, result["msg"]
    assert host.boot_time != boot_time
    assert "mailops" not in server.run("schtasks /query", changes=False).stdout, "the task has a password"


@pytest.mark.ci
def test_a_job_that_starts_late_is_started_only_once(server: LabSession) -> None:
    with takes_effect_late(server.world, tasks, "run", seconds=40):
        result = install_hotfix(server)

    assert not result["failed"]
    assert has_hotfix(server)


@pytest.mark.ci
@pytest.mark.parametrize("is_installed", [True, False])
def test_check_mode_expects_a_package_only_for_a_missing_update(server: LabSession, is_installed: bool) -> None:
    if is_installed:
        machine(server).hotfixes.append("KB912442")

    result = install_hotfix(server, source=r"\\dc1\updates\Exchange2003-KB912442-x86-ENU.exe", check_mode=True)

    assert result["failed"] is False, result["msg"]
    assert result["changed"] == (not is_installed), result["msg"]
    assert ("update_package" in str(result.get("expects"))) is not is_installed


@pytest.mark.ci
def test_a_host_that_restarts_before_the_verdict_is_waited_for(server: LabSession) -> None:
    host = machine(server)
    boot_time = host.boot_time
    take_short_steps(server.world)

    def restart_once(call: Any) -> int | None:
        if not has_hotfix(server) or host.boot_time != boot_time:
            return None
        host.crash(comes_back=True)
        return 1

    with intercepted("reg query exchange", restart_once):
        result = install_hotfix(server)

    assert result["failed"] is False, result["msg"]
    assert result.get("after") == FIXED, result["msg"]
    assert host.boot_time != boot_time


@contextmanager
def in_maintenance() -> Iterator[tuple[Lab, dict[str, Any]]]:
    """Yield a lab whose server ex1 is ready for a security update, and the options that install it."""
    update = "exchange2019-cu15-kb5128896"
    with modern_lab(update=update, hosts={"ex1": {"product": "2019", "setup": {"minutes": 10}}}) as lab:
        lab.world.packages.place(lab.world.hosts["ex1"].files.volumes["C:"])
        source = "C:\\" + lab.world.packages.package(update)["file"]
        modern.perform(lab, server_maintenance, state="entered")
        yield lab, {"update": update, "source": source, "verify": "size", **setup_account(lab.world)}


@pytest.mark.release
def test_a_rerun_waits_for_the_installer_that_has_stopped_wmi() -> None:
    with in_maintenance() as (lab, task):
        host = lab.world.hosts["ex1"]
        take_short_steps(lab.world)
        assert on(session_to(lab), ActionModule, {**task, "timeout": LATE})["failed"]
        assert host.installing
        assert not host.service_running("Winmgmt")

        result = on(session_to(lab), ActionModule, task)

        assert not result["failed"], result["msg"]
        assert not host.installing
        assert host.service_running("Winmgmt")


@pytest.mark.release
def test_an_installer_that_another_one_has_blocked_is_started_again() -> None:
    with in_maintenance() as (lab, task):
        fault = add_fault(lab.world.hosts["ex1"], "install", "exit", code=BUSY, times=1)

        with pauses() as seconds:
            result = on(session_to(lab), ActionModule, task)

    assert fault.struck, result["msg"]
    assert not result["failed"], result["msg"]
    assert seconds.count(60) == 1


@pytest.mark.release
def test_a_group_of_exchange_55_that_is_online_late_after_setup_is_waited_for() -> None:
    with modern_lab(**CLUSTER_55) as lab:
        peer = on(opened(lab, "n2"), ActionModule, {"update": "exchange55-sp4", "state": "observed"})["node"]
        group = lab.world.clusters["mail"].groups["Exchange"]
        resource = group.resources[-1]

        def stay_pending() -> None:
            resource.state = "online_pending"
            later(lab.world, lambda: setattr(resource, "state", "online"), 2 * LATE)

        after_installer(lab.world, stay_pending)

        result = on(opened(lab, "n1"), ActionModule, {"update": "exchange55-sp4", "peers": [peer]})

        assert result["failed"] is False, result["msg"]
        assert group.state == "online", result["msg"]
        assert [event["event"] for event in result["events"]] == ["offline", "online"]


@pytest.mark.release
def test_a_cumulative_update_does_not_begin_without_a_copy_of_the_configuration(tmp_path: Path) -> None:
    update = "exchange2019-cu15"
    with modern_lab(update=update, hosts={"ex1": {"product": "2019", "build": "15.2.1544.25"}}) as lab:
        modern.perform(lab, server_maintenance, state="entered")
        catalogue = site_catalogue(tmp_path, update, **inventory.catalogue(lab)[update])

        with failing("xcopy"):
            result = on(session_to(lab), ActionModule, {"update": update, "catalogue": catalogue, "method": "operator"})

        assert result["failed"]
        assert "cannot be backed up" in result["msg"]
        assert lab.world.hosts["ex1"].exchange_build == "15.2.1544.25"


@pytest.mark.release
def test_wmi_stays_stopped_under_an_installer_that_hangs() -> None:
    with in_maintenance() as (lab, task):
        host = lab.world.hosts["ex1"]
        add_fault(host, "install", "hang")
        on(session_to(lab), ActionModule, {**task, "timeout": LATE})

        result = on(session_to(lab), ActionModule, task)

        assert result["failed"]
        assert result["details"]["goes_on"]
        assert "waiting for the installation of" in result["msg"]
        assert host.installing
        assert not host.service_running("Winmgmt")


@pytest.mark.release
@pytest.mark.parametrize(("exit_code", "works"), [(1603, True), (0, False)])
def test_both_the_exit_code_and_the_version_count(server: LabSession, exit_code: int, works: bool) -> None:
    with misreporting("exchange2003-kb912442-x86-enu", exit_code, works=works):
        result = install_hotfix(server)
    assert (result["failed"], result["exit_code"], has_hotfix(server)) == (True, exit_code, works)


@pytest.mark.ci
def test_nothing_begins_beside_another_installer(server: LabSession) -> None:
    ends_late(machine(server), "setup.exe")
    result = install_hotfix(server)
    assert result["failed"]
    assert "setup.exe" in result["msg"]
    assert not has_hotfix(server)


@pytest.mark.ci
@pytest.mark.parametrize("options", [{"state": "proved"}, {"state": "evaluated"}, {"call": "only"}], ids=str)
def test_a_task_that_only_prepares_or_judges_installs_nothing(server: LabSession, options: dict[str, str]) -> None:
    result = install_hotfix(server, **options)
    assert result["failed"] is False
    assert result["changed"] is False
    assert server.changes == []


@pytest.mark.release
def test_an_operator_is_called_by_one_task_and_waited_for_by_the_next(server: LabSession) -> None:
    take_short_steps(server.world)
    assert install_hotfix(server, method="operator", call="only")["call"]
    assert not has_hotfix(server)
    result = install_hotfix(server, method="operator", call="made")
    assert result["method"] == "operator"
    assert result["after"] == FIXED


@pytest.mark.release
@pytest.mark.parametrize(
    ("rule", "exit_code", "restart"), [("always", 0, True), ("asked", 3010, True), ("never", 3010, False)]
)
def test_a_rerun_reports_the_same_restart(
    server: LabSession, tmp_path: Path, rule: str, exit_code: int, restart: bool
) -> None:
    machine(server).setup["exit_code"] = exit_code
    catalogue = site_catalogue(tmp_path, HOTFIX, restart=rule)
    assert install_hotfix(server, catalogue=catalogue)["restart_required"] is restart
    for check_mode in (True, False):
        result = install_hotfix(server, catalogue=catalogue, check_mode=check_mode)
        assert result["changed"] == restart
        assert result["restart_required"] == restart
    assert install_hotfix(server, state="cleared", check_mode=True)["after"] == {"phase": "none"}
    assert install_hotfix(server, state="cleared")["changed"]


@pytest.mark.release
def test_the_timeout_ends_the_wait_for_a_program_that_outlives_the_installer(server: LabSession) -> None:
    after_installer(server.world, lambda: machine(server).spawn("update.exe", "SYSTEM", duration=3000))
    take_short_steps(server.world)
    result = install_hotfix(server, timeout=600)
    assert result["failed"]
    assert "update.exe is still running" in result["remedy"]


@pytest.mark.release
def test_a_run_installs_nothing_on_a_server_in_service() -> None:
    with in_maintenance() as (lab, task):
        modern.perform(lab, server_maintenance, state="left")
        with in_our_role():
            result = on(session_to(lab), ActionModule, task)
        assert result["failed"]
        assert "ServerWideOffline is Active" in result["msg"]
        assert "has no installer" in on(session_to(lab), ActionModule, {"update": "windows-updates"})["msg"]


@pytest.mark.release
def test_the_services_run_again_after_a_failed_security_update() -> None:
    with in_maintenance() as (lab, task):
        host = lab.world.hosts["ex1"]
        add_fault(host, "install", "exit", code=1603)
        result = on(session_to(lab), ActionModule, task)
        assert result["failed"] is True
        assert result["exit_code"] == 1603
        assert result["after"] == result["before"]
        assert host.service_running("MSExchangeIS")


@pytest.mark.release
@pytest.mark.parametrize("pages", [True, False])
def test_an_operator_is_paged_on_request_if_the_server_is_lost(server: LabSession, pages: bool) -> None:
    take_short_steps(server.world)
    after_installer(server.world, lambda: server.world.clock.after(0, lambda: machine(server).crash(comes_back=False)))
    result = install_hotfix(server, pages=pages, timeout=7200)
    assert bool(result.get("call")) is pages, result["msg"]


@pytest.mark.release
def test_a_cumulative_update_is_installed_by_its_setup(tmp_path: Path) -> None:
    update = "exchange2019-cu15"
    with modern_lab(update=update, hosts={"ex1": {"product": "2019", "build": "15.2.1544.25"}}) as lab:
        modern.perform(lab, server_maintenance, state="entered")
        catalogue = site_catalogue(tmp_path, update, **inventory.catalogue(lab)[update])
        share = {"share_user": r"CONTOSO\updshare", "share_password": lab.password("updshare")}
        on(session_to(lab), update_package.ActionModule, {"update": update, "catalogue": catalogue, **share})
        result = on(
            session_to(lab), ActionModule, {"update": update, "catalogue": catalogue, **setup_account(lab.world)}
        )
        assert result["failed"] is False
        assert result["changed"] is True
        assert result["restart_required"] is True
        assert result["after"]["build"] == lab.world.hosts["ex1"].exchange_build == "15.2.1748.10"


@pytest.mark.release
def test_a_security_update_is_installed_again_only_for_such_a_step() -> None:
    with in_maintenance() as (lab, task):
        level = on(session_to(lab), ActionModule, task)["after"]
        ended = []
        after_installer(lab.world, lambda: ended.append(True))
        for again, count in [(False, 0), (True, 1), (True, 1)]:
            step = {"step": "install_update", "before": level, "after": level, "again": again}
            result = on(session_to(lab), ActionModule, {**task, "step": step})
            assert result["failed"] is False, result["msg"]
            assert len(ended) == count, result["msg"]


@pytest.mark.release
def test_a_half_installed_security_update_fails_every_run_and_keeps_its_job() -> None:
    with in_maintenance() as (lab, task):
        add_fault(lab.world.hosts["ex1"], "install", "crash", at="files", times=1)
        assert on(session_to(lab), ActionModule, task)["failed"]
        for options in ({}, {"state": "cleared"}):
            result = on(session_to(lab), ActionModule, task | options)
            assert result["failed"], result["msg"]
            assert "has broken off" in result["msg"], result["msg"]


@pytest.mark.release
@pytest.mark.parametrize("is_superseded", [True, False])
def test_a_windows_update_that_is_superseded_is_a_follow_up_task(tmp_path: Path, is_superseded: bool) -> None:
    update = "windows2019-kb5066586"
    newer = {"hotfixes": ["KB5131085"], "superseded": ["KB5066586"]} if is_superseded else {}
    with modern_lab(update=update, hosts={"ex1": {"product": "2019", "os": "server2019", **newer}}) as lab:
        lab.world.packages.place(lab.world.hosts["ex1"].files.volumes["C:"])
        modern.perform(lab, server_maintenance, state="entered")
        task = {
            "update": update,
            "catalogue": site_catalogue(tmp_path, update, **inventory.catalogue(lab)[update]),
            "source": "C:\\" + lab.world.packages.package(update)["file"],
        }
        result = on(session_to(lab), ActionModule, task | setup_account(lab.world))
    assert not result["failed"], result["msg"]
    assert ("Windows declined it" in str(result.get("due"))) == is_superseded
    assert result["restart_required"] == (not is_superseded)


@pytest.mark.release
@pytest.mark.parametrize("is_current", [True, False])
def test_only_a_current_proof_saves_the_second_hash(tmp_path: Path, is_current: bool) -> None:
    with modern_lab(update=HOTFIX, hosts={"mbx1": {"service_pack": 2, "setup": {"minutes": 1}}}) as lab:
        lab.world.packages.place(lab.world.hosts["mbx1"].files.volumes["C:"])
        catalogue = site_catalogue(tmp_path, HOTFIX, package={"sha256": lab.world.packages.package(HOTFIX)["sha256"]})
        task = {"update": HOTFIX, "source": PACKAGE, "catalogue": catalogue, **setup_account(lab.world)}
        proof = on(opened(lab), ActionModule, {**task, "state": "proved"})["proof"]
        if not is_current:
            proof["stamp"] = proof["stamp"][::-1]
        # Only a second hash can show that the catalogue now expects another file.
        catalogue = site_catalogue(tmp_path, HOTFIX, package={"sha256": "ab" * 32})
        result = on(opened(lab), ActionModule, {**task, "catalogue": catalogue, "proof": proof})
        assert result["failed"] == (not is_current), result["msg"]
        assert ("ab" * 32 in result["msg"]) == (not is_current), result["msg"]
