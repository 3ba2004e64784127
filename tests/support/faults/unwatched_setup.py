# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A night in which the first Setup is watched, or outlasts its run."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

SCANNER = "SMSMSE"
FILE_SCANNER = "McShield"
SHORT_WAIT = {"mailops_exchange_install_timeout": 300}
"""The operator comes in time, but Setup takes longer."""
FAULTS = {"failed_step": "component_fails", "file_in_use": "file_in_use"}


@contextmanager
def night(
    folder: Path, topology: str, method: str, result: str = "good", *, imitated: bool = False, **operator: Any
) -> Iterator[Bench]:
    """Yield a lab whose servers have scanners. ``result``: that of the first Setup; ``restart`` holds for all."""
    estate = ESTATES[topology]
    setup = {"minutes": 10, "exit_code": 3010 if result == "restart" else 0}
    own = {"setup": setup, "services": {SCANNER: "running", FILE_SCANNER: "running"}}
    if topology.startswith("2003"):
        own["hotfixes"] = ["KB831464"]
    hosts = {name: host | own for name, host in estate["hosts"].items()}
    whole = {**estate, "speed": 0, "weather": "calm", "hosts": hosts, "operator": estate.get("operator", {}) | operator}
    settings = extra(topology) | {"mailops_exchange_setup_method": method, "mailops_exchange_install_timeout": 2400}
    folder.mkdir(exist_ok=True)
    with bench(complete(whole), folder, extra=settings, imitated=imitated) as lab:
        if result in FAULTS:
            fault = {"on": "install", "do": FAULTS[result], "times": 1}
            at_first_setup(lab, lambda host: lab.world.faults.load([{"host": host.name, **fault}]))
        yield lab


def at_first_setup(lab: Bench, action: Any) -> None:
    """Call ``action`` with the host on which the next Setup starts."""
    actions = [action]

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_started" and actions:
            actions.pop()(facts["host"])

    lab.world.observers.append(observe)


def kill_during_setup(lab: Bench) -> None:
    """Run apply, and kill it half a minute into its first Setup."""
    at_first_setup(lab, lambda _host: lab.world.clock.after(30, lambda: lab.world.kill_controller("run")))
    assert lab.run().killed


def pass_time(lab: Bench, minutes: float) -> None:
    """Let the servers and the operator work without a run."""
    with lab.world.clock.lock:
        lab.world.clock.sleep(minutes * 60)


def files_of_attempts(host: Any) -> list[str]:
    """Return the calls, reports, open confirmations and marks of a failure that a server has."""
    top = host.files.find(f"{host.system_root}\\mailops")
    names = [name for entry in (top.children.values() if top else ()) for name in (entry.name, *entry.children)]
    endings = ("failed.txt", "operator.txt", "in-use.txt")
    return sorted(name for name in map(str.lower, names) if name.endswith(endings) or name.startswith("confirm-"))
