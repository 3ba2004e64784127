# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state file counts only while the server is as the run left it."""

import json
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import server_maintenance
from ansible_collections.mailops.exchange.tests.support.estates import three_members
from ansible_collections.mailops.exchange.tests.support.estates.single_server import estate, perform, server
from ansible_collections.mailops.exchange.tests.support.faults.administrator import MONTH, STATE_FILE

pytestmark = pytest.mark.ci

IMAP = "MSExchangeImap4"
TRANSPORT = "MSExchangeTransport"


def request(lab: Lab, state: str) -> None:
    for component in ("ServerWideOffline", "HubTransport"):
        server(lab).ask(component, "Maintenance", state)


def wait(lab: Lab, seconds: float) -> None:
    with lab.world.clock.lock:
        lab.world.clock.sleep(seconds)


@pytest.mark.parametrize("seconds", [600, MONTH])
def test_a_service_that_was_disabled_after_a_manual_end_stays_disabled(seconds: float) -> None:
    with estate(start_types={IMAP: "automatic"}) as lab:
        host = lab.world.hosts["ex1"]
        perform(lab, "entered")
        request(lab, "Active")
        with lab.world.clock.lock:
            host.service_manager.configure(IMAP, "disabled")
            host.service_manager.set_at_once(IMAP, "stopped", "boot")
        wait(lab, seconds)
        result = perform(lab, "left")
        assert not result["failed"], result["msg"]
        assert host.services[IMAP].start_type == "disabled"
        assert host.files.exists(STATE_FILE) is False
        assert (f"sc.exe config {IMAP} start= auto" in str(result.get("due"))) == (seconds == MONTH)


@pytest.mark.parametrize("colleague", [False, True])
def test_an_old_file_ends_only_the_maintenance_of_its_own_run(*, colleague: bool) -> None:
    with estate() as lab:
        perform(lab, "entered")
        if colleague:
            request(lab, "Active")
        wait(lab, MONTH)
        if colleague:
            request(lab, "Inactive")
        assert perform(lab, "left")["failed"] == colleague
        assert server(lab).offline == colleague


@pytest.mark.parametrize(
    ("start_type", "colleague", "state"),
    [("auto", False, "running"), ("auto", True, "stopped"), ("manual", False, "stopped")],
)
def test_an_old_file_starts_only_the_transport_that_nobody_has_claimed(start_type, colleague, state) -> None:
    with estate(start_types={IMAP: "automatic"}) as lab:
        host = lab.world.hosts["ex1"]
        perform(lab, "entered")
        request(lab, "Active")
        with lab.world.clock.lock:
            host.service_manager.configure(TRANSPORT, start_type)
            for service in (TRANSPORT, IMAP):
                host.service_manager.set_at_once(service, "stopped", "boot")
        wait(lab, MONTH)
        if colleague:
            request(lab, "Inactive")
        assert perform(lab, "left")["failed"] == colleague
        assert host.services[TRANSPORT].state == state
        assert host.services[IMAP].state == "stopped"
        assert not host.files.exists(STATE_FILE)


def test_a_transport_that_does_not_start_fails_the_late_return() -> None:
    with estate() as lab:
        perform(lab, "entered")
        request(lab, "Active")
        with lab.world.clock.lock:
            lab.world.hosts["ex1"].service_manager.set_at_once(TRANSPORT, "stopped", "boot")
        wait(lab, MONTH)
        lab.world.faults.load([{"host": "ex1", "on": f"start {TRANSPORT}", "do": "fail", "times": 99}])
        result = perform(lab, "left", timeout=30)
        assert result["failed"]
        assert TRANSPORT in result["msg"]


def test_a_member_leaves_maintenance_mode_with_only_the_required_fields() -> None:
    with three_members.estate() as lab:
        files = lab.world.hosts["ex1"].files
        three_members.perform(lab, server_maintenance, state="entered")
        bare: dict[str, Any] = {"maintenance": {"member": {"group": "DAG1", "policy": "Unrestricted"}}}
        files.write(STATE_FILE, json.dumps({"format": 2, **bare, "group": {"dag": "DAG1"}}).encode())
        result = three_members.perform(lab, server_maintenance, state="left")
        assert not result["failed"], result["msg"]
        assert server(lab).offline is False
        assert server(lab).activation_policy == "Unrestricted"
