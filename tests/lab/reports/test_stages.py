# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rollout in stages has one record."""

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, SERVER, SU
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

MIXED = {"update": SU, "hosts": {"ex1": {**SERVER, "product": "2019"}, "ex2": SERVER}}


@pytest.mark.parametrize(("estate", "limit"), [(PAIR, None), (MIXED, ["ex2"])], ids=["whole DAG", "another product"])
def test_the_record_of_the_last_stage_has_the_pilot(tmp_path, estate, limit):
    with bench(complete({**estate, "speed": 0}), tmp_path, extra=QUICK) as lab:
        pilot = lab.run(limit=["ex1"]).record
        rest = lab.run(limit=limit, saved=[pilot])
    whole = rest.record
    assert rest.status == 0
    assert len(whole["earlier_runs"]) == 1
    assert whole["missing_before"] is None
    assert whole["hosts"]["ex1"]["before"] == pilot["hosts"]["ex1"]["before"]
    assert whole["closing"]["servers"]["ex1"]["away"] == pilot["closing"]["servers"]["ex1"]["away"] > 0
    assert [task for task in whole["due"] if task.startswith("ex1: ") and "HealthChecker" in task]
    for name, database in pilot["databases"].items():
        assert whole["databases"][name]["outages"][: len(database["outages"])] == database["outages"]
