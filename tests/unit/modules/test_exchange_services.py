# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module exchange_services: the services of a 5.5 server of the lab are stopped, and restored."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import (
    exchange_services,
    interfering_services,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55.server import (
    read_saved_services,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import down, exchange55_lab, opened
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import changes, run_task
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    add_fault,
    both_timeouts,
    ends_late,
    later,
    set_service,
    starts_late,
    stops_late,
    take_short_steps,
)

pytestmark = pytest.mark.ci

SERVICES = exchange_services.ActionModule


def test_services_are_stopped_and_put_back(lab55: Lab) -> None:
    result = run(SERVICES, {"state": "stopped"}, opened(lab55), diff=True)
    assert result["changed"]
    assert result["diff"]["before"]["services"]["MSExchangeSA"] == "running"
    assert result["after"]["services"]["MSExchangeSA"] == "stopped"
    assert "MSExchangeSA" in down(lab55)
    assert "svcctl StopService MSExchangeIMC" in changes(lab55.world)
    assert any("net stop" in call and "MSExchangeSA" in call for call in changes(lab55.world))
    assert run(SERVICES, {"state": "stopped"}, opened(lab55))["changed"] is False
    check = run(SERVICES, {"state": "restored"}, opened(lab55), check=True)
    assert check["changed"]
    assert check["before"]["services"]["MSExchangeSA"] == "stopped"
    assert check["after"]["services"]["MSExchangeSA"] == "running"
    result = run(SERVICES, {"state": "restored"}, opened(lab55))
    assert result["changed"]
    assert "Running again: " in result["msg"]
    assert down(lab55) == []
    assert run(SERVICES, {"state": "restored"}, opened(lab55))["msg"] == "Nothing was stopped."


def test_what_runs_is_saved_before_an_installer_that_stops_it_itself(lab55: Lab) -> None:
    assert run(SERVICES, {"state": "noted"}, opened(lab55), check=True)["changed"] is True
    assert run(SERVICES, {"state": "noted"}, opened(lab55))["changed"] is True
    with opened(lab55) as session:
        assert "MSExchangeKMS" in (read_saved_services(session) or {})
        session.run("net stop MSExchangeMTA /yes", changes=True)
    assert down(lab55) != []
    assert run(SERVICES, {"state": "noted"}, opened(lab55))["changed"] is False
    assert run(SERVICES, {"state": "restored"}, opened(lab55))["changed"] is True
    assert down(lab55) == []


@pytest.mark.parametrize("state", ["stopped", "noted"])
def test_check_mode_of_services_sends_nothing(lab55: Lab, state: str) -> None:
    result = run(SERVICES, {"state": state}, opened(lab55), check=True)
    assert result["changed"]
    assert result["before"]["services"]["MSExchangeKMS"] == "running"
    assert changes(lab55.world) == []
    assert result["after"]["services"]["MSExchangeKMS"] == ("running" if state == "noted" else "stopped")


def test_a_planned_step_is_predicted(lab55: Lab) -> None:
    before, after = {"services": {"MSExchangeSA": "running"}}, {"services": {"MSExchangeSA": "stopped"}}
    planned = {"step": "stop_exchange", "before": before, "after": after}
    result = run(SERVICES, {"state": "stopped", "step": planned}, opened(lab55), check=True)
    assert result["changed"] is True
    assert result["before"] == before
    assert result["after"] == after
    assert lab55.world.journal.entries == []


def test_an_unknown_state_is_refused(lab55: Lab) -> None:
    result = run(SERVICES, {"state": "started"}, opened(lab55))
    assert result["failed"]
    assert "restored" in result["remedy"]
    assert lab55.world.journal.entries == []


@both_timeouts
def test_a_service_that_stops_late_is_waited_for(lab55: Lab, timeout: int, in_time: bool) -> None:
    stops_late(lab55.world.hosts["mbx1"], "MSExchangeIMC")

    result = run(SERVICES, {"state": "stopped", "timeout": timeout}, opened(lab55))

    assert result["failed"] is not in_time, result["msg"]
    assert ("MSExchangeSA" in down(lab55)) is in_time


@pytest.mark.parametrize(("service", "option"), [("MSExchangeIMC", "timeout"), ("MSExchangeIS", "database_timeout")])
@both_timeouts
def test_a_service_that_starts_late_is_waited_for(
    lab55: Lab, service: str, option: str, timeout: int, in_time: bool
) -> None:
    run(SERVICES, {"state": "stopped"}, opened(lab55))
    starts_late(lab55.world.hosts["mbx1"], service)
    lab55.world.hosts["mbx1"].service_pack = 4

    result = run(SERVICES, {"state": "restored", "timeout": 60, option: timeout}, opened(lab55))

    assert result["failed"] is not in_time, result["msg"]
    assert service in result["msg"]


def test_nothing_is_started_before_the_end_of_an_installer(lab55: Lab) -> None:
    host = lab55.world.hosts["mbx1"]
    run(SERVICES, {"state": "noted"}, opened(lab55))
    set_service(host, "MSExchangeKMS", "stopped")
    installer = ends_late(host, "update.exe")

    assert not run(SERVICES, {"state": "restored"}, opened(lab55))["failed"]
    assert installer.ended
    assert down(lab55) == []


def test_a_service_that_refuses_to_stop_fails_the_task(lab55: Lab) -> None:
    lab55.world.hosts["mbx1"].services["MSExchangeSA"].refuses = "denied"

    result = run(SERVICES, {"state": "stopped"}, opened(lab55))

    assert result["failed"]
    assert "MSExchangeSA" in result["msg"]
    assert down(lab55) == []


def test_a_service_that_does_not_start_fails_the_task(lab55: Lab) -> None:
    run(SERVICES, {"state": "stopped"}, opened(lab55))
    add_fault(lab55.world.hosts["mbx1"], "start MSExchangeIMC", "fail")

    result = run(SERVICES, {"state": "restored"}, opened(lab55))

    assert result["failed"]
    assert "MSExchangeIMC" in result["msg"]
    assert down(lab55) == ["MSExchangeIMC"]


@pytest.mark.parametrize("disabled_by", ["run", "site"])
def test_a_disabled_scanner_is_a_warning_only_if_the_run_will_not_restore_it(tmp_path: Path, disabled_by: str) -> None:
    with exchange55_lab(tmp_path, "    services: {SMSMSE: running}\n") as lab:
        host = lab.world.hosts["mbx1"]
        host.services["SMSMSE"].after = ["MSExchangeIS"]
        if disabled_by == "run":
            run(interfering_services.ActionModule, {"state": "stopped", "until_setup": ["SMSMSE"]}, opened(lab))
        run(SERVICES, {"state": "stopped"}, opened(lab))
        host.services["SMSMSE"].start_type = "disabled"

        result = run(SERVICES, {"state": "restored"}, opened(lab))
        run(interfering_services.ActionModule, {"state": "restored"}, opened(lab))

        assert ("SMSMSE is not started" in str(result.get("warnings"))) is (disabled_by == "site")
        assert host.service_running("SMSMSE") is (disabled_by == "run")


@pytest.mark.parametrize("state", ["stopped", "noted"])
def test_a_cluster_node_is_refused(node: LabSession, state: str) -> None:
    result = run_task(node, SERVICES, {"state": state})
    assert result["failed"]
    assert "is a cluster node" in result["msg"]
    assert node.changes == []


@pytest.mark.release
def test_a_directory_that_stops_late_gets_more_than_the_timeout(lab55: Lab) -> None:
    host = lab55.world.hosts["mbx1"]
    take_short_steps(lab55.world)
    host.services["MSExchangeDS"].stop_seconds = 800
    assert not run(SERVICES, {"state": "stopped", "timeout": 60}, opened(lab55))["failed"]
    assert {host.services[name].state for name in ("MSExchangeDS", "MSExchangeSA")} == {"stopped"}


@pytest.mark.release
def test_without_a_service_pack_the_store_gets_no_more_time(lab55: Lab) -> None:
    run(SERVICES, {"state": "stopped"}, opened(lab55))
    starts_late(lab55.world.hosts["mbx1"], "MSExchangeIS")
    assert run(SERVICES, {"state": "restored", "timeout": 60}, opened(lab55))["failed"]
    assert run(SERVICES, {"state": "restored"}, opened(lab55))["changed"]
    assert down(lab55) == []


@pytest.mark.release
def test_an_optional_manual_service_may_stay_stopped(lab55: Lab) -> None:
    lab55.world.hosts["mbx1"].services["MSExchangeKMS"].start_type = "manual"
    run(SERVICES, {"state": "stopped"}, opened(lab55))
    add_fault(lab55.world.hosts["mbx1"], "start MSExchangeKMS", "fail")
    result = run(SERVICES, {"state": "restored"}, opened(lab55))
    assert result["failed"] is False
    assert result["after"]["services"]["MSExchangeKMS"] == "stopped"


@pytest.mark.release
@pytest.mark.parametrize(
    ("pending", "then", "state"), [("start_pending", "running", "stopped"), ("stop_pending", "stopped", "restored")]
)
def test_a_service_on_its_way_to_the_other_state_is_waited_for(lab55: Lab, pending: str, then: str, state: str) -> None:
    host = lab55.world.hosts["mbx1"]
    run(SERVICES, {"state": "noted"}, opened(lab55))
    set_service(host, "MSExchangeKMS", pending)
    later(lab55.world, lambda: set_service(host, "MSExchangeKMS", then))
    result = run(SERVICES, {"state": state}, opened(lab55))
    assert not result["failed"], result["msg"]
    assert host.services["MSExchangeKMS"].state == ("running" if state == "restored" else "stopped")
