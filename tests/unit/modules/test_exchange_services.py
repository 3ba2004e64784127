# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module exchange_services: the services of a 5.5 server of the lab are stopped, and restored."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import (
    exchange_services,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55.server import (
    read_saved_services,
)
from ansible_collections.mailops.exchange.tests.unit.action.runner import run
from ansible_collections.mailops.exchange.tests.unit.modules.servers import changes
from ansible_collections.mailops.exchange.tests.unit.up_to_2003.exchange.support55 import (
    FULL,
    down,
    lab_of,
    opened,
)

pytestmark = pytest.mark.ci

SERVICES = exchange_services.ActionModule


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    with lab_of(tmp_path, FULL) as running:
        yield running


def test_services_are_stopped_and_put_back(lab: Lab) -> None:
    result = run(SERVICES, {"state": "stopped"}, opened(lab), diff=True)
    assert result["changed"] and result["diff"]["before"]["services"]["MSExchangeSA"] == "running"
    assert result["after"]["services"]["MSExchangeSA"] == "stopped" and "MSExchangeSA" in down(lab)
    assert "svcctl StopService MSExchangeIMC" in changes(lab.world)
    assert any("net stop" in call and "MSExchangeSA" in call for call in changes(lab.world))
    assert run(SERVICES, {"state": "stopped"}, opened(lab))["changed"] is False
    check = run(SERVICES, {"state": "restored"}, opened(lab), check=True)
    assert check["changed"] and check["before"]["services"]["MSExchangeSA"] == "stopped"
    assert check["after"]["services"]["MSExchangeSA"] == "running"
    result = run(SERVICES, {"state": "restored"}, opened(lab))
    assert result["changed"] and "Running again: " in result["msg"] and down(lab) == []
    assert run(SERVICES, {"state": "restored"}, opened(lab))["msg"] == "Nothing was stopped."


def test_what_runs_is_saved_before_an_installer_that_stops_it_itself(lab: Lab) -> None:
    assert run(SERVICES, {"state": "noted"}, opened(lab), check=True)["changed"] is True
    assert run(SERVICES, {"state": "noted"}, opened(lab))["changed"] is True
    with opened(lab) as session:
        assert "MSExchangeKMS" in (read_saved_services(session) or {})
        session.run("net stop MSExchangeMTA /yes", changes=True)
    assert down(lab) != []
    assert run(SERVICES, {"state": "restored"}, opened(lab))["changed"] is True
    assert down(lab) == []


@pytest.mark.parametrize("state", ["stopped", "noted"])
def test_check_mode_of_services_sends_nothing(lab: Lab, state: str) -> None:
    result = run(SERVICES, {"state": state}, opened(lab), check=True)
    assert result["changed"] and result["before"]["services"]["MSExchangeKMS"] == "running"
    assert changes(lab.world) == []


def test_a_planned_step_is_predicted(lab: Lab) -> None:
    before, after = {"services": {"MSExchangeSA": "running"}}, {"services": {"MSExchangeSA": "stopped"}}
    planned = {"step": "stop_exchange", "before": before, "after": after}
    result = run(SERVICES, {"state": "stopped", "step": planned}, opened(lab), check=True)
    assert (result["changed"], result["before"], result["after"]) == (True, before, after)
    assert lab.world.journal.entries == []


def test_an_unknown_state_is_refused(lab: Lab) -> None:
    result = run(SERVICES, {"state": "started"}, opened(lab))
    assert result["failed"] and "restored" in result["remedy"]
    assert lab.world.journal.entries == []
