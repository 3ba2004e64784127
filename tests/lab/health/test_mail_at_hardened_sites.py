# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole updates at sites that have hardened their transport, moved its folders, or left a retired server behind."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.exchange.mail import Receiver
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import rehearse
from ansible_collections.mailops.exchange.tests.support.sessions.mail_runner import RECIPIENT

MEMBERS = ("ex1", "ex2")


def dag(**member: Any) -> dict[str, Any]:
    databases = {"A": {"copies": ["ex1", "ex2"]}, "B": {"copies": ["ex2", "ex1"]}}
    return {
        "speed": 0,
        "update": "exchange-2026-10-su",
        "hosts": {name: {"product": "se", "setup": {"minutes": 2}, **member} for name in MEMBERS},
        "dags": {"DAG1": {"members": list(MEMBERS), "databases": databases}},
    }


def faults(do: str, **keys: Any) -> list[dict[str, Any]]:
    return [{"host": name, "on": "mail", "do": do, "times": 9999, **keys} for name in MEMBERS]


def updated(record: dict[str, Any]) -> list[str]:
    return [step["host"] for step in record["steps"] if step["step"] == "install_update"]


def last_lines(run: Ended) -> str:
    return " ".join(" ".join(summary(run.record, "record.html")).split())


def test_an_update_that_stops_mail_stays_on_the_first_member_whose_pickup_folder_was_moved(tmp_path: Path) -> None:
    run = rehearse(tmp_path, dag(pickup_folder=r"C:\Transport\Pickup"), faults=faults("stay", after="install"))

    (first,) = updated(run.record)
    assert run.record["outcome"] == "stopped"
    assert f"MAIL DOES NOT FLOW through {first}" in run.output


def test_no_output_says_delivered_for_a_member_whose_pickup_folder_is_off(tmp_path: Path) -> None:
    run = rehearse(tmp_path, dag(pickup_folder=False), faults=faults("stay", after="install"))

    first = updated(run.record)[0]
    assert "was delivered" not in run.output
    assert "delivered" not in [test["result"] for test in run.record["mail"].values()]
    assert run.output.index(f"{first}: mail flow cannot be tested (its Pickup folder") < run.output.index("Copy ")


def test_a_dag_without_pickup_folders_is_updated_and_said_to_be_untested(tmp_path: Path) -> None:
    with calm_bench(tmp_path, dag(pickup_folder=False), extra=QUICK) as lab:
        ready = lab.run("ready")
        run = lab.run()

    assert ready.record["readiness"]["ready"]
    assert "cannot be tested (its Pickup folder is turned off, and Set-TransportService" in last_lines(ready)
    assert run.outcome == "done"
    assert "Mail flow is not tested: ex1 (its Pickup folder is turned off, and Set-Transport" in last_lines(run)


@pytest.mark.parametrize("address", ["", RECIPIENT], ids=["health mailbox", "address"])
def test_a_rule_against_spoofing_hides_no_update_that_stops_mail(tmp_path: Path, address: str) -> None:
    broken = [*faults("delete_spoofed"), *faults("stay", after="install")]
    with calm_bench(tmp_path, dag(), *broken, extra={**QUICK, "mailops_exchange_mail_test": address}) as lab:
        run = lab.run()

    assert run.outcome == "stopped"
    assert len(updated(run.record)) == 1


def test_one_deferred_message_does_not_stop_the_run(tmp_path: Path) -> None:
    with calm_bench(tmp_path, dag(), *faults("defer", times=1, after="install"), extra=QUICK) as lab:
        run = lab.run()
        assert [fault.struck for fault in lab.world.faults.faults] == [1, 1]

    assert run.outcome == "done"
    assert [test["result"] for test in run.record["mail"].values()] == ["delivered"] * 2


@pytest.mark.parametrize("back_end", ["single", "cluster"])
def test_a_front_end_is_tested_by_a_back_end_of_the_inventory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, back_end: str
) -> None:
    """The directory still has ALT01, which is switched off, so mail for it stays in the queue."""
    server = {"service_pack": 2}
    estate: dict[str, Any] = {"update": "exchange2003-kb912442", "hosts": {"fe1": {**server, "role": "front_end"}}}
    if back_end == "cluster":
        estate["hosts"] |= {name: {**server, "cluster": "mail"} for name in ("n1", "n2")}
        estate["clusters"] = {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}}
    else:
        estate["hosts"]["mbx"] = server
    deliver = Receiver._deliver

    def deliver_unless_retired(receiver: Receiver, path: str, tries: int) -> None:
        if not (receiver.host.files.exists(path) and b"To: ALT01-SA@" in receiver.host.files.read(path)):
            deliver(receiver, path, tries)

    monkeypatch.setattr(Receiver, "_deliver", deliver_unless_retired)
    with calm_bench(tmp_path, estate, extra=QUICK) as lab:
        directory = lab.world.directory_model
        directory.add_server("ALT01", lab.world.hosts["fe1"].organization, "2003", 1, False)
        directory.add_mail("ALT01", r"C:\Exchsrvr\Mailroot\vsi 1\Queue", r"C:\Exchsrvr\Mailroot\vsi 1\PickUp")
        run = lab.run()

    assert run.record["mail"]["fe1"]["result"] == "through"
