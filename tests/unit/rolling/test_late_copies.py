# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which copies a rerun postpones, and how it announces its parts."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import LATE_COPIES, runbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.upcoming_steps import (
    describe_next_steps,
    plan_parts,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.digest import verified_digests
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.late_copies import postpone_copies
from ansible_collections.mailops.exchange.tests.support.data import planner_exchange55
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import with_set

PLANS = {
    "cluster": lambda: make_plan(two_nodes().estate(), [SP2], {}),
    "pool": lambda: make_plan(with_set(two_nodes(), "in", "in").estate(), [SP2], {}),
}


def postponed(plan, interrupted):
    postpone_copies(plan, {name: {**no_facts(), "under_way": name == interrupted} for name in plan["turns"]})
    return plan


@pytest.mark.parametrize("name", PLANS)
def test_only_copies_move_and_the_digest_stays(name):
    usual = PLANS[name]()
    assert postponed(PLANS[name](), None) == usual
    first = usual["waves"][0][0]
    plan = postponed(PLANS[name](), first)
    late = [step for steps in plan["late_copies"]["steps"].values() for step in steps]
    assert {step["step"] for step in late} == {"stage_package"}
    assert first not in plan["late_copies"]["steps"]
    assert usual["digest"] in verified_digests(plan)

    schedule = make_schedule(plan, {})
    assert [index for part in plan_parts(plan, schedule) for index in part.steps] == list(range(len(usual["steps"])))
    assert LATE_COPIES in runbook(plan, schedule)
    for step in late:
        period = schedule["steps"][step["index"]]
        if step["host"] not in plan["waves"][0]:
            assert schedule["waves"][0]["to"] <= period["from"] < period["to"] <= schedule["waves"][1]["from"]


def test_no_copy_comes_while_a_group_stays_offline_between_two_turns():
    plan = planner_exchange55.plan_of(planner_exchange55.hotfix_world())
    first = plan["waves"][0][0]
    assert plan["turns"][first]["goes_on"]
    assert "late_copies" not in postponed(plan, first)


@pytest.mark.parametrize(
    ("resumes", "out", "start"),
    [(False, [], "No user impact"), (True, [], "Next outage"), (False, ["n1"], "Still out of service: n1.")],
)
def test_only_a_first_run_says_that_users_notice_nothing(resumes, out, start):
    plan = {**PLANS["cluster"](), "resumes": resumes}
    lines = describe_next_steps(plan, make_schedule(plan, {}), [], "2026-11-22T22:00:00Z", out_of_service=out)
    assert lines[2].strip().startswith(start)
    assert "No user impact" not in "".join(lines[3:])
