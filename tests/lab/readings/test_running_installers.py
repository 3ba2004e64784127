# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installations by Windows Installer: the preflight check and the guards see the same ones."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.exchange.security_updates import SecurityUpdate
from ansible_collections.mailops.exchange.lab.windows import installer_service
from ansible_collections.mailops.exchange.lab.windows.environment import SYSTEM
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    ENTER,
    LEAVE,
    PACKAGE,
    RESTART,
    SERVER,
    SINGLE,
    broken_rules,
    estate,
    is_out,
    report,
    watch_restarts,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, disable, unavailable, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended

AGENT = r'msiexec.exe /i "C:\Temp\Monitoring Agent.msi" PASSWORD=secret'
PATCH = r"msiexec.exe /p C:\Temp\su.msp"


def open_setup(lab: Bench, command: str = AGENT) -> int:
    """Start an msiexec that installs nothing, and return the id of its process."""
    return lab.world.hosts["ex2"].spawn("msiexec.exe", SYSTEM, command=command).pid


def install_agent(lab: Bench, minutes: float) -> None:
    host, client = lab.world.hosts["ex2"], open_setup(lab)

    def install() -> None:
        with installer_service.transaction(host, "Monitoring Agent.msi", client):
            lab.world.clock.sleep(minutes * 60)

    lab.world.clock.spawn(install)


def check_of(run: Ended) -> tuple[str, str]:
    (row,) = [row for row in run.record["gates"] if row["id"] == "setup_running"]
    return row["result"], row["observed"]


def test_a_setup_at_its_last_page_stops_no_update(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        open_setup(here.bench)
        run = here.bench.run()
        assert run.status == 0, report(run)
        assert check_of(run)[0] == "passed", report(run)
        assert unavailable(here.bench) == [], report(run)


@pytest.mark.parametrize(
    ("command", "has_mark", "result", "words"),
    [
        ("", True, "warning", "Windows Installer (msiexec.exe) is installing"),
        (AGENT, True, "warning", "msiexec.exe (Monitoring Agent.msi) is installing another product"),
        (PATCH, False, "failed", "may be Exchange's"),
    ],
    ids=["mark alone", "another product", "unknown package"],
)
def test_preflight_names_what_a_guard_would_wait_for(
    tmp_path: Path, command: str, *, has_mark: bool, result: str, words: str
) -> None:
    with estate(SINGLE, tmp_path) as here:
        if command:
            open_setup(here.bench, command)
        if has_mark:
            installer_service.begin_installation(here.lab.world.hosts["ex2"])
        run = here.bench.run("preflight")
        assert check_of(run)[0] == result
        assert words in check_of(run)[1]
        assert "PASSWORD" not in str(run.record)


@pytest.mark.parametrize("is_named", [True, False], ids=["package", "patch"])
def test_an_agents_update_when_the_window_opens_is_waited_for(tmp_path: Path, *, is_named: bool) -> None:
    with estate(SINGLE, tmp_path) as here:
        if is_named:
            install_agent(here.bench, 8)
            wait(here.bench, 1)
        else:
            here.lab.world.hosts["ex2"].spawn("msiexec.exe", SYSTEM, duration=480, command=PATCH)
        run = here.bench.run()
        assert run.status == 0, report(run)
        assert check_of(run)[0] == "warning", report(run)
        assert unavailable(here.bench) == [], report(run)


@pytest.mark.explore(release=["file"])
@pytest.mark.parametrize("mark", ["file", "key"])
def test_an_update_without_an_msiexec_of_its_own_is_waited_for(tmp_path: Path, mark: str) -> None:
    """That is how Configuration Manager installs. The update stops WMI, so only the mark shows it."""
    with estate({**SINGLE, "hosts": {"ex2": {**SERVER, "setup": {"minutes": 20, "mark": mark}}}}, tmp_path) as here:
        world = here.lab.world
        here.run("ex2", [ENTER]).succeeded()
        context = world.hosts["ex2"].context(SYSTEM, "interactive")
        world.clock.spawn(SecurityUpdate(context, "su.msp", world.packages.package(PACKAGE), ["/V"], ["/quiet"]).run)
        wait(here.bench, 240)
        assert world.hosts["ex2"].installing
        here.run("ex2", [LEAVE]).succeeded()
        assert (broken_rules(here.bench), is_out(here.bench)) == ([], False)


def test_another_products_installer_after_the_restart_costs_only_a_short_wait(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        lab, clock = here.bench, here.lab.world.clock
        after(lab, "up", 0, lambda: install_agent(lab, 600))
        begun = clock.now()
        run = lab.run()
        assert run.status == 0, report(run)
        assert unavailable(lab) == [], report(run)
        assert clock.now() - begun < 3600, report(run)
        assert "msiexec.exe (Monitoring Agent.msi) is still running" in report(run)


def test_an_update_whose_restart_is_prevented_returns_the_server(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        lab, clock = here.bench, here.lab.world.clock
        after(lab, "installer_ended", 1, lambda: install_agent(lab, 600))
        restarted, begun = watch_restarts(lab), clock.now()
        run = lab.run()
        assert run.status == 2, report(run)
        assert restarted == [], report(run)
        assert unavailable(lab) == [], report(run)
        assert clock.now() - begun < 3600, report(run)
        assert "ex2 needs a restart" in report(run)


def test_another_products_installer_allows_the_return_but_no_restart(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        lab, clock = here.bench, here.lab.world.clock
        here.run("ex2", [ENTER]).succeeded()
        install_agent(lab, 600)
        wait(lab, 1)
        restarted, begun = watch_restarts(lab), clock.now()
        played = here.run("ex2", [RESTART, LEAVE], ignore_errors=True)
        assert [bool(result.get("failed")) for _module, result in played.results] == [True, False]
        assert (restarted, is_out(lab), 600 <= clock.now() - begun < 1200) == ([], False, True)


@pytest.mark.parametrize("doubt", ["mark alone", "another process has begun it", "a service is disabled"])
def test_an_installer_that_may_be_exchanges_keeps_the_server_out(tmp_path: Path, doubt: str) -> None:
    with estate(SINGLE, tmp_path) as here:
        lab, host = here.bench, here.lab.world.hosts["ex2"]
        here.run("ex2", [ENTER]).succeeded()
        client = 4 if doubt == "mark alone" else open_setup(lab)
        if doubt == "a service is disabled":
            disable(lab, "ex2", "MSExchangeIS")
        with installer_service.transaction(host, "a.msi", 4 if doubt == "another process has begun it" else client):
            played = here.run("ex2", [LEAVE], ignore_errors=True)
        assert "is running on ex2" in played.results[0][1]["msg"]
        assert is_out(lab) is True
        assert played.changes == []
