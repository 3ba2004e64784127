# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which objections to a plan do not apply to the rest of an interrupted update."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.run.plan_objections import (
    Launch,
    may_finish_begun_servers,
    refuse_unapproved_steps,
    refuse_unrehearsed,
)

PLAN = {"digest": "a" * 64, "scope_digest": "b" * 64, "begun": [], "steps": [], "updates": ["su"], "options": {}}
BEGUN = {**PLAN, "begun": ["DAG1"]}
APPROVED = {**PLAN, "proof": {"scope": {"hosts": {"ex1": [], "ex2": []}}}}
FINISHES = {**BEGUN, "set_aside": ["ex3"]}
FIRST_DIGEST = "c" * 64
LIMITED = Launch(excluded_hosts=["ex2"], is_awx_job=False, is_relaunch=False)
RELAUNCHED = Launch(excluded_hosts=["ex2"], is_awx_job=True, is_relaunch=True)
#: The plan, the approved digest and plan, the launch, and words of the remedy.
CASES = {
    "a limit": (PLAN, "", None, LIMITED, None),
    "a relaunch on failed hosts": (PLAN, "", None, RELAUNCHED, "Include them"),
    "a relaunch on all hosts": (PLAN, "", None, Launch([], is_awx_job=True, is_relaunch=True), None),
    "a relaunch finishes begun work": (BEGUN, "", None, RELAUNCHED, None),
    "the same plan": (BEGUN, PLAN["digest"], None, LIMITED, None),
    "the same scope": (BEGUN, PLAN["scope_digest"], None, LIMITED, None),
    "another plan": (PLAN, FIRST_DIGEST, None, LIMITED, "Review"),
    "the approved plan is lost": (BEGUN, FIRST_DIGEST, None, LIMITED, "Copy the approved plan.json"),
    "another job has it": (BEGUN, FIRST_DIGEST, None, RELAUNCHED, "Relaunch the job"),
    "an approved server is excluded": (BEGUN, FIRST_DIGEST, APPROVED, LIMITED, "Include them"),
    "it only finishes": (FINISHES, FIRST_DIGEST, APPROVED, LIMITED, None),
    "but another update": ({**FINISHES, "updates": ["cu"]}, FIRST_DIGEST, APPROVED, LIMITED, "Include them"),
    "but with other options": ({**FINISHES, "options": {"lanes": 2}}, FIRST_DIGEST, APPROVED, LIMITED, "Include them"),
}


@pytest.mark.parametrize(("plan", "digest", "approved", "launch", "remedy"), CASES.values(), ids=CASES)
def test_the_approval_of_a_rerun(plan, digest, approved, launch, remedy):
    objection = refuse_unapproved_steps(plan, digest, approved, [], launch)
    if remedy:
        assert remedy in objection["remedy"]
    else:
        assert objection == {}


@pytest.mark.parametrize(
    ("plan", "approved", "excluded", "finishes"),
    [
        pytest.param(BEGUN, None, [], True, id="the approved plan is lost"),
        pytest.param(BEGUN, APPROVED, [], True, id="other steps"),
        pytest.param(BEGUN, APPROVED, ["ex3"], True, id="the approved limit"),
        pytest.param(BEGUN, APPROVED, ["ex2"], False, id="fewer servers"),
        pytest.param({**BEGUN, "updates": ["cu"]}, APPROVED, [], False, id="another update"),
    ],
)
def test_begun_servers_are_finished_unless_something_else_was_asked_for(plan, approved, excluded, finishes):
    launch = Launch(excluded, is_awx_job=False, is_relaunch=False)
    assert may_finish_begun_servers(plan, approved, launch) is finishes


@pytest.mark.parametrize(
    ("changes", "resumes", "is_refused"), [(True, False, True), (True, True, False), (False, False, False)]
)
def test_only_new_work_needs_a_rehearsal(changes, resumes, is_refused):
    objection = refuse_unrehearsed({**PLAN, "changes": changes, "resumes": resumes}, {}, in_awx=False)
    assert bool(objection) is is_refused
