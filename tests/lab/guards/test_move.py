# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After a failed move no further one begins."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import ENTER, broken_rules, dag, estate
from ansible_collections.mailops.exchange.tests.support.faults.administrator import organization, unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER


def test_a_failed_failover_test_is_the_last_move(tmp_path: Path) -> None:
    node = {"cluster": "mail", "hotfixes": ["KB831464"]}
    hosts = {f"n{number}": {**node, "service_pack": 2} for number in (1, 2, 3)}
    servers = {f"EVS{name[1]}": {"owner": name, "preferred_owners": [name], "service_pack": 2} for name in hosts}
    hosts["n4"] = {**node, "reinstall_needed": True}
    with estate({**CLUSTER, "hosts": hosts, "clusters": {"mail": {"virtual_servers": servers}}}, tmp_path) as here:
        run = here.bench.run()
        assert broken_rules(here.bench) == []
        assert unavailable(here.bench) == []
        assert run.status == 2
        assert [step["status"] for step in run.record["steps"] if step["step"] == "failover_test"] == ["failed"]


@pytest.mark.parametrize(("times", "active"), [(1, ["EX1", "EX1"]), (99, ["EX2", "EX2"])])
def test_maintenance_mode_repeats_a_failed_switchover_before_it_begins_the_next(
    tmp_path: Path, times: int, active: list[str]
) -> None:
    fault = {"dag": "DAG1", "on": "move A", "do": "fail", "times": times}
    with estate(dag(2, A=["ex2", "ex1"], B=["ex2", "ex1"]), tmp_path, fault) as here:
        here.run("ex2", [ENTER])
        assert (broken_rules(here.bench), [each.server for each in organization(here.bench).databases]) == ([], active)
