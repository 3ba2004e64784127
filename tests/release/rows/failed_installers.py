# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary cases beside the rule that an exit code proves no rollback of a security update."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SINGLE, install_by_hand, interrupt
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

ROLLS_BACK = [{"host": "ex2", "on": "install", "do": "roll_back"}]
VERIFY = {"verify": USUAL["verify"]}


def install_by_hand_long_after_a_rollback(lab: Bench) -> None:
    assert lab.run().outcome == "stopped"
    install_by_hand(lab)
    lab.settle()
    lab.world.hosts["ex2"].events.clear()


def install_by_hand_after_an_unwatched_failure(lab: Bench) -> None:
    interrupt(lab)
    install_by_hand(lab)
    lab.settle()


def wrap_the_log_after_an_unwatched_success(lab: Bench) -> None:
    interrupt(lab)
    lab.world.hosts["ex2"].events.clear()


ROWS = {
    "a_run_has_seen_the_rollback": Row(
        SINGLE,
        install_by_hand_long_after_a_rollback,
        VERIFY,
        faults=ROLLS_BACK,
        may_break={11: "an administrator updates a server that is in service"},
    ),
    "a_manual_installation_is_logged": Row(
        SINGLE, install_by_hand_after_an_unwatched_failure, APPLY | VERIFY, faults=ROLLS_BACK
    ),
    "the_event_of_a_success_is_gone": Row(SINGLE, wrap_the_log_after_an_unwatched_success, APPLY | VERIFY),
}
