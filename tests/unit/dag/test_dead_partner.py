# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice for a stranded database names the loss before the command."""

from __future__ import annotations

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.dead_partner import StrandedDatabase, stranded_remedy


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
