# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A mail test that has failed in an earlier run of the change."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.whole_change import join_runs
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.subject import _alarms
from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import BEGIN, ended, rolled

STUCK = {"server": "mail/EVS1", "address": "192.0.2.9", "result": "stuck", "why": "it stays", "waiting": 1}
ALARM = "  MAIL DOES NOT FLOW through mail/EVS1: the test message is stuck in the queue (it stays)."
TASK = (
    "  - mail/EVS1: Send a message through it, and check that it arrives. An earlier test has failed, and no run has"
    " repeated it: the test message is stuck in the queue (it stays)."
)
#: The steps that the rerun takes, its own tests, and the lines about the failure.
RERUNS = {
    "done without a test": (None, [], [TASK]),
    "done after a test of another server": (None, [{**STUCK, "server": "s1", "result": "through"}], [TASK]),
    "done although it has failed again": (None, [STUCK], [ALARM]),
    "done, and it has passed": (None, [{**STUCK, "result": "through"}], []),
    "stopped before the test": (1, [], [ALARM]),
}


def run_with(tests, steps=None):
    record = rolled(two_nodes(), steps=steps)
    record.mail_tested(tests, BEGIN)
    return ended(record)


@pytest.mark.parametrize(("steps", "tests", "lines"), RERUNS.values(), ids=RERUNS)
def test_it_is_an_alarm_unless_the_run_is_done_without_that_test(steps, tests, lines):
    rerun = run_with(tests, steps)
    record = join_runs([run_with([STUCK])], rerun, rerun["closing"])
    assert [line for line in summary(record, "x") if "it stays" in line] == lines
    assert ("MAIL DOES NOT FLOW" in _alarms(record)) is (lines == [ALARM])
