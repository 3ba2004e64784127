# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small estate of Exchange 2013 and later without a network, for tests of single actions."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_messages import handed_over


@contextmanager
def modern_lab(*faults: dict[str, Any], **estate: Any) -> Iterator[Lab]:
    """Yield a lab, and check at its end that it had no errors of its own."""
    with Lab(complete({"speed": 0, **estate}), [{"times": 99, **each} for each in faults]) as lab, handed_over(lab):
        yield lab
        assert lab.trouble == []


@contextmanager
def unchanged(world: World) -> Iterator[None]:
    """Check that no call within the block changes anything on a server."""
    before = len(world.journal.entries)
    yield
    changes = [entry["call"] for entry in world.journal.entries[before:] if entry["changes"]]
    assert not changes, changes


def dag(members: int = 2, product: str = "2019", **ex1: Any) -> dict[str, Any]:
    """Return an estate with one DAG, whose database is active on ex1. ``ex1``: its settings."""
    hosts = {f"ex{number}": {"product": product} for number in range(1, members + 1)}
    hosts["ex1"] |= ex1
    return {"hosts": hosts, "dags": {"DAG1": {"members": [*hosts], "databases": {"DB01": {"copies": [*hosts]}}}}}


def session_to(lab: Lab, name: str = "ex1", **options: Any) -> Any:
    """Open a session to a server."""
    host = lab.world.hosts[name]
    user, password = rf"{lab.world.prefix}\exadmin", lab.password("exadmin")
    if host.role == "edge":
        user, password = "edgeadmin", lab.world.accounts[f"{name}\\edgeadmin"].password
    way = Endpoint(host.address, host.port, user=user, password=password)
    return WindowsSession(way, host=name, clock=SteppedClock(), **options)


def shell_options(lab: Lab, name: str = "ex1") -> dict[str, Any]:
    """Return the options with which an action for a server reaches the cmdlets, on other servers if there are any."""
    hosts = lab.world.hosts
    return {
        "servers": [host.address for other, host in hosts.items() if other != name] or [hosts[name].address],
        "port": lab.exchange_port,
        "transport": "negotiate",
        "user": rf"{lab.world.prefix}\exsetup",
        "password": lab.password("exsetup"),
    }


def perform(lab: Lab, action: Any, host: str = "ex1", **options: Any) -> dict[str, Any]:
    """Run an action that uses cmdlets, and return its result."""
    result: dict[str, Any] = run(action.ActionModule, {**shell_options(lab, host), **options}, session_to(lab, host))
    return result
