# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module mail_test: the mail flow through servers of the lab, over SMTP and their own connection."""

from __future__ import annotations

import socket
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.faults import Faults
from ansible_collections.mailops.exchange.lab.powershell import mail
from ansible_collections.mailops.exchange.lab.protocols import weather
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.mail_flow import servers
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.controller import Directory
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import incomplete_recovery
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.tests.support.estates.modern import shell_options
from ansible_collections.mailops.exchange.tests.support.sessions.mail_runner import RECIPIENT, on
from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import running, session_to, written
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    LATE,
    add_fault,
    both_timeouts,
    failing_cmdlet,
    pauses,
)

pytestmark = pytest.mark.ci

ESTATE = f"""
mail_test: {RECIPIENT}
hosts:
  old1: {{os: "2000", product: "5.5", service_pack: 4}}
  old2: {{os: nt4, service_pack: 4, services: {{MSExchangeIMC: running}}}}
  mbx1: {{}}
  mbx2: {{os: "2000"}}
  n1: {{cluster: mail}}
  n2: {{cluster: mail}}
clusters:
  mail: {{virtual_servers: {{EVS1: {{owner: n1}}}}}}
"""


@pytest.fixture(autouse=True)
def faults(lab: Lab) -> None:
    """Remove the faults of the previous test."""
    lab.world.faults = Faults(lab.world)


def queues(lab: Lab) -> dict[str, list[str]]:
    """Return the queue folders that the directory names."""
    uri = f"ldaps://{lab.controller_address}:{lab.ldaps_port}"
    directory = Directory(uri, "exadmin@contoso.example", lab.password("exadmin"), validate_certs=False)
    return directory.storage()[1]


@pytest.mark.parametrize("name", ["mbx1", "mbx2", "old2"])
def test_a_message_is_taken_and_leaves_the_queue(lab: Lab, name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    pauses: list[float] = []
    sleep = SteppedClock.sleep
    monkeypatch.setattr(SteppedClock, "sleep", lambda clock, seconds: (pauses.append(seconds), sleep(clock, seconds)))
    monkeypatch.setattr(socket, "getfqdn", lambda *name: pytest.fail("smtplib asks DNS for this machine's name"))
    found = on(lab, name)
    row = {"server": name, "address": lab.world.hosts[name].address, "result": "through", "why": "", "waiting": 0}
    assert found["failed"] is False
    assert found["changed"] is False
    assert found["mail"] == [row]
    assert sum(pauses) <= 15, "the wait ends when the message has left the queue"


def test_a_virtual_server_is_tested_where_it_is_online(lab: Lab) -> None:
    """The virtual server has its own address. The directory names its queue folder, which is on its disk."""
    folders = queues(lab)
    assert folders["EVS1"] == [r"E:\Exchsrvr\Mailroot\vsi 1\Queue"]
    (row,) = on(lab, "n1", queues=folders)["mail"]
    assert row["server"] == "mail/EVS1"
    assert row["result"] == "through"
    assert row["waiting"] == 0
    assert row["address"] not in ("", lab.world.hosts["n1"].address)
    (row,) = on(lab, "n1")["mail"]
    assert row["result"] == "taken"
    assert row["why"] == "its queue could not be read"
    assert on(lab, "n2")["mail"] == []


def test_exchange_55_takes_no_mail_without_its_internet_mail_service(lab: Lab) -> None:
    found = on(lab, "old1")
    assert not found["failed"]
    assert [(row["result"], row["why"]) for row in found["mail"]] == [("untested", "it has no Internet Mail Service")]
    assert on(lab, "old1", state="asked")["mail"] == found["mail"]


def test_a_message_that_is_refused_for_the_moment_is_sent_again(lab: Lab) -> None:
    lab.world.faults.load([{"host": "mbx1", "on": "mail", "do": "refuse"}])
    assert on(lab, "mbx1")["mail"][0]["result"] == "through"


@pytest.mark.parametrize("kind", weather._OF_SMTP)
def test_a_message_gets_through_in_any_weather(lab: Lab, monkeypatch: pytest.MonkeyPatch, kind: str) -> None:
    """These are disturbances that SMTP allows before a server accepts a message. One message needs seven commands."""
    never = dict.fromkeys(weather._BETWEEN, (10**6, 10**6))
    monkeypatch.setattr(weather, "_BETWEEN", {**never, kind: (7, 7) if kind == weather.DISMISSED else (1, 1)})
    monkeypatch.setattr(lab.world, "weather", 1 + list(weather._OF_SMTP).index(kind))
    lab.world.befell.clear()
    assert [on(lab, "mbx1")["mail"][0]["result"] for _each in range(4)] == ["through"] * 4
    assert set(lab.world.befell) == {kind}


@pytest.mark.parametrize(
    ("do", "result", "why"),
    [("refuse", "refused", "452 4.3.1"), ("stay", "stuck", "after it was accepted")],
)
def test_mail_that_does_not_flow_is_a_failure_unless_the_site_wants_to_go_on(
    lab: Lab, do: str, result: str, why: str
) -> None:
    lab.world.faults.load([{"host": "mbx1", "on": "mail", "do": do, "times": 999}])
    found = on(lab, "mbx1", timeout=30)
    assert found["failed"]
    assert found["mail"][0]["result"] == result
    assert why in found["mail"][0]["why"]
    assert "mbx1" in found["remedy"]
    assert "The update itself is installed" in found["remedy"]
    found = on(lab, "mbx1", timeout=30, failure="continue")
    assert not found["failed"]
    assert why in found["warnings"][0]


def test_a_server_that_accepted_no_mail_before_the_update_does_not_fail_afterwards(lab: Lab) -> None:
    asked = {"recipient": "somebody@elsewhere.example", "state": "asked"}
    (row,) = on(lab, "mbx1", **asked)["mail"]
    said = "it replies 550 5.7.1 Unable to relay for somebody@elsewhere.example"
    assert row["result"] == "closed"
    assert row["why"] == said
    found = on(lab, "mbx1", recipient="somebody@elsewhere.example", closed=["mbx1"])
    assert not found["failed"]
    assert found["mail"][0]["why"].endswith("as before the update")
    assert on(lab, "mbx1", recipient="somebody@elsewhere.example")["failed"]


def test_nothing_is_sent_in_check_mode(lab: Lab) -> None:
    before = len(lab.world.journal.entries)
    found = on(lab, "mbx1", check=True)
    assert found["mail"][0]["result"] == "open"
    assert not [entry for entry in lab.world.journal.entries[before:] if entry["channel"] == "smtp"]


def test_a_stopped_smtp_service_is_reported_as_not_responding(lab: Lab) -> None:
    with lab.world.clock.lock:
        lab.world.hosts["mbx1"].service_manager.set_at_once("SMTPSVC", "stopped", "command")
    try:
        assert "does not respond on port" in on(lab, "mbx1", timeout=10)["mail"][0]["why"]
    finally:
        with lab.world.clock.lock:
            lab.world.hosts["mbx1"].service_manager.set_at_once("SMTPSVC", "running", "command")


def test_the_usual_folder_of_a_server_counts_without_a_directory(lab: Lab) -> None:
    with session_to(lab, "mbx1") as session:
        (found,) = servers(session, "mbx1", "192.0.2.7", {})
        assert list(found.folders) == [r"C:\Program Files\Exchsrvr\Mailroot\vsi 1\Queue"]
        assert isinstance(session.file_names(found.folders[0]), list)
        assert session.file_names(r"C:\nowhere") is None


@both_timeouts
def test_a_message_that_leaves_the_queue_late_is_waited_for(
    lab: Lab, monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool
) -> None:
    monkeypatch.setitem(table("mail")["seconds"], "deliver", LATE)

    (row,) = on(lab, "mbx1", timeout=timeout)["mail"]

    assert row["result"] == ("through" if in_time else "stuck")


@both_timeouts
def test_a_server_that_accepts_mail_late_is_waited_for(lab: Lab, timeout: int, in_time: bool) -> None:
    # SMTP does not move the lab's clock, so the refusals are counted.
    add_fault(lab.world.hosts["mbx1"], "mail", "refuse", times=20)

    (row,) = on(lab, "mbx1", timeout=timeout)["mail"]

    assert row["result"] == ("through" if in_time else "refused")


@both_timeouts
def test_a_late_delivery_is_waited_for_in_the_tracking_logs(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool
) -> None:
    monkeypatch.setattr(mail, "_DELIVER", LATE)
    with running(tmp_path, written(f"{{mail_test: {RECIPIENT}, hosts: {{ex1: {{product: se}}}}}}")) as own:
        (row,) = on(own, "ex1", shell=shell_options(own), timeout=timeout)["mail"]

    assert row["result"] == ("delivered" if in_time else "stuck")


def test_unreadable_tracking_logs_prove_no_delivery(tmp_path: Path) -> None:
    with (
        running(tmp_path, written(f"{{mail_test: {RECIPIENT}, hosts: {{ex1: {{product: se}}}}}}")) as own,
        failing_cmdlet(own.world, "Get-MessageTrackingLog"),
    ):
        (row,) = on(own, "ex1", shell=shell_options(own))["mail"]

    assert row["result"] == "taken"


@pytest.mark.release
def test_a_failure_that_stops_the_run_is_saved_until_mail_flows(lab: Lab) -> None:
    def saved() -> Any:
        with session_to(lab, "mbx1") as session:
            return incomplete_recovery.read_current(session).mail

    refused = {"recipient": "somebody@elsewhere.example"}
    on(lab, "mbx1", **refused)
    assert saved() is None
    on(lab, "mbx1", **refused, updates=["first"], failure="continue")
    assert saved() is None
    on(lab, "mbx1", **refused, updates=["first"])
    assert on(lab, "mbx1", **refused, updates=["second"], closed=["mbx1"])["failed"]
    assert (saved()["servers"], saved()["updates"]) == (["mbx1"], ["first", "second"])
    on(lab, "mbx1", updates=[])
    assert saved() is None


def test_a_lasting_or_known_refusal_is_not_waited_for(lab: Lab) -> None:
    with pauses() as seconds:
        assert on(lab, "mbx1", recipient="somebody@elsewhere.example")["failed"]
        add_fault(lab.world.hosts["mbx1"], "mail", "refuse")
        assert on(lab, "mbx1", closed=["mbx1"])["mail"][0]["result"] == "untested"
    assert sum(seconds) < 30


def test_an_unreadable_queue_of_the_directory_proves_nothing_and_is_no_failure(lab: Lab) -> None:
    result = on(lab, "mbx1", queues={"MBX1": [r"C:\nowhere"]})
    assert result["failed"] is False
    assert result["mail"][0]["result"] == "taken"
