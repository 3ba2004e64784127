# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Interfering services and programs: those that are stopped, those that are not, and the table itself."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.interfering import (
    ACTIVE_STATES,
    interference_table,
    interfering_programs,
    is_never_stopped,
    product_and_advice,
    services_left_running,
    services_to_stop,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused

EXCHANGE = ["MSExchangeIS", "MSExchangeSA", "ClusSvc", "W3SVC", "SMTPSVC", "WinRM", "RpcSs", "MSDTC", "MSADC"]


def service(display: str = "", state: str = "running", start: str | None = "auto") -> dict[str, Any]:
    return {"display_name": display, "state": state, "start_type": start}


def test_known_services_by_short_name_and_by_vendor() -> None:
    found = services_to_stop(
        {
            "SNMP": service("Dienst SNMP"),
            "Zebra": service("Symantec Zebra Service"),
            "BackupExecAgentAccelerator": service(start="manual"),
            "Spooler": service("Print Spooler"),
            **{name: service(name) for name in EXCHANGE},
        }
    )
    assert list(found) == ["BackupExecAgentAccelerator", "SNMP", "Zebra"]
    assert found["SNMP"] == {
        "display_name": "Dienst SNMP",
        "start_type": "auto",
        "why": interference_table()["kinds"]["monitor"],
    }
    assert found["BackupExecAgentAccelerator"]["start_type"] == "manual"


@pytest.mark.parametrize("state", ["stopped", "stop_pending"])
def test_what_does_not_run_is_left_alone(state: str) -> None:
    assert services_to_stop({"SNMP": service(state=state)}) == {}


def test_the_operator_adds_and_keeps() -> None:
    services = {"SNMP": service(), "AcmeAgent": service("Acme"), "Other": service()}
    assert set(services_to_stop(services, extra=["acme*"])) == {"SNMP", "AcmeAgent"}
    assert set(services_to_stop(services, extra=["Acme*"], keep=["acmeagent"])) == {"SNMP"}
    assert services_to_stop(services, keep=["*"]) == {}
    assert services_left_running(services, keep=["SNMP"])["SNMP"]["kept"] is True


@pytest.mark.parametrize(
    ("entry", "counts"),
    [("Acme Guard [x64]", True), ("ACME guard [X64]", True), ("Acme Guard", False), ("Acme*", False), ("*64?", False)],
)
def test_a_display_name_counts_only_as_a_whole(entry: str, counts: bool) -> None:
    agent = service("Acme Guard [x64]")
    assert bool(services_to_stop({"Unknown": agent}, extra=[entry])) is counts
    assert bool(services_to_stop({"SNMP": agent}, keep=[entry])) is not counts
    assert bool(services_left_running({"SNMP": agent}, keep=[entry])) is counts


def test_a_needed_service_is_not_stopped_by_its_display_name() -> None:
    assert services_to_stop({"ClusSvc": service("Cluster Service")}, extra=["Cluster Service"]) == {}


def test_what_does_not_obey_is_told_and_not_stopped_unless_the_operator_says_so() -> None:
    services = {"SmcService": service("Symantec Management Client")}
    assert services_to_stop(services) == {}
    assert services_left_running(services)["SmcService"]["kept"] is False
    assert set(services_to_stop(services, extra=["SmcService"])) == {"SmcService"}


DEFENDER = {
    "WinDefend": "Service antivirus Microsoft Defender",
    "WdNisSvc": "Windows Defender Antivirus Network Inspection Service",
    "MDCoreSvc": "Основная служба защиты AntiVirus",
    "Sense": "Windows Defender Advanced Threat Protection Service",
    "Renamed": "Microsoft Defender Antivirus-Dienst",
}


def test_defender_is_never_touched_nor_told_whatever_it_is_called() -> None:
    services = {name: service(display) for name, display in DEFENDER.items()}
    for extra in ([], ["WinDefend"], ["W*", "Renamed"]):
        assert services_to_stop(services, extra=extra) == {}
    assert services_left_running(services) == services_left_running(services, keep=["WinDefend", "Renamed"]) == {}
    assert all(is_never_stopped(name, display) for name, display in DEFENDER.items())
    # The name of another vendor's product contains the word, too.
    assert set(services_to_stop({"EPSecurityService": service("Bitdefender Antivirus")})) == {"EPSecurityService"}


def test_agents_of_today_are_named_and_only_those_of_backups_are_stopped() -> None:
    backups = {"VeeamVssSupport", "GxCVD(Instance001)", "CohesityAgent"}
    products = {
        "CSFalconService": "CrowdStrike Falcon",
        "SentinelAgent": "SentinelOne",
        "mfetp": "Trellix Endpoint Security",
        "masvc": "Trellix Endpoint Security",
        "macmnsvc": "Trellix Endpoint Security",
        "ds_agent": "Trend Micro Deep Security",
        "Amsp": "Trend Micro Deep Security",
    }
    # Their long names match entries for older products of the same vendors, whose services can be stopped.
    services = {name: service(f"Trend Micro and McAfee {name}") for name in {*products, *backups}}
    held = {name: product_and_advice(name, name) for name in services_left_running(services)}
    assert {name: each["product"] for name, each in held.items()} == products
    assert all(each["advice"] for each in held.values())
    assert set(services_to_stop(services)) == backups


@pytest.mark.parametrize("name", ["", " ", "*", "MSExchangeIS", "msexchangesa", "ClusSvc", "winrm"])
def test_what_the_update_needs_is_not_stopped(name: str) -> None:
    with pytest.raises(Refused, match="mailops_exchange_interfering_services"):
        services_to_stop({}, extra=[name])


def test_programs_without_their_service() -> None:
    images = ["perfmon.exe", "McShield.exe", "store.exe", "snmp.exe"]
    assert set(interfering_programs(images, {})) == {"perfmon.exe", "McShield.exe", "snmp.exe"}
    assert set(interfering_programs(images, {"SNMP": service(), "McShield": service(state="stopped")})) == {
        "McShield.exe",
        "perfmon.exe",
    }
    assert interfering_programs(["perfmon.exe"], {}, keep=["PerfMon.exe"]) == {}
    assert set(interfering_programs(images, {}, modern=True)) == {"McShield.exe", "snmp.exe"}


def test_every_line_of_the_table_has_its_source() -> None:
    table = interference_table()
    for entry in [*table["services"], *table["programs"]]:
        assert entry["kind"] in table["kinds"]
        assert entry["sureness"] in ("V", "R", "I", "U")
        assert entry["source"]
        assert len({"name", "display", "image"} & set(entry)) == 1
    assert services_to_stop({name: service(name) for name in EXCHANGE}, extra=["*a"]) == {}


names = st.sampled_from(["SNMP", "UPS", "McShield", "SmcService", "Acme", "MSExchangeIS", "ClusSvc", "Spooler"])
states = st.sampled_from(sorted({*ACTIVE_STATES, "stopped", "stop_pending"}))


@given(st.dictionaries(names, states), st.lists(st.sampled_from(["Acme", "Spo*"])), st.lists(names))
def test_stopped_and_kept_never_meet(given_states: dict[str, str], extra: list[str], keep: list[str]) -> None:
    services = {name: service(name, state) for name, state in given_states.items()}
    stopped, held = services_to_stop(services, extra, keep), services_left_running(services, keep)
    assert not set(stopped) & set(keep)
    assert not {"MSExchangeIS", "ClusSvc"} & (set(stopped) | set(held))
    assert all(services[name]["state"] in ACTIVE_STATES for name in [*stopped, *held])
    assert set(held) <= set(services)
