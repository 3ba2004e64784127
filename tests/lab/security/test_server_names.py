# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole playbooks with a server that gives a wrong name in its registry, or in its state file."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import write_files
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.support.faults.administrator import STATE_FILE
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import Serving

NAME = r"HKLM\SYSTEM\CurrentControlSet\Control\ComputerName\ComputerName", "ComputerName", "REG_SZ"
DOMAIN = r"HKLM\SYSTEM\CurrentControlSet\Services\Tcpip\Parameters", "Domain", "REG_SZ"
CONTRADICTION = "it calls itself EX2, but that is the host ex2 of the inventory"


def estate(**names: str) -> dict[str, Any]:
    hosts = {name: {"product": "se", "inventory_name": names.get(name, name)} for name in ("ex1", "ex2")}
    dag = {"members": [*hosts], "witness": "fs1", "databases": {"DB1": {"copies": ["ex2", "ex1"]}}}
    usual = {"speed": 0, "weather": "calm", "update": "exchange-2026-10-su"}
    return complete({**usual, "hosts": hosts, "dags": {"DAG1": dag}})


@contextmanager
def served(folder: Path, **names: str) -> Iterator[tuple[Lab, Serving]]:
    """Yield a lab in this process, so that its registry can be changed, and Ansible for it."""
    with Lab(estate(**names)) as lab:
        write_files(lab, folder)
        (folder / "journal.jsonl").touch()
        yield lab, Serving(folder)


def changes(calls: list[dict[str, Any]]) -> list[str]:
    """Return the cmdlets that have changed something."""
    return [each["call"] for each in calls if each["changes"] and each["channel"] == "shell"]


def test_a_run_stops_for_a_server_that_calls_itself_another_one(tmp_path: Path) -> None:
    with bench(estate(), tmp_path) as lab:
        lab.world.hosts["ex1"].registry.set(*NAME, "EX2")
        run = lab.run(limit=["ex1"])
        assert changes(run.calls) == []
        assert CONTRADICTION in str(run.record["problems"])


def test_it_does_not_enter_maintenance_mode_but_leaves_it(tmp_path: Path) -> None:
    with served(tmp_path, ex1="mail-a") as (lab, ansible):
        registry, calls = lab.world.hosts["ex1"].registry, lab.world.journal.entries
        registry.set(*NAME, "EX2")
        for state in ("entered", "left"):
            run = ansible.play("maintenance", "--limit", "mail-a", "-e", f"maintenance={state}")
            assert changes(calls) == [], run.output[-3000:]
            assert CONTRADICTION in str(run.record["problems"]), run.output[-3000:]
        for name, state in (("EX1", "entered"), ("EX2", "left")):
            registry.set(*NAME, name)
            run = ansible.play("maintenance", "--limit", "mail-a", "-e", f"maintenance={state}")
            assert run.status == 0, run.output[-3000:]
        offline = [call for call in changes(calls) if "ServerWideOffline" in call]
        assert len(offline) == 2
        assert all("EX1" in call for call in offline)


@pytest.mark.explore(release=["apply", "maintenance"])
@pytest.mark.parametrize("playbook", ["doctor", "apply", "maintenance"])
def test_the_account_logs_on_where_the_inventory_says(tmp_path: Path, playbook: str) -> None:
    """The inventory has aliases and IP addresses. Nothing would answer in the domain that the servers give."""
    with served(tmp_path, ex1="mail-a", ex2="mail-b") as (lab, ansible):
        for host in lab.world.hosts.values():
            host.registry.set(*DOMAIN, "evil.invalid")
        account = {"user": r"CONTOSO\exsetup", "password": lab.password("exsetup")}
        settings = {"mailops_exchange_shell": {"transport": "negotiate", "port": lab.exchange_port, **account}}
        run = ansible.play(playbook, "--limit", "mail-a", "-e", json.dumps(settings))
        assert run.status == 0, run.output[-3000:]
        assert any(each["channel"] == "shell" for each in lab.world.journal.entries)


@pytest.mark.parametrize(("dag", "restored"), [("DAG1", True), ("DAG2", False)])
def test_an_obsolete_state_file_changes_only_the_dag_of_its_server(tmp_path: Path, dag: str, restored: bool) -> None:
    hosts = {name: {"product": "se"} for name in ("ex1", "ex2", "ex3", "ex4")}
    dags = {
        name: {"members": members, "databases": {f"DB{name}": {"copies": members}}, "moves_home_every": None}
        for name, members in (("DAG1", ["ex1", "ex2"]), ("DAG2", ["ex3", "ex4"]))
    }
    with bench(complete({"speed": 0, "update": "exchange-2026-10-su", "hosts": hosts, "dags": dags}), tmp_path) as lab:
        assert lab.run(limit=["ex1"]).outcome == "done"
        saved = {"dag": dag, "databases": {}, "moves_home_every": 3600.0, "since": 1.0}
        lab.world.hosts["ex1"].files.write(STATE_FILE, json.dumps({"format": 2, "group": saved}).encode())
        run = lab.run(limit=["ex1"])
        assert [dag in call for call in changes(run.calls)] == [True] * restored
        assert not lab.world.hosts["ex1"].files.exists(STATE_FILE)
