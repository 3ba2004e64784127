# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bring ex2 into each state, as a standalone server, as a DAG member, and as a member whose partner is down."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    PAIR,
    SERVER,
    SU,
    activate,
    estate,
    install_by_hand,
    interrupt,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    after,
    disable,
    server,
    type_commands,
    wait,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

CU = "exchange2019-cu15"
PLACES = ("standalone", "member", "partner down")
_FAULTS = {
    "setup_broken_off": {"on": "install", "do": "exit", "at": "mailbox"},
    "half_installed": {"on": "install", "do": "crash", "at": "files"},
    "not_recovered": {"on": "start MSExchangeIS", "do": "fail", "times": 99},
}


def switch_off(lab: Bench, name: str) -> None:
    with lab.world.clock.lock:
        lab.world.hosts[name].crash(comes_back=False)
    wait(lab, 300)


def _leave_a_fresh_lock(lab: Bench) -> None:
    """For another control node a run is alive until its lock expires."""
    after(lab, "out", 0)
    assert lab.run().killed
    lab.processes.another_system()


def _return_in_part(lab: Bench) -> None:
    interrupt(lab)
    activate(lab, "ServerWideOffline")


def _start_an_installer(lab: Bench) -> None:
    interrupt(lab)
    install_by_hand(lab, "Windows update", minutes=90)


def _let_the_update_fail(lab: Bench) -> None:
    assert lab.run().status == 2
    lab.world.faults.faults.clear()
    lab.settle()


def _end_after_the_switchovers(lab: Bench) -> None:
    assert lab.run(between=lambda kill: kill() if server(lab, "ex2").activation_policy == "Blocked" else None).killed


def _hold(lab: Bench) -> None:
    assert lab.run("maintenance", limit=["ex2"], extra={"maintenance": "entered"}).status == 0


def _enter_manually(lab: Bench) -> None:
    request = "Set-ServerComponentState EX2 -Component ServerWideOffline -Requester Maintenance -State Inactive"
    type_commands(lab, "ex2", [request])


def _stop_the_store(lab: Bench) -> None:
    with lab.world.clock.lock:
        lab.world.hosts["ex2"].service_manager.set_at_once("MSExchangeIS", "stopped", "command")


STATES: dict[str, Callable[[Bench], None]] = {
    "in_service": lambda lab: None,
    "being_updated": _leave_a_fresh_lock,
    "interrupted": interrupt,
    "partly_returned": _return_in_part,
    "installer_running": _start_an_installer,
    "setup_broken_off": _let_the_update_fail,
    "half_installed": _let_the_update_fail,
    "not_recovered": _let_the_update_fail,
    "activation_blocked": _end_after_the_switchovers,
    "held": _hold,
    "manual_maintenance": _enter_manually,
    "offline_by_setup": lambda lab: server(lab, "ex2").ask("ServerWideOffline", "Functional", "Inactive"),
    "unreachable": lambda lab: switch_off(lab, "ex2"),
    "disabled": lambda lab: disable(lab, "ex2", "MSExchangeIS"),
    "stopped": _stop_the_store,
}


@contextmanager
def server_in(state: str, place: str, folder: Path) -> Iterator[Bench]:
    """Yield a lab in which ex2 has a state. Beside a standalone server, ex3 is another one."""
    written = {"update": SU, "hosts": {"ex2": SERVER, "ex3": SERVER}} if place == "standalone" else PAIR
    if state == "setup_broken_off":
        hosts = {name: {**SERVER, "product": "2019", "build": "15.2.1544.25"} for name in written["hosts"]}
        written = {**written, "update": CU, "directory": {"prepared_for": CU}, "hosts": hosts}
    faults = [{"host": "ex2", **_FAULTS[state]}] if state in _FAULTS else []
    with estate(written, folder, *faults) as here:
        STATES[state](here.bench)
        if place == "partner down":
            switch_off(here.bench, "ex1")
        yield here.bench
