# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words for lost settings."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import lost
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.check import GivenVariable
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.lost import LostLine, LostSettings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.advice import advising


def lost_line(setting, file="/site/hosts.yml"):
    return LostSettings(lines=[LostLine(PREFIX + setting, file, 7)])


def blanked(setting):
    return LostSettings(blanked=[GivenVariable(PREFIX + setting, None, "/site/site.yml, line 3")] * 2)


def test_each_file_is_named_once_with_its_settings_and_lines():
    lines = [LostLine("b", "/one", 3), LostLine("a", "/one", 12), LostLine("a", "/two\x1b[2J", 1)]
    assert [problem["what"] for problem in lost.problems(LostSettings(lines))] == [
        "This run does not get a and b from /one, lines 3 and 12",
        "This run does not get a from /two [2J, line 1",
    ]


@pytest.mark.parametrize(
    ("found", "in_awx", "words"),
    [
        (lost_line("stop_after"), False, "below 'vars:' of your servers' group"),
        (lost_line("stop_after"), False, "end it with '# mailops: not for every run'"),
        (lost_line("stop_after"), True, "Change that in Git, and sync the project"),
        (lost_line("hosts"), False, "mailops_exchange_hosts has to be set with -e"),
        (lost_line("hosts"), True, "mailops_exchange_hosts has to be set in the variables of each job template"),
        (blanked("hosts"), False, "Set that variable with -e:"),
        (blanked("rehearsal"), False, "Set that variable in the inventory, or with -e:"),
        (blanked("rehearsal"), False, "add | default('') to it"),
    ],
)
def test_the_remedy_fits_the_setting(found, in_awx, words):
    with advising(in_awx=in_awx):
        (problem,) = lost.problems(found)
    assert words in problem["remedy"]


@pytest.mark.parametrize(
    ("in_lab", "end"),
    [(False, "Until then, apply would be refused."), (True, "with your own inventory, apply would be refused.")],
)
def test_a_warning_announces_the_refusal(in_lab, end):
    (warning,) = lost.refusal_warnings(lost.problems(lost_line("canary")), in_lab=in_lab)
    assert warning.endswith(end)


@pytest.mark.parametrize("in_awx", [False, True])
def test_the_advised_variables_pass_every_lost_setting(in_awx):
    with advising(in_awx=in_awx):
        assert lost.only_resumes(lost.variables_to_resume())


@pytest.mark.parametrize("end", ["", "+6h", "2036-01-01 00:00"])
def test_no_other_window_does(end):
    assert not lost.only_resumes({f"{PREFIX}start_after": "", f"{PREFIX}stop_after": end})


def test_resuming_in_awx_needs_no_blank_answer():
    with advising(in_awx=True):
        remedy = lost.interruption_problem(["n1"])["remedy"]
    assert '"Maintenance window start" with "2000-01-01 00:00"' in remedy
