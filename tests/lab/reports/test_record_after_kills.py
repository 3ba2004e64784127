# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A change that is killed at random calls ends with the record of one that was not, or says what it does not know."""

import json
from collections.abc import Callable
from functools import cache
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any

import pytest
from jsonschema import Draft202012Validator

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.invariants.availability import Outage, summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.final_state import new_articles
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.times import seconds_between
from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench

SCHEMA = Path(__file__).parents[3] / "docs/record.schema.json"
SU = "exchange-2026-10-su"
MONTH = "with Windows updates"
ESTATES: dict[str, dict[str, Any]] = {
    "DAG": {
        "update": SU,
        "hosts": {name: {"product": "2019"} for name in ("ex1", "ex2")},
        "dags": {
            "DAG1": {
                "members": ["ex1", "ex2"],
                "witness": "fs1",
                "databases": {"DB01": {"copies": ["ex1", "ex2"]}, "DB02": {"copies": ["ex2", "ex1"]}},
            }
        },
    },
    MONTH: {
        "update": [SU, "windows-updates"],
        "hosts": {"ex1": {"product": "2019", "windows_updates": [{"kb": "KB9900101"}]}},
    },
    **{name: topologies.ESTATES[name] for name in ("2003 server", "2003 cluster", "2003 front ends", "5.5 cluster")},
}
SLACK = 120
"""Seconds by which an outage may differ. The record dates it by whole steps, also in an uninterrupted run."""


def lab_of(name: str, folder: Path, *, imitated: bool = True) -> Any:
    """Return the bench for an estate. The imitation of Ansible cannot run Windows updates."""
    extra = topologies.extra(name) if name in topologies.ESTATES else topologies.QUICK
    estate = complete({"speed": 0, **ESTATES[name]})
    return bench(estate, folder, extra=extra, imitated=imitated and name != MONTH)


def watch_servers(lab: Bench) -> dict[str, list[Outage]]:
    """Return the outages of the servers, as they happen. The referee itself times only what users see."""
    modern = lab.world.referee.today._servers
    hosts = [host for host in lab.world.hosts.values() if host.name in modern or host.name == "s1"]
    outages: dict[str, list[Outage]] = {host.name: [] for host in hosts}

    def observe(kind: str, facts: dict[str, Any]) -> None:
        for host in hosts:
            serves = host.up and host.service_running("MSExchangeIS")
            if host.name in modern:
                serves = serves and modern[host.name].server.state("HubTransport") == "Active"
            own = outages[host.name]
            was_out = bool(own) and own[-1].until is None
            if was_out and serves:
                own[-1].until = lab.world.clock.time
            elif not was_out and not serves:
                own.append(Outage(lab.world.clock.time))

    lab.world.observers.append(observe)
    return outages


def compare_outages(lab: Bench, record: dict[str, Any], servers: dict[str, list[Outage]]) -> dict[str, float]:
    """Return by how many seconds the record exceeds the lab, for everything that it claims to know."""
    report = lab.world.referee.report()
    entries = record["databases"] | record["virtual_servers"] | record["sets"]
    excess = {}
    for name, real in (report["availability"] | report["sets"]).items():
        if "not_known" not in entries[name]:
            outages = entries[name]["outages"]
            assert len(outages) == real["times"], (name, outages, real)
            excess[name] = sum(seconds_between(outage["from"], outage["to"]) for outage in outages) - real["seconds"]
    for name, outages in servers.items():
        final = record["closing"]["servers"][name]
        if "not_known" not in final:
            excess[name] = final["away"] - summary(outages, lab.world.clock.time)["seconds"]
    return excess


@cache
def uninterrupted(name: str) -> tuple[Ended, dict[str, float]]:
    """Return a run without a fault, and ``compare_outages`` for it."""
    with TemporaryDirectory() as folder, lab_of(name, Path(folder)) as lab:
        servers = watch_servers(lab)
        run = lab.run()
        assert run.outcome == "done"
        assert "not_known" not in json.dumps(run.record)
        return run, compare_outages(lab, run.record, servers)


def assert_whole_change(name: str, lab: Bench, record: dict[str, Any], servers: dict[str, list[Outage]]) -> set[str]:
    """Compare a record with that of an uninterrupted run, and with the lab. Return whose outages it does not know."""
    plain, usual_excess = uninterrupted(name)
    assert record["outcome"] == "done", record["problems"]
    for key in ("title", "update", "installs", "missing_before"):
        assert record[key] == plain.record[key]
    assert record["rollback"][0] == plain.record["rollback"][0]
    for host, expected in plain.record["hosts"].items():
        levels = record["hosts"][host]
        assert levels["before"] == expected["before"]
        assert levels["after"]["build"] == expected["after"]["build"]
        assert {*new_articles(levels), *levels.get("unconfirmed", ())} == set(new_articles(expected))
        assert record["closing"]["servers"][host]["in_service"]
    excess = compare_outages(lab, record, servers)
    for subject, seconds in excess.items():
        assert min(usual_excess[subject], 0) - SLACK <= seconds <= max(usual_excess[subject], 0) + SLACK, subject
    Draft202012Validator(json.loads(SCHEMA.read_text(encoding="utf-8"))).validate(record)
    assert ">no outage seen</td>" not in render(record)
    return usual_excess.keys() - excess.keys()


@pytest.mark.explore(release=["0-DAG", "0-2003 cluster", "0-2003 front ends"])
@pytest.mark.parametrize("name", ESTATES)
@pytest.mark.parametrize("seed", range(50))
def test_the_last_record_has_the_whole_change(tmp_path: Path, name: str, seed: int) -> None:
    random = Random(f"{name} {seed}")
    calls = uninterrupted(name)[0].calls
    first_change = next(number for number, call in enumerate(calls) if call["changes"])
    kills = random.randint(1, 3)
    saved: list[dict[str, Any]] = []

    with lab_of(name, tmp_path) as lab:
        servers = watch_servers(lab)
        while not saved or saved[-1]["ended"] is None:
            lab.world.faults.faults.clear()
            if len(saved) < kills:
                # The kills share the calls, so that each has work left to interrupt.
                call = first_change + random.randrange((len(calls) - first_change) // kills)
                at = f"call {len(lab.world.journal.entries) + call}"
                lab.world.faults.load([{"controller": "run", "on": at, "do": "kill", "times": 1}])
            saved.append(lab.run(saved=saved).record)
            lab.world.clock.sleep(random.choice([0, 600, 3 * 3600]))
        record = saved[-1]
        assert_whole_change(name, lab, record, servers)

    with_plan = [run["run_id"] for run in saved[:-1] if run["digest"]]
    assert [run["run_id"] for run in record["earlier_runs"] if run["digest"]] == with_plan


@pytest.mark.parametrize("name", ["DAG", "2003 server"])
def test_an_installation_in_which_the_run_was_killed_is_in_the_record(tmp_path: Path, name: str) -> None:
    """On Exchange 2003 it is the first step. Only Ansible itself tells the record that a task has begun."""
    with lab_of(name, tmp_path, imitated=name == "DAG") as lab:
        after(lab, "installer_started", 60)
        killed = lab.run().record
        record = lab.run(saved=[killed]).record
    (step,) = killed["unfinished_steps"]
    assert step["step"] == "install_update"
    assert record["outcome"] == "done", record["problems"]
    assert f'<td class="what">{step["words"]}' in render(record)
    assert record["earlier_runs"][0]["gates"] == killed["gates"]


def kill_in_maintenance(lab: Bench, host: str) -> Callable[[Callable[[], None]], None]:
    """Return a function for ``Bench.run`` that kills the run once a server is offline."""
    server = lab.world.referee.today._servers[host].server
    return lambda kill: kill() if server.offline else None


def test_after_a_failure_and_three_hours_in_maintenance_mode_every_outage_is_known(tmp_path: Path) -> None:
    (first,), (second,) = uninterrupted("DAG")[0].plan["waves"]
    with lab_of("DAG", tmp_path) as lab:
        servers = watch_servers(lab)
        lab.world.faults.load([{"host": first, "on": "install", "do": "exit", "code": 1603, "times": 1}])
        saved = [lab.run().record]
        saved.append(lab.run(saved=saved, between=kill_in_maintenance(lab, second)).record)
        lab.world.clock.sleep(3 * 3600)
        record = lab.run(saved=saved).record
        assert assert_whole_change("DAG", lab, record, servers) == set()
    assert record["closing"]["servers"][second]["away"] > 3 * 3600
    assert [run["outcome"] for run in record["earlier_runs"]] == ["stopped", "stopped"]
    assert "1603" in render(record)


def test_a_return_to_service_between_two_runs_ends_the_outage(tmp_path: Path) -> None:
    with lab_of(MONTH, tmp_path) as lab:
        servers = watch_servers(lab)
        saved = [lab.run(between=kill_in_maintenance(lab, "ex1")).record]
        lab.world.clock.sleep(3600)
        saved.append(lab.run("maintenance", limit=["ex1"], extra={"maintenance": "left"}, saved=saved).record)
        lab.world.clock.sleep(3600)
        record = lab.run(saved=saved).record
        assert [run["outcome"] for run in record["earlier_runs"]] == ["stopped", "done"]
        assert abs(compare_outages(lab, record, servers)["ex1"]) < 2 * SLACK
    assert len(record["servers"]["ex1"]["outages"]) == 2
