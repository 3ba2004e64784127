# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cmdlets of an estate's servers: their output matches Windows, and the estate's faults affect them."""

import hashlib
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.dags import first_database
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import inventory
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import organization_info
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import values
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import Endpoint, RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable

from ...support.sessions.action_runner import run

HOSTS = {
    "ex1": {"product": "se", "build": "15.2.2562.46", "components": {"HubTransport": {"Sidelined": "Inactive"}}},
    "ex2": {"product": "2019", "site": "Rome"},
    "edge1": {"product": "2019", "role": "edge"},
    "old1": {"product": "2003"},
}


def shell(lab: Lab, host: str = "ex1") -> ExchangeShell:
    """Open the remote shell with the setup's account, which is in a role group."""
    address, password = lab.world.hosts[host].address, lab.password("exsetup")
    way = {"path": "PowerShell", "user": rf"{lab.world.prefix}\exsetup", "password": password, "auth": "negotiate"}
    return ExchangeShell(RemoteShell([Endpoint(address, lab.exchange_port, **way)]))


@pytest.fixture
def lab(request: pytest.FixtureRequest) -> Iterator[Lab]:
    with Lab(complete({"speed": 0, "hosts": HOSTS}), getattr(request, "param", None)) as running:
        yield running
        assert running.trouble == []


def test_versions_components_and_services(lab: Lab) -> None:
    with shell(lab) as opened:
        found = {each["Name"]: each for each in opened.ask("Get-ExchangeServer")}
        assert {name: values.version(each["AdminDisplayVersion"]) for name, each in found.items()} == {
            "EX1": "15.2.2562.17",
            "EX2": "15.2.1748.10",
            "EDGE1": "15.2.1748.10",
        }
        transport = opened.ask("Get-ServerComponentState", Identity="ex1", Component="HubTransport")[0]
        assert values.requesters(transport["LocalStates"]) == {"Sidelined": "Inactive"}
        lab.world.hosts["ex2"].service_manager.set_at_once("MSExchangeIS", "stopped", "a test")
        roles = opened.ask("Test-ServiceHealth", Server="ex2")
        assert {name for each in roles for name in each["ServicesNotRunning"]} == {"MSExchangeIS"}
        databases = {each["Name"]: each["Mounted"] for each in opened.ask("Get-MailboxDatabase", Status=True)}
        assert databases == {first_database("ex1"): True, first_database("ex2"): None}
    entry = lab.world.journal.entries[-2]
    assert entry["channel"] == "shell"
    assert entry["call"] == "Test-ServiceHealth -Server ex2"


def test_without_iis_nobody_answers(lab: Lab) -> None:
    lab.world.hosts["ex1"].service_manager.set_at_once("W3SVC", "stopped", "a test")
    with shell(lab) as opened, pytest.raises(Unreachable):
        opened.ask("Get-ExchangeServer")


def test_certificates_are_those_that_windows_and_transport_use(lab: Lab) -> None:
    key = r"HKLM\SYSTEM\CurrentControlSet\Services\HTTP\Parameters\SslBindingInfo\0.0.0.0:443"
    with shell(lab) as opened:
        for name in ("ex1", "ex2"):
            found = opened.ask("Get-ExchangeCertificate", Server=name)
            there = {hashlib.sha1(bytes.fromhex(each["RawData"])).digest() for each in found}
            kind, bound = lab.world.hosts[name].registry.values(key)["SslCertHash"]
            (transport,) = opened.ask("Get-TransportService", Identity=name)
            assert kind == "REG_BINARY"
            assert bytes.fromhex(transport["InternalTransportCertificateThumbprint"]) == bound
            (config,) = opened.ask("Get-AuthConfig")
            assert {bound, bytes.fromhex(config["CurrentCertificateThumbprint"])} < there, "and one that nobody uses"
        assert [each["Name"] for each in opened.ask("Get-TransportService")] == ["EX1", "EX2", "EDGE1"]


def test_the_inventory_leads_to_the_cmdlets(lab: Lab, tmp_path: Path) -> None:
    way = inventory(lab, tmp_path)["all"]["children"]["exchange_servers"]["vars"]["lab_exchange_shell"]
    result = run(organization_info.ActionModule, way)
    assert sorted(result["organization"]["servers"]) == ["EDGE1", "EX1", "EX2"]
    assert [problem["what"] for problem in result["problems"]] == [
        "EX1: HubTransport is Inactive by request of Sidelined"
    ]


@pytest.mark.parametrize("lab", [[{"host": "ex1", "on": "shell call 2", "do": "drop"}]], indirect=True)
def test_faults_strike_cmdlets(lab: Lab) -> None:
    with shell(lab) as opened:
        for _again in range(2):
            assert len(opened.ask("Get-ExchangeServer")) == 3
    assert [entry["call"] for entry in lab.world.journal.entries] == ["Get-ExchangeServer"] * 3
