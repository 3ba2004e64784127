# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dress rehearsals: they stay on this machine, their mishaps follow from a seed, and lost services are reported."""

import socket
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import EstateError, complete, load_estate, load_faults
from ansible_collections.mailops.exchange.lab.estate.mishaps import draw, words
from ansible_collections.mailops.exchange.lab.invariants.service_loss import lost_services
from ansible_collections.mailops.exchange.lab.rehearsal.callback.lab_loopback import watch
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, write


@pytest.mark.parametrize(
    ("event", "details"),
    [
        ("socket.connect", (None, ("ex1.contoso.example", 5985))),
        ("socket.connect", (None, ("10.1.2.3", 5985))),
        ("socket.sendto", (None, ("10.1.2.3", 88))),
        ("socket.getaddrinfo", ("dc1.contoso.example", 389, 0, 0, 0)),
        ("socket.gethostbyname", ("dc1.contoso.example",)),
    ],
)
def test_a_rehearsal_cannot_reach_outside_the_machine(event: str, details: tuple[Any, ...]) -> None:
    """The test raises only audit events; it opens no socket."""
    with pytest.raises(OSError, match="cannot connect outside this machine"):
        watch(event, details)


def test_the_lab_itself_is_spoken_to() -> None:
    for address in (("127.113.119.22", 5985), ("::1", 389, 0, 0), ("localhost", 25), "/run/a.socket"):
        watch("socket.connect", (None, address))
    watch("socket.getaddrinfo", ("127.1.2.3", 389, 0, 0, 0))
    watch("socket.getaddrinfo", (None, 0, socket.AF_INET, 0, 0))


@pytest.mark.parametrize("setting", ["share_address", "shell", "directory", "hooks", "rotation_leave_tasks", "metrics"])
def test_an_estate_cannot_lead_a_run_to_a_server(tmp_path: Path, setting: str) -> None:
    name = f"mailops_exchange_{setting}"
    for settings in ({"settings": {name: "x"}, "hosts": {"n1": None}}, {"hosts": {"n1": {"settings": {name: "x"}}}}):
        with pytest.raises(EstateError, match=f"{name}: refers to one of your servers, accounts or files"):
            load_estate(write(tmp_path, "estate.yml", settings))


def test_injected_faults_are_possible_and_determined_by_the_seed(tmp_path: Path) -> None:
    estate = load_estate(ESTATES / "mixed.yml")
    found = draw(estate, 12, 7)
    assert found == draw(estate, 12, 7) != draw(estate, 12, 8)
    assert len({words(fault) for fault in found}) == 12
    assert len({(fault["on"].split()[0], fault["do"]) for fault in found}) > 6
    assert load_faults(write(tmp_path, "faults.yml", found), estate) == found


def test_unrecovered_servers_are_reported() -> None:
    up = {"up": True, "services_down": [], "components": {}, "databases_down": []}
    dag = {"databases": {"DB1": "ex1", "DB2": "ex2"}, "paused": [], "core_owner": "ex1"}
    before = {
        **{name: up for name in ("ex1", "ex2", "mbx1", "n1")},
        "DAG1": dag,
        "mail": {"EVS1": {"owner": "n1", "state": "online"}, "Old": {"owner": "n1", "state": "offline"}},
    }
    after = {
        **before,
        "ex2": {**up, "up": False},
        "mbx1": {**up, "services_down": ["MSExchangeIS"]},
        "DAG1": {**dag, "databases": {"DB1": "ex1", "DB2": "ex1"}, "paused": ["ex2"]},
        "mail": {**before["mail"], "EVS1": {"owner": "n1", "state": "failed"}},
    }
    assert lost_services(before, before) == []
    assert lost_services(before, after) == [
        "ex2 is down",
        "mbx1: MSExchangeIS not running",
        "ex2 is paused in DAG1",
        "EVS1 of mail is failed",
    ]


def test_a_package_of_the_site_takes_the_place_of_the_labs_own() -> None:
    own = {
        "exchange2019-cu15-kb5999999": {"product": "2019", "build": "15.2.1748.70", "release": "exchange-2027-01-su"}
    }
    estate = complete({"update": "exchange-2027-01-su", "packages": own, "hosts": {"ex1": {"product": "2019"}}})
    assert estate["updates"] == list(own)
