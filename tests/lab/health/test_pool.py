# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server that its update has broken stays out of its load balancer's pool, unless that would be worse."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.damaged import (
    estate,
    in_pool,
    problems,
    repair_web,
    updated,
)
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import STATE_FILE, after
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import BEFORE_WINDOW, type_command

NLB: dict[str, Any] = {"load_balanced": "owa", "balancer": "nlb"}


def test_no_way_back_joins_a_broken_server_and_a_rerun_joins_it_once_it_is_healthy(tmp_path: Path) -> None:
    with bench(estate("ex1", "ex2", **NLB), tmp_path, extra=QUICK) as lab:
        lab.may_break(8, because="the administrator asks for a restart without an update")
        first = lab.run()
        assert "ex1 is kept out of its load balancer's pool" in problems(first)
        assert in_pool(lab) == ["ex2"]
        assert not [task for task in first.record["due"] if "kept out" in task], "it is said once"
        assert lab.run().outcome == "refused"
        assert in_pool(lab) == ["ex2"]
        restarted = lab.run("maintenance", limit=["ex1"])
        assert restarted.status
        assert "kept out" in problems(restarted)
        assert in_pool(lab) == ["ex2"]
        repair_web(lab)
        last = lab.run()
        assert last.outcome == "done", problems(last)
        assert in_pool(lab) == ["ex1", "ex2"], problems(last)
        assert [violation["rule"] for violation in lab.world.referee.report()["violations"]] == [8]


def test_an_administrator_can_put_it_back_as_it_is(tmp_path: Path) -> None:
    with bench(estate("ex1", "ex2", load_balanced="owa"), tmp_path, extra=QUICK) as lab:
        lab.run()
        assert in_pool(lab) == ["ex2"]
        left = lab.run("maintenance", limit=["ex1"], extra={"maintenance": "left"})
        assert left.status == 0, problems(left)
        assert in_pool(lab) == ["ex1", "ex2"], problems(left)


@pytest.mark.parametrize(
    ("names", "extra"),
    [(["ex1"], {}), (["ex1", "ex2"], {"mailops_exchange_web_failure": "continue"})],
    ids=["last-member", "continue"],
)
def test_otherwise_it_joins(tmp_path: Path, names: list[str], extra: dict[str, Any]) -> None:
    with bench(estate(*names, **NLB), tmp_path, extra={**QUICK, **extra}) as lab:
        if extra:
            lab.may_break(21, because="the site lets the run continue although OWA fails on ex1")
        lab.run()
        assert updated(lab) == in_pool(lab) == names


@pytest.mark.explore(release=["nlb"])
@pytest.mark.parametrize("balancer", ["nlb", "hardware"])
def test_a_repaired_server_does_not_wait_for_the_window(tmp_path: Path, balancer: str) -> None:
    with bench(estate("ex1", "ex2", load_balanced="owa", balancer=balancer), tmp_path, extra=QUICK) as lab:
        lab.run()
        assert type_command(lab, f"apply {BEFORE_WINDOW}").waited
        assert in_pool(lab) == ["ex2"]
        repair_web(lab)
        early = type_command(lab, f"apply {BEFORE_WINDOW}")
        assert (early.waited, in_pool(lab), updated(lab)) == (True, ["ex1", "ex2"], ["ex1"])
        assert early.run.record["server_states"]["ex1"] == "in_service"
        assert b"kept_out" not in lab.world.hosts["ex1"].files.read(STATE_FILE)


@pytest.mark.parametrize("protocols", [{"owa": 500}, {}], ids=["broken", "healthy"])
def test_the_pages_of_a_returned_server_are_reported_before_the_wait(tmp_path: Path, protocols: dict[str, int]) -> None:
    with bench(estate("ex1", protocols=protocols), tmp_path, extra=QUICK) as lab:
        after(lab, "installer_started", 60)
        assert lab.run().killed
        lab.settle()
        early = type_command(lab, f"apply {BEFORE_WINDOW}")
        assert early.waited is True
        assert ("cannot reach Outlook on the web" in early.last_lines) == bool(protocols)
