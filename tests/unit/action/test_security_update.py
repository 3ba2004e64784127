# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A security update for a modern server with single modules. It returns to service even if the installer fails."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import exchange_info, update_install
from ansible_collections.mailops.exchange.tests.support.estates.modern import session_to
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_messages import handed_over

from ...support.sessions.action_runner import run

pytestmark = pytest.mark.ci

RELEASE = "exchange-2026-10-su"
EXE = "ExchangeSubscriptionEdition-KB5128895-x64-en.exe"
LOGS = r"Logging\Update\msi"


@contextmanager
def estate(faults: list[dict[str, Any]] | None = None, **ex1: Any) -> Iterator[Lab]:
    host = {"product": "2019", "start_types": {"MSExchangePop3": "automatic"}, **ex1}
    with Lab(complete({"speed": 0, "update": RELEASE, "hosts": {"ex1": host}}), faults) as lab, handed_over(lab):
        lab.world.packages.place(lab.world.hosts["ex1"].files.volumes["C:"])
        yield lab
        assert lab.trouble == []


def perform(action: Any, lab: Lab, *, check: bool = False, **options: Any) -> dict[str, Any]:
    session = session_to(lab)
    result: dict[str, Any] = run(action.ActionModule, options, session, check=check)
    return result


def install(lab: Lab, update: str = RELEASE, file: str = "Exchange2019-KB5128896-x64-en.msp", **more: Any) -> Any:
    return perform(
        update_install,
        lab,
        update=update,
        source=rf"C:\{file}",
        verify="size",
        account=rf"{lab.world.prefix}\exsetup",
        password=lab.password("exsetup"),
        **more,
    )


def services(lab: Lab) -> dict[str, tuple[str, str]]:
    return {
        name: (each.state, each.start_type)
        for name, each in lab.world.hosts["ex1"].services.items()
        if name.startswith("MSExchange") or name == "W3SVC"
    }


@pytest.mark.parametrize(
    ("host", "file", "build"),
    [
        ({}, "Exchange2019-KB5128896-x64-en.msp", "15.2.1748.55"),
        ({"product": "se"}, EXE, "15.2.2562.56"),
    ],
)
def test_one_name_brings_each_server_its_own(host: dict[str, Any], file: str, build: str) -> None:
    with estate(**host) as lab:
        found = services(lab)
        done = install(lab, file=file)
        assert not done["failed"], done
        assert done["changed"] is True
        assert done["restart_required"] is True
        assert done["after"]["build"] == build
        assert services(lab) == found
        again = install(lab, file=file)
        assert again["failed"] is False, again
        assert again["restart_required"] is True, again
        seen = perform(exchange_info, lab)
        assert seen["exchange"]["security_update"] == RELEASE
        assert f"build {build} ({RELEASE})" in seen["msg"]


def test_after_a_failure_it_serves_on_its_old_build() -> None:
    with estate([{"host": "ex1", "on": "install", "do": "services_disabled", "code": 1603}]) as lab:
        found = services(lab)
        done = install(lab)
        assert done["failed"]
        assert done["exit_code"] == 1603
        assert "exit code 1603: it failed" in done["problems"][0]["what"]
        assert "update.log" in done["problems"][0]["remedy"]
        assert "Windows Installer says: Error 1921. Service 'Microsoft Exchange Search Host" in done["msg"]
        assert done["after"]["build"] == "15.2.1748.10"
        assert services(lab) == found
        assert not install(lab)["failed"]


def test_check_mode_does_not_miss_what_a_task_before_it_would_have_copied() -> None:
    with estate() as lab:
        lab.world.hosts["ex1"].files.delete(r"C:\Exchange2019-KB5128896-x64-en.msp")
        source = r"\\dc1\updates\Exchange2019-KB5128896-x64-en.msp"
        account = {"account": rf"{lab.world.prefix}\exsetup", "password": lab.password("exsetup")}
        foreseen = perform(update_install, lab, check=True, update=RELEASE, source=source, **account)
        assert foreseen["failed"] is False, foreseen
        assert foreseen["changed"] is True, foreseen
        assert perform(update_install, lab, update=RELEASE, source=source, **account)["failed"]


@pytest.mark.parametrize(
    ("build", "update", "message"),
    [
        ("15.2.1118.40", RELEASE, "the server has CU12 (build 15.2.1118.40)"),
        ("15.2.1748.10", "exchange2019-cu14-kb5128897", "is for Exchange 2019 CU14; the server has CU15"),
        ("15.2.1748.10", "exchangese-rtm-kb5128895", "which has Exchange 2019 on Windows"),
    ],
)
def test_a_package_for_another_server_is_refused(build: str, update: str, message: str) -> None:
    with estate(build=build) as lab:
        refused = install(lab, update)
        assert refused["failed"], refused
        assert message in refused["msg"], refused
        assert not any(entry["changes"] for entry in lab.world.journal.entries)


def test_a_newer_one_stays() -> None:
    with estate(build="15.2.1748.60") as lab:
        done = install(lab)
        assert done["failed"] is False, done
        assert done["changed"] is False, done
        assert done["after"]["build"] == "15.2.1748.60", done


def test_the_exe_stops_at_a_switch_that_it_does_not_know() -> None:
    with estate(product="se") as lab:
        done = install(lab, file=EXE, command='"{package}" /passive /norestart')
        assert done["failed"] is True
        assert done["after"] == done["before"]


def test_the_remedy_names_the_log_of_the_exe() -> None:
    """Windows Installer logs the path after a failure, but not while it hangs."""
    faults = [{"host": "ex1", "on": "install", "do": do} for do in ("services_disabled", "hang")]
    with estate(faults, product="se") as lab:
        path = install(lab, file=EXE)["problems"][0]["remedy"].partition("log is ")[2].removesuffix(".")
        assert LOGS in path
        assert lab.world.hosts["ex1"].files.exists(path)
        assert f"%ExchangeInstallPath%{LOGS}" in install(lab, file=EXE, timeout=120)["remedy"]


@pytest.mark.parametrize(("lost", "code"), [(True, None), (False, 1641)])
def test_the_exe_may_restart_windows(lost: bool, code: int | None) -> None:
    with estate(product="se", setup={"exit_code": 1641, "exit_code_lost": lost}) as lab:
        boot = lab.world.hosts["ex1"].boot_time
        done = install(lab, file=EXE)
        assert done["failed"] is False, done
        assert done["exit_code"] == code, done
        assert done["restart_required"] is False, done
        assert lab.world.hosts["ex1"].boot_time > boot


def test_the_new_build_alone_is_no_success(monkeypatch: pytest.MonkeyPatch) -> None:
    with estate(product="se", setup={"exit_code": 1641, "exit_code_lost": True}) as lab:
        host = lab.world.hosts["ex1"]
        log = host.log_event
        monkeypatch.setattr(host, "log_event", lambda *event, **more: event[1] == "MsiInstaller" or log(*event, **more))
        done = install(lab, file=EXE)
        assert done["failed"] is True
        assert done["after"]["build"] == "15.2.2562.56"
        assert "was interrupted by a restart" in done["msg"]
