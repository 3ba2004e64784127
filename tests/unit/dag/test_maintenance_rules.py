# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reserve of votes and copies while EX1 is in maintenance mode, and the remedy for each lack."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag import maintenance_checks as checks
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.remedies import RESTORE_VOTES, USE_STANDBY
from ansible_collections.mailops.exchange.tests.unit.dag.one_database import BLOCKED, DOWN, FAILED, LOST, dag

NO_VOTE = {"votes": False}


#: Case -> the DAG, the members that are out, and words of the remedy, if there is an objection.
QUORUM = {
    "a lost member has no vote": (dag(4, EX4=LOST, witness_works=False), "EX1", None),
    "too few beside a lost member": (dag(EX3=LOST), "EX1", "Remove EX3 from the DAG"),
    "a removed vote may be restored": (dag(5, EX4=DOWN | NO_VOTE, EX5=DOWN | NO_VOTE), "EX1", "EX4"),
    "the witness does not join three voters": (
        dag(6, EX4=NO_VOTE, EX5=NO_VOTE, EX6=NO_VOTE, witness_works=False),
        "EX1",
        None,
    ),
    "a removed vote": (dag(EX3=NO_VOTE), "EX1", RESTORE_VOTES),
    "no witness": (dag(2, "12", witness=None, witness_works=None), "EX1", "Configure a witness"),
    "a dead witness": (dag(2, "12", witness_works=False), "EX1", "Repair the witness"),
    "a dead witness, and it is down itself": (dag(2, "12", EX1=DOWN, witness_works=False), "EX1", "Repair the witness"),
    "no reserve for two at once": (dag(5), "EX1 EX2", "fewer members at once"),
    "a reserve for two at once": (dag(6), "EX1 EX2", None),
}


@pytest.mark.parametrize(("group", "out", "words"), QUORUM.values(), ids=QUORUM)
def test_quorum(group, out, words):
    found = checks.quorum_objections(group, *out.split())
    assert [words in objection.remedy for objection in found] == ([True] if words else [])


#: Case -> the DAG, the broken rule, and whether standby copies are advised.
COPIES = {
    "it has no copy": (dag(on="23", copies={"EX3": FAILED}, EX2=DOWN), None, False),
    "the other copy has failed": (dag(on="12", copies={"EX2": FAILED}), "last-copy", False),
    "the other copy has failed, with standby copies": (
        dag(on="12", copies={"EX2": FAILED}, standby_copies=True),
        "last-copy",
        False,
    ),
    "the other copy is blocked": (dag(on="12", EX2=BLOCKED), "last-copy", True),
    "the target is full": (dag(on="12", EX2={"max_preferred": 0}), "limit", True),
    "the target may exceed its limit": (dag(on="12", EX2={"max_preferred": 0}, standby_copies=True), None, False),
    "a passive copy needs no target": (dag(on="21", EX1={"max_active": 0}), None, False),
}


@pytest.mark.parametrize(("group", "rule", "advises_standby"), COPIES.values(), ids=COPIES)
def test_copies(group, rule, advises_standby):
    found = [(objection.rule, USE_STANDBY in objection.remedy) for objection in checks.copy_objections(group, "EX1")]
    assert found == ([(rule, advises_standby)] if rule else [])


#: Case -> the DAG, copies_left, the members beside EX1, words of the remedy, and words that it must not have.
TOO_FEW = {
    "other work": (dag(EX2=DOWN, work_in_progress="a run"), None, [], "Wait until", "accept fewer"),
    "a member is down": (dag(EX2=DOWN), None, [], "never comes back", "Add-Mailbox"),
    "a copy has failed": (dag(copies={"EX2": FAILED}), None, [], "accept fewer", "never comes back"),
    "the only partner is down": (dag(2, "12", EX2=DOWN), None, [], "EX2", "accept fewer"),
    "a member is updated, too": (dag(4), None, ["EX2"], "fewer members at once", "Add-Mailbox"),
    "more copies are asked for": (dag(on="12"), 2, [], "Add-Mailbox", "never comes back"),
}


@pytest.mark.parametrize(("group", "copies_left", "beside", "words", "wrong_words"), TOO_FEW.values(), ids=TOO_FEW)
def test_the_remedy_for_too_few_copies(group, copies_left, beside, words, wrong_words):
    (objection,) = checks.copy_objections(group, "EX1", copies_left, beside)
    assert words in objection.remedy
    assert wrong_words not in objection.remedy


#: Case -> the DAG, and words at the end of the advice about EX3.
MISSING = {
    "other work": (dag(EX3=DOWN, work_in_progress="a run"), "finished: a run."),
    "lost": (dag(4, EX3=LOST), "Remove-ClusterNode EX3."),
    "the others can do without it": (dag(4, EX3=DOWN, witness_works=False), "declare it dead"),
    "the others cannot": (dag(EX3=DOWN), "Remove-ClusterNode EX3."),
    "only paused": (dag(EX3={"node": "paused"}), "Resume-ClusterNode"),
}


@pytest.mark.parametrize(("group", "words"), MISSING.values(), ids=MISSING)
def test_the_advice_about_a_missing_member(group, words):
    assert words in checks.missing_member_advice(group, "EX3").rpartition("never comes back")[2]


def test_only_passive_copies_of_returning_members_catch_up():
    group = checks.after_maintenance(dag(copies={"EX2": FAILED, "EX3": FAILED}), ["EX1", "EX2"])
    assert [copy.status for copy in group.databases["DB"].copies.values()] == ["Mounted", "Healthy", "Failed"]
