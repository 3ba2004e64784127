# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record reports the real outages, even if time only passes by requests (speed 0)."""

from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

STORE = "MSExchangeIS"
#: Maximum error in seconds: an outage is reported from the command that starts it to the next check after its end.
LATE = 120


def stopped(lab: Bench) -> dict[str, list[float]]:
    """Return the seconds without a store on servers outside clusters. The result is updated during the run."""
    times: dict[str, list[float]] = {}
    since: dict[str, float] = {}

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind != "service" or facts["service"].name != STORE or facts["host"].clustered:
            return
        name, now = facts["host"].name, lab.world.clock.time
        if facts["state"] == "running" and name in since:
            times.setdefault(name, []).append(now - since.pop(name))
        elif facts["state"] != "running":
            since.setdefault(name, now)

    lab.world.observers.append(observe)
    return times


def seconds(outages: list[dict[str, Any]]) -> list[float]:
    found = [(datetime.fromisoformat(each["to"]) - datetime.fromisoformat(each["from"])) for each in outages]
    return [each.total_seconds() for each in found]


@pytest.mark.explore(release=["exchange55-sp4-nt4-5.5"])
@pytest.mark.parametrize(
    ("update", "os", "product"), [("exchange2000-sp3", "2000", "2000"), ("exchange55-sp4", "nt4", "5.5")]
)
def test_record_and_referee_agree(tmp_path: Path, update: str, os: str, product: str) -> None:
    node = {"os": os, "product": product, "cluster": "mail"}
    written = {
        "update": update,
        "speed": 0,
        "hosts": {"mbx1": {"os": os, "product": product}, "n1": node, "n2": node},
        "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}},
    }
    with bench(complete(written), tmp_path) as lab:
        single = stopped(lab)
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert run.record["restarts"] == []
        found = lab.world.referee.availability.outages["mail/EVS1"]

    seen = [each.until - each.since for each in found if each.until is not None]
    told = seconds(run.record["virtual_servers"]["mail/EVS1"]["outages"])
    assert len(told) == len(seen)
    assert all(0 <= one - other <= LATE for one, other in zip(told, seen, strict=True))

    # For a single server, the whole installation counts, though the installer stops services only after some minutes.
    told, seen = seconds(run.record["servers"]["mbx1"]["outages"]), single["mbx1"]
    assert len(told) == len(seen)
    assert all(0 <= one - other <= 2 * LATE for one, other in zip(told, seen, strict=True))


def two_members(update: str) -> dict[str, Any]:
    server = {"product": "se", "os": "server2022"}
    dag = {"members": ["ex1", "ex2"], "witness": "fs1", "databases": {"DB01": {"copies": ["ex1", "ex2"]}}}
    return complete({"update": update, "speed": 0, "hosts": {"ex1": server, "ex2": server}, "dags": {"DAG1": dag}})


def test_a_member_that_restarts_during_the_maintenance_of_another_is_reported(tmp_path: Path) -> None:
    with bench(two_members("windows-updates"), tmp_path) as lab:
        lab.may_break(8, because="the administrator asks for a restart without an update")

        def restart_the_other(kind: str, facts: dict[str, Any]) -> None:
            if kind == "shutdown" and facts["host"].name == "ex1":
                lab.world.clock.after(1, lambda: lab.world.hosts["ex2"].shutdown(cause="windows"))

        lab.world.observers.append(restart_the_other)
        run = lab.run("maintenance", limit=["ex1"])
    assert run.status == 0, run.record["problems"]
    assert [each["host"] for each in run.record["restarts"]] == ["ex2"]


@pytest.mark.parametrize(("update", "nth"), [("windows-updates", 1), ("exchange-2026-10-su", 2)])
def test_a_member_that_restarts_by_itself_is_reported(tmp_path: Path, update: str, nth: int) -> None:
    """It restarts while the other member is updated: before its own update, or after it."""
    installing: list[str] = []
    with bench(two_members(update), tmp_path) as lab:

        def restart_the_other(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_started" and facts["host"].name not in installing:
                installing.append(facts["host"].name)
                (other,) = (lab.world.hosts[name] for name in ("ex1", "ex2") if name != installing[-1])
                if len(installing) == nth:
                    lab.world.clock.after(120, lambda: other.shutdown(cause="windows"))

        lab.world.observers.append(restart_the_other)
        run = lab.run()
    assert run.status == 0, run.record["problems"]
    assert [each["host"] for each in run.record["restarts"]] == [installing[-nth]]
    assert run.record["databases"]["DAG1/DB01"]["unmeasured"] == [installing[-nth]]
