# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the outages of KB 328839 on the lab's clock, beside the sum of its steps. ``make benchmark`` shows them."""

import io
from contextlib import redirect_stdout
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab import polling
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.exchange.servers import UPGRADE_SECONDS
from ansible_collections.mailops.exchange.lab.invariants.availability import is_online
from ansible_collections.mailops.exchange.lab.rehearsal import playbook
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.front_ends import SHORT_DRAIN_SECONDS
from ansible_collections.mailops.exchange.tests.benchmarks import apply
from ansible_collections.mailops.exchange.tests.support.estates.aged import WINDOWS_2000, aged_cluster
from ansible_collections.mailops.exchange.tests.support.playbooks import real_actions
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import round_trips

POLL_INTERVAL = 10
"""The collection's default. Other runs against the lab check less often."""
ESTATE = {"update": "exchange2003-sp2", "speed": 0, "weather": "calm"}
SERVER = {"hotfixes": ["KB831464"]}


class ClusterWork:
    """Seconds in which the cluster stops, moves and starts resources, during a virtual server's first outage."""

    def __init__(self, world: World) -> None:
        self.seconds = 0.0
        self._clock = world.clock
        self._group = world.clusters["mail"].groups["EVS1"]
        self._last_event: float | None = None
        self._is_back = False
        world.observers.append(self._observe)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind not in ("resource", "owner") or facts["group"] is not self._group or self._is_back:
            return
        if self._last_event is not None:
            # The lab works on one resource at a time. So only the time before it begins with one can be a pause.
            if not facts.get("state", "").endswith("pending"):
                self.seconds += self._clock.time - self._last_event
            self._is_back = is_online(self._group)
        if not is_online(self._group):
            self._last_event = self._clock.time


class SlowNetwork:
    """The round trips while a virtual server is offline. Each lets some time pass on the lab's clock."""

    def __init__(self, world: World, milliseconds: float) -> None:
        self.round_trips = 0
        self._clock = world.clock
        self._group = world.clusters["mail"].groups["EVS1"]
        self._seconds = milliseconds / 1000

    def carry(self, count: int) -> None:
        with self._clock.lock:
            if not is_online(self._group):
                self.round_trips += count
                self._clock.sleep(count * self._seconds)


def watch_times(world: World) -> dict[str, dict[str, float]]:
    """Return a mapping that gets the last time of each kind of event, by host."""
    times: dict[str, dict[str, float]] = {name: {} for name in world.hosts}

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind in ("installer_started", "installer_ended", "shutdown", "service"):
            times[facts["host"].name][kind] = world.clock.time

    world.observers.append(observe)
    return times


def judge(what: str, seconds: float, steps: float, most: float) -> None:
    print(f"\n{seconds:8.0f} seconds {what} (its steps alone: {steps:.0f}, at most: {most})")
    assert steps < seconds <= most


@pytest.fixture
def real_waits(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let time pass when the run sleeps, and not also when the lab takes a repeated question for a wait."""
    monkeypatch.setattr(polling.PollDetector, "put", lambda *arguments, **options: polling.Asks.ANEW)
    monkeypatch.setattr(real_actions, "POLL", POLL_INTERVAL)


@pytest.mark.usefixtures("real_waits")
@pytest.mark.parametrize(("channel", "most"), [("winrm", 185), ("rpc", 195)])
def test_a_virtual_server_is_offline_briefly(channel: str, most: int, tmp_path: Path) -> None:
    nodes = {name: {**SERVER, "cluster": "mail", "channel": channel} for name in ("n1", "n2")}
    cluster = {"quorum": {"owner": "n1"}, "virtual_servers": {"EVS1": {"owner": "n1", "preferred_owners": ["n1"]}}}
    estate = complete({**ESTATE, "hosts": nodes, "clusters": {"mail": cluster}})
    with bench(estate, tmp_path, imitated=True) as lab, redirect_stdout(io.StringIO()):
        work = ClusterWork(lab.world)
        outcome = lab.run("apply").outcome
        report = lab.world.referee.report()
    assert outcome == "done"
    assert report["violations"] == []
    steps = work.seconds + estate["operator"]["reacts_after"] + UPGRADE_SECONDS
    seconds = report["availability"]["mail/EVS1"]["before_failover_test"]["seconds"]
    judge(f"without mailboxes on a virtual server, over {channel}", seconds, steps, most)


@pytest.mark.usefixtures("real_waits")
@pytest.mark.parametrize(
    ("windows", "age", "milliseconds", "most"),
    [
        ("Server 2003", 1, 1, 2500),
        ("Server 2003", 1, 30, 2500),
        ("Server 2003", 10, 30, 2500),
        ("2000", 1, 1, 4300),
        ("2000", 1, 30, 4300),
    ],
)
def test_an_aged_cluster_makes_few_round_trips_in_its_outage(
    windows: str, age: int, milliseconds: int, most: int, tmp_path: Path
) -> None:
    estate = aged_cluster(age, **(WINDOWS_2000 if windows == "2000" else {}))
    # The lab moves the file shares of the quorum's group one after the other.
    settings = {"mailops_exchange_group_timeout": 3600}
    with bench(estate, tmp_path, imitated=True, extra=settings) as lab, redirect_stdout(io.StringIO()):
        network = SlowNetwork(lab.world, milliseconds)
        with round_trips(network.carry):
            outcome = lab.run("apply").outcome
        report = lab.world.referee.report()
    assert outcome == "done"
    assert report["violations"] == []
    seconds = report["availability"]["mail/EVS1"]["before_failover_test"]["seconds"]
    print(
        f"\n{seconds:8.0f} seconds without mailboxes on Windows {windows}, at {age} times the age and {milliseconds} ms"
        f" (round trips, with the failover test: {network.round_trips}, at most: {most})"
    )
    assert 0 < network.round_trips <= most


def test_a_pool_is_out_briefly(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    # The lab skips checks while nothing happens, and would so delay one that only confirms the last.
    monkeypatch.setattr("ansible_collections.mailops.exchange.lab.world._SPARED", 0)
    member = {**SERVER, "role": "front_end", "load_balanced": "web", "setup": {"exit_code": 3010}}
    # Only ansible-playbook itself updates the members at the same time.
    with Lab(complete({**ESTATE, "hosts": {"fe1": dict(member), "fe2": dict(member)}})) as lab:
        times = watch_times(lab.world)
        arguments, environment = apply.prepare(lab, tmp_path)
        setting = f"-emailops_exchange_poll_interval={POLL_INTERVAL}"
        apply.run([playbook.PLAYBOOK, *arguments, setting], tmp_path, environment)
        with lab.world.clock.lock:
            report = lab.world.referee.report()
    assert report["violations"] == []
    setup = max(at["installer_ended"] - at["installer_started"] for at in times.values())
    restart = max(at["service"] - at["shutdown"] for at in times.values())
    # The users' connections outlast the drain.
    steps = SHORT_DRAIN_SECONDS + table("packages")["extract_seconds"] + setup + restart
    # The members' calls overlap differently in each run, most of all on a busy machine. The limit has room for that.
    judge("without a member in a pool of two front-ends", report["sets"]["web"]["seconds"], steps, 1030)
