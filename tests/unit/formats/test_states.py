# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The types of states agree with the tables, and refuse no word at run time."""

from typing import get_args

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.states import StepName
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import read_step
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.steps import step_definitions


def test_the_type_has_the_steps_of_the_table() -> None:
    assert set(get_args(StepName)) == set(step_definitions())


def test_a_step_of_a_later_release_is_read() -> None:
    step = read_step({"step": "defragment", "phase": "night"}, "step")
    assert step["step"] == "defragment"
    assert step["phase"] == "night"
