# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No fault at any call makes a run break a rule, and the next run completes the update.

A run that stops first returns all servers to service that can serve.

The run is killed, a connection is lost, a call is refused, or a server crashes. If only an operator can complete the
work after a crash, the run reports that.
"""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, SIDE_BY_SIDE, extra
from ansible_collections.mailops.exchange.tests.support.faults.fault_cases import (
    NAMED_ROWS,
    all_rows,
    for_a_person,
    read_row,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.predictions import final_as_planned


@pytest.mark.explore(rows=all_rows, release=NAMED_ROWS)
def test_the_next_run_completes_it(tmp_path: Path, row: str) -> None:
    name, fault = read_row(row)
    estate = complete({"speed": 0, **ESTATES[name]})
    with bench(
        estate, tmp_path, faults=[fault], extra=extra(name), imitated=True, side_by_side=name in SIDE_BY_SIDE
    ) as lab:
        run = lab.run()
        if run.killed or run.outcome != "done":
            if not run.killed:
                # An operator reads the problems first, which takes time. After a kill, work may still be in progress.
                lab.settle()
                assert lab.world.referee.report()["violations"] == [], run.record["problems"]
            run = lab.run()

        lab.settle()
        report = lab.world.referee.report()
        assert report["violations"] == []
        if fault["do"] == "crash" and for_a_person(run):
            return

        assert run.outcome == "done", run.record["problems"]
        final_as_planned(lab, run)
        if fault["do"] == "kill":
            updates = lab.world.estate["update"]
            once = 1 if isinstance(updates, str) else len(updates)
            assert set(report["installations"].values()) == {once}, "an installer was started again"

        assert lab.lab.trouble == []
        assert [host for host in lab.world.hosts.values() if not host.up] == []
        assert {key: each["services_down"] for key, each in report["final"].items() if each.get("services_down")} == {}
