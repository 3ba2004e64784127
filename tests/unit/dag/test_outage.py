# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cost to a DAG if members go down without a reserve."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.outage import (
    database_loss_objections,
    has_quorum_without,
    is_drained,
)
from ansible_collections.mailops.exchange.tests.unit.dag.one_database import BLOCKED, DOWN, FAILED, dag

#: Case -> the states of the nodes that stay while EX0 goes down, whether the witness works, and the quorum.
VOTES = {
    "two of three": ("up up", False, True),
    "a paused node votes": ("up paused", False, True),
    "a joining node does not": ("up joining", False, False),
    "half, with the witness": ("up", True, True),
    "half, with a dead witness": ("up", False, False),
    "less than half, with the witness": ("up down", True, False),
}


@pytest.mark.parametrize(("others", "witness_works", "expected"), VOTES.values(), ids=VOTES)
def test_quorum(others, witness_works, expected):
    voters = {f"EX{number}": state for number, state in enumerate(["up", *others.split()])}
    assert has_quorum_without(voters, ["EX0"], witness_works=witness_works) == expected


#: Case -> the DAG, and whether EX1 is drained.
DRAINED = {
    "a database can fail back": (dag(on="21"), False),
    "blocked": (dag(on="21", EX1=BLOCKED), True),
    "it moves its databases away": (dag(on="21", EX1={"move_now": True}), True),
    "paused": (dag(on="21", EX1={"node": "paused"}), True),
    "blocked with an active database": (dag(on="12", EX1=BLOCKED), False),
    "blocked with the only copy": (dag(on="1", EX1=BLOCKED), True),
}


@pytest.mark.parametrize(("group", "expected"), DRAINED.values(), ids=DRAINED)
def test_drained(group, expected):
    assert is_drained(group, "EX1") == expected


#: Case -> the DAG, whether the outage of single copies is accepted, and the objections to losing EX1.
LOSSES = {
    "another copy takes over": (dag(on="12"), False, []),
    "the other copy has failed": (dag(on="12", copies={"EX2": FAILED}), True, ["DB would lose its last usable copy."]),
    "it is not active there": (dag(on="21", EX2=DOWN), False, []),
    "the only copy": (dag(on="1"), False, ["DB has its only copy on EX1."]),
    "the only copy, accepted": (dag(on="1"), True, []),
    "dismounted": (dag(on="1", db={"mounted": False}), False, []),
}


@pytest.mark.parametrize(("group", "accepted", "expected"), LOSSES.values(), ids=LOSSES)
def test_databases(group, accepted, expected):
    found = database_loss_objections(group, ["EX1"], accepts_single_copies=accepted)
    assert [objection.what for objection in found] == expected
