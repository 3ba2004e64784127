# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module server_maintenance on a member that cannot pass on the role of Primary Active Manager."""

from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.failover import FailoverCluster
from ansible_collections.mailops.exchange.tests.support.estates.modern import dag, modern_lab
from ansible_collections.mailops.exchange.tests.support.estates.single_server import perform

pytestmark = pytest.mark.ci


@pytest.mark.parametrize("attempts", [1, 2])
def test_the_only_member_keeps_the_role(attempts: int) -> None:
    with modern_lab(**dag(1)) as lab:
        results = [perform(lab, "entered", copies_left=0) for _ in range(attempts)]
        assert [result["failed"] for result in results] == [False] * attempts


@pytest.mark.parametrize("others", [{"EX2": "down"}, {}], ids=["down", "evicted"])
def test_the_last_survivor_of_a_larger_dag_is_refused(monkeypatch: pytest.MonkeyPatch, others: dict[str, str]) -> None:
    read_if_owned = FailoverCluster.read_if_owned

    def after_the_loss_of_ex2(*arguments: Any) -> Any:
        return replace(read_if_owned(*arguments), nodes={"EX1": "paused", **others})

    monkeypatch.setattr(FailoverCluster, "read_if_owned", after_the_loss_of_ex2)
    with modern_lab(**dag(2)) as lab:
        assert "no other member of DAG1 can become the Primary Active Manager" in perform(lab, "entered")["msg"]
