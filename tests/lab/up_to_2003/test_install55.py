# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange 5.5 gets service packs by a job, and hotfixes whose packages return before they have finished."""

from contextlib import suppress
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.settle import settle
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import install, installer_processes
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.job_install import JobInstall
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused, WaitTimeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import (
    services as services55,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import (
    FIX,
    SP4,
    account,
    down,
    end,
    exchange55_lab,
    opened,
    staged,
    update_of,
)
from ansible_collections.mailops.exchange.tests.support.faults import delays
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import Breaks, Cut

pytestmark = pytest.mark.ci


def installed(lab: Lab, key: str, package: str, **options: Any) -> dict[str, Any]:
    with opened(lab) as session:
        return install.install(session, update_of(key), package=package, **{**account(lab), **options})


def phase(lab: Lab, key: str = FIX) -> str:
    with opened(lab) as session:
        return str(install.observe(session, update_of(key))["phase"])


def test_a_service_pack_is_installed_while_exchange_is_stopped(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path) as lab:
        package = staged(lab)
        with opened(lab) as session:
            services55.stop(session, 600)
            result = install.install(session, update_of(), package=package, **account(lab))
            assert result["success"] is True
            assert result["restart_required"] is False
            assert result["after"]["service_pack"] == 4
            services55.restore(session, 600)
        assert down(lab) == []


@pytest.mark.parametrize(
    ("more", "words"),
    [
        ("    services: {SNMP: running}\n", "rename mdbperf"),
        ("    services: {Backup Exec Agent: running}\n", "again until it finishes without messages"),
    ],
)
def test_a_file_in_use_is_reported_with_its_remedy(tmp_path: Path, more: str, words: str) -> None:
    with exchange55_lab(tmp_path, more) as lab:
        result = installed(lab, SP4, staged(lab))
    assert result["success"] is False
    told = [problem for problem in result["problems"] if "was in use" in problem["what"]]
    assert told
    assert words in told[0]["remedy"]


@pytest.mark.parametrize("key", [SP4, FIX])
@pytest.mark.parametrize("log", ["ansi", "utf-16"])
def test_the_log_is_found_where_exchange_lies_and_read_in_its_encoding(tmp_path: Path, key: str, log: str) -> None:
    """The setup of a service pack writes its log to the root of Exchange's drive (Q158545), a hotfix to a subfolder."""
    faults = [{"host": "mbx1", "on": "install", "do": "file_in_use", "file": "gwperf.dll", "times": 1}]
    more, level = f"    exchange_drive: D\n    setup: {{log: {log}}}\n", 3 if key == SP4 else 4
    with exchange55_lab(tmp_path, more, update=key, service_pack=level, faults=faults) as lab:
        package = staged(lab, key)
        result = installed(lab, key, package)
        assert "a file was in use during the installation: gwperf.dll" in [each["what"] for each in result["problems"]]
        again = installed(lab, key, package)
        assert again["success"] is True
        assert again["problems"] == []
        assert again["without_log"] == ""
        place = "D:\\Exchange Server Setup.log" if key == SP4 else "D:\\EXCHSRVR\\894689\\INSTALL.LOG"
        assert lab.world.hosts["mbx1"].files.exists(place)
        assert not lab.world.hosts["mbx1"].files.exists("C:\\Exchange Server Setup.log")


def test_a_service_pack_without_a_log_is_reported(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, "    setup: {log: none}\n") as lab:
        result = installed(lab, SP4, staged(lab))
    assert result["success"]
    assert " left no log (C:\\Exchange Server Setup.log)" in result["without_log"]


def test_a_server_monitor_is_reported_as_the_cause(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, "  mbx2: {os: nt4, monitors: [mbx1]}\n") as lab:
        result = installed(lab, SP4, staged(lab))
    assert result["success"] is False
    told = [problem["remedy"] for problem in result["problems"] if "address.dll" in problem["what"]]
    assert told
    assert "server monitor" in told[0]


@pytest.mark.parametrize("language", ["en", "it", "de"])
def test_a_hotfix_is_waited_for_behind_its_return(tmp_path: Path, language: str) -> None:
    said: list[str] = []
    with exchange55_lab(tmp_path, update=FIX, service_pack=4, language=language, speed=600) as lab:
        package = staged(lab, FIX)
        with opened(lab, progress=said.append) as session:
            result = install.install(session, update_of(FIX), package=package, **account(lab))
        assert result["success"] is True
        assert result["exit_code"] == 0
        assert result["restart_required"] is False
        assert result["after"]["hotfixes"] == ["KB894689"]
        assert result["after"]["store_version"] == "5.5.2658.34"
        assert [line for line in said if "Q894689.exe of exchange55-kb894689 to end" in line]
        assert installed(lab, FIX, package)["after"]["hotfixes"] == ["KB894689"]
        assert lab.world.referee.report()["installations"] == {"mbx1": 1}
        assert down(lab) == []


@pytest.mark.parametrize("fault", [{"do": "exit", "code": 1603}, {"do": "file_in_use", "file": "store.exe"}])
def test_a_hotfix_that_fails_returns_success_and_is_no_success(tmp_path: Path, fault: dict[str, Any]) -> None:
    faults = [{"host": "mbx1", "on": "install", "times": 1, **fault}]
    with exchange55_lab(tmp_path, update=FIX, service_pack=4, faults=faults) as lab:
        package = staged(lab, FIX)
        result = installed(lab, FIX, package)
        assert result["success"] is False
        assert result["exit_code"] == 0
        assert "the host does not show KB894689" in " ".join(problem["what"] for problem in result["problems"])
        assert installed(lab, FIX, package)["success"] is True
        assert down(lab) == []


def test_a_hotfix_that_a_crash_interrupts_behind_its_registry_key_is_installed_again(tmp_path: Path) -> None:
    faults = [{"host": "mbx1", "on": "install", "times": 1, "do": "crash", "at": "files"}]
    with exchange55_lab(tmp_path, update=FIX, service_pack=4, faults=faults) as lab:
        package = staged(lab, FIX)
        result = installed(lab, FIX, package)
        assert result["success"] is False
        assert "the installer has not reached its end" in result["problems"][0]["what"]
        assert installed(lab, FIX, package)["success"] is True
        assert lab.world.referee.report()["installations"] == {"mbx1": 2}


def test_a_hotfix_that_is_ended_behind_its_registry_key_after_a_timeout_is_installed_again(tmp_path: Path) -> None:
    faults = [{"host": "mbx1", "on": "install", "times": 1, "do": "hang", "at": "files"}]
    with exchange55_lab(tmp_path, update=FIX, service_pack=4, faults=faults) as lab:
        package = staged(lab, FIX)
        with pytest.raises(WaitTimeout):
            installed(lab, FIX, package, timeout=900)
        end(lab, "Exchange5.5-KB894689-x86-ENU.exe")

        assert installed(lab, FIX, package)["success"] is True
        assert not lab.world.hosts["mbx1"].more.half_patched


def test_a_hotfix_stays_a_success_if_the_server_restarts_after_it_while_no_run_watches(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, update=FIX, service_pack=4) as lab:
        package = staged(lab, FIX)
        with patch.object(JobInstall, "finish", side_effect=KeyboardInterrupt), pytest.raises(KeyboardInterrupt):
            installed(lab, FIX, package)
        settle(lab.world)
        with lab.world.clock.lock:
            lab.world.hosts["mbx1"].shutdown(cause="boot")
        settle(lab.world)

        assert installed(lab, FIX, package)["success"] is True
        assert lab.world.referee.report()["installations"] == {"mbx1": 1}


def test_a_hotfix_that_hangs_runs_for_everybody_to_see(tmp_path: Path) -> None:
    """It continues under the package's own name, of which NT 4.0 reports 15 characters."""
    faults = [{"host": "mbx1", "on": "install", "times": 1, "do": "hang"}]
    with exchange55_lab(tmp_path, update=FIX, service_pack=4, faults=faults) as lab:
        package = staged(lab, FIX)
        with opened(lab) as session:
            assert services55.save_running(session) is True
            assert services55.save_running(session) is False

        with pytest.raises(WaitTimeout) as caught:
            installed(lab, FIX, package, timeout=900)
        assert "Exchange5.5-KB8.exe is still running" in caught.value.remedy
        assert phase(lab) == "running"

        with pytest.raises(WaitTimeout):
            installed(lab, FIX, package, timeout=120)
        end(lab, "Exchange5.5-KB894689-x86-ENU.exe")
        assert phase(lab) == "finished"
        assert installed(lab, FIX, package)["success"] is True

        # It found the services stopped and left them so. Their initial state was recorded before.
        assert "MSExchangeIS" in down(lab)
        with opened(lab) as session:
            services55.restore(session, 600)
        assert down(lab) == []


def test_no_other_installer_beside_one_that_goes_on(tmp_path: Path) -> None:
    busy = "    processes: [Q894689.exe]\n"
    with (
        exchange55_lab(tmp_path, busy, update=FIX, service_pack=4) as lab,
        pytest.raises(Refused, match=r"Q894689\.exe is running on this host"),
    ):
        installed(lab, FIX, staged(lab, FIX))


def test_a_run_that_is_killed_at_any_moment_installs_once(tmp_path: Path) -> None:
    for at in (60, 130, 200):
        folder = tmp_path / str(at)
        folder.mkdir()
        with exchange55_lab(folder, update=FIX, service_pack=4) as lab:
            package = staged(lab, FIX)
            with pytest.MonkeyPatch.context() as patch:
                Breaks(at, kill=True).install(patch)
                with suppress(Cut):
                    installed(lab, FIX, package)
            assert installed(lab, FIX, package)["success"] is True, at
            assert lab.world.referee.report()["installations"] == {"mbx1": 1}, at
            assert down(lab) == [], at


def test_a_store_that_contradicts_the_registry() -> None:
    update, after = update_of(FIX), {"product": "5.5", "service_pack": 4, "hotfixes": ["KB894689"]}
    assert installer_processes.store_problems(update, {**after, "store_version": "5.5.2658.34"}) == []
    assert installer_processes.store_problems(update, {**after, "store_version": None}) == []
    found = installer_processes.store_problems(update, {**after, "store_version": "5.5.2653.23"})
    assert len(found) == 1
    assert "5.5.2653.23" in found[0]["what"]
    assert installer_processes.store_problems(update_of(), {**after, "store_version": "5.5.2653.23"}) == []


@pytest.mark.parametrize(("minutes", "comes_back"), [(50, True), (85, True), (100_000, False)])
def test_a_store_that_hangs_while_it_stops_is_named(tmp_path: Path, minutes: int, comes_back: bool) -> None:
    """Q279798 describes that. The further waits, as of the rescue, bring back a store that is only slow."""
    with exchange55_lab(tmp_path, speed=0) as lab, opened(lab) as session:
        delays.slow_service(lab, "mbx1", "MSExchangeIS", stop=minutes)
        with pytest.raises(CommandFailed, match=r"still stopping or starting: .*MSExchangeIS"):
            services55.stop(session, 600)
        with suppress(WaitTimeout):
            services55.restore(session, 600)
        assert (down(lab) == []) == comes_back
