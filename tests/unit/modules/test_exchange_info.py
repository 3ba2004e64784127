# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module exchange_info: what it reads from a server of the lab, and what it can expect of it."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import cluster_state_file
from ansible_collections.mailops.exchange.plugins.action.exchange_info import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install import job_of
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import opened
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import (
    SP1,
    SP2,
    machine,
    node_session,
    run_task,
    server_session,
    setup_account,
    site_catalogue,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, session_to
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    LATE,
    both_timeouts,
    failing,
    is_starting,
    later,
    responds_late,
    set_service,
    take_short_steps,
)

UPDATES = ["exchange2003-sp2", "exchange2003-kb912442"]
SUITE = {"service_pack": 3, "build": 6249, "windows_service_pack": 3, "suite_service_pack": 1}


def exchange_info(server: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(server, ActionModule, options, check_mode)


def test_the_version_is_read_from_the_registry_also_in_check_mode(server: LabSession) -> None:
    result = exchange_info(server)

    assert any(r"Microsoft\Exchange\Setup" in line for line in server.lines)
    assert {key: result["exchange"][key] for key in SP1} == SP1
    assert result["changed"] is False
    assert result["msg"] == "Exchange 2003 with service pack 1, build 7226."
    assert not {"packages", "installations", "note"} & set(result)
    assert exchange_info(server, check_mode=True)["exchange"] == result["exchange"]
    assert server.changes == []


@pytest.mark.parametrize(
    "expect",
    [
        {"service_pack": 1, "build": 6944},
        {"build": "Version 6.5 (Build 7226.6: Service Pack 1)"},
        {"hotfixes": ["kb831464", "Q831464", 831464]},
    ],
    ids=str,
)
def test_as_expected(server: LabSession, expect: dict[str, Any]) -> None:
    result = exchange_info(server, expect=expect)

    assert not result["failed"]
    assert result["msg"].endswith("This is as expected.")


@pytest.mark.parametrize(
    ("expect", "message"),
    [
        ({"service_pack": 2}, "service pack 1, not 2"),
        ({"service_pack": 0}, "service pack 1, not 0"),
        ({"build": 7638}, "build 7226, not 7638 or later"),
        ({"build": 7226.7}, "but build 7226.7 or later is expected"),
        ({"hotfixes": ["kb912442", "KB831464"]}, "hotfix KB912442 is missing"),
    ],
)
def test_not_as_expected(server: LabSession, expect: dict[str, Any], message: str) -> None:
    result = exchange_info(server, expect=expect)

    assert result["failed"]
    assert message in result["msg"]
    assert result["exchange"]["service_pack"] == 1


def test_check_mode_assumes_only_a_level_that_an_update_can_bring(server: LabSession) -> None:
    assert not exchange_info(server, expect={"service_pack": 2}, check_mode=True)["failed"]
    assert exchange_info(server, expect={"service_pack": 0}, check_mode=True)["failed"]


def test_the_level_after_its_step_is_expected(server: LabSession) -> None:
    assert not exchange_info(server, step={"step": "verify_host", "before": SP1, "after": SP1})["failed"]
    assert exchange_info(server, step={"step": "verify_host", "before": SP2, "after": SP2})["failed"]


def test_a_starting_service_is_waited_for(server: LabSession) -> None:
    set_service(machine(server), "MSExchangeIS", "stopped")
    later(server.world, lambda: set_service(machine(server), "MSExchangeIS", "running"))

    result = exchange_info(server, expect=SP1)

    assert result["failed"] is False
    assert result["exchange"]["services"]["MSExchangeIS"]["state"] == "running"


def test_a_service_that_stays_stopped_is_named_after_the_timeout(server: LabSession) -> None:
    set_service(machine(server), "MSExchangeIS", "stopped")
    began = server.clock.now()

    result = exchange_info(server, expect=SP1, timeout=10)

    assert result["failed"]
    assert "MSExchangeIS" in result["msg"]
    assert "SMTPSVC" not in result["msg"]
    assert server.clock.now() - began < 600, "600 s is the default"


def test_another_service_is_expected_only_if_it_ran_before(server: LabSession) -> None:
    before = exchange_info(server)["exchange"]["services"]
    set_service(machine(server), "MSExchangeMTA", "stopped")

    result = exchange_info(server, expect=SP1, services=before, timeout=10)

    assert result["failed"]
    assert "MSExchangeMTA" in result["msg"]
    assert not exchange_info(server, expect=SP1)["failed"]


def server_with_store(version: str | None, hotfixes: list[str]) -> LabSession:
    """Return a server whose registry shows SP2 with these hotfixes, and whose store.exe has this version."""
    server = server_session(service_pack=2, hotfixes=hotfixes)
    host = server.world.hosts["mbx1"]
    host.files.write_virtual(rf"{host.exchange_root}\bin\store.exe", 4096, tag={"version": version} if version else {})
    return server


@pytest.mark.parametrize(("version", "hotfixes"), [("6.5.7638.1", []), ("6.5.7652.24", ["KB912442"]), (None, [])])
def test_a_store_that_fits_the_registry_or_has_no_version(version: str | None, hotfixes: list[str]) -> None:
    result = exchange_info(server_with_store(version, hotfixes), expect={**SP2, "hotfixes": hotfixes})

    assert not result["failed"]
    assert bool(result["notices"]) == (version is None)


@pytest.mark.parametrize(
    ("version", "hotfixes", "message"),
    [
        ("6.5.7226.6", [], "build 7638 or later is expected"),
        ("6.5.7638.1", ["KB912442"], "6.5.7650.28 is expected with KB912442"),
    ],
)
def test_an_older_store_fails_only_an_expectation(version: str, hotfixes: list[str], message: str) -> None:
    server = server_with_store(version, hotfixes)

    result = exchange_info(server, expect={**SP2, "hotfixes": hotfixes})

    assert result["failed"]
    assert message in result["msg"]
    assert not exchange_info(server)["failed"]


@pytest.mark.ci
@pytest.mark.parametrize(
    ("change", "difference"),
    [
        ({}, ""),
        ({"os_service_pack": 4}, ""),
        ({"os_service_pack": 2}, "Windows service pack 2, not 3 or later"),
        ({"suite_service_pack": 0}, "Small Business Server service pack 0, not 1 or later"),
        (
            {"edition": "standard", "suite_service_pack": None},
            "Small Business Server service pack None, not 1 or later",
        ),
        ({"service_pack": 1}, "service pack 1, not 3"),
    ],
)
def test_every_part_of_small_business_server_is_expected(change: dict[str, Any], difference: str) -> None:
    suite = {
        "os": "2000",
        "edition": "small_business",
        "service_pack": 3,
        "os_service_pack": 3,
        "suite_service_pack": 1,
    }
    mbx1 = {key: value for key, value in (suite | change).items() if value is not None}
    with modern_lab(update="exchange2000-sp3", hosts={"mbx1": mbx1}) as lab:
        for options in ({"expect": SUITE}, {"step": {"step": "verify_host", "before": SUITE, "after": SUITE}}):
            result = on(opened(lab), ActionModule, options)

            assert result["failed"] == bool(difference)
            assert difference in result["msg"]


def test_the_progress_of_several_updates(tmp_path: Path) -> None:
    node = node_session("n1")
    run_task(node, cluster_state_file.ActionModule, {"owners": {"EVS1": "N1"}})
    catalogue = site_catalogue(tmp_path, "exchange2003-sp2", package={"path": r"\\dc1\updates\E3SP2ENG.EXE"})

    result = exchange_info(node, updates=UPDATES, catalogue=catalogue)

    assert list(result["packages"]) == list(result["installations"]) == UPDATES
    assert result["packages"]["exchange2003-sp2"]["path"] == r"C:\WINDOWS\mailops\exchange2003-sp2\E3SP2ENG.EXE"
    assert result["note"]["owners"] == {"EVS1": "N1"}
    assert result["exchange"]["unproven_hotfixes"] == []


def test_a_prerequisite_is_read_if_the_site_has_its_package(server: LabSession, tmp_path: Path) -> None:
    catalogue = site_catalogue(tmp_path, "windows2003-kb831464", package={"path": r"\\dc1\updates\x.exe"})

    result = exchange_info(server, updates=["exchange2003-sp2"], catalogue=catalogue)

    assert list(result["installations"]) == ["exchange2003-sp2", "windows2003-kb831464"]


def test_the_source_is_the_package_of_one_update(server: LabSession) -> None:
    result = exchange_info(server, updates=["exchange2003-sp2"], source=r"C:\x.exe")

    assert result["packages"]["exchange2003-sp2"]["path"] == r"C:\x.exe"


def test_an_unknown_update_is_refused_with_the_known_ones(server: LabSession) -> None:
    result = exchange_info(server, updates=["exchange2003-sp2", "exchange2003-sp9"])

    assert result["failed"]
    assert "exchange2003-sp9" in result["msg"]
    assert "exchange2003-sp2" in result["remedy"]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"updates": UPDATES, "source": r"C:\x.exe"}, "several updates"),
        ({"expect": {"build": "SP1"}}, "expect.build is 'SP1', which is no build"),
    ],
)
def test_refused_before_anything_is_read(server: LabSession, options: dict[str, Any], message: str) -> None:
    result = exchange_info(server, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert server.lines == []


@both_timeouts
def test_a_host_that_is_starting_is_waited_for(server: LabSession, timeout: int, in_time: bool) -> None:
    responds_late(machine(server))

    assert ("exchange" in exchange_info(server, reach_timeout=timeout)) is in_time


@both_timeouts
def test_a_store_that_upgrades_its_databases_has_a_timeout_of_its_own(
    server: LabSession, timeout: int, in_time: bool
) -> None:
    is_starting(machine(server), "MSExchangeIS")

    result = exchange_info(server, expect=SP1, timeout=10, database_timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]


@pytest.mark.ci
@both_timeouts
def test_the_installer_of_an_interrupted_run_is_waited_for(timeout: int, in_time: bool) -> None:
    with modern_lab(hosts={"ex1": {"product": "2019"}}) as lab:
        with session_to(lab) as session:
            job = job_of(session, load()["exchange2019-cu15-kb5128896"])
            job.start([f"ping -n {LATE} 127.0.0.1 >nul"], *setup_account(lab.world).values())
        take_short_steps(lab.world)

        result = on(session_to(lab), ActionModule, {"unfinished_work": "wait", "timeout": timeout})

    assert result["failed"] is not in_time, result["msg"]
    assert bool(result["unfinished_work"]["installing"]) is not in_time


def test_a_failed_reading_is_no_server_without_exchange(server: LabSession) -> None:
    with failing("reg query"):
        result = exchange_info(server)

    assert result["failed"]
    assert "exchange" not in result


@pytest.mark.release
def test_the_build_and_the_services_of_exchange_2019_are_expected() -> None:
    with modern_lab(hosts={"ex1": {"product": "2019", "build": "15.2.1544.25"}}) as lab:

        def fails(build: str, *, check: bool = False) -> bool:
            return on(session_to(lab), ActionModule, {"expect": {"build": build}, "timeout": 10}, check=check)["failed"]

        assert [fails(f"15.2.1544.{revision}") for revision in (9, 25, 26)] == [False, False, True]
        assert not fails("15.2.1544.26", check=True)
        set_service(lab.world.hosts["ex1"], "MSExchangeIS", "stopped")
        assert fails("15.2.1544.25")
        assert not fails("15.2.1544.25", check=True)
