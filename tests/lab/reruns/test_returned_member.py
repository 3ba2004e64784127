# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rerun that returns a DAG member to service is not refused for the faults that the return has cured."""

from ansible_collections.mailops.exchange.tests.support.estates.damaged import UPDATED, problems
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench

MEMBERS = ["ex1", "ex2"]


def dag(**server):
    return {
        "update": "exchange-2026-10-su",
        "hosts": {name: {"product": "se", "setup": {"minutes": 2}, **server} for name in MEMBERS},
        "dags": {"DAG1": {"members": MEMBERS, "databases": {"DB01": {"copies": MEMBERS}}}},
    }


def installations(lab):
    return lab.world.referee.report()["installations"]


def test_one_rerun_finishes_the_dag_after_the_cure(tmp_path):
    fault = {"host": "ex2", "on": "start MSExchangeADTopology", "do": "fail", "times": 999}
    with calm_bench(tmp_path, dag(), fault, extra=QUICK) as lab:
        assert lab.run().outcome == "stopped"
        assert lab.run().status
        assert installations(lab) == {"ex2": 1}

        lab.world.faults.faults.clear()
        rerun = lab.run()

        assert rerun.outcome == "done", problems(rerun)
        assert rerun.status == 0
        assert rerun.record["problems"] == []
        assert installations(lab) == {"ex1": 1, "ex2": 1}


def test_a_failed_reinstall_still_stops_the_run_that_returns_the_member(tmp_path):
    fault = {"host": "ex2", "on": "install", "do": "services_disabled", "code": 1603}
    with calm_bench(tmp_path, dag(build=UPDATED), fault, extra=QUICK) as lab:
        after(lab, "installer_started", 30)
        assert lab.run("reinstall", limit=["ex2"]).killed
        lab.settle()

        rerun = lab.run()

        assert rerun.status
        assert "1603" in problems(rerun)
        assert lab.world.referee.witness.state("ex2") == "in_service"
