# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A single server without a network, and a way to run the action server_maintenance for it."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.powershell.organization import Queue
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import server_maintenance
from ansible_collections.mailops.exchange.tests.support.estates.modern import session_to
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_messages import handed_over

FOUND = {"HubTransport": {"Sidelined": "Inactive"}, "Monitoring": {"Functional": "Active"}}


@contextmanager
def estate(
    faults: list[dict[str, Any]] | None = None, databases: dict[str, Any] | None = None, **ex1: Any
) -> Iterator[Lab]:
    hosts = {"ex1": {"product": "se", "components": FOUND, **ex1}, "ex2": {"product": "se"}}
    with Lab(complete({"speed": 0, "hosts": hosts, "databases": databases or {}}), faults) as lab, handed_over(lab):
        here = server(lab)
        here.queues += [Queue("Submission", "Undefined", 3), Queue(r"Shadow\7", "ShadowRedundancy", 5)]
        yield lab
        assert lab.trouble == []


def server(lab: Lab, name: str = "ex1") -> Any:
    (organization,) = lab.organizations.values()
    return organization.find(name)


def perform(lab: Lab, state: str, *, check: bool = False, **options: Any) -> dict[str, Any]:
    """Run the action for ex1, which uses ex2 for the cmdlets."""
    host, password = lab.world.hosts["ex1"], lab.password("exsetup")
    session = session_to(lab)
    arguments = {
        "state": state,
        "servers": [lab.world.hosts.get("ex2", host).address],
        "port": lab.exchange_port,
        "transport": "negotiate",
        "user": rf"{lab.world.prefix}\exsetup",
        "password": password,
        **options,
    }
    result: dict[str, Any] = run(server_maintenance.ActionModule, arguments, session, check=check)
    return result


def asked(lab: Lab) -> dict[str, dict[str, str]]:
    """Return the requested states of components, except for those that are active."""
    states = {
        name: {who: state for who, state in asked.items() if state != "Active"}
        for name, asked in server(lab).components.items()
    }
    return {name: states_of for name, states_of in states.items() if states_of}
