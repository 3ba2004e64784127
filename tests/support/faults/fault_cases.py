# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults that a sweep injects into each topology."""

from collections.abc import Iterator
from typing import Any

from ansible_collections.mailops.exchange.tests.support.estates.topologies import CALLS, ESTATES
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended

#: Each topology and each kind of fault.
NAMED_ROWS = (
    "2003 server: s1 refuse 4",
    "2003 cluster: n1 refuse 91",
    "2003 front ends: fe1 drop 19",
    "2000 server: run kill 522",
    "2000 cluster: run kill 458",
    "2000 front ends: fe2 crash 142",
    "5.5 server: s1 refuse 948",
    "5.5 cluster: n1 crash 554",
    "today's server: s1 drop 135",
    # The installer has replaced the files, and is starting the services.
    "today's server: s1 crash 163",
    "cumulative update: dc1 refuse 4",
    "2013 client access: run kill 358",
    "edge: run kill 11",
    "availability group: ex3 refuse 6",
    "members at once: ex3 crash 237",
)


def cases(name: str) -> Iterator[tuple[str, str, int]]:
    """Yield each case as target, fault and number of the call. The run is killed, and hosts have other faults."""
    calls = CALLS[name]
    yield from (("run", "kill", number) for number in range(1, sum(calls.values()) + 1))
    for host, count in calls.items():
        for do in ("drop", "refuse", *(["crash"] if host in ESTATES[name]["hosts"] else [])):
            yield from ((host, do, number) for number in range(1, count + 1))


def all_rows() -> list[str]:
    """Return the name of each case of each topology."""
    return [f"{name}: {host} {do} {number}" for name in ESTATES for host, do, number in cases(name)]


def read_row(row: str) -> tuple[str, dict[str, Any]]:
    """Return the topology and the fault that a row names."""
    name, case = row.split(": ")
    host, do, number = case.split()
    return name, {"controller" if host == "run" else "host": host, "on": f"call {number}", "do": do, "times": 1}


def for_a_person(run: Ended) -> bool:
    """Return whether the run asks an operator for what only a person may do after a crash.

    That is to complete a half-installed security update or an interrupted setup of Exchange 2003 or earlier, or to move
    a group of Exchange 5.5 back that has failed over to a node without the service pack.
    """
    if any(each.get("rule") == "newer-node" and "/moveto:" in each["remedy"] for each in run.record["problems"]):
        return run.outcome == "refused"
    closed = [gate for gate in run.record["gates"] if gate["result"] == "failed"]
    if "half_installed" in run.record["server_states"].values():
        return "version_path" in [gate["id"] for gate in closed]
    return [gate["id"] for gate in closed] == ["version_path"] and "setup manually" in closed[0]["remedy"]
