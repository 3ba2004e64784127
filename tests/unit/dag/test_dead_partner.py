# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice for a stranded database names the loss before the command."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.dead_partner import (
    StrandedDatabase,
    problem_after_mount,
    stranded_remedy,
)


@pytest.mark.parametrize(
    ("copy_queue", "loss"),
    [
        (300, "at least 300 MB"),
        (0, "an unknown amount"),
        (None, "an unknown amount"),
        (2**63 - 42, "an unknown amount"),
    ],
)
def test_the_loss_is_named_before_the_command(copy_queue: int | None, loss: str) -> None:
    remedy = stranded_remedy([StrandedDatabase("Rossi's DB", "EX1", "EX2", copy_queue, "")])
    before, _cmdlet, arguments = remedy.partition("Move-ActiveMailboxDatabase")
    assert before.startswith("first bring EX1 back")
    assert f"Rossi's DB: {loss}" in before
    assert arguments.startswith(" 'Rossi''s DB' -ActivateOnServer EX2 ")


def test_the_advice_promises_no_redelivery_and_keeps_the_disks() -> None:
    remedy = stranded_remedy([StrandedDatabase("DB1", "EX1", "EX2", 0, "")])
    assert remedy.endswith("the lost messages may exist only on EX1, so keep its disks")


@pytest.mark.parametrize(("active_member", "may_have_lost"), [("EX2", True), ("EX1", False)])
def test_a_later_mount_may_have_lost_mail_only_on_another_member(active_member: str, may_have_lost: bool) -> None:
    problem = problem_after_mount({"DB1": "EX1"}, {"DB1": active_member})
    assert problem["what"].startswith("Mail is back for DB1")
    assert ("keep its disks" in problem["remedy"]) is may_have_lost
