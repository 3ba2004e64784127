# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The end of another member's maintenance mode removes some objections, but not all."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.maintenance_checks import (
    after_maintenance,
    objections,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.state import Copy, Dag, Database, Member


@pytest.mark.parametrize(
    ("copy", "limit", "rules"),
    [
        (Copy(), None, []),
        (Copy(status="ServiceDown", index="Failed"), None, []),
        (Copy(copy_queue=500, replay_queue=500), None, []),
        (Copy(status="Suspended"), None, ["last-copy"]),
        (Copy(status="FailedAndSuspended"), None, ["last-copy"]),
        (Copy(lag=86400), None, ["last-copy"]),
        (Copy(), 0, ["limit"]),
    ],
)
def test_objections_that_remain(copy: Copy, limit: int | None, rules: list[str]) -> None:
    away = Member("EX2", node="paused", policy="Blocked", held={"ServerWideOffline": "Inactive"}, max_active=limit)
    database = Database("DB1", "EX1", copies={"EX1": Copy(status="Mounted"), "EX2": copy})
    dag = Dag("DAG1", {"EX1": Member("EX1"), "EX2": away}, {"DB1": database}, witness="fs1", witness_works=True)
    assert objections(dag, "EX1")[0].rule == "one-away"
    assert [each.rule for each in objections(after_maintenance(dag, ["EX2"]), "EX1")] == rules
