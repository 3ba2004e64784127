# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A DAG with a member that is declared dead, and has no active database."""

from ansible_collections.mailops.exchange.tests.release.comparison import Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import dag
from ansible_collections.mailops.exchange.tests.support.faults.administrator import wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench


def switch_off_ex4(lab: Bench) -> None:
    with lab.world.clock.lock:
        lab.world.mishaps.switch_off(lab.world.hosts["ex4"])
    wait(lab, 600)


ROWS = {
    "the_others_are_updated": Row(
        dag(4, A=["ex1", "ex2", "ex4"], B=["ex2", "ex3", "ex4"]),
        switch_off_ex4,
        {"apply": Command("apply", ["ex1", "ex2", "ex3"])},
        {"mailops_exchange_dead_members": ["EX4"]},
    ),
}
