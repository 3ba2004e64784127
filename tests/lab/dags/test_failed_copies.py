# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A member returns from its restart without its data disk, so its copies are failed and suspended."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, estate
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, organization
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import type_command


def test_exchanges_error_and_the_resume_come_before_the_reseed(tmp_path: Path) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench

        def lose_the_disk() -> None:
            for database in organization(lab).databases:
                database.copy_on("ex2").lasting = "FailedAndSuspended"

        after(lab, "shutdown", 0, lose_the_disk)
        first = type_command(lab, "apply")
        rerun = type_command(lab, "apply", saved=[first.run.record])

    assert [screen.run.outcome for screen in (first, rerun)] == ["stopped", "refused"]
    for screen in (first, rerun):
        before, reseed, _rest = screen.last_lines.partition("-DeleteExistingFiles")
        assert reseed
        assert '"The copy is FailedAndSuspended."' in before
        assert r"Resume-MailboxDatabaseCopy A\EX2" in before
