# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates and events for the tests of the guards in the modules."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.exchange import windows_updates
from ansible_collections.mailops.exchange.lab.exchange.security_updates import SecurityUpdate
from ansible_collections.mailops.exchange.lab.windows.environment import SYSTEM
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    after,
    organization,
    server,
    type_commands,
    wait,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import Site, site, task

SU = "exchange-2026-10-su"
PACKAGE = "exchangese-rtm-kb5128895"
SERVER = {"product": "se", "os": "server2022", "setup": {"minutes": 5}}
SINGLE = {"update": SU, "hosts": {"ex2": SERVER}}
EDGE = {"update": SU, "hosts": {"ex2": {**SERVER, "role": "edge"}}}

NOT_APPROVED = {"approved_plan": "0" * 64}
WINDOW_ENDED = {"mailops_exchange_stop_after": "2000-01-01 00:00"}

ENTER = task("server_maintenance", state="entered")
LEAVE = task("server_maintenance", state="left")
COPY = task("update_package", update=SU)
INSTALL = task("update_install", update=SU)
RESTART = task("host_restart", reason="test")


def dag(members: int, **copies: list[str]) -> dict[str, Any]:
    """Return an estate with one DAG. Each database is active on its first server."""
    hosts = {f"ex{number + 1}": SERVER for number in range(members)}
    databases = {name: {"copies": servers} for name, servers in copies.items()}
    return {"update": SU, "hosts": hosts, "dags": {"DAG1": {"members": list(hosts), "databases": databases}}}


PAIR = dag(2, A=["ex1", "ex2"], B=["ex2", "ex1"])
"""A run begins with ex2, as in the other estates."""


@contextmanager
def estate(written: dict[str, Any], folder: Path, *faults: dict[str, Any]) -> Iterator[Site]:
    settings = {"mailops_exchange_verify_package": "size"}
    with site({**written, "settings": settings}, folder, list(faults)) as here:
        yield here


def interrupt(lab: Bench) -> None:
    """Kill a run when its first installer has started, and let that end."""
    after(lab, "installer_started", 30)
    assert lab.run().killed
    wait(lab, 1800)


def install_by_hand(lab: Bench, kind: str = "security update", minutes: int = 20) -> None:
    """Let an administrator start an installer on ex2, and return when it is at work."""
    world, host = lab.world, lab.world.hosts["ex2"]
    host.setup = {**host.setup, "minutes": minutes}
    context = host.context(SYSTEM if host.role == "edge" else f"{world.prefix}\\exsetup", "interactive")

    def install() -> None:
        if kind == "security update":
            SecurityUpdate(context, "update.exe", world.packages.package(PACKAGE), ["/passive"], ["/passive"]).run()
        else:
            windows_updates.install(context, world.packages.package("windows2022-kb5066782"))

    world.clock.spawn(install)
    wait(lab, 240)
    assert host.installing


def activate(lab: Bench, *components: str) -> None:
    """Let an administrator activate components of ex2."""
    lines = [
        f"Set-ServerComponentState EX2 -Component {name} -Requester Maintenance -State Active" for name in components
    ]
    type_commands(lab, "ex2", [*lines, "Restart-Service MSExchangeTransport"])


def move_database_back(lab: Bench) -> None:
    """Let an administrator activate the database B on ex2."""
    activate(lab, "HighAvailability")
    type_commands(
        lab, "ex2", ["Resume-ClusterNode EX2", "Set-MailboxServer EX2 -DatabaseCopyAutoActivationPolicy Unrestricted"]
    )
    with lab.world.clock.lock:
        organization(lab).refresh()
        group = organization(lab).dags["DAG1"]
        database = next(each for each in group.databases if each.name == "B")
        for seconds in group.moving(database, "EX2"):
            lab.world.clock.sleep(seconds)


def watch_restarts(lab: Bench) -> list[str]:
    """Return a list that gets the name of each server that is restarted from now on."""
    restarted: list[str] = []
    lab.world.observers.append(lambda kind, facts: restarted.append(facts["host"].name) if kind == "shutdown" else None)
    return restarted


def is_out(lab: Bench) -> bool:
    """Return whether ex2 refuses users or mail."""
    edge = lab.world.hosts["ex2"].more.edge
    return not edge.takes_mail if edge else server(lab, "ex2").offline


def broken_rules(lab: Bench) -> list[str]:
    """Return the acts so far that have broken a rule. What is still out of service is no such act."""
    return [f"{each.rule}: {each.what}" for each in lab.world.referee.violations]


def report(run: Ended) -> str:
    """Return the problems and the follow-up tasks of a run."""
    problems = [f"{each['what']} {each['remedy']}" for each in run.record["problems"]]
    return " ".join([*problems, *run.record["due"]])
