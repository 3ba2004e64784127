# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wherever a run stops, the outputs agree with the lab's witness, and no rerun waits beside a server that is out.

The table of states arranges the states that the collection knows. These tests come from the other side: a run is
killed or fails at any call.
"""

import random
from functools import partial
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import CALLS, ESTATES, SIDE_BY_SIDE, extra
from ansible_collections.mailops.exchange.tests.support.faults.administrator import wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import TOMORROW, cancel_the_wait
from ansible_collections.mailops.exchange.tests.support.playbooks.truth import false_statements

FAULTS = {"kill": 10, "refuse": 2, "crash": 2}
"""Kind of stop -> how many moments of each topology get it."""
FIRST_CHANGE = 0.3
"""The share of the calls in which a run only reads."""
HOUR = 3600
WEEKEND = 48 * HOUR
"""After this pause, the state file of a maintenance that has ended is obsolete."""


def cases() -> list[object]:
    """Return each topology with its faults. Each is at a share of the run that is the same every time."""
    found = []
    for name, estate in ESTATES.items():
        for do, count in FAULTS.items():
            chance = random.Random(f"{name} {do}")
            for part in range(count):
                share = FIRST_CHANGE + (1 - FIRST_CHANGE) * (part + chance.random()) / count
                host = "run" if do == "kill" else chance.choice(list(estate["hosts"]))
                label = f"{name}: {host} {do} {share:.0%}"
                found.append(pytest.param(name, host, do, share, HOUR, id=label))
                if do == "kill":
                    found.append(pytest.param(name, host, do, share, WEEKEND, id=f"{label}, two days later"))
    return found


def fault_at(name: str, host: str, do: str, share: float) -> dict[str, object]:
    calls = sum(CALLS[name].values()) if host == "run" else CALLS[name][host]
    return {"controller" if host == "run" else "host": host, "on": f"call {int(share * calls)}", "do": do, "times": 1}


def let_time_pass(lab: Bench, seconds: float = HOUR) -> None:
    lab.settle()
    wait(lab, seconds)


def out_of_service(lab: Bench) -> dict[str, list[str]]:
    witness = lab.world.referee.witness
    lacks = {host: [lack.name for lack in witness.lacks(host) if lack.vital] for host in lab.world.hosts}
    without_mail = {each.name: [each.problem] for each in witness.without_mail()}
    return {host: names for host, names in lacks.items() if names} | without_mail


def needs_a_person(run: Ended) -> bool:
    """Return whether a crash has left an installation, or a group of Exchange 5.5, that no run may touch."""
    remedies = " ".join(problem["remedy"] for problem in run.record["problems"])
    return "half_installed" in run.record["server_states"].values() or "manually" in remedies or "/moveto:" in remedies


@pytest.mark.explore(
    release=[
        "2003 cluster: run kill 33%",
        "2003 front ends: fe2 refuse 63%",
        "2000 server: s1 crash 35%",
        "5.5 cluster: run kill 52%",
        "today's server: run kill 57%, two days later",
        "edge: run kill 57%",
        "availability group: run kill 54%",
    ]
)
@pytest.mark.parametrize(("name", "host", "do", "share", "pause"), cases())
def test_the_outputs_are_true_and_no_rerun_waits_beside_an_outage(
    tmp_path: Path, name: str, host: str, do: str, share: float, pause: float
) -> None:
    estate = complete({"speed": 0, **ESTATES[name]})
    faults = [fault_at(name, host, do, share)]
    with bench(
        estate, tmp_path, faults=faults, extra=extra(name), imitated=True, side_by_side=name in SIDE_BY_SIDE
    ) as lab:
        stopped = lab.run()
        if not stopped.killed and do != "crash":
            # A server that has crashed is restarting meanwhile.
            assert false_statements(lab, stopped.record) == []
        lab.world.faults.faults.clear()
        let_time_pass(lab, pause)
        was_out = out_of_service(lab)
        assert false_statements(lab, lab.run("verify").record) == []

        rerun = lab.run(extra={"mailops_exchange_start_after": TOMORROW}, between=partial(cancel_the_wait, lab))
        if not rerun.killed:
            assert was_out, f"all servers were in service, and the run does not wait: {rerun.record['problems']}"
        if any("returns only by finishing" in problem["what"] for problem in rerun.record["problems"]):
            assert false_statements(lab, rerun.record) == []
            rerun = lab.run(extra={"mailops_exchange_stop_after": "2000-01-01 00:00"})
        let_time_pass(lab)
        assert false_statements(lab, rerun.record) == []
        if rerun.killed or not (do == "crash" and needs_a_person(rerun)):
            assert out_of_service(lab) == {}, rerun.record["problems"]
