# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rerun whose steps are not approved finishes the cluster node that has begun, and begins nothing else."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.faults.moments import run_until
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

UNKNOWN_DIGEST = {"approved_plan": "0" * 64}


def test_the_offline_virtual_server_is_upgraded_although_the_approved_plan_is_lost(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with bench(complete({"speed": 0, **ESTATES["2003 cluster"]}), tmp_path, extra=extra("2003 cluster")) as lab:
        group = lab.world.clusters["mail"].groups["EVS1"]
        assert run_until(lab, lambda: group.owner == "N2" and group.state != "online").killed

        assert lab.run("plan", extra=UNKNOWN_DIGEST).outcome == "refused"
        assert group.state != "online"

        run = lab.run(extra=UNKNOWN_DIGEST)
        assert run.outcome == "stopped"
        assert "not the plan that was approved" in run.record["problems"][0]["what"]
        assert group.state == "online"
        assert lab.world.referee.report()["installations"] == {"n2": 1}
        announced = capsys.readouterr().out
        assert ")  Wave 1 of 2: n2." in announced
        assert ")  Wave 2 of 2: n1." not in announced

        # Every server is in service now, so there is nothing to finish.
        again = lab.run(extra=UNKNOWN_DIGEST)
        assert again.outcome == "refused"
        assert "back into service" not in again.record["problems"][0]["what"]
