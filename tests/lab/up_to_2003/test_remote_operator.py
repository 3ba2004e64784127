# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator who needs pcAnywhere, and a server that is lost while he is awaited."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import (
    at_first_setup,
    kill_during_setup,
    night,
    pass_time,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

KEEP = {"mailops_exchange_keep_services": ["awhost32"]}


def with_pcanywhere(folder: Path) -> Any:
    """Return the bench of a server on which pcAnywhere is the only interfering service."""
    estate = ESTATES["2003 server"]
    own = {
        "hotfixes": ["KB831464"],
        "services": {"awhost32": {"display_name": "Symantec pcAnywhere Host Service"}},
        "setup": {"minutes": 10, "exit_code": 3010},
    }
    whole = {**estate, "speed": 0, "weather": "calm", "hosts": {"s1": estate["hosts"]["s1"] | own}}
    return bench(complete(whole), folder, extra=extra("2003 server") | {"mailops_exchange_setup_method": "operator"})


def pcanywhere_of(host: Any) -> tuple[str, str]:
    return host.services["awhost32"].state, host.services["awhost32"].start_type


def test_pcanywhere_runs_during_setup_if_the_site_follows_the_plan(tmp_path: Path) -> None:
    with with_pcanywhere(tmp_path) as lab:
        assert "mailops_exchange_keep_services" in " ".join(lab.run("plan").plan["notices"])
        during_setup = []
        at_first_setup(lab, lambda host: during_setup.append(pcanywhere_of(host)))
        assert lab.run(extra=KEEP).outcome == "done"
        assert during_setup == [("running", "auto")]


def test_pcanywhere_is_restored_if_the_site_keeps_it_only_after_an_interruption(tmp_path: Path) -> None:
    with with_pcanywhere(tmp_path) as lab:
        kill_during_setup(lab)
        assert pcanywhere_of(lab.world.hosts["s1"]) == ("stopped", "disabled")
        pass_time(lab, 30)
        assert lab.run(extra=KEEP).outcome == "done"
        assert pcanywhere_of(lab.world.hosts["s1"]) == ("running", "auto")


def test_a_half_done_plan_that_stops_pcanywhere_stays_approved(tmp_path: Path) -> None:
    with with_pcanywhere(tmp_path) as lab:
        plan = lab.run("plan").plan
        kill_during_setup(lab)
        assert pcanywhere_of(lab.world.hosts["s1"]) == ("stopped", "disabled")
        pass_time(lab, 30)
        (tmp_path / "plan.json").write_text(json.dumps(plan), encoding="utf-8")
        run = lab.run(extra={"approved_plan": plan["digest"]})
        assert run.outcome == "done", run.record["problems"]
        assert pcanywhere_of(lab.world.hosts["s1"]) == ("running", "auto")


@pytest.mark.explore(release=["2003 server", "5.5 cluster"])
@pytest.mark.parametrize("topology", ["2003 server", "2003 cluster", "2000 server", "5.5 server", "5.5 cluster"])
def test_a_server_that_is_lost_during_setup_is_not_blamed_on_the_operator(tmp_path: Path, topology: str) -> None:
    with night(tmp_path, topology, "operator") as lab:
        at_first_setup(lab, lambda host: lab.world.clock.after(120, lambda: host.crash(comes_back=False)))
        run = lab.run()
        assert run.outcome == "stopped"
        problems = str(run.record["problems"])
        assert "Setup may have begun" in problems
        assert "Have an operator available" not in problems
