# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The failover cluster of modern Windows: votes, the witness, paused nodes, and the owner of the core group."""

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.lab.windows.failover import FailoverCluster
from ansible_collections.mailops.exchange.lab.world import World


def made(count: int, witness: str | None = None) -> tuple[World, FailoverCluster]:
    hosts = {f"ex{number}": {"product": "2019"} for number in range(1, count + 1)}
    world = make_world(complete({"speed": 0, "hosts": {**hosts, "other": {"product": "2019"}}}))
    members = [world.hosts[name] for name in hosts]
    world.failover["DAG1"] = FailoverCluster(world, "DAG1", members, witness)
    return world, world.failover["DAG1"]


def votes(cluster: FailoverCluster) -> list[int]:
    return [*(member.vote for member in cluster.members.values()), cluster.witness_vote]


@pytest.mark.parametrize(
    ("count", "witness", "expected"),
    [(2, "fs1", [1, 1, 1]), (2, None, [1, 0, 0]), (3, "fs1", [1, 1, 1, 0]), (4, "fs1", [1, 1, 1, 1, 1])],
)
def test_votes_are_odd(count: int, witness: str | None, expected: list[int]) -> None:
    assert votes(made(count, witness)[1]) == expected


def test_one_after_another_down_to_the_last() -> None:
    """A node that leaves in an orderly way gives up its vote, so the last node has the majority alone."""
    world, cluster = made(3)
    seen: list[tuple[str, str]] = []
    world.observers.append(
        lambda kind, facts: seen.append((facts["host"].name, facts["state"])) if kind == "cluster_node" else None
    )
    for name in ("ex1", "ex2"):
        world.hosts[name].stop_service("ClusSvc")
        world.clock.sleep(30)
        assert cluster.has_quorum()

    assert cluster.core_owner.name == "ex3"
    assert seen == [("ex1", "down"), ("ex2", "down")]
    assert [cluster.state(host) for host in world.hosts.values() if host.name != "other"] == ["down", "down", "up"]
    world.hosts["ex3"].crash(comes_back=False)
    world.hosts["ex1"].start_service("ClusSvc")
    world.clock.sleep(30)
    assert not cluster.has_quorum(), "without the last one nobody can form the cluster"
    assert cluster.state(world.hosts["ex1"]) == "joining"

    world.hosts["ex3"].boot()
    world.clock.sleep(900)
    assert cluster.has_quorum()
    assert cluster.state(world.hosts["ex1"]) == "up"


def test_two_at_once_are_too_many() -> None:
    world, cluster = made(3)
    world.hosts["ex1"].crash(comes_back=False)
    world.hosts["ex2"].crash(comes_back=False)
    assert not cluster.has_quorum()
    with pytest.raises(Win32Error):
        cluster.access(world.hosts["ex3"])
    world, cluster = made(3)
    world.hosts["ex1"].crash(comes_back=False)
    world.clock.sleep(30)
    world.hosts["ex2"].crash(comes_back=False)
    assert not cluster.has_quorum(), "of two without a witness one alone has a vote"


def test_an_odd_number_of_members_never_uses_its_witness() -> None:
    world, cluster = made(3, "fs1")
    world.hosts["ex1"].crash(comes_back=False)
    world.clock.sleep(30)
    assert votes(cluster) == [0, 1, 0, 0]


def test_the_last_node_depends_on_its_witness() -> None:
    world, cluster = made(2, "fs1")
    world.hosts["ex2"].stop_service("ClusSvc")
    world.clock.sleep(30)
    assert votes(cluster) == [1, 1, 1]
    assert cluster.has_quorum()

    cluster.restart_witness(300)
    assert not cluster.has_quorum()
    world.clock.sleep(301)
    assert cluster.has_quorum()


def test_a_node_that_has_left_cannot_form_the_cluster_with_the_witness() -> None:
    world, cluster = made(2, "fs1")
    world.hosts["ex2"].stop_service("ClusSvc")
    world.clock.sleep(30)
    world.hosts["ex1"].crash(comes_back=False)
    world.hosts["ex2"].start_service("ClusSvc")
    world.clock.sleep(30)
    assert not cluster.has_quorum()


def test_a_witness_that_goes() -> None:
    world, cluster = made(2, "other")
    assert cluster.has_quorum(without=world.hosts["ex1"])
    world.hosts["other"].crash(comes_back=False)
    assert not cluster.has_quorum(without=world.hosts["ex1"])
    world.clock.sleep(30)
    assert votes(cluster) == [1, 0, 0]
    assert cluster.has_quorum(without=world.hosts["ex2"])
    world.hosts["other"].boot()
    world.clock.sleep(900)
    assert votes(cluster) == [1, 1, 1]


def test_a_paused_node_through_a_restart() -> None:
    """A paused node keeps its groups and takes no others. After a restart it is paused again."""
    world, cluster = made(3)
    first, second, third = (world.hosts[f"ex{number}"] for number in (1, 2, 3))
    cluster.pause(first)
    assert cluster.core_owner is first
    cluster.move_core(third)
    for refused in (lambda: cluster.move_core(first), lambda: cluster.pause(first), lambda: cluster.resume(second)):
        with pytest.raises(Win32Error):
            refused()
    first.shutdown()
    world.clock.sleep(60)
    assert cluster.state(first) == "down"
    with pytest.raises(Win32Error):
        cluster.resume(first)
    world.clock.sleep(900)
    assert cluster.state(first) == "paused"
    cluster.resume(first)
    assert cluster.state(first) == "up"
    cluster.pause(third, drain=True)
    assert cluster.core_owner is not third
