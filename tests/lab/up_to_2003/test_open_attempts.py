# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What runs make of an open attempt, and of the mail scanner while an operator is awaited."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import (
    FILE_SCANNER,
    SCANNER,
    SHORT_WAIT,
    at_first_setup,
    files_of_attempts,
    kill_during_setup,
    night,
    pass_time,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

MARK = r"C:\WINDOWS\mailops\exchange2003-sp2-failed.txt"
ATTEMPT = r"C:\WINDOWS\mailops\exchange2003-sp2\by-hand.txt"
RUNS = ("running", "auto")
OFF = ("stopped", "disabled")


def service(host: Any, name: str) -> tuple[str, str]:
    return host.services[name].state, host.services[name].start_type


def set_service(lab: Bench, host: Any, name: str, state: str, start_type: str) -> None:
    with lab.world.clock.lock:
        host.services[name].start_type = start_type
        host.service_manager.set_at_once(name, state, "boot")


def test_a_late_failure_stops_once_and_takes_no_repaired_node_out(tmp_path: Path) -> None:
    with night(tmp_path, "2003 cluster", "command", "failed_step") as lab:
        kill_during_setup(lab)
        pass_time(lab, 30)
        with lab.world.clock.lock:
            lab.world.hosts["n2"].start_service("ClusSvc", cause="operator")
        pass_time(lab, 10)
        other_update = {"mailops_exchange_update": "exchange2003-kb912442"}
        assert ATTEMPT in lab.run("verify", extra=other_update).record["verdicts"]["n2"]["reasons"][0]["text"]

        stopped = lab.run()
        assert stopped.outcome == "stopped"
        assert stopped.status == 2
        assert ATTEMPT in " ".join(stopped.plan["notices"])
        assert MARK in stopped.record["problems"][1]["remedy"]
        assert not {"stop_cluster_service", "move_group", "install_update"} & {step[1] for step in stopped.steps}
        assert service(lab.world.hosts["n2"], SCANNER) == RUNS

        lab.world.hosts["n2"].files.delete(MARK)
        assert lab.run().outcome == "done"
        assert lab.world.referee.report()["installations"] == {"n1": 1, "n2": 1}


@pytest.mark.parametrize("topology", ["2003 front ends", "5.5 server"])
def test_the_rescue_and_the_rerun_wait_for_an_operators_setup(tmp_path: Path, topology: str) -> None:
    with night(tmp_path, topology, "operator") as lab:
        if topology == "2003 front ends":
            lab.may_break(8, because="Setup outlasts the run, so no run may see whether its session needs a restart")
        for host in lab.world.hosts.values():
            # The lab's clock may leap by an hour while a run waits.
            host.setup["minutes"] = 360
        assert lab.run(extra={"mailops_exchange_install_timeout": 600}).outcome == "stopped"
        for host in lab.world.hosts.values():
            member = lab.world.balancing.member(host)
            assert host.installing
            assert not (member and member.in_rotation)
            assert service(host, SCANNER) == service(host, FILE_SCANNER) == OFF
        assert lab.run(extra={"mailops_exchange_install_timeout": 30000}).outcome == "done"
        assert lab.world.referee.report()["installations"] == dict.fromkeys(lab.world.hosts, 1)


@pytest.mark.parametrize("topology", ["2003 server", "5.5 server"])
def test_an_operator_who_starts_just_after_the_timeout_is_not_forgotten(tmp_path: Path, topology: str) -> None:
    with night(tmp_path, topology, "operator", "restart", reacts_after=900) as lab:
        lab.may_break(6, because="the operator begins after the rescue has started the antivirus again")
        host = lab.world.hosts["s1"]
        note = rf"{host.system_root}\mailops\{lab.world.estate['updates'][0]}\WAITING-FOR-OPERATOR.txt"
        texts = []
        lab.world.observers.append(
            lambda *_event: host.files.exists(note) and texts.append(host.files.entry(note).content)
        )
        assert lab.run(extra=SHORT_WAIT).outcome == "stopped"
        # The call is withdrawn, but a Setup that still comes needs its proof.
        assert files_of_attempts(host) == [f"confirm-{lab.world.estate['updates'][0]}.txt"]
        with lab.world.clock.lock:
            # The operator has printed the prompt.
            host.files.write(note, texts[-1])
            lab.world.person.look_soon()
        pass_time(lab, 60)
        assert service(host, SCANNER) == ("stopped", "auto")

        assert lab.run().outcome == "done"
        assert service(host, SCANNER) == service(host, "MSExchangeIS") == RUNS
        assert host.pending_restart is topology.startswith("5.5")
        assert files_of_attempts(host) == []
        assert lab.world.referee.report()["installations"] == {"s1": 1}


def test_the_passive_node_of_exchange_55_rejoins_after_an_unwatched_setup(tmp_path: Path) -> None:
    with night(tmp_path, "5.5 cluster", "operator") as lab:
        kill_during_setup(lab)
        # The rerun waits for the active node's Setup, and is killed during that of the passive node.
        kill_during_setup(lab)
        pass_time(lab, 30)
        assert lab.run().outcome == "done"
        assert lab.world.referee.report()["installations"] == {"n1": 1, "n2": 1}


def test_if_nobody_came_the_next_run_leaves_what_the_site_has_turned_off(tmp_path: Path) -> None:
    with night(tmp_path, "2003 server", "operator", reacts_after=900) as lab:
        host = lab.world.hosts["s1"]
        assert service(host, "MSExchangeMGMT") == RUNS
        assert "Have an operator available" in str(lab.run(extra=SHORT_WAIT).record["problems"])
        for name in ("MSExchangeMGMT", SCANNER):
            set_service(lab, host, name, *OFF)
        assert lab.run().outcome == "done"
        assert service(host, "MSExchangeMGMT") == service(host, SCANNER) == OFF


@pytest.mark.parametrize("topology", ["2003 server", "2000 server", "5.5 server"])
def test_only_the_mail_scanner_runs_until_the_operator_is_there(tmp_path: Path, topology: str) -> None:
    with night(tmp_path, topology, "operator", reacts_after=900) as lab:
        host = lab.world.hosts["s1"]
        readings = []

        def read() -> None:
            readings.append((service(host, SCANNER), service(host, FILE_SCANNER)))

        prompt = rf"{host.system_root}\mailops\{lab.world.estate['updates'][0]}\WAITING-FOR-OPERATOR.txt"

        def read_during_the_wait(*_event: Any) -> None:
            if not is_called and host.files.exists(prompt):
                is_called.append(True)
                lab.world.clock.after(600, read)

        is_called = []
        lab.world.observers.append(read_during_the_wait)
        at_first_setup(lab, lambda _host: lab.world.clock.after(300, read))
        run = lab.run()
        read()
        assert readings == [(RUNS, OFF), (OFF, OFF), (RUNS, RUNS)]
        assert run.outcome == "done"
        assert lab.world.referee.report()["violations"] == []
        assert "unscanned" not in str(run.plan["notices"])


def test_custom_installation_tasks_find_the_scanner_stopped(tmp_path: Path) -> None:
    tasks = write(
        tmp_path,
        "install.yml",
        [{"mailops.exchange.update_install": {"update": "exchange2003-sp2", "step": "{{ exchange_roll_step }}"}}],
    )
    with night(tmp_path, "2003 server", "operator") as lab:
        readings = []
        at_first_setup(lab, lambda host: readings.append(service(host, SCANNER)))
        run = lab.run(extra={"mailops_exchange_step_tasks": {"install_update": str(tasks)}})
        assert run.outcome == "done"
        assert readings == [OFF]
        assert "unscanned" in str(run.plan["notices"])
        assert "operator is there" not in str(run.plan["steps"])


def test_the_rerun_reads_a_report_on_the_control_node(tmp_path: Path) -> None:
    with night(tmp_path, "2003 server", "operator") as lab:
        kill_during_setup(lab)
        pass_time(lab, 30)
        report = tmp_path / "failed-s1.txt"
        report.write_text("a component is missing")
        run = lab.run()
        assert run.outcome == "stopped"
        assert report.exists() is False
        assert "a component is missing" in str(run.record["problems"])
        assert service(lab.world.hosts["s1"], SCANNER) == RUNS
