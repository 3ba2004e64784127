# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A test message, followed until its delivery through servers of a running lab, by their tracking logs."""

import dataclasses
from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.faults import Faults
from ansible_collections.mailops.exchange.lab.powershell.organization import Tracked
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.support.sessions.mail_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import running, written

ESTATE = """
mail_test: mailtest@contoso.example
hosts: {ex1: {product: se}, ex2: {product: "2019"}}
databases: {DB01: {host: ex2}}
"""


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with running(tmp_path_factory.mktemp("lab"), written(ESTATE)) as started:
        yield started


def through(lab: Lab, name: str, **arguments: Any) -> dict[str, Any]:
    """Return the result for a message through a server."""
    shell = {
        **{"servers": [lab.world.hosts["ex1"].address], "port": lab.exchange_port, "transport": "negotiate"},
        **{"user": rf"{lab.world.prefix}\exsetup", "password": lab.password("exsetup")},
    }
    (row,) = on(lab, name, shell=shell, **arguments)["mail"]
    return {key: row[key] for key in ("result", "why")}


def test_a_message_delivered_on_another_server_counts_as_delivered(lab: Lab) -> None:
    assert through(lab, "ex1") == {"result": "delivered", "why": ""}


def test_a_message_still_in_transit_counts_as_stuck(lab: Lab) -> None:
    lab.world.faults = Faults(lab.world)
    lab.world.faults.load([{"host": "ex1", "on": "mail", "do": "stay", "times": 2}])
    assert through(lab, "ex1", timeout=30) == {"result": "stuck", "why": "30 s after it was accepted, last seen on EX1"}


def test_logs_that_tell_nothing_are_no_failure(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    (organization,) = lab.organizations.values()

    class Silent(list[Tracked]):
        def append(self, unused: Tracked) -> None:
            return

    monkeypatch.setattr(organization, "tracking", Silent())
    assert through(lab, "ex1", timeout=30) == {"result": "taken", "why": "the tracking logs do not show it"}
    assert on(lab, "ex1")["mail"][0]["result"] == "taken"


def test_a_message_to_a_cloud_mailbox_counts_as_passed_through(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    (organization,) = lab.organizations.values()

    class Hybrid(list[Tracked]):
        def append(self, found: Tracked) -> None:
            event = {"SEND": "SENDEXTERNAL"}.get(found.event, found.event)
            if event != "DELIVER":
                super().append(dataclasses.replace(found, event=event))

    monkeypatch.setattr(organization, "tracking", Hybrid())
    assert through(lab, "ex1", timeout=30)["result"] == "through"


def test_a_message_is_delivered_once_its_database_is_mounted_again(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    (organization,) = lab.organizations.values()
    for database in organization.databases:
        monkeypatch.setattr(database, "mounted", False)

    class MountsAfterDeferral(list[Tracked]):
        def append(self, found: Tracked) -> None:
            super().append(found)
            if found.event == "DEFER":
                organization.databases[0].mounted = True

    monkeypatch.setattr(organization, "tracking", MountsAfterDeferral())
    assert through(lab, "ex1", timeout=700)["result"] == "delivered"
    assert [found.event for found in organization.tracking] == ["RECEIVE", "DEFER", "SEND", "DELIVER"]
