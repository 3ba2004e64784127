# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The next step after a refusal for an excluded server whose installation is unfinished."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import DigestSource, next_step
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.advice import APPLY, PLAN, SAME
from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import BEGIN, ended

ALONE = {"ex1": "", "ex3": ""}
#: Each excluded server -> its pool, the server of the problem, whether a plan is approved, the playbook and its limit.
REFUSALS = {
    "a single server": (ALONE, "ex1", False, APPLY, ["ex1"]),
    "a member of a pool": ({"ex1": "web", "ex2": "web", "ex3": ""}, "ex1", False, APPLY, ["ex1", "ex2"]),
    "other servers are approved": (ALONE, "ex1", True, PLAN, ["ex1"]),
    "another problem": (ALONE, "n1", False, SAME, None),
}


@pytest.mark.parametrize(("excluded", "refused_for", "approved", "playbook", "limit"), REFUSALS.values(), ids=REFUSALS)
def test_the_step_includes_that_server(excluded, refused_for, approved, playbook, limit):
    record = Record(BEGIN)
    record.host_seen("n1", two_nodes().hosts["n1"]["exchange"])
    record.invocation.playbook = APPLY
    record.invocation.left_out = excluded
    record.invocation.unfinished_elsewhere.add("ex1")
    record.invocation.digest_sources = {"approved_plan": DigestSource.COMMAND} if approved else {}
    record.task_failed(refused_for, "A preflight check has failed.", refusal=True)

    step = next_step(record.situation(ended(record)))
    assert (step.playbook, step.limit) == (playbook, limit)
