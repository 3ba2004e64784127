# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A DAG of three members without a network, and a way to run an action for one of them."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import dag_info
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_messages import handed_over

DATABASES: dict[str, Any] = {
    "DB01": {"copies": ["ex1", "ex2", "ex3"]},
    "DB02": {"copies": ["ex1", "ex2", "ex3"]},
    "DB03": {"copies": ["ex2", "ex3", "ex1"]},
    "DB04": {"copies": ["ex3", "ex1"]},
}


@contextmanager
def estate(
    faults: list[dict[str, Any]] | None = None,
    *,
    every: int | None = None,
    product: str = "2019",
    databases: dict[str, Any] | None = None,
    **ex1: Any,
) -> Iterator[Lab]:
    """Yield a lab with three members. ``every``: minutes between automatic moves home; ``ex1``: its settings."""
    hosts = {"ex1": {"product": product, **ex1}, "ex2": {"product": product}, "ex3": {"product": product}}
    group = {"members": list(hosts), "databases": databases or DATABASES, "moves_home_every": every}
    with Lab(complete({"speed": 0, "hosts": hosts, "dags": {"DAG1": group}}), faults) as lab, handed_over(lab):
        yield lab
        assert lab.trouble == []


def perform(
    lab: Lab, action: Any, *, host: str = "ex1", check: bool = False, facts: Any = None, **options: Any
) -> dict[str, Any]:
    """Run an action for a member, which uses the other members for the cmdlets. ``facts``: those of its run."""
    here = lab.world.hosts[host]
    way = Endpoint(here.address, here.port, user=rf"{lab.world.prefix}\exadmin", password=lab.password("exadmin"))
    arguments = {
        "servers": [each.address for name, each in lab.world.hosts.items() if name != host],
        "port": lab.exchange_port,
        "transport": "negotiate",
        "user": rf"{lab.world.prefix}\exsetup",
        "password": lab.password("exsetup"),
        **options,
    }
    session: Any = WindowsSession(way, host=host, clock=SteppedClock())
    session.run_facts = facts or session.run_facts
    result: dict[str, Any] = run(action.ActionModule, arguments, session, check=check)
    return result


def group(lab: Lab) -> dict[str, Any]:
    """Return the group as the action reads it."""
    found: dict[str, Any] = perform(lab, dag_info)["dags"]["DAG1"]
    return found


def active(lab: Lab) -> dict[str, str]:
    return {name: each["active"] for name, each in group(lab)["databases"].items()}
