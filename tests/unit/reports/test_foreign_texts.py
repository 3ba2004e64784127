# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A text of a server or of a survey neither forges a line of the output, nor stalls its filter."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.settings.survey_answers import (
    unknown_server_problem,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Service
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.last_resort import hide_quoted


@pytest.mark.parametrize("line_end", ["\n", "\r\n", "\u2028"])
def test_the_name_of_a_service_is_one_line(line_end):
    assert Service("scan", "running", "auto", f"Scanner{line_end}All done").display_name == "Scanner All done"


def test_an_unknown_answer_is_repeated_without_control_characters():
    problem = unknown_server_problem({"awx_job_id": 1, "reinstall_server": "ex9\x1b[2J"}, ["ex1"])
    assert "ex9" in problem
    assert problem.isprintable()


@pytest.mark.parametrize("start", ["Origin: x", "Origin: x\n", "Origin: x\n\n", "with", "undefined"])
def test_the_filter_of_the_mail_ends_on_a_long_line(start):
    text = start + " " * 500_000
    assert hide_quoted(text) == text
