# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A kill or a timeout during Setup, and then the rerun, ends as the watched run does."""

from itertools import product
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import (
    FILE_SCANNER,
    SCANNER,
    SHORT_WAIT,
    files_of_attempts,
    kill_during_setup,
    night,
    pass_time,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

TOPOLOGIES = [f"{version} {shape}" for version in ("2003", "2000") for shape in ("server", "cluster", "front ends")]
TOPOLOGIES += ["5.5 server", "5.5 cluster"]
METHODS = ("command", "operator")
ENDS = ("kill", "timeout")
ROWS = [
    *product(TOPOLOGIES, METHODS, ("good", "restart"), ENDS),
    # The sweep plays a Setup that fails, but has an operator for it only in the cluster of Exchange 2003.
    *product(
        [each for each in TOPOLOGIES if each != "2003 cluster"], ["operator"], ("failed_step", "file_in_use"), ENDS
    ),
    # Windows Installer rolls a failed step back, and asks for a restart if a file is in use.
    *product(("today's server", "availability group", "edge"), METHODS, ("good", "restart"), ENDS),
]


def is_excused(violation: dict[str, Any], outcome: str) -> bool:
    """Return whether it is a restart, which the test counts itself, or the bench has run a pool's members in turn."""
    if outcome == "stopped" and "Terminal Services session" in violation["what"]:
        # No run restarts a server whose Setup has failed. The restart follows the repeated Setup.
        return True
    return "no installer required" in violation["what"] or (violation["rule"], violation["host"]) == (9, "fe2")


def end_of_run(lab: Bench) -> dict[str, Any]:
    """Run apply, and return how it leaves the estate."""
    run = lab.run()
    lab.settle()
    world = lab.world
    report = world.referee.report()
    assert [broken for broken in report["violations"] if not is_excused(broken, run.outcome)] == []

    end = {"outcome": run.outcome, "setups": report["installations"], "out": sorted(run.record["out_of_service"])}
    for name, host in world.hosts.items():
        member = world.balancing.member(host)
        end[name] = {
            "build": host.build,
            "restart_pending": host.pending_restart,
            "in_pool": member and member.in_rotation,
            "services": {
                service.name: (service.state, service.start_type)
                for service in host.services.values()
                if service.name in (SCANNER, FILE_SCANNER, "MSExchangeIS", "ClusSvc")
            },
            "files": files_of_attempts(host),
        }

    for cluster in world.clusters.values():
        end |= {group.name: (group.owner, group.state) for group in cluster.groups.values() if group.virtual_server}
    return end


def watch_restarts(lab: Bench) -> list[str]:
    restarts: list[str] = []
    lab.world.observers.append(lambda kind, facts: kind == "shutdown" and restarts.append(facts["host"].name))
    return restarts


@pytest.mark.parametrize(
    ("topology", "method", "result", "end"), ROWS, ids=["-".join(row).replace(" ", "_") for row in ROWS]
)
@pytest.mark.explore(
    ci=["2003_server-operator-failed_step-kill", "2003_cluster-operator-restart-kill"],
    release=[
        "2003_server-operator-good-timeout",
        "2003_front_ends-operator-failed_step-timeout",
        "2000_server-operator-file_in_use-kill",
        "2000_cluster-command-good-kill",
        "2000_front_ends-operator-restart-timeout",
        "5.5_server-operator-failed_step-kill",
        "5.5_cluster-operator-good-kill",
        "today's_server-operator-restart-kill",
    ],
)
def test_the_rerun_ends_as_the_watched_run(tmp_path: Path, topology: str, method: str, result: str, end: str) -> None:
    with night(tmp_path / "watched", topology, method, result, imitated=True) as lab:
        watched_restarts = watch_restarts(lab)
        watched = end_of_run(lab)
    assert watched["outcome"] == ("done" if result in ("good", "restart") else "stopped")

    with night(tmp_path / "unwatched", topology, method, result, imitated=True) as lab:
        restarts = watch_restarts(lab)
        if end == "kill":
            kill_during_setup(lab)
        else:
            assert lab.run(extra=SHORT_WAIT).outcome == "stopped"
        pass_time(lab, 30)
        assert end_of_run(lab) == watched
        for name, host in lab.world.hosts.items():
            session_is_unknown = method == "operator" and not host.clustered and host.service_running("TermService")
            if session_is_unknown:
                lab.may_break(8, because="no run has seen whether Setup ran in a session that needs a restart")
            assert restarts.count(name) == watched_restarts.count(name) or (
                session_is_unknown and restarts.count(name) == 1
            )
