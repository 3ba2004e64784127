# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs: a slow but healthy server is updated, and what hangs is reported in its time."""

import json
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.faults import delays
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    PLACE,
    after,
    maintain,
    server,
    unavailable,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, calm_bench

SU = "exchange-2026-10-su"
CU = "exchange2019-cu15"
TRANSPORT = "MSExchangeTransport"
OFFER = {"kb": "KB9900101", "title": "Cumulative Update for Microsoft server operating system (KB9900101)"}


def lab_of(
    folder: Path, update: str, hosts: dict[str, Any], *faults: dict[str, Any], **more: Any
) -> AbstractContextManager[Bench]:
    return calm_bench(folder, {"update": update, "hosts": hosts, **more}, *faults)


def timed_run(lab: Bench, **settings: Any) -> tuple[Ended, float]:
    """Return a run, and its minutes on the lab's clock."""
    began = lab.world.clock.time
    run = lab.run(extra={f"mailops_exchange_{name}": value for name, value in settings.items()})
    return run, (lab.world.clock.time - began) / 60


def late_restart(host: str) -> dict[str, Any]:
    return {"host": host, "on": "restart", "do": "late", "minutes": 45, "times": 9}


def slow_down(lab: Bench, host: str) -> None:
    for service in (TRANSPORT, "MSExchangeIS", "W3SVC", "ClusSvc", "McShield"):
        delays.slow_service(lab.lab, host, service, start=6, stop=6)
    delays.refuse_shell(lab.lab, host, delays.after_restart(lab.lab, host, 30))
    delays.refuse_pages(lab.lab, host, delays.after_restart(lab.lab, host, 35))


def assert_done(lab: Bench, run: Ended) -> None:
    assert run.outcome == "done"
    assert run.record["problems"] == []
    assert unavailable(lab) == []
    assert lab.world.referee.report()["violations"] == []


def test_a_single_server_that_is_slow_at_every_step_is_updated(tmp_path: Path) -> None:
    ex1 = {"product": "2019", "build": "15.2.1544.4", "setup": {"minutes": 180}, "services": {"McShield": "running"}}
    hooks = {name: tmp_path / f"{name}.yml" for name in ("attention", "after_run")}
    for file in hooks.values():
        file.write_text("- ansible.builtin.debug:\n", encoding="utf-8")
    with lab_of(tmp_path, CU, {"ex1": ex1}, late_restart("ex1"), directory={"prepared_for": CU}) as lab:
        slow_down(lab, "ex1")
        with delays.directory_away(lab.lab, 3, Component="ServerWideOffline", State="Active") as failed:
            run, minutes = timed_run(lab, hooks={name: str(file) for name, file in hooks.items()})
        assert_done(lab, run)
        assert failed
        assert minutes > 180 + 45 + 30
        assert {Path(file).stem for file in run.files if Path(file).parent == tmp_path} == {"after_run"}, (
            "nobody is paged"
        )


def test_a_dag_that_is_slow_at_every_step_is_updated(tmp_path: Path) -> None:
    names = ["ex1", "ex2"]
    hosts = {
        name: {"product": "2016", "setup": {"minutes": 100}, "services": {"McShield": "running"}} for name in names
    }
    databases = {"DB01": {"copies": names}, "DB02": {"copies": names[::-1]}}
    dag = {"members": names, "witness": "fs1", "databases": databases, "index_minutes": 55, "core_seconds": 60}
    with lab_of(tmp_path, SU, hosts, *map(late_restart, names), dags={"DAG1": dag}) as lab:
        for name in names:
            slow_down(lab, name)
        with delays.directory_away(lab.lab, 3, Component="ServerWideOffline", State="Active") as failed:
            run, minutes = timed_run(lab)
        assert_done(lab, run)
        assert failed
        assert minutes > 2 * (100 + 45 + 55)


def test_a_member_gets_its_policy_back_after_a_directory_error(tmp_path: Path) -> None:
    hosts = {name: {"product": "se"} for name in ("ex1", "ex2")}
    dag = {"members": [*hosts], "witness": "fs1", "databases": {"DB01": {"copies": [*hosts]}}}
    with lab_of(tmp_path, SU, hosts, dags={"DAG1": dag}) as lab:
        maintain(lab, "ex2", "entered")
        with delays.directory_away(lab.lab, 3, DatabaseCopyAutoActivationPolicy="Unrestricted") as failed:
            assert maintain(lab, "ex2", "left").status == 0
        assert failed[0] == "Set-MailboxServer"
        assert server(lab, "ex2").activation_policy == "Unrestricted"


def test_a_run_waits_once_for_a_dead_shell_and_the_next_one_again(tmp_path: Path) -> None:
    with lab_of(tmp_path, SU, {"ex1": {"product": "se"}}) as lab:
        delays.refuse_shell(lab.lab, "ex1", delays.after_restart(lab.lab, "ex1", 50))
        run, minutes = timed_run(lab)
        assert run.outcome == "stopped"
        assert len(run.record["problems"]) == 1
        assert 45 < minutes < 60
        assert maintain(lab, "ex1", "left").status == 0
        assert unavailable(lab) == []


def test_windows_update_gets_its_time_under_a_lock_that_outlasts_it(tmp_path: Path) -> None:
    ex1 = {"product": "se", "setup": {"minutes": 150}, "windows_updates": [OFFER]}
    with lab_of(tmp_path, "windows-updates", {"ex1": ex1}) as lab:
        files = lab.world.hosts["ex1"].files
        locks = []
        after(lab, "installer_started", 1, lambda: locks.append(json.loads(files.read(rf"{PLACE}\roll\run.json"))))
        assert_done(lab, lab.run())
        assert locks[0]["silent"] > 4 * 3600


@pytest.mark.parametrize(("database_minutes", "outcome"), [(60, "done"), (900, "stopped")])
def test_the_store_of_55_gets_its_time_once(tmp_path: Path, database_minutes: int, outcome: str) -> None:
    mbx1 = {"os": "nt4", "service_pack": 3, "database_minutes": database_minutes}
    with lab_of(tmp_path, "exchange55-sp4", {"mbx1": mbx1}) as lab:
        run, minutes = timed_run(lab)
        assert run.outcome == outcome
        assert minutes < 2 * 240
        assert ("mailops_exchange_database_timeout" in str(run.record["problems"])) == (outcome == "stopped")


@pytest.mark.parametrize("setting", ["install_timeout", "restart_timeout"])
def test_the_record_names_the_timeout_that_has_stopped_the_run(tmp_path: Path, setting: str) -> None:
    mbx1 = {"hotfixes": ["KB831464"], "setup": {"minutes": 60, "exit_code": 3010}}
    with lab_of(tmp_path, "exchange2003-sp2", {"mbx1": mbx1}, late_restart("mbx1")) as lab:
        run, _minutes = timed_run(lab, **{setting: 1200})
        assert f"mailops_exchange_{setting}" in str(run.record["problems"][0])
