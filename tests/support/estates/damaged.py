# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates in which a security update breaks Outlook on the web, and what the tests read of them."""

from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended

UPDATED = "15.2.2562.56"


def estate(*names: str, dag: bool = False, **server: Any) -> dict[str, Any]:
    """Return servers of Subscription Edition. ``server``: further keys of each."""
    hosts = {name: {"product": "se", "protocols": {"owa": 500}, **server} for name in names}
    dags = {"DAG1": {"members": list(names), "databases": {"DB01": {"copies": list(names)}}}} if dag else {}
    return complete({"speed": 0, "update": "exchange-2026-10-su", "hosts": hosts, "dags": dags})


def repair_web(lab: Bench) -> None:
    """Let the update no longer break any server. The lab does not know what cures a real one."""
    for server in lab.world.estate["hosts"].values():
        server["protocols"].clear()


def updated(lab: Bench) -> list[str]:
    """Return the servers that have the update."""
    return [name for name in lab.world.estate["hosts"] if lab.world.hosts[name].exchange_build == UPDATED]


def in_pool(lab: Bench) -> list[str]:
    """Return the servers to which the load balancer sends users."""
    return [name for name in lab.world.estate["hosts"] if lab.world.balancing.member(lab.world.hosts[name]).in_rotation]


def installations(lab: Bench, name: str) -> int:
    """Return how often Windows Installer has logged the success of an update on a server."""
    events = lab.world.hosts[name].events
    return sum(event.source == "MsiInstaller" and event.id == 1022 for event in events)


def problems(run: Ended) -> str:
    """Return the problems of a run, with their remedies."""
    return " ".join(f"{problem['what']} {problem['remedy']}" for problem in run.record["problems"])
