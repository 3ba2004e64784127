# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sound members of a pool serve beside a failed one, which leaves again if it has rejoined before its report."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK, WEB, WINDOWS_2000
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench

BOTH = ["fe1", "fe2"]
SP2 = "exchange2003-sp2"
SETTINGS = {**QUICK, "mailops_exchange_setup_method": "operator"}


@contextmanager
def pool(folder: Path, update: str = SP2, **member: Any) -> Iterator[Bench]:
    """Yield a pool whose Setups leave no proof, and whose operator confirms them only when he is asked."""
    hosts = {name: {**WEB, "setup": {"events": False}, **member} for name in BOTH}
    estate = {"update": update, "hosts": hosts, "operator": {"habits": ["overlooks_the_mark"]}}
    with calm_bench(folder, estate, imitated="balancer" not in member, extra=SETTINGS) as lab:
        yield lab


def in_pool(lab: Bench) -> list[str]:
    return [member.host.name for member in lab.world.balancing.sets["web"].members if member.in_rotation]


def find_fault_later(lab: Bench, *names: str) -> None:
    """Let the operator see that the first Setup of these members has failed only when he is asked about it."""
    service_packs = {name: lab.world.hosts[name].service_pack for name in names}

    def watch(_kind: str, _facts: Any) -> None:
        for name in service_packs.keys() & set(in_pool(lab)):
            if lab.world.hosts[name].service_pack > service_packs[name]:
                del service_packs[name]
                lab.world.hosts[name].more.failed_step = True

    lab.world.observers.append(watch)


def test_the_updated_member_serves_from_its_update_through_the_rerun(tmp_path: Path) -> None:
    estate = {"update": SP2, "hosts": dict.fromkeys(BOTH, WEB)}
    fault = {"host": "fe2", "on": "install", "times": 1, "do": "exit", "code": 1603}
    serving = []
    with calm_bench(tmp_path, estate, fault, imitated=True, extra=QUICK) as lab:
        assert lab.run().outcome == "stopped"
        assert in_pool(lab) == ["fe1"]

        lab.world.observers.append(lambda kind, _facts: kind == "installer_started" and serving.append(in_pool(lab)))
        assert lab.run().outcome == "done"
        assert serving == [["fe1"]]
        assert in_pool(lab) == BOTH


@pytest.mark.parametrize(
    ("update", "member"),
    [(SP2, {}), (SP2, {"balancer": "hardware"}), ("exchange2000-sp3", WINDOWS_2000)],
    ids=["2003", "2003 with custom tasks", "2000"],
)
def test_a_member_that_is_reported_as_failed_leaves_again(tmp_path: Path, update: str, member: dict[str, Any]) -> None:
    with pool(tmp_path, update, **member) as lab:
        find_fault_later(lab, "fe1")
        run = lab.run()
        assert run.outcome == "stopped"
        assert in_pool(lab) == ["fe2"]
        assert list(run.record["out_of_service"]) == ["fe1"]

        lab.world.estate["operator"]["habits"] = []
        assert lab.run().outcome == "done"
        assert in_pool(lab) == BOTH


def test_it_also_leaves_if_the_report_comes_in_the_rerun(tmp_path: Path) -> None:
    with pool(tmp_path) as lab:
        find_fault_later(lab, "fe1")
        lab.world.estate["operator"]["answers_questions"] = False
        assert lab.run().outcome == "stopped"
        assert in_pool(lab) == BOTH

        lab.world.estate["operator"]["answers_questions"] = True
        assert lab.run().outcome != "done"
        assert in_pool(lab) == ["fe2"]


def test_without_a_confirmed_member_the_pool_is_not_emptied(tmp_path: Path) -> None:
    with pool(tmp_path) as lab:
        find_fault_later(lab, *BOTH)
        assert lab.run().outcome == "stopped"
        assert in_pool(lab) == BOTH
