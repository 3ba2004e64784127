# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Actions of a database availability group without a command, on the estate's clock."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.powershell.copies import status
from ansible_collections.mailops.exchange.lab.powershell.dags import Dag
from ansible_collections.mailops.exchange.lab.powershell.error_records import Problem
from ansible_collections.mailops.exchange.lab.powershell.estate import organizations
from ansible_collections.mailops.exchange.lab.world import World

from ...support.estates.world_builder import make

HOUR = 3600.0


class Group:
    """Three members on the estate's clock."""

    def __init__(self, faults: list[dict[str, Any]] | None = None, **settings: Any) -> None:
        databases = {"DB01": {"copies": ["ex1", "ex2"]}, "DB02": {"copies": ["ex2", "ex3", "ex1"]}}
        group = {"members": ["ex1", "ex2", "ex3"], "databases": {**databases, "DB03": {"copies": ["ex3"]}}, **settings}
        hosts = {name: {"product": "2019"} for name in ("ex1", "ex2", "ex3")}
        self.world: World = make(complete({"speed": 0, "hosts": hosts, "dags": {"DAG1": group}}))
        self.world.faults.load(faults or [])
        self.organization = next(iter(organizations(self.world).values()))
        self.dag: Dag = self.organization.dags["DAG1"]
        self.told: list[tuple[str, str, str, str]] = []
        self.world.observers.append(self._observe)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind.startswith("database_"):
            self.told.append((kind.removeprefix("database_"), facts["database"], facts["host"].name, facts["cause"]))

    @property
    def active(self) -> dict[str, str]:
        """Return the server on which each database is mounted, or an empty text if it is dismounted."""
        return {each.name: each.server if each.mounted else "" for each in self.dag.databases}

    def passes(self, seconds: float) -> None:
        self.world.clock.sleep(seconds)

    def move(self, name: str, target: str) -> None:
        database = next(each for each in self.dag.databases if each.name == name)
        for seconds in self.dag.moving(database, target):
            self.passes(seconds)


def test_a_member_that_restarts_loses_its_databases_to_the_others() -> None:
    group = Group(moves_home_every=None)
    group.world.hosts["ex2"].shutdown()
    group.passes(60)
    assert group.active == {"DB01": "EX1", "DB02": "EX3", "DB03": "EX3"}
    assert [each for each in group.told if each[0] != "moved"] == [
        ("away", "DB02", "ex2", "failover"),
        ("back", "DB02", "ex3", "failover"),
    ]
    calls = [entry["call"] for entry in group.world.journal.entries if entry["channel"] == "active manager"]
    assert calls == ["DB02 becomes active (failover)"]
    group.passes(HOUR * 3)
    assert group.active["DB02"] == "EX3"


def test_what_has_no_other_copy_waits_for_its_server() -> None:
    group = Group()
    group.world.hosts["ex3"].shutdown()
    group.passes(60)
    assert group.active["DB03"] == ""
    group.passes(900)
    assert group.active["DB03"] == "EX3"


def test_a_copy_needs_time_after_a_restart() -> None:
    group = Group()
    database = group.dag.databases[-2]
    copy = database.copy_on("EX3")
    assert copy is not None
    group.world.hosts["ex3"].shutdown(restart=False)
    group.passes(1800)
    group.world.hosts["ex3"].boot()
    seen = []
    for unused_round in range(120):
        group.passes(5)
        group.organization.refresh()
        state = status(database, copy, group.organization.find)
        seen.append(f"{state}{', behind' if copy.replay_queue >= 50 and state == 'Healthy' else ''}")
    assert list(dict.fromkeys(seen)) == ["ServiceDown", "Initializing", "Healthy, behind", "Healthy"]


def test_databases_go_home_every_hour_unless_told_otherwise() -> None:
    group = Group()
    group.move("DB01", "EX2")
    group.passes(HOUR / 2)
    assert group.active["DB01"] == "EX2"
    group.passes(HOUR / 2)
    assert group.active["DB01"] == "EX1"
    group.move("DB01", "EX2")
    group.dag.moves_home_every = None
    group.passes(HOUR * 2)
    assert group.active["DB01"] == "EX2"


def test_without_a_majority_all_databases_are_away_until_it_is_back() -> None:
    group = Group(witness=None)
    for name in ("ex1", "ex2"):
        group.world.hosts[name].crash(comes_back=False)
    group.passes(60)
    assert set(group.active.values()) == {""}
    group.world.hosts["ex1"].boot()
    group.passes(900)
    assert group.active == {"DB01": "EX1", "DB02": "EX3", "DB03": "EX3"}


def test_the_owner_of_the_core_group_manages() -> None:
    group = Group(core="ex3")
    assert group.dag.cluster.core_owner == "EX3"
    group.world.hosts["ex3"].shutdown()
    group.passes(60)
    assert group.dag.cluster.core_owner == "EX1"


@pytest.mark.parametrize(("do", "text"), [("fail", "could not be mounted"), ("suppressed", "moved too often")])
def test_a_fault_strikes_one_move(do: str, text: str) -> None:
    group = Group([{"dag": "DAG1", "on": "move DB01", "do": do}])
    with pytest.raises(Problem, match=text):
        group.move("DB01", "EX2")
    assert group.active["DB01"] == "EX1"
    group.move("DB01", "EX2")
    assert group.active["DB01"] == "EX2"


def test_a_service_that_does_not_start() -> None:
    group = Group([{"host": "ex1", "on": "start MSExchangeTransport", "do": "fail"}])
    host = group.world.hosts["ex1"]
    host.stop_service("MSExchangeTransport")
    group.passes(60)
    for runs in (False, True):
        host.start_service("MSExchangeTransport")
        group.passes(60)
        assert host.service_running("MSExchangeTransport") is runs
