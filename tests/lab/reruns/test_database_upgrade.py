# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nothing interrupts a store that upgrades its databases after a Setup that no run has asked for."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

SP3 = "exchange2000-sp3"
ROLLUP = "exchange2000-kb870540"
SERVER = {"os": "2000", "service_pack": 2, "setup": {"minutes": 2}}
SETTINGS = {**QUICK, "mailops_exchange_lanes": 1, "mailops_exchange_setup_method": "operator"}
OWN_RESTART = [
    {"mailops.exchange.host_restart": {"reason": "the site's own way", "step": "{{ exchange_roll_step }}"}},
]


def estate_for(*updates: str) -> dict[str, Any]:
    """Return two servers. At the prompt for ex1, the operator also runs Setup on ex2, whose store needs 90 minutes."""
    return {
        "update": list(updates),
        "operator": {"habits": ["both_servers_at_once"]},
        "hosts": {"ex1": {**SERVER, "database_minutes": 2}, "ex2": {**SERVER, "database_minutes": 90}},
    }


def watch_second_store(lab: Bench) -> list[tuple[str, str]]:
    """Return a list that gets each installer and restart on ex2, with the state of its store then."""
    events = []

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind in ("installer_started", "shutdown") and facts["host"].name == "ex2":
            events.append((kind, facts["host"].services["MSExchangeIS"].state))

    lab.world.observers.append(observe)
    return events


def run_until_the_wait_times_out(lab: Bench) -> None:
    stopped = lab.run(extra={"mailops_exchange_update": SP3, "mailops_exchange_database_timeout": 1200})
    assert stopped.outcome == "stopped"
    assert "restart the server yourself" in str(stopped.record["problems"])


@pytest.mark.parametrize("run", ["first run", "rerun", "rerun with custom restart"])
def test_the_restart_waits_for_the_store(run: str, tmp_path: Path) -> None:
    settings = {}
    if run == "rerun with custom restart":
        settings["mailops_exchange_step_tasks"] = {"restart_host": str(write(tmp_path, "restart.yml", OWN_RESTART))}

    with calm_bench(tmp_path, estate_for(SP3), extra=SETTINGS) as lab:
        events = watch_second_store(lab)
        if run != "first run":
            run_until_the_wait_times_out(lab)

        last = lab.run(extra=settings)

        assert last.outcome == "done", last.record["problems"]
        assert events == [("installer_started", "running"), ("shutdown", "running")]


def test_the_next_installer_waits_although_no_restart_is_due(tmp_path: Path) -> None:
    with calm_bench(tmp_path, estate_for(SP3, ROLLUP), extra=SETTINGS) as lab:
        run_until_the_wait_times_out(lab)
        with lab.world.clock.lock:
            lab.world.hosts["ex2"].crash(comes_back=True)
        lab.world.clock.sleep(900)
        assert lab.world.hosts["ex2"].services["MSExchangeIS"].state == "start_pending"
        events = watch_second_store(lab)

        rerun = lab.run(extra={"mailops_exchange_setup_method": "command"})

        assert rerun.outcome == "done", rerun.record["problems"]
        assert events[0] == ("installer_started", "running")
