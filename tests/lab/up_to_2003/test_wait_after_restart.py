# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs that lose a server after they have restarted it. The wait is short only if another server could serve."""

from collections.abc import Callable
from contextlib import AbstractContextManager
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.faults.administrator import unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, calm_bench

HOLD = {"mailops_exchange_set_failure": "hold"}
"""With this, no front-end could serve any sooner if the run gave another one up."""


def restarting(folder: Path, topology: str) -> AbstractContextManager[Bench]:
    """Return a lab in which each Setup asks for a restart."""
    estate = deepcopy(ESTATES[topology])
    for host in estate["hosts"].values():
        host["setup"] = {"exit_code": 3010}
    return calm_bench(folder, estate, extra=extra(topology))


def run_with_mishap(lab: Bench, name: str, mishap: Callable[[], None], **settings: str) -> tuple[Ended, float]:
    """Let a mishap strike before a task, after the run has restarted a host. Return the run, and its minutes since."""
    host = lab.world.hosts[name]
    starts, struck_at = [], []
    lab.world.observers.append(lambda kind, facts: kind == "up" and facts["host"] is host and starts.append(kind))

    def before_task(_kill: Callable[[], None]) -> None:
        with lab.world.clock.lock:
            if starts and not struck_at:
                struck_at.append(lab.world.clock.time)
                mishap()

    run = lab.run(between=before_task, extra=settings)
    assert struck_at, "the moment has never come"
    return run, (lab.world.clock.time - struck_at[0]) / 60


def test_a_network_drop_before_the_upgrade_is_waited_out(tmp_path: Path) -> None:
    with restarting(tmp_path, "2003 cluster") as lab:
        group = lab.world.clusters["mail"].groups["EVS1"]
        drops = []

        def drop_network_after_move(_kill: Callable[[], None]) -> None:
            with lab.world.clock.lock:
                if group.owner == "N2" and not drops:
                    drops.append(group.state)
                    lab.world.mishaps.disconnect(None, 7)

        assert lab.run(between=drop_network_after_move).outcome == "done"
        assert drops == ["partially_online"]


@pytest.mark.parametrize(
    ("topology", "name"), [("2003 cluster", "n2"), ("2003 server", "s1"), ("2003 front ends", "fe1")]
)
def test_a_slow_second_restart_is_waited_for(tmp_path: Path, topology: str, name: str) -> None:
    with restarting(tmp_path, topology) as lab:
        run, _minutes = run_with_mishap(lab, name, lambda: lab.world.mishaps.crash(lab.world.hosts[name], 15), **HOLD)

        assert run.outcome == "done"
        assert unavailable(lab) == []


@pytest.mark.parametrize("minutes", [15, 60])
def test_a_slow_first_restart_is_waited_for(tmp_path: Path, minutes: int) -> None:
    with restarting(tmp_path, "2003 front ends") as lab:
        host, clock = lab.world.hosts["fe1"], lab.world.clock
        delays = []

        def delay_start(kind: str, facts: dict[str, Any]) -> None:
            if kind == "down" and facts["host"] is host and not delays:
                delays.append(kind)
                clock.after(1, lambda: lab.world.mishaps.switch_off(host))
                clock.after(60 * minutes, host.boot)

        lab.world.observers.append(delay_start)

        assert lab.run().outcome == "done"
        assert delays


def test_a_dead_front_end_keeps_no_updated_one_out_of_the_pool_for_hours(tmp_path: Path) -> None:
    with restarting(tmp_path, "2003 front ends") as lab:
        host = lab.world.hosts["fe1"]

        run, minutes = run_with_mishap(lab, "fe1", lambda: lab.world.mishaps.switch_off(host))

        assert run.outcome == "stopped"
        assert lab.world.balancing.member(lab.world.hosts["fe2"]).in_rotation
        assert minutes < 45
        assert "raise mailops_exchange_reach_timeout" in str(run.record["problems"])
