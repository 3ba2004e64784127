# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which plans approve a second installation."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.approval import plan_differences
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld


@pytest.mark.parametrize(
    ("approved", "out", "is_accepted"), [("first", [], False), ("first", ["ex1"], True), ("second", [], True)]
)
def test_it_needs_its_own_approval_unless_it_has_begun(approved: str, out: list[str], is_accepted: bool) -> None:
    world = DagWorld()
    world.server("ex1")
    world.server("ex2")
    first = world.plan()
    second = {**first, "steps": [{**step, "again": step["step"] == "install_update"} for step in first["steps"]]}
    left = [step for step in second["steps"] if step["host"] not in out or step["step"] != "begin_maintenance"]
    current = {**second, "digest": "0" * 64, "begun": ["ex1"], "steps": left}
    assert (plan_differences(first if approved == "first" else second, current) == []) is is_accepted
