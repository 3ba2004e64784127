# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed health check keeps the same update off further servers, until it passes or an operator decides."""

from pathlib import Path

from ansible_collections.mailops.exchange.lab.estate.dags import first_database
from ansible_collections.mailops.exchange.tests.support.estates.damaged import estate, problems, updated
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench


def test_a_rerun_leaves_the_last_good_server_alone_until_a_run_has_passed_the_failure(tmp_path: Path) -> None:
    with bench(estate("ex1", "ex2", "ex3"), tmp_path, extra=QUICK) as lab:
        lab.run()
        assert updated(lab) == ["ex1"]
        assert lab.run("ready").record["readiness"]["fix"] == ["the check earlier_health fails on ex1"]
        for limit in (None, ["ex2"]):
            rerun = lab.run(limit=limit)
            assert rerun.outcome == "refused"
            assert updated(lab) == ["ex1"]
            assert "earlier_health: since its update, clients cannot reach Outlook on the web" in problems(rerun)
            assert rerun.record["next_step"].endswith("mailops.exchange.reinstall --limit ex1.")
        lab.run(limit=["ex1"], extra={"mailops_exchange_web_failure": "continue"})
        assert lab.run("ready").record["readiness"]["ready"]


def test_a_rerun_mounts_the_database_first_and_continues_only_if_that_works(tmp_path: Path) -> None:
    servers = estate("ex1", "ex2", protocols={})
    fault = {"host": "ex1", "on": "mount " + first_database("ex1"), "do": "fail", "times": 99}
    with bench(servers, tmp_path, faults=[fault], extra=QUICK) as lab:
        for _attempt in range(2):
            run = lab.run()
            assert run.outcome in ("stopped", "refused"), problems(run)
            assert updated(lab) == ["ex1"], problems(run)
        assert any("ex2 is skipped because of ex1" in line for line in run.said)
        lab.world.faults.faults.clear()
        run = lab.run()
        assert run.outcome == "done", problems(run)
        assert updated(lab) == ["ex1", "ex2"], problems(run)
