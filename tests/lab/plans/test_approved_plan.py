# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The databases of a group are moved home as soon as it is complete, and only the approved plan is carried out."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench

SMALL_AND_LARGE: dict[str, Any] = {
    "update": "exchange-2026-10-su",
    "speed": 0,
    "hosts": {name: {"product": "se"} for name in ("k1", "k2", "g1", "g2", "g3", "g4")},
    "dags": {
        "SMALL": {"members": ["k1", "k2"], "databases": {"Board": {"copies": ["k1", "k2"]}}, "moves_home_every": None},
        "LARGE": {"members": ["g1", "g2", "g3", "g4"], "databases": {"G1": {"copies": ["g1", "g2", "g3"]}}},
    },
}
CLUSTERS: dict[str, Any] = {
    "update": "exchange2003-sp2",
    "speed": 0,
    "hosts": {
        **{name: {"cluster": "small"} for name in ("k1", "k2")},
        **{name: {"cluster": "large"} for name in ("g1", "g2", "g3", "g4")},
    },
    "clusters": {
        "small": {"virtual_servers": {"BOARD": {"owner": "k1", "preferred_owners": ["k1"]}}},
        "large": {"virtual_servers": {"REST": {"owner": "g1", "preferred_owners": ["g1"]}}},
    },
}


def times(run: Ended, group: str, *words: str) -> list[str]:
    """Return the start times of some kinds of steps in a group."""
    return [step["started"] for step in run.record["steps"] if step["cluster"] == group and step["step"] in words]


@pytest.mark.explore(release=["estate0-SMALL-LARGE-home0"])
@pytest.mark.parametrize(
    ("estate", "small", "large", "home"),
    [
        # These are the same groups as below, where one database is not moved home.
        pytest.param(SMALL_AND_LARGE, "SMALL", "LARGE", ("move_database_home",)),
        (CLUSTERS, "small", "large", ("failover_test", "move_home")),
    ],
)
def test_a_complete_group_does_not_wait_for_the_slowest(
    tmp_path: Path, estate: dict[str, Any], small: str, large: str, home: tuple[str, ...]
) -> None:
    with bench(complete(estate), tmp_path, extra={"mailops_exchange_canary": False}) as lab:
        planned = lab.run(check=True)
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert planned.steps == run.steps
        # Half of the larger group is not updated yet.
        assert len([at for at in times(run, large, "install_update") if at > max(times(run, small, *home))]) >= 2
        lab.settle()
        assert lab.world.referee.report()["violations"] == []
        assert not lab.run(check=True).steps


def test_a_run_that_is_killed_on_the_way_home_goes_on_with_that_first(tmp_path: Path) -> None:
    with bench(complete(SMALL_AND_LARGE), tmp_path) as lab:
        moves: list[str] = []

        def watch(kind: str, facts: dict[str, Any]) -> None:
            if kind == "database_moved" and "Board" in facts["database"]:
                moves.append(kind)
                if len(moves) == 2:
                    # The run is killed after the moves from k1 and home, before the group's settings are restored.
                    next_one = len(lab.world.journal.entries) + 2
                    lab.world.faults.load([{"controller": "run", "on": f"call {next_one}", "do": "kill", "times": 1}])

        lab.world.observers.append(watch)
        assert lab.run().killed
        assert len(moves) == 2
        lab.world.faults.faults.clear()
        lab.settle()
        planned = lab.run(check=True)
        done = lab.run()
        assert done.outcome == "done", done.record["problems"]
        assert planned.steps == done.steps
        assert [step for unused_host, step, *unused in done.steps][:2] == ["remove_databases_note"] * 2
        assert len(moves) == 2
        lab.settle()
        assert lab.world.referee.report()["violations"] == []


def test_a_database_that_does_not_go_home_holds_nobody_up_and_is_tried_again(tmp_path: Path) -> None:
    with bench(complete(SMALL_AND_LARGE), tmp_path) as lab:
        stays = {"dag": "SMALL", "on": "move Board", "do": "fail", "times": 2}

        def watch(kind: str, facts: dict[str, Any]) -> None:
            if kind == "database_moved" and "Board" in facts["database"] and not lab.world.faults.faults:
                lab.world.faults.load([stays])

        lab.world.observers.append(watch)
        run = lab.run()
        assert run.outcome == "done"
        assert run.record["problems"] == []
        tried = [
            step for step in run.record["steps"] if step["step"] == "move_database_home" and step["object"] == "Board"
        ]
        assert [step["status"] for step in tried] == ["failed", "ok"]
        assert tried[1]["started"] > max(times(run, "LARGE", "install_update")) > tried[0]["started"]
