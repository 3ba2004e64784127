# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The copies that may become active, also as a named target or as a standby copy."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag import activation, standby
from ansible_collections.mailops.exchange.tests.unit.dag.one_database import BLOCKED, LOST, dag

INTRASITE = {"policy": "IntrasiteOnly", "site": "Milan"}
FULL = {"max_preferred": 0}


#: Case -> the DAG, and whether EX2 is a target by itself, and when it is named.
TARGETS = {
    "healthy": (dag(), True, True),
    "lagged": (dag(copies={"EX2": {"lag": 60}}), False, False),
    "it moves its databases away": (dag(EX2={"move_now": True}), False, False),
    "activation suspended": (dag(copies={"EX2": {"activation_suspended": True}}), False, True),
    "blocked": (dag(EX2=BLOCKED), False, True),
    "in another site": (dag(EX2={"site": "Milan"}), True, True),
    "only for its own site": (dag(EX2=INTRASITE), False, True),
    "only for its own site, and nothing is active": (dag(EX2=INTRASITE, db={"active": None}), True, True),
    "a standby copy beside an ordinary one": (dag(EX2=BLOCKED, standby_copies=True), False, True),
    "only standby copies": (dag(EX2=BLOCKED, EX3=BLOCKED, standby_copies=True), True, True),
    "the ordinary copy is lost": (dag(EX2=BLOCKED, EX3=LOST, standby_copies=True), True, True),
    "a failed index": (dag(copies={"EX2": {"index": "Failed"}}), False, False),
    "no copy has an index": (dag(on="12", copies={"EX1": {"index": "Failed"}, "EX2": {"index": "Failed"}}), True, True),
}


@pytest.mark.parametrize(("group", "by_itself", "when_named"), TARGETS.values(), ids=TARGETS)
def test_targets(group, by_itself, when_named):
    assert ("EX2" in activation.switchover_targets(group, "DB")) == by_itself
    assert ("EX2" in activation.switchover_targets(group, "DB", original="EX2")) == when_named


@pytest.mark.parametrize(("mounted", "serves"), [(True, True), (None, False)])
def test_the_active_copy_serves_if_it_is_mounted_whatever_its_policy(mounted, serves):
    group = dag(EX1=BLOCKED, db={"mounted": mounted})
    assert activation.activation_block_reason(group, "DB", "EX1") is None
    assert (activation.obstacle(group, "DB", "EX1") is None) == serves


@pytest.mark.parametrize(
    ("states", "expected"), [(["Failed", None], True), ([None], False), (["Failed", "Healthy"], False)]
)
def test_a_missing_index_needs_proof(states, expected):
    assert activation.has_no_index(states) == expected


#: Case -> changes of the members, those that are away, and the standby target.
STANDBY = {
    "Exchange finds a target": ({"EX2": BLOCKED}, [], None),
    "all are blocked": ({"EX2": BLOCKED, "EX3": BLOCKED}, [], ("EX2", False)),
    "the first is away": ({"EX2": BLOCKED, "EX3": BLOCKED}, ["EX2"], ("EX3", False)),
    "all are at their preferred limit": ({"EX2": FULL, "EX3": FULL}, [], ("EX2", True)),
    "the maximum is never exceeded": ({"EX2": {"max_active": 0}}, ["EX3"], None),
}


@pytest.mark.parametrize(("members", "away", "expected"), STANDBY.values(), ids=STANDBY)
def test_standby_target(members, away, expected):
    assert standby.find_standby_target(dag(standby_copies=True, **members), "DB", away) == expected


CU6 = "15.0.995.29"
CU7 = "15.0.1044"
ALL_BLOCKED = dag(EX2=BLOCKED, EX3=LOST, standby_copies=True)

#: Case -> the DAG, the build, and whether clients lose their databases without EX1.
CLIENTS = {
    "before CU7": (ALL_BLOCKED, CU6, True),
    "since CU7": (ALL_BLOCKED, CU7, False),
    "an unknown build": (ALL_BLOCKED, "", True),
    "one is not blocked": (dag(EX2=BLOCKED, standby_copies=True), CU6, False),
    "no standby copies": (dag(EX2=BLOCKED, EX3=BLOCKED), CU6, False),
    "no other member": (dag(1, "1", standby_copies=True), CU6, False),
}


@pytest.mark.parametrize(("group", "build", "expected"), CLIENTS.values(), ids=CLIENTS)
def test_clients_of_blocked_members(group, build, expected):
    assert bool(standby.client_access_objections(group, "EX1", build)) == expected
