# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service pack of Exchange 5.5 with only its package in the catalogue file."""

from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.exchange.addons import set_program
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import ANSWERS, SP4, on_host
from ansible_collections.mailops.exchange.tests.support.faults.moments import at_command, fault_at
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench

SERVER = {"os": "nt4", "service_pack": 3}


@pytest.fixture(autouse=True)
def record_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))


def lab_of(folder: Path, hosts: dict[str, Any], **more: Any) -> Any:
    return calm_bench(folder, {"update": SP4, "packages": {SP4: {"by_hand": True}}, "hosts": hosts, **more})


def stops_of_the_store(lab: Any) -> list[str]:
    """Return a list that gets the cause of each stop of a store."""
    causes = []

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "service" and (facts["service"].name, facts["before"]) == ("MSExchangeIS", "running"):
            causes.append(facts["cause"])

    lab.world.observers.append(observe)
    return causes


def hosts_with_task(run: Any, words: str) -> list[str]:
    return [task.partition(":")[0] for task in run.record["due"] if words in task]


def test_mail_runs_if_nobody_comes(tmp_path: Path) -> None:
    with lab_of(
        tmp_path, {"mbx1": dict(SERVER)}, operator=None, settings={"mailops_exchange_install_timeout": 300}
    ) as lab:
        stops = stops_of_the_store(lab)
        run = lab.run()
        assert run.outcome == "stopped"
        assert stops == []
        assert [step["step"] for step in run.record["steps"] if step["status"] == "failed"] == ["install_update"]


def test_what_the_operator_has_stopped_runs_again_after_a_failed_setup(tmp_path: Path) -> None:
    with lab_of(tmp_path, {"mbx1": {**SERVER, "services": {"MSExchangeIMC": "running"}}}) as lab:
        stops = stops_of_the_store(lab)
        lab.world.faults.load([{"host": "mbx1", "on": "install", "do": "exit", "code": 1603}])
        assert lab.run().outcome == "stopped"
        assert stops == ["operator"]
        assert lab.world.referee.report()["final"]["mbx1"]["services_down"] == []


def test_a_kill_before_the_operator_comes_is_no_outage(tmp_path: Path) -> None:
    with lab_of(tmp_path, {"mbx1": dict(SERVER)}, operator={"reacts_after": 3600}) as lab:
        with fault_at(lab, at_command("mbx1", "WAITING-FOR-OPERATOR")(lab), "kill"):
            assert lab.run().killed
        verified = lab.run("verify")
        assert verified.record["out_of_service"] == {}
        assert "left services stopped" not in str(verified.record["problems"])
        rerun = lab.run()
        assert rerun.outcome == "done", rerun.record["problems"]
        (outage,) = rerun.record["servers"]["mbx1"]["outages"]
        assert datetime.fromisoformat(outage["to"]) - datetime.fromisoformat(outage["from"]) < timedelta(minutes=30)


def test_what_has_no_answers_or_files_becomes_a_follow_up_task(tmp_path: Path) -> None:
    hosts = {
        "mbx1": {
            **SERVER,
            "addons": ["mailbox_manager", "interorg_replication"],
            "services": {"MSExchangeIMC": "running"},
        },
        "mbx2": {**SERVER, "settings": {"mailops_exchange_optimizer": ANSWERS}},
    }
    with lab_of(tmp_path, hosts) as lab:
        stops = stops_of_the_store(lab)
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert [row["result"] for row in run.record["gates"] if row["id"] == "optimizer"] == ["warning", "passed"]
        report = lab.world.referee.report()
        assert report["violations"] == []
        final = [(report["final"][name]["optimized"], report["final"][name]["services_down"]) for name in hosts]
        assert final == [(False, []), (True, [])]
        assert list(tmp_path.rglob("tuning-mbx1.reg"))
        assert hosts_with_task(run, "perfwiz.exe") == hosts_with_task(run, "Mailbox Manager") == ["mbx1"]

        verified = lab.run("verify")
        assert (verified.record["problems"], hosts_with_task(verified, "perfwiz.exe")) == ([], ["mbx1"])
        assert verified.status == 0
        assert hosts_with_task(verified, "Mailbox Manager") == hosts_with_task(verified, "InterOrg") == ["mbx1"]
        lab.world.hosts["mbx1"].files.write(r"C:\answers.inf", b"[Perfwiz]\r\nAnalyze Disks=0\r\n")
        on_host(lab.lab, r"C:\EXCHSRVR\bin\perfwiz.exe -f C:\answers.inf")
        assert hosts_with_task(lab.run("verify"), "perfwiz.exe") == []
        # The other two are those of the Performance Optimizer.
        assert sorted(stops) == ["installer", "installer", "operator", "operator"]


def test_an_old_add_on_whose_files_are_supplied_still_fails_verify(tmp_path: Path) -> None:
    hosts = {"mbx1": {**SERVER, "service_pack": 4, "addons": ["interorg_replication"]}}
    with lab_of(tmp_path, hosts, packages={}) as lab:
        set_program(lab.world.hosts["mbx1"], "interorg_replication", "5.5.2650.24")
        verified = lab.run("verify")
        assert verified.status != 0
        assert "is not complete" in str(verified.record["problems"])
        assert not any(call["changes"] for call in verified.calls)
