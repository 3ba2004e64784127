# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Situations that administrators of modern servers have met end as expected, and no server is left out."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

OCTOBER = {"speed": 0, "update": "exchange-2026-10-su"}
HOST = "MSExchangeServiceHost"
PAIR = {"DB01": {"copies": ["ex1", "ex2"]}, "DB02": {"copies": ["ex2", "ex1"]}}


def alone(product: str = "2019", **ex1: Any) -> dict[str, Any]:
    return {**OCTOBER, "hosts": {"ex1": {"product": product, **ex1}}}


def group(product: str = "2019", **each: Any) -> dict[str, Any]:
    hosts = {name: {"product": product, **each} for name in ("ex1", "ex2")}
    return {**OCTOBER, "hosts": hosts, "dags": {"DAG1": {"members": [*hosts], "databases": PAIR}}}


def start(host: str, service: str, times: int = 99) -> dict[str, Any]:
    return {"host": host, "on": f"start {service}", "do": "fail", "times": times}


SITUATIONS: dict[str, tuple[dict[str, Any], list[dict[str, Any]], str, str]] = {
    "a service falls over again and again": (alone(), [start("ex1", HOST)], "stopped", f"{HOST} ran before"),
    "on the last member of a group": (group(), [start("ex1", HOST)], "stopped", f"{HOST} ran before"),
    "a member does not join its cluster": (
        group(),
        [start("ex1", "ClusSvc")],
        "stopped",
        "EX1 has not joined its cluster",
    ),
    "a cluster keeps a member in quarantine": (
        group(),
        [{"host": "ex1", "on": "restart", "do": "quarantine", "minutes": 20}],
        "stopped",
        "EX1 has not joined its cluster, which keeps it in quarantine until 20",
    ),
    "transport starts at the second try": (alone(), [start("ex1", "MSExchangeTransport", 1)], "done", ""),
    "replication starts late": (group(), [start("ex1", "MSExchangeRepl", 4)], "done", ""),
    "a service has been off for years": (alone(start_types={"MSExchangeEdgeSync": "disabled"}), [], "done", ""),
    "no telephones": (
        group("2016", start_types={"MSExchangeUM": "disabled", "MSExchangeUMCR": "disabled"}),
        [],
        "done",
        "",
    ),
    "a database does not mount": (
        {**alone(), "databases": {"Staff": {"host": "ex1"}, "Archive": {"host": "ex1"}}},
        [{"host": "ex1", "on": "mount Archive", "do": "fail", "times": 9}],
        "stopped",
        "mounted before the update, but not now: Archive",
    ),
    "poison messages": (alone(poison_messages=3), [], "done", ""),
    "the servers cannot log on to each other": (
        {**alone(), "auth_certificate": {"missing": True}},
        [],
        "refused",
        "is on none of the servers",
    ),
    "somebody suspends a copy": (
        group(),
        [{"host": "ex2", "on": "restart", "do": "suspend_copy", "copy": "DB01/ex2"}],
        "stopped",
        "EX1 in DAG1 cannot enter maintenance mode now: DB01 would keep no copy that can be activated",
    ),
}


@pytest.mark.parametrize("name", SITUATIONS)
def test_a_situation_ends_as_it_should(tmp_path: Path, name: str) -> None:
    estate, faults, outcome, said = SITUATIONS[name]
    with bench(complete(estate), tmp_path, faults=faults, extra=QUICK) as lab:
        run = lab.run()
        lab.settle()
        problems = [problem["what"] for problem in run.record["problems"]]
        assert run.outcome == outcome, problems
        assert any(said in problem for problem in problems) or not said, problems
        assert lab.world.referee.report()["violations"] == []
        if outcome == "stopped" and "copy" not in said:
            # The next run continues, and does not stop for the same reason again.
            lab.world.faults.faults.clear()
            run = lab.run()
            assert run.outcome == "done", run.record["problems"]
            assert lab.world.referee.report()["violations"] == []
