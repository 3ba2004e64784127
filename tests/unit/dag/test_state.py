# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A DAG with the facts of its hosts, after a switchover, and with copies that have not recovered."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag import transient_states
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.unhealthy_copies import (
    find_unhealthy_copies,
    next_repairs,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import database, plain
from ansible_collections.mailops.exchange.tests.unit.dag.one_database import BLOCKED, FAILED, dag


def host(name="EX2", services=None, **facts):
    return {**read_host_facts({"exchange": {"computer_name": name, "services": services or {}}}, name), **facts}


PAUSED_BY_HAND = {"manual_maintenance": True, "nodes": {"ex2": "paused", "ex9": "paused"}}
A_RUN = {"words": "a run", "over": False}

#: Case -> the DAG, the facts of a host, and the DAG with them.
HOST_FACTS = {
    "nothing": (dag(EX2=BLOCKED | {"votes": False}), host(), dag(EX2=BLOCKED | {"votes": False})),
    "a run is at work": (dag(), host(at_work=A_RUN), dag(work_in_progress="a run")),
    "that run has ended": (dag(), host(at_work=A_RUN | {"over": True}), dag()),
    "a host of another DAG": (
        dag(),
        host("EX9", at_work=A_RUN, policy_before_block="Unrestricted", **PAUSED_BY_HAND),
        dag(),
    ),
    "a quarantine": (dag(), host(quarantined_until="noon"), dag(EX2={"quarantined_until": "noon"})),
    "a run has blocked it": (dag(EX2=BLOCKED), host(dag_note={"policy": "Unrestricted"}), dag()),
    "a switchover has blocked it": (dag(EX2=BLOCKED), host(policy_before_block="Unrestricted"), dag()),
    "it was unblocked since": (dag(), host(policy_before_block="IntrasiteOnly"), dag()),
    "paused by hand": (dag(), host(**PAUSED_BY_HAND), dag(EX2={"node": "paused"})),
    "paused by a run": (dag(), host(nodes={"ex2": "paused"}), dag()),
    "manual maintenance without a pause": (dag(), host(manual_maintenance=True), dag()),
}


@pytest.mark.parametrize(("group", "facts", "expected"), HOST_FACTS.values(), ids=HOST_FACTS)
def test_host_facts(group, facts, expected):
    assert group.with_host_facts([facts]) == expected


#: Case -> the state of the node, the end of its quarantine, and why it is unavailable.
QUARANTINE = {
    "back again": ("up", "noon", None),
    "quarantined": ("down", "noon", "its cluster has quarantined it until noon"),
    "only down": ("down", "", "its cluster node is down"),
}


@pytest.mark.parametrize(("node", "until", "why"), QUARANTINE.values(), ids=QUARANTINE)
def test_quarantine(node, until, why):
    assert dag(EX2={"node": node, "quarantined_until": until}).members["EX2"].why_unavailable == why


def statuses(group):
    return " ".join(copy.status for copy in group.databases["DB"].copies.values())


@pytest.mark.parametrize("before", [dag(), dag(copies={"EX1": {"status": "Healthy"}}, db={"active": None})])
def test_a_move_leaves_one_mounted_copy(before):
    assert statuses(before.move("DB", "EX2")) == "Healthy Mounted Healthy"


#: Case -> the copies of a database in an unknown state, the same afterwards, and whether it is mounted then.
SWITCHOVERS = {
    "mounting": ("Mounting Initializing Failed", "Mounted Healthy Failed", True),
    "the active copy has failed": ("Failed Resynchronizing Healthy", "Failed Healthy Healthy", None),
    "nothing moves": ("Mounted Healthy Failed", "Mounted Healthy Failed", None),
}


@pytest.mark.parametrize(("before", "after", "mounted"), SWITCHOVERS.values(), ids=SWITCHOVERS)
def test_the_end_of_a_switchover(before, after, mounted):
    copies = {f"EX{number}": {"status": status} for number, status in enumerate(before.split(), 1)}
    group = dag(copies=copies, db={"mounted": None})
    settled = transient_states.after_switchover(
        group, transient_states.moving_databases(transient_states.copy_states(group))
    )
    assert statuses(settled) == after
    assert settled.databases["DB"].mounted == mounted


def updated(state="running", start_type="auto", not_ready=None):
    """Return EX2, which has not recovered from its update, with the present state of its replication service."""
    unhealthy = {"member": {"not_ready": not_ready}, "services": ["MSExchangeRepl", "Removed"]}
    return host(services={"MSExchangeRepl": {"state": state, "start_type": start_type}}, unwell=unhealthy)


BEHIND = {"replay_queue": 500}
SERVICE = "Start-Service"
COPY = "DB\\EX2"

#: Case -> the copy on EX2, the facts of EX2, and what has to be repaired.
UNHEALTHY = {
    "healthy": ({}, updated(), []),
    "failed": (FAILED, updated(), [COPY]),
    "failed without an update": (FAILED, host(), []),
    "failed before the update": (FAILED, updated(not_ready=["DB"]), []),
    "suspended by hand": ({"status": "Suspended"}, updated(), []),
    "behind": (BEHIND, updated(), [COPY]),
    "lagged": (BEHIND | {"lag": 60}, updated(), []),
    "it waits for a service": (BEHIND, updated("stopped"), [SERVICE]),
    "failed, and a service is stopped": (FAILED, updated("stopped"), [SERVICE, COPY]),
    "the service is disabled": (BEHIND, updated("stopped", "disabled"), [COPY]),
}


@pytest.mark.parametrize(("copy", "facts", "repairs"), UNHEALTHY.values(), ids=UNHEALTHY)
def test_copies_that_have_not_recovered(copy, facts, repairs):
    group = plain(3, {"ELSEWHERE": "13"})
    group["databases"]["DB"] = database("12", EX2=copy)
    text = next_repairs([facts], {"DAG1": group})
    assert [words for words in (SERVICE, COPY) if words in text] == repairs
    assert bool(text) == bool(repairs)


def test_healthy_copies_have_no_remedy():
    assert find_unhealthy_copies(dag(), {"EX2": updated()}) == ("", "")
