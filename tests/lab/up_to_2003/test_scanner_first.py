# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A mail scanner is started before the mail, and once more afterwards if that has failed."""

from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

SCANNED = {"services": {"SMSMSE": "running"}}
NEEDS_STORE = {"services": {"SMSMSE": {"needs_store": True}}}
FAILED_START = {"on": "start SMSMSE", "do": "fail", "times": 2}
"""One step sends the start twice."""
HOTFIX_55 = "exchange55-kb894689"


def lab_of(
    folder: Path, topology: str, hosts: dict[str, Any], *faults: dict[str, Any], imitated: bool = True, **changes: Any
) -> AbstractContextManager[Bench]:
    """Return a lab whose hosts have these further keys."""
    estate = ESTATES[topology]
    hosts = {name: host | hosts.get(name, {}) for name, host in estate["hosts"].items()}
    written = {**estate, **changes, "hosts": hosts}
    return calm_bench(folder, written, *faults, extra=extra(topology), imitated=imitated)


def broken_rules(lab: Bench) -> list[tuple[str, int]]:
    return [(entry["host"], entry["rule"]) for entry in lab.world.referee.report()["violations"]]


def scanning(lab: Bench) -> list[str]:
    return [name for name, host in lab.world.hosts.items() if host.service_running("SMSMSE")]


def virtual_server(lab: Bench) -> dict[str, str]:
    return lab.world.referee.report()["final"]["mail"]["EVS1"]


@pytest.mark.explore(release=["2000 cluster"])
@pytest.mark.parametrize("topology", ["2003 cluster", "2000 cluster"])
def test_a_scanner_that_needs_the_store_starts_after_the_move_and_the_failback(tmp_path: Path, topology: str) -> None:
    with lab_of(tmp_path, topology, {"n1": NEEDS_STORE, "n2": NEEDS_STORE}, imitated=False) as lab:
        run = lab.run()
        assert run.status == 0
        assert run.outcome == "done"
        assert run.record["problems"] == []
        assert (scanning(lab), broken_rules(lab)) == (["n1", "n2"], [])


def test_a_front_end_repeats_a_failed_start(tmp_path: Path) -> None:
    with lab_of(tmp_path, "2003 front ends", {"fe1": SCANNED, "fe2": SCANNED}, {"host": "fe2", **FAILED_START}) as lab:
        run = lab.run()
        assert (run.outcome, scanning(lab), broken_rules(lab)) == ("done", ["fe1", "fe2"], [])
        assert sorted(step[0] for step in run.steps if step[1] == "start_services") == ["fe1", "fe2", "fe2"]


def test_the_second_failure_stops_the_run_and_the_rerun(tmp_path: Path) -> None:
    with lab_of(tmp_path, "2003 cluster", {"n2": SCANNED}, {"host": "n2", **FAILED_START, "times": 99}) as lab:
        assert [lab.run().outcome, lab.run().outcome] == ["stopped", "stopped"]
        assert virtual_server(lab) == {"owner": "n2", "state": "online"}
        assert (lab.world.referee.report()["installations"], broken_rules(lab)) == ({"n2": 1}, [])


@pytest.mark.parametrize("night", ["calm", "killed", "failed"])
def test_a_hotfix_of_55_ends_with_the_scanner_of_the_first_node(tmp_path: Path, night: str) -> None:
    nodes = {"n1": {**NEEDS_STORE, "service_pack": 4}, "n2": {**SCANNED, "service_pack": 4}}
    faults = [{"host": "n1", "on": "install", "do": "exit", "code": 1603}] if night == "failed" else []
    with lab_of(tmp_path, "5.5 cluster", nodes, *faults, update=HOTFIX_55, imitated=False) as lab:
        if night == "killed":
            after(lab, "installer_ended", 0)
            assert lab.run().killed
            wait(lab, 1800)
        assert lab.run().outcome == ("stopped" if faults else "done")
        assert virtual_server(lab) == {"owner": "n1", "state": "online"}
        assert (scanning(lab), broken_rules(lab)) == (["n1", "n2"], [])


def test_the_referee_objects_if_custom_tasks_leave_the_scanner_stopped(tmp_path: Path) -> None:
    nothing = write(tmp_path, "start.yml", [{"ansible.builtin.debug": {"msg": "Later."}}])
    with lab_of(tmp_path, "2003 cluster", {"n2": SCANNED}) as lab:
        lab.may_break(22, because="the custom tasks do not start the scanner")
        lab.run(extra={"mailops_exchange_step_tasks": {"start_services": str(nothing)}})
        assert ("n2", 22) in broken_rules(lab)
