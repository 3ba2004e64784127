# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator who follows the advice after a kill, to the end of the night."""

from ansible_collections.mailops.exchange.tests.release.comparison import Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, interrupt
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import next_step


def follow_the_advice(lab: Bench) -> None:
    interrupt(lab)
    playbook = "verify"
    limit = None
    for _command in range(5):
        step = next_step(lab.run(playbook, limit=limit).situation)
        playbook = step.playbook
        if step.limit is not None:
            limit = step.limit or None
        if playbook not in ("apply", "verify"):
            return


ROWS = {
    "the_other_member_is_not_forgotten": Row(
        PAIR,
        follow_the_advice,
        {"verify": Command("verify")},
    ),
}
