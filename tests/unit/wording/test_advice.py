# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One command, in the words for a terminal and in those for AWX."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.advice import (
    NO_WINDOW,
    QUESTIONS,
    Command,
    advise,
    advising,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.commands import windows_name
from ansible_collections.mailops.exchange.tests.support.playbooks.obedient_operator import survey_of


@pytest.mark.parametrize(
    ("command", "at_terminal", "in_awx"),
    [
        (
            Command("reinstall", ["a", "b"], NO_WINDOW),
            "run mailops.exchange.reinstall --limit a,b"
            " -e mailops_exchange_start_after= -e mailops_exchange_stop_after=",
            'launch the template reinstall, and answer "Server" with "a,b", "Ignore the maintenance window" with "yes"',
        ),
        (Command("verify", []), "run mailops.exchange.verify without --limit", "launch the template verify"),
        (Command("apply", ["ex1"]), "run mailops.exchange.apply --limit ex1", "ask"),
        (Command(variables={"unasked": "a b"}), "add -e \"unasked='a b'\"", "ask"),
        (Command(variables={"approved_plan": ""}), "add -e approved_plan=", "ask"),
    ],
)
def test_awx_is_advised_only_what_a_survey_allows(command, at_terminal, in_awx):
    with advising(in_awx=True):
        assert advise("Then", command, otherwise="Then ask.") == f"Then {in_awx}."
    assert advise("Then", command) == f"Then {at_terminal}."


def test_the_questions_are_those_of_the_surveys():
    asked = survey_of("apply")[1] | survey_of("server_maintenance")[1]
    assert {asked[question]: question for question in QUESTIONS.values()} == QUESTIONS


@pytest.mark.parametrize("name", ['a" & b "', "%PATH%", "$(b)", "a\nb", "a\\", "a\u201d"])
def test_a_name_that_a_shell_would_interpret_is_not_offered_for_copying(name):
    assert windows_name(name) == '"ITS NAME"'
    assert windows_name("R&D Città") == '"R&D Città"'
