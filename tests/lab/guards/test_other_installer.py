# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Somebody else's installer is waited for, and a program that only looks like one keeps no server out of service."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.windows import installer_service
from ansible_collections.mailops.exchange.lab.windows.environment import SYSTEM
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    ENTER,
    LEAVE,
    NOT_APPROVED,
    RESTART,
    SERVER,
    SINGLE,
    broken_rules,
    estate,
    install_by_hand,
    interrupt,
    is_out,
    report,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import task

SCANNED = {**SINGLE, "hosts": {"ex2": {**SERVER, "services": {"ScanMail_Master": "running"}}}}
ROLLED_BACK = {"host": "ex2", "on": "install", "do": "services_disabled"}


@pytest.mark.explore(release=["security update-maintenance-extra1", "Windows update-apply-extra2"])
@pytest.mark.parametrize(
    ("kind", "playbook", "extra"),
    [
        pytest.param("security update", "apply", NOT_APPROVED, marks=pytest.mark.ci),
        ("security update", "maintenance", {"maintenance": "left"}),
        ("Windows update", "apply", {}),
        ("Windows update", "maintenance", {"maintenance": "left"}),
    ],
)
def test_the_server_returns_when_the_administrators_installer_has_ended(
    tmp_path: Path, kind: str, playbook: str, extra: dict[str, str]
) -> None:
    with estate(SCANNED, tmp_path) as here:
        lab = here.bench
        interrupt(lab)
        install_by_hand(lab, kind)
        run = lab.run(playbook, limit=["ex2"], extra=extra)
        lab.settle()
        assert broken_rules(lab) == [], report(run)
        assert unavailable(lab) == [], report(run)


def test_each_module_refuses_an_installer_that_does_not_end_and_the_run_waits_only_once(tmp_path: Path) -> None:
    with estate(SCANNED, tmp_path) as here:
        here.run("ex2", [ENTER, task("interfering_services", state="stopped")]).succeeded()
        install_by_hand(here.bench, "Windows update", minutes=200)
        tasks = [RESTART, task("interfering_services", state="restored"), LEAVE]
        played = here.run("ex2", tasks, ignore_errors=True)
        assert broken_rules(here.bench) == []
        assert played.changes == []
        assert ["wusa.exe is running on ex2" in result["msg"] for _module, result in played.results] == [True] * 3


def test_a_server_that_could_not_return_stays_in_service(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        install_by_hand(here.bench, "Windows update", minutes=200)
        run = here.bench.run("maintenance", limit=["ex2"])
        assert broken_rules(here.bench) == []
        assert unavailable(here.bench) == []
        assert run.status == 2
        assert "wusa.exe is running on ex2" in report(run)


def test_verify_does_not_call_a_running_installer_ended(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        interrupt(here.bench)
        install_by_hand(here.bench)
        assert "another installer is running" in report(here.bench.run("verify"))


def test_idle_services_and_programs_of_users_keep_no_server_out(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        here.bench.may_break(8, because="the playbook restarts the server without an update")
        host, clock = here.lab.world.hosts["ex2"], here.lab.world.clock

        def start_programs() -> None:
            host.spawn("msiexec.exe", SYSTEM, command="msiexec.exe /V")
            host.spawn("TiWorker.exe", SYSTEM)
            for image in ("wusa.exe", "ExSetup.exe", "msiexec.exe"):
                host.spawn(image, r"IIS APPPOOL\own", command=f"{image} /i own.msi")

        # An installation that was interrupted long ago has left its key.
        host.registry.set(installer_service.IN_PROGRESS, "", "REG_SZ", "old.ipi")
        start_programs()
        after(here.bench, "up", 0, start_programs)
        begun = clock.now()
        here.run("ex2", [ENTER, RESTART, LEAVE]).succeeded()
        assert is_out(here.bench) is False
        assert clock.now() - begun < 1200


@pytest.mark.explore(release=["apply-extra0"])
@pytest.mark.parametrize(("playbook", "extra"), [("apply", NOT_APPROVED), ("maintenance", {"maintenance": "left"})])
def test_a_rolled_back_update_returns_while_cmdlets_and_wmi_are_down(
    tmp_path: Path, playbook: str, extra: dict[str, str]
) -> None:
    with estate(SINGLE, tmp_path, ROLLED_BACK) as here:
        lab = here.bench
        interrupt(lab)
        assert not any(map(lab.world.hosts["ex2"].service_running, ("winmgmt", "W3SVC")))
        run = lab.run(playbook, limit=["ex2"], extra=extra)
        assert here.violations() == [], report(run)
        assert unavailable(lab) == [], report(run)
        assert "broken off" not in report(run)
