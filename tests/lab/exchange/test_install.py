# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Installing an update on a simulated host."""

import copy
from functools import partial
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install import clear, install, observe
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.package import prove_again
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import read_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    CommandFailed,
    ConnectionLost,
    Refused,
    WaitTimeout,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.logs import new_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.restart import restart_and_wait
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.operations import move_group
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.service import stop_cluster_service
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

pytestmark = pytest.mark.ci

ACCOUNT = "CONTOSO\\exsetup"


def estate(host: str = "mbx1", **settings: Any) -> dict[str, Any]:
    changed = copy.deepcopy(CLUSTER)
    changed["hosts"][host] |= settings
    return changed


def start(
    faults: list[dict[str, Any]] | None = None, host: str = "mbx1", described: dict[str, Any] | None = None
) -> tuple[LabSession, dict[str, Any]]:
    session = LabSession(world_of(described or CLUSTER, faults), host)
    update = load()["exchange2003-sp2"]
    share = next(iter(session.world.shares.values()))
    entry = share.volume.root.children["e3sp2eng.exe"]
    files = session.world.hosts[host].files
    files.make_dirs("C:\\mailops")
    files.write_virtual("C:\\mailops\\E3SP2ENG.EXE", entry.size, entry.sha256, dict(entry.tag))
    update["command"] = '"{folder}\\files\\setup\\i386\\update.exe" /unattend'
    return session, update


def run(session: LabSession, update: dict[str, Any], **changed: Any) -> dict[str, Any]:
    password = next(a.password for a in session.world.accounts.values() if a.name == ACCOUNT)
    options: dict[str, Any] = {
        "package": "C:\\mailops\\E3SP2ENG.EXE",
        "account": ACCOUNT,
        "password": password,
        "timeout": 3600,
        **changed,
    }
    return install(session, update, **options)


def free(session: LabSession) -> None:
    """Move all groups away from the session's node, and stop its Cluster service."""
    for group in ("EVS1", "Cluster Group"):
        move_group(session, group, "N2", 600)
    stop_cluster_service(session, 600)


def what(result: dict[str, Any]) -> str:
    assert all(problem["remedy"] for problem in result["problems"])
    return " | ".join(problem["what"] for problem in result["problems"])


def test_installed_once() -> None:
    session, update = start()
    nothing = {"phase": "none", "exit_code": None, "restart_pending": False, "unproven": False, "in_use": []}
    folder = r"C:\WINDOWS\mailops\exchange2003-sp2"
    assert observe(session, update) == nothing | {"reported": False, "folder": folder}
    result = run(session, update)
    assert result["changed"] is True
    assert result["success"] is True
    assert result["restart_required"] is False
    assert result["before"]["service_pack"] == 1
    assert result["after"]["service_pack"] == 2
    assert result["exit_code"] == 0
    found = observe(session, update)
    assert found["phase"] == "finished"
    assert found["reported"] is False
    clear(session, update)
    again = run(session, update)
    assert again["changed"] is False
    assert again["success"] is True
    assert session.world.referee.violations == []


def test_a_restart_that_is_asked_for() -> None:
    session, update = start(described=estate(setup={"exit_code": 3010, "minutes": 5}))
    result = run(session, update)
    assert result["success"] is True
    assert result["restart_required"] is True
    assert result["exit_code"] == 3010
    assert observe(session, update)["restart_pending"] is True


def test_a_failure_is_reported_and_the_next_run_retries() -> None:
    session, update = start([{"host": "mbx1", "on": "install", "do": "exit", "code": 1603}])
    result = run(session, update)
    assert result["changed"] is True
    assert result["success"] is False
    assert result["restart_required"] is False
    assert "1603" in what(result)
    assert "does not show" in what(result)
    assert observe(session, update)["reported"] is True
    assert run(session, update)["success"] is True
    assert observe(session, update)["reported"] is False


@pytest.mark.parametrize(("times", "success"), [(3, True), (100, False)])
def test_another_installation_is_waited_for(times: int, success: bool) -> None:
    """The wait is limited, because the server is out of service."""
    session, update = start([{"host": "mbx1", "on": "install", "do": "exit", "code": 1618, "times": times}])
    begun = session.world.clock.time
    result = run(session, update)
    assert result["success"] is success
    assert success or "1618: another installation is running" in what(result)
    assert session.world.clock.time - begun < 3000
    assert session.world.referee.report()["installations"] == ({"mbx1": 1} if success else {})


def test_before_each_start_the_package_is_proved_and_alone() -> None:
    """During the wait for another installation, the package is replaced, and a library is placed next to it."""
    session, update = start([{"host": "mbx1", "on": "install", "do": "exit", "code": 1618, "times": 2}])
    files, folder = session.world.hosts["mbx1"].files, r"C:\WINDOWS\mailops\exchange2003-sp2"
    path = rf"{folder}\E3SP2ENG.EXE"
    files.make_dirs(rf"{folder}\files\setup\i386")
    files.copy(r"C:\mailops\E3SP2ENG.EXE", path)
    files.write(rf"{folder}\files\setup\i386\version.dll", b"MZ")
    files.write(rf"{folder}\version.dll", b"MZ")
    update["package"] |= {"sha256": files.sha256(path), "size": None}
    prove = partial(prove_again, session, update, folder, None)
    session.world.clock.after(100, lambda: files.write(path, b"MZ another"))
    with pytest.raises(CommandFailed, match=r"E3SP2ENG\.EXE has the SHA-256"):
        run(session, update, package=path, prove=prove)

    starts = [line for line in session.lines if line.startswith("schtasks /run")]
    assert len(starts) == 1
    assert session.world.hosts["mbx1"].service_pack == 1
    assert any("version.dll was removed" in said for said in session.said)
    assert not files.exists(rf"{folder}\version.dll")
    assert not files.exists(rf"{folder}\files\setup\i386\version.dll")

    files.copy(r"C:\mailops\E3SP2ENG.EXE", path)
    assert run(session, update, package=path, prove=prove)["success"] is True


@pytest.mark.parametrize("name", ["E3SP2ENG.EXE", "update.exe"])
def test_a_package_from_another_folder_is_run_where_nothing_lies_beside_it(name: str) -> None:
    """A package with another name than Microsoft's may be an unpacked setup that needs the files next to it."""
    session, update = start()
    files = session.world.hosts["mbx1"].files
    files.copy(r"C:\mailops\E3SP2ENG.EXE", rf"C:\{name}")
    update["package"]["file"] = "E3SP2ENG.EXE"
    seen: list[str] = []
    assert run(session, update, package=rf"C:\{name}", prove=seen.append)["success"] is True
    assert seen == [r"C:\WINDOWS\mailops\exchange2003-sp2\E3SP2ENG.EXE" if name == "E3SP2ENG.EXE" else rf"C:\{name}"]
    assert any("run.cmd" in line and seen[0] in line for line in session.lines)


def test_a_file_in_use_is_named() -> None:
    session, update = start([{"host": "mbx1", "on": "install", "do": "file_in_use", "file": "store.exe"}])
    result = run(session, update)
    assert result["success"] is False
    assert "store.exe" in what(result)


def test_a_setup_log_in_utf_16_is_read_too() -> None:
    fault = {"host": "mbx1", "on": "install", "do": "file_in_use", "file": "store.exe", "times": 1}
    session, update = start([fault], described=estate(setup={"log": "utf-16", "minutes": 5}))
    assert "a file was in use during the installation: store.exe" in what(run(session, update))
    again = run(session, update, method="operator")
    assert again["success"] is True
    assert again["problems"] == []
    assert again["without_log"] == ""
    path = "C:\\Exchange Server Setup Progress.log"
    assert [text[11:] for text in new_lines(session, path, 0, ["setup COMPLETED"])] == ["Setup completed successfully."]
    # A log without a byte order mark is read, too.
    host = session.world.hosts["mbx1"]
    host.files.write("C:\\bare.log", "one\r\nSetup failed while\r\n".encode("utf-16-le"))
    before = session.count_lines(["C:\\bare.log"])[0]
    host.files.append("C:\\bare.log", "two\r\nSetup failed while 2\r\n".encode("utf-16-le"))
    assert new_lines(session, "C:\\bare.log", before, ["failed"]) == ["Setup failed while 2"]


@pytest.mark.parametrize("method", ["command", "operator"])
def test_no_log_after_a_service_pack_is_said(method: str) -> None:
    session, update = start(described=estate(setup={"log": "none", "minutes": 5}))
    result = run(session, update, method=method)
    assert result["success"]
    assert " left no log (C:\\Exchange Server Setup Progress.log)" in result["without_log"]


def test_no_restart_for_an_update_that_a_file_in_use_has_kept_out() -> None:
    """The exit code requests a restart, but the update has to be installed again first, so none is pending."""
    faults = [{"host": "mbx1", "on": "install", "do": "file_in_use", "file": "store.exe"}]
    setup = {"exit_code": 3010, "minutes": 5}
    session, update = start(faults, described=estate(setup=setup))
    result = run(session, update)
    assert result["success"] is False
    assert result["restart_required"] is False
    assert result["exit_code"] == 3010
    assert result["installation"]["restart_pending"] is False
    assert observe(session, update, result["after"])["restart_pending"] is False
    session, update, path = hotfix(faults, setup=setup)
    assert run(session, update, package=path)["success"] is False
    # Some installers register the update nevertheless.
    session.world.hosts["mbx1"].hotfixes.append(KB)
    assert observe(session, update, read_exchange(session))["restart_pending"] is False


KB = "KB912442"


def hotfix(
    faults: list[dict[str, Any]] | None = None, host: str = "mbx1", key: str = "exchange2003-kb912442", **settings: Any
) -> tuple[LabSession, dict[str, Any], str]:
    """Return a session to a server with Service Pack 2, the update, and the path of its package there."""
    session = LabSession(world_of(estate(host, **{"service_pack": 2, **settings}), faults), host)
    update = load()[key]
    entry = next(iter(session.world.shares.values())).volume.root.children[update["package"]["file"].lower()]
    path = f"C:\\mailops\\{update['package']['file']}"
    session.world.hosts[host].files.make_dirs("C:\\mailops")
    session.world.hosts[host].files.write_virtual(path, entry.size, entry.sha256, dict(entry.tag))
    return session, update, path


def test_a_hotfix_and_its_file_version() -> None:
    session, update, path = hotfix()
    result = run(session, update, package=path)
    assert result["success"] is True
    assert result["restart_required"] is False
    assert result["problems"] == []
    assert result["after"]["hotfixes"] == ["KB831464", KB]
    assert result["after"]["store_version"] == "6.5.7650.28"
    assert observe(session, update, result["after"])["unproven"] is False


def test_a_hotfix_that_the_registry_shows_is_not_there_while_a_file_was_in_use() -> None:
    session, update, path = hotfix([{"host": "mbx1", "on": "install", "do": "file_in_use", "file": "store.exe"}])
    result = run(session, update, package=path)
    assert result["success"] is False
    assert result["exit_code"] == 0
    assert "store.exe" in what(result)
    # Some installers register files that only a restart replaces, so the registry alone proves nothing.
    session.world.hosts["mbx1"].hotfixes.append(KB)
    found = observe(session, update, read_exchange(session))
    assert found["unproven"] is True
    assert found["in_use"] == ["store.exe"]
    # Even without its note, the update stays unproven, and the next run installs it again.
    clear(session, update)
    again = run(session, update, package=path)
    assert again["changed"] is True
    assert again["success"] is True
    assert observe(session, update, again["after"])["unproven"] is False
    assert run(session, update, package=path)["changed"] is True
    clear(session, update)
    assert run(session, update, package=path)["changed"] is False


def test_a_file_that_was_in_use_for_a_person_is_named_too() -> None:
    session, update, path = hotfix([{"host": "mbx1", "on": "install", "do": "file_in_use", "file": "store.exe"}])
    host = session.world.hosts["mbx1"]
    session.world.clock.after(1200, lambda: host.hotfixes.append(KB))
    result = run(session, update, package=path, method="operator", account=None, password=None)
    assert result["changed"] is True
    assert result["success"] is False
    assert "store.exe" in what(result)
    assert observe(session, update, result["after"])["in_use"] == ["store.exe"]


def test_the_fix_of_windows_asks_for_its_restart() -> None:
    session, update, path = hotfix(
        key="windows2003-kb831464", host="n1", service_pack=1, os_service_pack=0, hotfixes=[]
    )
    with pytest.raises(Refused, match="Cluster service"):
        run(session, update, package=path)
    free(session)
    result = run(session, update, package=path)
    assert result["success"] is True
    assert result["restart_required"] is True
    assert result["after"]["hotfixes"] == ["KB831464"]
    assert observe(session, update)["restart_pending"] is True


def test_an_update_that_is_not_for_the_host_is_refused() -> None:
    session, update, path = hotfix(key="windows2003-kb831464", hotfixes=[])
    for method in ("command", "operator"):
        with pytest.raises(Refused, match="is not for mbx1, which has Exchange 2003 on Windows server2003") as caught:
            run(session, update, package=path, method=method)
        assert caught.value.remedy
    assert session.changes == []


def test_a_dialog_that_nobody_sees_ends_in_a_timeout_and_is_not_started_twice() -> None:
    session, update = start([{"host": "mbx1", "on": "install", "do": "hang"}])
    with pytest.raises(WaitTimeout) as caught:
        run(session, update, timeout=1800)
    assert "update.exe is still running" in caught.value.remedy
    with pytest.raises(WaitTimeout):
        run(session, update, timeout=60)
    starts = [line for line in session.lines if line.startswith("schtasks /run")]
    assert len(starts) == 1


def test_a_service_pack_that_broke_off_unwatched_is_reported_and_not_started_again() -> None:
    session, update = start([{"host": "mbx1", "on": "install", "do": "hang"}])
    with pytest.raises(WaitTimeout):
        run(session, update, timeout=600)
    session.world.hosts["mbx1"].crash()
    session.clock.sleep(1800)

    result = run(session, update)

    assert "interrupted by a restart" in what(result)
    assert len([line for line in session.lines if line.startswith("schtasks /run")]) == 1


def test_a_host_that_goes_down_meanwhile() -> None:
    session, update = start([{"host": "mbx1", "on": "install", "do": "crash"}])
    result = run(session, update)
    assert result["success"] is False
    assert "interrupted by a restart" in what(result)
    assert run(session, update)["success"] is True


@pytest.mark.release(ci=["12-drop", "18-refuse"])
@pytest.mark.parametrize("do", ["drop", "refuse"])
@pytest.mark.parametrize("call", [1, 4, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 18, 22])
def test_a_lost_connection_never_starts_it_twice(do: str, call: int) -> None:
    session, update = start([{"host": "mbx1", "on": f"call {call}", "do": do}])
    try:
        result = run(session, update)
    except ConnectionLost:
        result = run(session, update)
    assert result["success"] is True
    log = session.read_text("C:\\Exchange Server Setup Progress.log") or ""
    assert log.count("IGNORING PREVIOUS ERRORS") == 1


def test_never_on_a_node_whose_cluster_service_runs() -> None:
    session, update = start(host="n1")
    with pytest.raises(Refused, match=r"Cluster service of this node is running, and the node owns .*EVS1"):
        run(session, update)
    with pytest.raises(Refused, match="Cluster service"):
        run(session, update, method="operator")
    assert session.changes == []
    free(session)
    assert run(session, update)["success"] is True
    assert session.world.referee.violations == []


def test_never_beside_another_installer() -> None:
    session, update = start(described=estate(processes=["xcopy.exe"]))
    with pytest.raises(Refused, match="xcopy"):
        run(session, update)
    assert session.changes == []


def test_missing_input_is_reported_before_anything_is_sent() -> None:
    session, update = start()
    with pytest.raises(Refused, match="account"):
        run(session, update, account=None)
    with pytest.raises(Refused, match="is not on the host"):
        run(session, update, package=None)
    with pytest.raises(Refused, match="no command line"):
        run(session, load()["exchange2003-sp2"])
    with pytest.raises(Refused, match="is not an installation method"):
        run(session, update, method="magic")
    assert session.changes == []


def test_a_person_installs_it() -> None:
    session, update = start()
    result = run(session, update, method="operator", account=None, password=None)
    assert result["changed"] is True
    assert result["success"] is True
    assert result["exit_code"] is None
    assert result["after"]["service_pack"] == 2
    assert any("run Setup for" in text for text in session.said)
    assert session.read_text("C:\\WINDOWS\\mailops\\exchange2003-sp2\\WAITING-FOR-OPERATOR.txt") is None


@pytest.mark.parametrize("by_setup", [False, True])
def test_old_files_left_by_setup_require_a_restart(by_setup: bool) -> None:
    """The operator denies the question for a restart. Old files in any folder of the server count."""
    session, update = start()
    more = session.world.hosts["mbx1"].more
    more.left_over = not by_setup
    session.world.clock.after(60, partial(setattr, more, "left_over", True))
    result = run(session, update, method="operator", account=None, password=None)
    assert result["success"] is True
    assert result["restart_required"] == by_setup


@pytest.mark.parametrize("seat", ["console", "remote"])
def test_a_service_pack_that_was_installed_by_remote_desktop_needs_a_restart(seat: str) -> None:
    """A1: the restart is needed whatever setup reports, except in the console session."""
    changed, remote = estate(), seat == "remote"
    changed["operator"] = {"session": seat}
    session, update = start(described=changed)
    result = run(session, update, method="operator", account=None, password=None)
    assert result["success"] is True
    assert result["restart_required"] == remote

    said = " ".join(session.said)
    assert "use the console session (mstsc /console" in said
    assert (
        "needs a restart after Exchange Server 2003 Service Pack 2: Setup ran in a Remote Desktop session" in said
    ) is remote

    # If the run is interrupted here, the next one still finds this state, until Windows has restarted.
    found = observe(session, update, read_exchange(session))
    assert (found["phase"], found["restart_pending"]) == (("finished", True) if remote else ("none", False))
    assert run(session, update, method="operator")["restart_required"] is remote
    assert [each["rule"] for each in session.world.referee.report()["violations"]] == ([8] if remote else [])

    if remote:
        restart_and_wait(session, "Service Pack 2", 1800)
        assert observe(session, update, read_exchange(session))["restart_pending"] is False
        assert session.world.referee.report()["violations"] == []


def test_on_a_cluster_node_it_needs_none() -> None:
    changed = estate()
    changed["operator"] = {"session": "remote"}
    session, update = start(host="n1", described=changed)
    free(session)
    result = run(session, update, method="operator", account=None, password=None)
    assert result["success"] is True
    assert result["restart_required"] is False
    assert 8 not in [each["rule"] for each in session.world.referee.report()["violations"]]


def test_a_manual_installation_times_out_without_an_operator() -> None:
    changed = estate()
    changed["operator"] = None
    session, update = start(described=changed)
    with pytest.raises(WaitTimeout) as caught:
        run(session, update, method="operator", timeout=1800)
    assert "Have an operator available" in caught.value.remedy
    assert session.read_text("C:\\WINDOWS\\mailops\\exchange2003-sp2\\WAITING-FOR-OPERATOR.txt") is None
