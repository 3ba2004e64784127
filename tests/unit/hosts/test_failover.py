# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The failover cluster of modern Windows, read and changed over the network, also with lost responses and refusals."""

import re
from collections.abc import Callable
from dataclasses import replace
from unittest.mock import MagicMock

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.protocols.wmi import METHODS
from ansible_collections.mailops.exchange.lab.windows import wmi
from ansible_collections.mailops.exchange.lab.windows.failover import FailoverCluster as Simulated
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.dag_member import Membership
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    CommandFailed,
    ConnectionLost,
    ReadOnlyViolation,
    Refused,
    Unreachable,
    Unreadable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.failover import FailoverCluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import WinrmSession
from ansible_collections.mailops.exchange.tests.support.sessions.failover_lab import cluster_of
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import opened


def test_the_cluster_state_is_read_and_changed() -> None:
    with cluster_of() as (cluster, lab):
        seen = cluster.read_status()
        assert seen.nodes == {"N1": "up", "N2": "up", "N3": "up"}
        assert seen.owner == "N1"
        assert seen.core == "Clustergruppe"
        assert cluster.keeps_majority_without("n1")
        assert cluster.pause("n1")
        assert not cluster.pause("n1")
        assert cluster.read_status().nodes["N1"] == "paused"
        assert cluster.move_core("n3")
        assert not cluster.move_core("N3")
        assert lab.world.failover["DAG1"].core_owner.name == "n3"

        with pytest.raises(Refused, match="cannot move to N1, which is paused"):
            cluster.move_core("n1")
        assert cluster.resume("N1")
        assert not cluster.resume("N1")

        with pytest.raises(Refused, match="no node n9"):
            cluster.resume("n9")
        with lab.world.clock.lock:
            lab.world.hosts["n3"].stop_service("ClusSvc")
            lab.world.clock.sleep(30)

        with pytest.raises(Refused, match="N3 is not active in its cluster: it is down"):
            cluster.pause("n3")
        # if two nodes are left without a witness, only the first one has a vote
        assert not cluster.keeps_majority_without("n1")
        assert cluster.keeps_majority_without("n2")


def test_nodes_without_a_vote_are_listed() -> None:
    with cluster_of() as (cluster, lab):
        assert cluster.without_vote() == []
        with lab.world.clock.lock:
            lab.world.failover["DAG1"].found(weights={"n2": 0})
        assert cluster.without_vote() == ["N2"]


def test_until_when_a_cluster_keeps_a_node_out() -> None:
    with cluster_of({"host": "n1", "on": "restart", "do": "quarantine", "minutes": 120}) as (cluster, lab):
        assert cluster.quarantined_until("n1") == ""
        with lab.world.clock.lock:
            lab.world.hosts["n1"].shutdown()
            lab.world.clock.sleep(1200)
        assert lab.world.failover["DAG1"].state(lab.world.hosts["n1"]) == "down"
        assert lab.world.hosts["n1"].service_running("ClusSvc")
        cluster._session.reconnect()
        assert re.fullmatch(r"\d{4}/\d\d/\d\d \d\d:\d\d", cluster.quarantined_until("n1"))
        assert cluster.quarantined_until("n2") == ""
        member = Membership(cluster._session, MagicMock(ExchangeShell), "N1", "DAG1", "", 60)
        assert member.why_not_in_cluster()[1] == "Start-ClusterNode N1 -ClearQuarantine clears it"
        lab.world.hosts["n1"].events.clear()
        assert "service is running" in member.why_not_in_cluster()[0]
        assert "-ClearQuarantine" in member.why_not_in_cluster()[1]


def test_a_node_that_wmi_refuses_to_resume(monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*unused: object) -> str:
        raise Win32Error(5, "n1")

    key = (wmi.CLUSTER, "mscluster_node", "Resume")
    monkeypatch.setitem(METHODS, key, replace(METHODS[key], run=refuse))
    with cluster_of() as (cluster, lab):
        assert cluster.pause("n1")
        cluster.resume_without_reading("N1")
        assert lab.world.failover["DAG1"].paused == []
        with pytest.raises(Unreachable, match="Zugriff verweigert"):
            cluster.resume_without_reading("N9")


def test_an_owner_that_is_no_node_could_be_this_one() -> None:
    with cluster_of() as (cluster, _lab):
        owned = cluster.read_if_owned("n1")
        assert owned is not None
        assert owned.owner == "N1"
        assert cluster.read_if_owned("n2") is None
    odd = {"host": "n1", "on": "answer MSCluster_ResourceGroup OwnerNode", "do": "other"}
    with (
        cluster_of(odd) as (cluster, _lab),
        pytest.raises(Unreadable, match="as owner of its core group, which is not a node"),
    ):
        cluster.read_if_owned("n1")


@pytest.mark.ci
@pytest.mark.parametrize("lost", ["drop", "refuse"])
@pytest.mark.parametrize(
    ("change", "number"),
    [(lambda cluster: cluster.pause("N2"), 2), (lambda cluster: cluster.move_core("N2"), 3)],
    ids=["pause", "move"],
)
def test_an_answer_that_got_lost(change: Callable[[FailoverCluster], bool], number: int, lost: str) -> None:
    """The task begins again. It reads the state first, so a change that took effect is not repeated."""
    # one or two queries come first
    with cluster_of({"host": "n1", "on": f"call {number}", "do": lost}) as (cluster, lab):
        with pytest.raises(ConnectionLost):
            change(cluster)
        cluster._session.reconnect()
        assert change(cluster) is (lost == "refuse")
        assert not change(cluster)
        calls = [entry["call"] for entry in lab.world.journal.entries if "SELECT" not in entry["call"]]
        assert len(calls) == (1 if lost == "drop" else 2)


def test_check_mode_changes_nothing() -> None:
    with cluster_of(read_only=True) as (cluster, lab):
        assert cluster.keeps_majority_without("n1")
        assert not cluster.resume("n1")
        for change in (cluster.pause, cluster.move_core):
            with pytest.raises(ReadOnlyViolation):
                change("n2")
        assert {lab.world.failover["DAG1"].state(host) for host in lab.world.hosts.values()} == {"up"}
        assert lab.world.failover["DAG1"].core_owner.name == "n1"


def test_a_cluster_that_does_not_answer_or_obey(monkeypatch: pytest.MonkeyPatch) -> None:
    with cluster_of() as (cluster, lab):
        monkeypatch.setattr(Simulated, "pause", lambda *unused, drain: None)
        with pytest.raises(
            CommandFailed, match="pausing N2 in its cluster: the cluster accepted the request, but nothing changed"
        ):
            cluster.pause("n2")
        with lab.world.clock.lock:
            lab.world.hosts["n1"].stop_service("ClusSvc")
            lab.world.clock.sleep(30)
        with pytest.raises(Unreadable) as caught:
            cluster.read_status()
        assert "ClusSvc" in caught.value.remedy
        with opened(lab, WinrmSession) as session, pytest.raises(Refused):
            FailoverCluster(session)
