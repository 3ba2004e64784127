# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Results tell what has happened to databases, even if the output of a cmdlet is late or lost."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import database_move
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import NoAnswer
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost, WaitTimeout
from ansible_collections.mailops.exchange.tests.support.estates.three_members import active, estate, perform

pytestmark = pytest.mark.ci

STEPS = [
    {"step": "move_database", "object": name, "node": "EX2", "host": "ex1", "before": {}, "after": {"active": "EX2"}}
    for name in ("DB01", "DB02")
]


def lose(monkeypatch: pytest.MonkeyPatch, error: Exception, identity: str) -> None:
    """Let the first changing cmdlet for an object do its work, and then raise an error in place of its output."""
    change, left = ExchangeShell.change, [error]

    def changed(shell: ExchangeShell, cmdlet: str, /, **parameters: Any) -> Any:
        output = change(shell, cmdlet, **parameters)
        if left and parameters.get("Identity") == identity:
            raise left.pop()
        return output

    monkeypatch.setattr(ExchangeShell, "change", changed)


@pytest.mark.parametrize("error", [ConnectionLost("lost"), WaitTimeout("late")], ids=str)
def test_a_database_that_was_moved_is_reported_as_moved(monkeypatch: pytest.MonkeyPatch, error: Exception) -> None:
    lose(monkeypatch, error, "DB01")
    with estate() as lab:
        done = perform(lab, database_move, steps=STEPS)
        assert active(lab)["DB01"] == "EX2"
    assert done["failed"] is False, done
    assert done["msg"] == "2 databases switched over.", done
    told = [(row["changed"], row["before"]["active"], row["after"]["active"]) for row in done["steps"]]
    assert told == [(True, "EX1", "EX2")] * 2


def test_moves_before_a_failure_stay_in_the_result(monkeypatch: pytest.MonkeyPatch) -> None:
    lose(monkeypatch, NoAnswer("no server answers"), "DB02")
    with estate() as lab:
        done = perform(lab, database_move, steps=STEPS)
    assert done["failed"] is True
    assert done["changed"] is True
    assert done["after"] == {"DB01": "EX2", "DB02": None}
    assert [(row["changed"], bool(row.get("failed"))) for row in done["steps"]] == [(True, False), (True, True)]
