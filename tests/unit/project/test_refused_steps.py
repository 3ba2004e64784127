# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run whose custom tasks were refused does not run them on a server's way back."""

from pathlib import Path

import pytest
import yaml
from jinja2.nativetypes import NativeTemplate

ROLES = Path(__file__).parents[3] / "roles"


def conditions(tasks):
    """Yield the value of ``custom_steps`` of each call of the way back."""
    for task in tasks:
        yield from conditions(task.get("block", []))
        if options := task.get("vars", {}).get("exchange_roll_return"):
            yield options["custom_steps"]


@pytest.mark.parametrize(
    "file", ["exchange_roll/tasks/run/interrupted_server.yml", "exchange_mailbox_server/tasks/put_back.yml"]
)
@pytest.mark.parametrize(
    ("plan", "they_run"), [({"turns": {}}, True), ({"turns": {}, "refusal": {"id": "plan"}}, False)]
)
def test_replaced_steps_need_a_plan_without_a_refusal(file, plan, they_run):
    (condition,) = conditions(yaml.safe_load((ROLES / file).read_text()))
    variables = {
        "exchange_roll_step_tasks": {"end_maintenance": "own.yml"},
        "exchange_roll_planned": {"plan": plan},
        "exchange_roll_current": plan,
    }
    assert NativeTemplate(condition).render(variables) is they_run
