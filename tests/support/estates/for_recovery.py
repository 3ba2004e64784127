# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An estate for each role that returns a server to service, and the checks of that return."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.estates.for_reruns import SE
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, unavailable, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import merge

FAILED = 2
"""Exit code of ansible-playbook if a host has failed."""
OCTOBER = "exchange-2026-10-su"
ALONE = {"update": OCTOBER, "hosts": {"post": SE}}
DAG = {"members": ["m1", "m2"], "databases": {"Staff": {"copies": ["m1", "m2"]}}}
#: Role with a put_back.yml -> its estate, and the server that it updates first.
ROLES: dict[str, tuple[dict[str, Any], str]] = {
    "exchange_mailbox_server": (
        {
            **ALONE,
            "hosts": {"post": {**SE, "services": {"SNMP": "running"}, "load_balanced": "owa", "balancer": "nlb"}},
        },
        "post",
    ),
    "exchange_dag": ({**ALONE, "hosts": {"m1": SE, "m2": SE}, "dags": {"NORTH": DAG}}, "m2"),
    "exchange_edge": (topologies.ESTATES["edge"], "edge1"),
    "exchange2003_server": (topologies.ESTATES["2003 server"], "s1"),
    "exchange2003_cluster": (topologies.ESTATES["2003 cluster"], "n2"),
    "exchange2000_server": (topologies.ESTATES["2000 server"], "s1"),
    "exchange2000_cluster": (topologies.ESTATES["2000 cluster"], "n2"),
    "exchange55_server": (topologies.ESTATES["5.5 server"], "s1"),
    "exchange55_cluster": (topologies.ESTATES["5.5 cluster"], "n1"),
}


@contextmanager
def bench_with_short_setups(
    folder: Path, estate: dict[str, Any], *faults: dict[str, Any], side_by_side: bool = False
) -> Iterator[Bench]:
    extra = topologies.QUICK | (topologies.BY_TOOL if "clusters" in estate else {})
    # Short installers need fewer polls.
    estate = merge(estate, {"hosts": {name: {"setup": {"minutes": 2}} for name in estate["hosts"]}})
    with calm_bench(folder, estate, *faults, extra=extra, side_by_side=side_by_side) as lab:
        yield lab


def interrupt(lab: Bench, event: str, seconds: float = 30) -> Ended:
    """Kill a run while a server is out of service, and let half an hour pass."""
    after(lab, event, seconds)
    run = lab.run()
    wait(lab, 1800)
    assert run.killed
    assert unavailable(lab)
    return run


def assert_restored(lab: Bench, run: Ended, role: str, file: str, status: int = FAILED) -> None:
    """Check that every server is in service, that the run has used this task file, and that it says both."""
    problems = run.record["problems"]
    # Windows starts some of its services with a delay.
    lab.settle()
    assert unavailable(lab) == [], problems
    assert run.status == status, problems
    assert run.record["out_of_service"] == {}, problems
    assert all(outage["to"] for pool in run.record["sets"].values() for outage in pool["outages"]), run.record["sets"]
    assert f"roles/{role}/tasks/{file}.yml" in run.files, problems
    assert not (violations := lab.world.referee.report()["violations"]), violations


def installations(lab: Bench) -> dict[str, int]:
    return lab.world.referee.report()["installations"]
