# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module adc_upgrade, from its options to the Setup of Active Directory Connector in the lab."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.plugins.action import update_package
from ansible_collections.mailops.exchange.plugins.action.adc_upgrade import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.connector_setup import (
    FOLDER,
)
from ansible_collections.mailops.exchange.tests.support.estates.connector import (
    HASHES,
    OWN,
    SETUP,
    SOURCE,
    make,
    setups,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import (
    machine,
    run_task,
    run_task_with_smb,
    setup_account,
    site_catalogue,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    LATE,
    add_fault,
    both_timeouts,
    ends_late,
    failing,
    ignoring,
    set_service,
    take_short_steps,
)

pytestmark = pytest.mark.ci


@pytest.fixture
def server() -> LabSession:
    """Return a server with SP2, whose connector still has SP1."""
    return LabSession(make(), "mbx1")


@pytest.fixture
def customized() -> LabSession:
    """Return such a server with the site's own rules in local.map."""
    return LabSession(make(custom_maps=True), "mbx1")


def adc_upgrade(server: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    task = {"updates": ["exchange2003-sp2"], "command": SETUP, "shipped_maps": HASHES, **setup_account(server.world)}
    return run_task(server, ActionModule, task | options, check_mode)


def test_the_command_upgrades_it(server: LabSession) -> None:
    result = adc_upgrade(server)

    assert any(r"ADC\I386\setup.exe" in line and "/unattend" in line for line in server.changes)
    assert setups(server.world) == 1
    assert server.world.hosts["mbx1"].service_running("MSADC")
    assert result["changed"] is True
    assert result["problems"] == []
    assert result["exit_code"] == 0
    assert result["connector"]["version"] == "6.5.7638.0"
    assert result["before"] == {"due": True}
    assert result["restart_required"] is False
    assert "due" not in result


def test_an_operator_upgrades_it(server: LabSession, capsys: pytest.CaptureFixture[str]) -> None:
    result = adc_upgrade(server, command=None)

    assert r"ADC\I386" in capsys.readouterr().out
    assert result["method"] == "operator"
    assert result["exit_code"] is None
    assert result["after"] == {"due": False}
    assert server.read_text(rf"{FOLDER}\WAITING-FOR-OPERATOR.txt") is None


def test_a_second_run_changes_nothing_and_the_files_are_cleared_once(server: LabSession) -> None:
    adc_upgrade(server)

    second = adc_upgrade(server)
    assert second["failed"] is False
    assert second["changed"] is False
    assert adc_upgrade(server, state="cleared")["changed"]
    assert not adc_upgrade(server, state="cleared")["changed"]

    third = adc_upgrade(server)
    assert third["changed"] is False
    assert third["connector"]["due"] is False
    assert third["connector"]["begun"] is False
    assert setups(server.world) == 1


def test_check_mode_predicts_the_upgrade(server: LabSession) -> None:
    result = adc_upgrade(server, check_mode=True)

    assert result["changed"] is True
    assert result["before"] == {"due": True}
    assert result["after"] == {"due": False}
    assert server.changes == []


def test_after_a_failed_setup_the_next_run_tries_again(server: LabSession) -> None:
    result = adc_upgrade(server, command="cmd /c exit 1603")

    assert result["failed"] is True
    assert result["exit_code"] == 1603
    assert "1603" in result["msg"]
    assert result["after"] == {"due": True}
    assert not adc_upgrade(server)["failed"]
    assert setups(server.world) == 1


def test_customised_maps_go_into_the_setup(customized: LabSession) -> None:
    assert not adc_upgrade(customized, maps={"local": OWN["local"]})["failed"]

    files = customized.world.hosts["mbx1"].files
    assert files.read(r"C:\Program Files\MSADC\local.map").startswith(b"Own-Rule")
    assert not files.read(r"C:\Program Files\MSADC\remote.map").startswith(b"Own-Rule")


def test_customised_maps_are_asked_for(customized: LabSession) -> None:
    result = adc_upgrade(customized)

    assert result["failed"]
    assert "local.map" in result["msg"]
    assert "mailops_exchange_connector_maps" in result["remedy"]
    assert customized.changes == []


def test_a_missing_map_is_refused_before_setup(customized: LabSession) -> None:
    result = adc_upgrade(customized, maps={"local": r"C:\nowhere\local.map"})

    assert result["failed"]
    assert "no file" in result["msg"]
    assert setups(customized.world) == 0


@pytest.mark.parametrize("command", [SETUP, None], ids=["command", "operator"])
@both_timeouts
def test_setup_is_waited_for(server: LabSession, command: str | None, timeout: int, in_time: bool) -> None:
    take_short_steps(server.world)

    result = adc_upgrade(server, command=command, timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert setups(server.world) == int(in_time)


@pytest.mark.parametrize("comes_up", [True, False])
def test_the_service_has_to_run_again(server: LabSession, comes_up: bool) -> None:
    add_fault(machine(server), "start MSADC", "fail")
    if comes_up:
        take_short_steps(server.world)
        setup_seconds = 60 * table("connector")["minutes"]
        server.world.clock.after(setup_seconds + LATE, lambda: set_service(machine(server), "MSADC", "running"))

    result = adc_upgrade(server)

    assert result["failed"] is not comes_up
    assert ("is not running now" in result["msg"]) is not comes_up


@pytest.mark.parametrize("command", ["schtasks /create", "schtasks /run", "copy local.map"])
def test_setup_does_not_begin_after_a_failed_command(customized: LabSession, command: str) -> None:
    with failing(command):
        result = adc_upgrade(customized, maps={"local": OWN["local"]})

    assert result["failed"]
    assert setups(customized.world) == 0


def test_an_operators_setup_that_stays_open_is_waited_for(server: LabSession) -> None:
    programs = []

    def stay_open(event: str, facts: dict[str, Any]) -> None:
        if event == "service" and not programs:
            seconds = 60 * table("connector")["minutes"] + LATE
            programs.append(machine(server).spawn("setup.exe", "SYSTEM", duration=seconds))

    server.world.observers.append(stay_open)
    take_short_steps(server.world)

    assert not adc_upgrade(server, command=None)["failed"]
    assert [program.ended for program in programs] == [True]


def test_unknown_maps_need_a_statement(server: LabSession) -> None:
    assert adc_upgrade(server, shipped_maps=[])["failed"]
    assert adc_upgrade(server, shipped_maps=[], maps_stated=True)["after"] == {"due": False}


@pytest.mark.parametrize(
    ("command", "fails", "restart"),
    [
        ("cmd /c exit 0", True, False),
        (f"{SETUP} & cmd /c exit 1603", True, False),
        (f"{SETUP} & cmd /c exit 3010", False, True),
    ],
    ids=["old version", "1603", "3010"],
)
def test_both_the_exit_code_and_the_version_count(server: LabSession, command: str, fails: bool, restart: bool) -> None:
    result = adc_upgrade(server, command=command)
    assert result["failed"] == fails
    assert result["restart_required"] == restart
    assert ("due" in result) == restart


def test_setup_needs_its_source_and_no_other_installer(server: LabSession) -> None:
    assert r"there is no C:\nowhere" in adc_upgrade(server, source=r"C:\nowhere")["msg"]
    ends_late(machine(server), "update.exe")
    assert "update.exe is running" in adc_upgrade(server)["msg"]
    assert setups(server.world) == 0


def test_maps_are_staged_without_setup_and_are_there_for_the_operator(customized: LabSession) -> None:
    assert not adc_upgrade(customized, state="staged")["changed"]
    assert adc_upgrade(customized, state="staged", maps=OWN, check_mode=True)["after"] == {"staged": True}
    assert adc_upgrade(customized, state="staged", maps=OWN)["changed"]
    assert setups(customized.world) == 0
    assert adc_upgrade(customized, method="operator", maps=OWN)["method"] == "operator"
    assert machine(customized).files.read(r"C:\Program Files\MSADC\remote.map").startswith(b"Own-Rule")


def test_a_service_that_was_stopped_may_stay_so(server: LabSession) -> None:
    set_service(machine(server), "MSADC", "stopped")
    add_fault(machine(server), "start MSADC", "fail")
    assert not adc_upgrade(server)["failed"]


@pytest.mark.release
def test_a_missing_setup_is_unpacked_from_the_service_pack(server: LabSession, tmp_path: Path) -> None:
    server.delete(rf"{SOURCE}\setup.exe")
    update = "exchange2003-sp2"
    package = {"path": r"\\dc1\updates\E3SP2ENG.EXE", "sha256": server.world.packages.package(update)["sha256"]}
    catalogue = site_catalogue(tmp_path, update, package=package)
    assert "cannot be unpacked" in adc_upgrade(server, catalogue=catalogue)["msg"]
    account = server.world.accounts[server.world.account_key("updshare")]
    share = {"share_user": account.name, "share_password": account.password}
    run_task(server, update_package.ActionModule, {"update": update, "catalogue": catalogue, **share})

    result = adc_upgrade(server, catalogue=catalogue)

    assert result["failed"] is False, result["msg"]
    assert setups(server.world) == 1, result["msg"]


@pytest.mark.release
def test_a_map_that_has_not_arrived_fails_the_task(customized: LabSession) -> None:
    with ignoring("copy /y /b"):
        result = adc_upgrade(customized, maps=OWN)
    assert "not copied completely" in result["msg"]
    assert setups(customized.world) == 0


@pytest.mark.release
def test_the_operator_is_told_of_the_maps_if_setup_is_not_unpacked(customized: LabSession) -> None:
    customized.delete(rf"{SOURCE}\setup.exe")
    result = adc_upgrade(customized, method="operator", maps=OWN, call="only")
    assert "remote.map into the Setup folder" in str(result["call"])


@pytest.mark.release
def test_staged_maps_are_cleared(customized: LabSession) -> None:
    path = customized.run_path(rf"{FOLDER}\remote.map")
    adc_upgrade(customized, state="staged", maps={"remote": OWN["remote"]})
    assert machine(customized).files.exists(path)
    adc_upgrade(customized, state="cleared")
    assert not machine(customized).files.exists(path)


@pytest.mark.release
def test_a_changed_map_of_the_control_node_replaces_the_staged_one(tmp_path: Path) -> None:
    path = tmp_path / "local.map"
    task = {"state": "staged", "maps": {"local": str(path)}}
    with modern_lab(hosts={"mbx1": {}}) as lab:
        server = LabSession(lab.world, "mbx1")
        missing = run_task_with_smb(lab, ActionModule, task)
        assert missing["failed"]
        assert str(path) in missing["msg"]
        for rule in (b"Old-Rule", b"New-Rule"):
            path.write_bytes(rule)
            assert run_task_with_smb(lab, ActionModule, task)["changed"]
            assert machine(server).files.read(server.run_path(rf"{FOLDER}\local.map")) == rule


@pytest.mark.release
@pytest.mark.parametrize("command", ["net use", "copy local.map"])
def test_a_map_that_does_not_come_from_its_share_is_fetched_by_the_next_run(
    customized: LabSession, command: str
) -> None:
    source = r"\\dc1\updates\local.map"
    customized.world.controller_hosts["dc1"].files.write(r"D:\updates\local.map", b"Shared-Rule#a#b#c#d###\r\n")
    account = customized.world.accounts[customized.world.account_key("updshare")]
    task = {"maps": {"local": source}, "share_user": account.name, "share_password": account.password}

    with failing(command):
        assert adc_upgrade(customized, **task)["failed"]
    assert setups(customized.world) == 0

    assert not adc_upgrade(customized, **task)["failed"]
    assert machine(customized).files.read(r"C:\Program Files\MSADC\local.map").startswith(b"Shared-Rule")
