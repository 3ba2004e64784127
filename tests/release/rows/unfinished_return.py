# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that a run has not completely returned, and a reinstall that has not done its work."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SINGLE, interrupt
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, disable, put_back, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

BUILD = "15.2.2562.56"
PATCHED = {**SINGLE, "hosts": {"ex2": {**SERVER, "build": BUILD}}}
IN_POOL = {**SERVER, "load_balanced": "web", "balancer": "nlb"}
EARLY_APPLY = {"early apply": USUAL["early apply"]}


def disable_transport_a_week_after_a_manual_return(lab: Bench) -> None:
    interrupt(lab)
    put_back(lab, "ex2")
    wait(lab, 7 * 86400)
    disable(lab, "ex2", "MSExchangeTransport")


def interrupt_reinstall(lab: Bench) -> None:
    after(lab, "installer_started", 30)
    assert lab.run("reinstall", limit=["ex2"]).killed
    lab.settle()


def log_the_first_installation(lab: Bench) -> None:
    lab.world.hosts["ex2"].log_event("Application", "MsiInstaller", 1022, "information", BUILD, [BUILD])
    wait(lab, 1800)


ROWS = {
    "a_person_disables_transport": Row(SINGLE, disable_transport_a_week_after_a_manual_return, EARLY_APPLY | APPLY),
    "a_page_answers_403_since_the_update": Row(
        {**SINGLE, "hosts": {"ex1": {**IN_POOL, "build": BUILD}, "ex2": {**IN_POOL, "protocols": {"owa": 403}}}},
        commands=APPLY | EARLY_APPLY,
    ),
    "an_interrupted_reinstall_has_succeeded": Row(PATCHED, interrupt_reinstall, APPLY),
    "an_interrupted_reinstall_has_failed": Row(
        PATCHED,
        interrupt_reinstall,
        APPLY,
        faults=[{"host": "ex2", "on": "install", "do": "services_disabled", "code": 1603}],
    ),
    "a_crash_during_reinstall": Row(
        PATCHED,
        log_the_first_installation,
        {"reinstall": Command("reinstall", ["ex2"])},
        faults=[{"host": "ex2", "on": "install", "do": "crash", "at": "files"}],
    ),
}
