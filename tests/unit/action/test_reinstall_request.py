# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only a person starts the playbook reinstall, and the last lines lead to it and away from it."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.reinstall_request import find_problems
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.command_line import command_for
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import Cause, Situation, next_step
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.check import GivenVariable
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.server_state import ServerState

ON = {"exchange_roll_reinstall": True}
TYPED = {**ON, "ansible_limit": "ex1"}


@pytest.fixture(autouse=True)
def _without_timer(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("TRIGGER_UNIT", raising=False)


def refusal(variables: Any = TYPED, inventory: Any = (), settings: Any = (), extra: Any = ()) -> str:
    problems = find_problems(variables, {"ex1": dict(inventory)}, {"ex1": list(settings)}, dict(extra))
    return " ".join(problem["what"] for problem in problems)


def test_a_person_may_start_it_and_no_setting_can() -> None:
    assert refusal() == ""
    assert "has no --limit" in refusal(ON)
    assert "is no setting" in refusal(inventory=ON)
    assert "is no setting" in refusal(extra=ON)
    assert "is operator" in refusal(settings=[GivenVariable("mailops_exchange_setup_method", "operator")])


@pytest.mark.parametrize("variable", ["TRIGGER_UNIT", "MAILOPS_EXCHANGE_RUN_FOLDER"])
def test_a_timer_starts_apply_but_not_reinstall(monkeypatch: pytest.MonkeyPatch, variable: str) -> None:
    monkeypatch.setenv(variable, "exchange.timer")
    assert "A timer or a schedule" in refusal()
    assert refusal({}) == ""


def test_a_schedule_of_awx_does_not_start_it() -> None:
    job = {"awx_job_id": 7}
    assert refusal(extra=job) == ""
    assert "A timer or a schedule" in refusal(extra={**job, "awx_schedule_id": 3, "awx_schedule_name": "Monthly"})


BROKEN = {"failing_web": ["ex2"], "to_reinstall": ["ex2"]}


@pytest.mark.parametrize(
    ("typed", "cause", "found", "advised"),
    [
        ("apply -k -e approved_plan=abc", Cause.PROBLEM, BROKEN, "reinstall -k --limit ex2"),
        ("verify", Cause.NOT_PATCHED, BROKEN, "reinstall --limit ex2"),
        ("apply", Cause.PROBLEM, {"failing_web": ["ex2"]}, "apply"),
        ("apply", Cause.PROBLEM, {**BROKEN, "states": {"ex1": ServerState.INTERRUPTED}}, "apply"),
        ("reinstall --limit ex2 --check", Cause.SUCCESS, {"check_mode": True}, "reinstall --limit ex2"),
        ("reinstall --limit ex2", Cause.SUCCESS, {}, "verify --limit ex2"),
        ("reinstall --limit ex2", Cause.PROBLEM, {}, "reinstall --limit ex2"),
        ("reinstall --limit ex2", Cause.PROBLEM, {"failing_web": ["ex2"]}, "verify --limit ex2"),
    ],
    ids=["stopped", "verify", "no-security-update", "return-first", "checked", "cured", "refused", "not-cured"],
)
def test_the_next_command(typed: str, cause: Cause, found: dict[str, Any], advised: str) -> None:
    step = next_step(Situation(typed.split()[0], cause, **found))
    assert step
    words = f"ansible-playbook mailops.exchange.{typed}".split()
    assert command_for(step, words) == f"ansible-playbook mailops.exchange.{advised}"
