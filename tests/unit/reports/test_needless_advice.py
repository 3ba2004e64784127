# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last lines repeat neither their advice nor the operator's mistake."""

import shlex

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.settings.setting_meaning import (
    find_mistake_in_stated,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.command_line import repeats_mistake
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import NextStep
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import slips
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.check import GivenVariable, check


def refusal_of(name, value):
    return check({"ex1": [GivenVariable(name, value)]})[0]["what"]


LANES = refusal_of("mailops_exchange_lanes", "many")
EXCLUSION = next(iter(slips.missed_exclusions(["!EX1"], {"all": ["ex1"]}, {"ex1": "ex1"})))["what"]
TIME = next(iter(slips.ignored_time("stop_after", "04:00", None)))["what"]
#: The typed options, the problem, what the next step changes, and whether it would repeat the mistake.
COMMANDS = {
    "missing quotes": ("-e 'stated=Change owner: release_notes'", find_mistake_in_stated("Change").what, {}, True),
    "unknown setting": ("-e mailops_exchange_catalog=x", refusal_of("mailops_exchange_catalog", "x"), {}, True),
    "invalid value": ("--extra-vars=mailops_exchange_lanes=many", LANES, {}, True),
    "missing prefix": ("-e stop_after=04:00", TIME, {}, True),
    "one dash": ("-c heck", slips.unknown_connection("heck")["what"], {}, True),
    "exclusion": ("--limit all,!EX1", EXCLUSION, {}, True),
    "the step has another limit": ("--limit all,!EX1", EXCLUSION, {"limit": []}, False),
    "or another value": (
        "-e mailops_exchange_lanes=many",
        LANES,
        {"variables": {"mailops_exchange_lanes": "1"}},
        False,
    ),
    "in the inventory": ("-e mailops_exchange_canary=true", LANES, {}, False),
    "in a file of variables": ("-e @site.yml", LANES, {}, False),
    "in a catalogue": ("-e mailops_exchange_catalogue=x", "mailops_exchange_catalogue: x is invalid", {}, False),
    "the same word by chance": ("-e maintenance=left", "maintenance mode has not ended", {}, False),
}


@pytest.mark.parametrize(("options", "problem", "changes", "is_repeated"), COMMANDS.values(), ids=COMMANDS)
def test_a_mistake_in_the_command_is_recognized(options, problem, changes, is_repeated):
    typed = shlex.split(f"ansible-playbook mailops.exchange.apply {options}")
    assert repeats_mistake(NextStep("Then", **changes), typed, [problem]) is is_repeated
