# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module interfering_services: services of a server of the lab are stopped, and restored exactly."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action.interfering_services import ActionModule
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import machine, run_task, server_session
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, session_to, unchanged
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    add_fault,
    both_timeouts,
    ends_late,
    failing,
    is_starting,
    pauses,
    starts_late,
    stops_late,
)

pytestmark = pytest.mark.ci

AT_FIRST = {
    "SNMP": ("running", "auto"),
    "CqMgServ": ("running", "manual"),
    "UPS": ("stopped", "auto"),
    "Faxes": ("running", "auto"),
}


@pytest.fixture
def server() -> LabSession:
    """Return a server with three services that are known to interfere, and the site's own Faxes."""
    return server_session(
        services={name: {"state": state, "start_type": start} for name, (state, start) in AT_FIRST.items()}
    )


def interfering_services(server: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(server, ActionModule, options, check_mode)


def services(server: LabSession) -> dict[str, tuple[str, str]]:
    """Return the real state and start type of these services."""
    installed = server.world.hosts["mbx1"].services
    return {name: (installed[name].state, installed[name].start_type) for name in AT_FIRST}


def running(server: LabSession) -> list[str]:
    return [name for name in AT_FIRST if server.world.hosts["mbx1"].service_running(name)]


def test_stopped_and_restored(server: LabSession) -> None:
    result = interfering_services(server, state="stopped")

    assert 'sc stop "SNMP"' in server.changes
    assert running(server) == ["Faxes"]
    assert services(server)["SNMP"] == ("stopped", "disabled")
    assert result["before"] == {"services": {"SNMP": "running", "CqMgServ": "running"}}
    assert result["changed"]
    assert result["after"] == {"services": {"SNMP": "stopped", "CqMgServ": "stopped"}}

    assert interfering_services(server, state="restored")["changed"]
    assert services(server) == AT_FIRST


def test_the_site_adds_and_keeps_services(server: LabSession) -> None:
    interfering_services(server, state="stopped", extra=["Faxes"], keep=["SNMP"])

    assert running(server) == ["SNMP"]


def test_check_mode_predicts_each_change_and_a_second_run_makes_none(server: LabSession) -> None:
    for state in ("stopped", "restored"):
        with unchanged(server.world):
            predicted = interfering_services(server, state=state, check_mode=True)
        result = interfering_services(server, state=state)
        with unchanged(server.world):
            second = interfering_services(server, state=state)

        assert predicted["changed"] is True
        assert predicted["after"] == result["after"]
        assert predicted["before"] == result["before"]
        assert second["failed"] is False
        assert second["changed"] is False


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"state": "stopped", "extra": ["MSExchangeIS"]}, "MSExchangeIS"),
        ({"state": "started"}, "state is 'started'"),
    ],
)
def test_refused_before_any_change(server: LabSession, options: dict[str, Any], message: str) -> None:
    result = interfering_services(server, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert server.changes == []


@both_timeouts
def test_a_service_that_stops_late_is_waited_for(server: LabSession, timeout: int, in_time: bool) -> None:
    stops_late(machine(server), "SNMP")

    result = interfering_services(server, state="stopped", timeout=timeout)

    assert (machine(server).services["SNMP"].state == "stopped") is in_time
    assert not result["failed"], "a service that is still stopping holds up no update"


@both_timeouts
def test_a_service_that_starts_late_is_waited_for(server: LabSession, timeout: int, in_time: bool) -> None:
    interfering_services(server, state="stopped")
    starts_late(machine(server), "SNMP")

    result = interfering_services(server, state="restored", timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert ("SNMP" in running(server)) is in_time


def test_nothing_is_restored_before_the_end_of_setup() -> None:
    with modern_lab(hosts={"ex1": {"product": "2019", "services": {"Faxes": "running"}}}) as lab:
        host = lab.world.hosts["ex1"]
        assert on(session_to(lab), ActionModule, {"state": "stopped", "extra": ["Faxes"]})["changed"]
        installer = ends_late(host, "ExSetup.exe")

        assert not on(session_to(lab), ActionModule, {"state": "restored"})["failed"]
        assert installer.ended
        assert host.service_running("Faxes")


@pytest.mark.parametrize("command", ["sc stop", "sc config"])
def test_a_failed_stop_is_named(server: LabSession, command: str) -> None:
    with failing(f"{command} SNMP", 1053):
        result = interfering_services(server, state="stopped")

    assert result["after"]["services"] == {"CqMgServ": "stopped", "SNMP": "running"}
    assert "SNMP (error 1053) keeps running" in result["msg"]
    assert services(server)["SNMP"] == AT_FIRST["SNMP"]


@pytest.mark.parametrize("command", ["sc start", "sc config"])
def test_after_a_failed_start_the_next_run_restores_the_service(server: LabSession, command: str) -> None:
    interfering_services(server, state="stopped")

    with failing(f"{command} SNMP"):
        result = interfering_services(server, state="restored")

    assert result["failed"]
    assert "SNMP" in result["msg"]
    assert not interfering_services(server, state="restored")["failed"]
    assert services(server) == AT_FIRST


def test_a_service_that_is_starting_is_stopped_once_it_runs(server: LabSession) -> None:
    is_starting(machine(server), "SNMP")

    assert not interfering_services(server, state="stopped", timeout=900)["failed"]
    assert machine(server).services["SNMP"].state == "stopped"


def test_a_service_that_is_still_stopping_is_started_afterwards(server: LabSession) -> None:
    stops_late(machine(server), "SNMP")
    interfering_services(server, state="stopped", timeout=30)
    assert machine(server).services["SNMP"].state == "stop_pending"

    assert not interfering_services(server, state="restored", timeout=900)["failed"]
    assert services(server) == AT_FIRST


def test_a_service_that_fails_at_first_is_started_again(server: LabSession) -> None:
    interfering_services(server, state="stopped")
    fault = add_fault(machine(server), "start SNMP", "fail", times=1)

    assert not interfering_services(server, state="restored")["failed"]
    assert fault.struck
    assert services(server) == AT_FIRST


def test_a_scanner_runs_until_setup(server: LabSession) -> None:
    task = {"state": "stopped", "extra": ["Faxes"], "keep": ["SNMP", "CqMgServ"], "until_setup": ["Faxes"]}
    for check_mode, changed in [(True, True), (False, True), (False, False)]:
        result = interfering_services(server, **task, check_mode=check_mode)
        assert result["changed"] == changed
        assert result["after"] == {"services": {"Faxes": "running"}}
    assert services(server) == AT_FIRST


def test_until_setup_is_refused_since_exchange_2013() -> None:
    with modern_lab(hosts={"ex1": {"product": "2019"}}) as lab:
        result = on(session_to(lab), ActionModule, {"state": "stopped", "until_setup": ["Faxes"]})
    assert result["failed"]
    assert "only for Exchange 2003" in result["msg"]


@pytest.mark.parametrize(("dependent", "left"), [("Faxes", []), ("MSExchangeIS", ["SNMP", "Faxes"])])
def test_a_dependent_service_is_stopped_first_unless_it_is_exchanges(
    server: LabSession, dependent: str, left: list[str]
) -> None:
    machine(server).services[dependent].after = ["SNMP"]
    interfering_services(server, state="stopped")
    assert running(server) == left
    assert not interfering_services(server, state="restored")["failed"]
    assert services(server) == AT_FIRST


def test_a_disabled_service_that_ran_is_restored_as_it_was(server: LabSession) -> None:
    machine(server).services["SNMP"].start_type = "disabled"
    for state, expected in [("stopped", "stopped"), ("restored", "running")]:
        interfering_services(server, state=state)
        assert services(server)["SNMP"] == (expected, "disabled")


def test_a_rerun_waits_for_a_service_that_is_still_stopping(server: LabSession) -> None:
    stops_late(machine(server), "SNMP")
    for timeout, state in [(30, "stop_pending"), (30, "stop_pending"), (900, "stopped")]:
        interfering_services(server, state="stopped", timeout=timeout)
        assert machine(server).services["SNMP"].state == state


@pytest.mark.parametrize(("exit_code", "is_repeated"), [(1053, True), (5, False)])
def test_a_start_is_repeated_after_a_pause_unless_it_is_denied(
    server: LabSession, exit_code: int, is_repeated: bool
) -> None:
    interfering_services(server, state="stopped")
    with failing("sc start SNMP", exit_code), pauses() as seconds:
        result = interfering_services(server, state="restored")
    assert f"error {exit_code}" in result["msg"]
    assert (30 in seconds) is is_repeated
