# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of a cluster that exceed the timeout of a WinRM response: they are made once, and waited for."""

from collections.abc import Callable

import pytest

from ansible_collections.mailops.exchange.lab.protocols import wmi
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, ConnectionLost
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.failover import FailoverCluster
from ansible_collections.mailops.exchange.tests.support.sessions.failover_lab import cluster_of

pytestmark = pytest.mark.ci


def changes(lab: Lab) -> list[str]:
    return [entry["call"] for entry in lab.world.journal.entries if "SELECT" not in entry["call"]]


@pytest.mark.parametrize(
    ("allowed", "told"),
    [(20, wmi.IO_PENDING), (20, 1460), (200, wmi.IO_PENDING)],
    ids=["answered while it moves", "answered that the time is over", "asked for longer"],
)
def test_a_core_group_that_takes_its_time(monkeypatch: pytest.MonkeyPatch, allowed: int, told: int) -> None:
    monkeypatch.setattr(wmi, "IO_PENDING", told)
    with cluster_of(operation_timeout=allowed, read_timeout=allowed + 10) as (short, lab):
        cluster = FailoverCluster(short._session, timeout=900)
        lab.world.failover["DAG1"].core_seconds = 300.0
        assert cluster.move_core("N2")
        assert lab.world.failover["DAG1"].core_owner.name == "n2"
        assert len(changes(lab)) == 1


def test_a_core_group_that_does_not_arrive() -> None:
    with cluster_of() as (cluster, lab):
        lab.world.failover["DAG1"].core_seconds = 4000.0
        with pytest.raises(CommandFailed, match="moving the core group of the cluster to N2") as caught:
            cluster.move_core("N2")
        assert caught.value.remedy


@pytest.mark.parametrize("told", ["timeout", "gateway"])
@pytest.mark.parametrize(
    ("change", "method"),
    [(lambda cluster: cluster.pause("N2"), "Pause"), (lambda cluster: cluster.move_core("N2"), "MoveToNewNode")],
    ids=["pause", "move"],
)
def test_what_was_done_is_not_done_again(change: Callable[[FailoverCluster], bool], method: str, told: str) -> None:
    with cluster_of({"host": "n1", "on": f"method {method}", "do": told}) as (cluster, lab):
        if method == "MoveToNewNode":
            # The gateway gives up while the group is moving, so a second call finds the group moving.
            lab.world.failover["DAG1"].core_seconds = 12.0
        if told == "gateway":
            with pytest.raises(ConnectionLost):
                change(cluster)
            # The task begins again, and reads first.
            cluster._session.reconnect()
            cluster._session.clock.sleep(30)
        else:
            assert change(cluster)
        assert not change(cluster)
        assert len(changes(lab)) == 1
        assert cluster._session.mutated


def test_a_question_is_asked_again_with_more_time() -> None:
    with cluster_of({"host": "n1", "on": "call 1", "do": "timeout"}) as (cluster, lab):
        assert cluster.keeps_majority_without("n2")
        assert len(changes(lab)) == 2
        assert not cluster._session.mutated
