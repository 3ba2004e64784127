# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which members of an Exchange 2003 pool return to service after its update has stopped."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.pool_member import describe_unfinished
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.pool_return import (
    LEFT,
    READING,
    UPDATED,
    Member,
    PoolReturn,
    decide,
    is_left_out,
    pool_return,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.progress import ROTATION
from ansible_collections.mailops.exchange.tests.support.data.small_run import DONE, seen_by, turn

OLD = {"has_new_level": False, "missing_updates": ["sp2", "fix"], "unfinished": "", "serves_web": True}
NEW = {**OLD, "has_new_level": True, "missing_updates": []}
FOUND_WITH_SP2 = {**OLD, "missing_updates": ["fix"]}
FOUND_UPDATED = {**OLD, "missing_updates": []}
BUSY = {**OLD, "unfinished": "has a running Setup"}


def drained_earlier(state: Any) -> Member:
    return Member(state, by_earlier_run=True)


def decided(fe1: Member, fe2: Member, *updated: str, updates_exchange: bool = True, by_nlb: bool = True) -> PoolReturn:
    return decide("web", {"fe1": fe1, "fe2": fe2}, updated, updates_exchange=updates_exchange, by_nlb=by_nlb)


@pytest.mark.parametrize(
    ("fe1", "fe2", "joining"),
    [
        pytest.param(Member(OLD), Member(OLD), ["fe1", "fe2"], id="drained by this run"),
        pytest.param(drained_earlier(OLD), drained_earlier(OLD), ["fe1", "fe2"], id="drained by an earlier run"),
        pytest.param(Member(FOUND_WITH_SP2), Member(OLD), ["fe1", "fe2"], id="they have served with these levels"),
        pytest.param(drained_earlier(OLD), Member(OLD, is_out=False), ["fe1"], id="one has never left"),
    ],
)
def test_an_unchanged_pool_returns(fe1: Member, fe2: Member, joining: list[str]) -> None:
    assert decided(fe1, fe2) == {"joining": joining, "advice": ""}


def test_an_update_of_windows_changes_no_pool() -> None:
    member = drained_earlier(FOUND_UPDATED)
    assert decided(member, member, "fe3", updates_exchange=False)["joining"] == ["fe1", "fe2"]


def test_an_administrators_member_stays_out() -> None:
    decision = decided(Member(OLD), Member(OLD, by_administrator=True))
    assert decision["joining"] == ["fe1"]
    assert decision["advice"].startswith("fe2: stays out of the unchanged pool web, because no run is known")


@pytest.mark.parametrize(
    ("fe1", "fe2", "advice"),
    [
        pytest.param(Member(OLD), Member(NEW), "ansible fe2 -m", id="one is updated"),
        pytest.param(Member(NEW), Member(NEW), "ansible fe1,fe2 -m", id="a hook fails after both"),
        pytest.param(*[drained_earlier(FOUND_UPDATED)] * 2, "ansible fe1,fe2 -m", id="that hook fails again"),
        pytest.param(drained_earlier(OLD), drained_earlier(FOUND_WITH_SP2), "ansible fe2 -m", id="one was ahead"),
        pytest.param(Member(OLD), Member(BUSY), "ansible fe1 -m", id="Setup runs"),
        pytest.param(Member(OLD), Member(None), "ansible fe1 -m", id="one is unread"),
        pytest.param(Member(OLD), Member({**NEW, "serves_web": False}), "ansible fe1 -m", id="the new one lacks IIS"),
        pytest.param(Member(OLD), Member(NEW, by_administrator=True), "ansible fe1 -m", id="the new one was out"),
        pytest.param(Member(BUSY), Member(BUSY), "No member is fit", id="Setup runs on both"),
        pytest.param(Member(OLD), Member(None, is_out=False), "Let only fe2 serve", id="the updated one serves"),
    ],
)
def test_a_changed_pool_only_gets_advice(fe1: Member, fe2: Member, advice: str) -> None:
    decision = decided(fe1, fe2)
    assert decision["joining"] == []
    assert advice in decision["advice"]


def test_no_old_member_joins_one_that_an_earlier_run_has_finished() -> None:
    assert decided(drained_earlier(OLD), drained_earlier(OLD), "fe3")["joining"] == []


def test_the_advice_fits_another_load_balancer() -> None:
    assert decided(Member(NEW), Member(OLD), by_nlb=False)["advice"] == (
        "fe1, fe2: stays out of the pool web, because fe1 has a new version. To serve users now with one version,"
        " enable fe1 in your load balancer."
    )


@pytest.mark.parametrize(
    ("found", "words"),
    [
        ({}, ""),
        ({"job": {"attempt": "waiting"}}, ""),
        ({"job": {"phase": "finished", "reported": True}}, ""),
        ({"programs": ["setup.exe"]}, "has a running Setup"),
        ({"job": {"phase": "armed"}}, "has a running Setup"),
        ({"job": {"phase": "interrupted"}}, "has a Setup that was interrupted"),
        ({"job": {"attempt": "failed"}}, "has a failed Setup that no run has reported yet"),
        ({"now": {"failed_setup": "sp2-failed.txt"}}, "has a Setup that is marked as failed"),
        ({"in_use": ["store.exe"]}, "had a file in use during Setup"),
        ({"job": {"restart_pending": True}}, "needs a restart"),
        ({"now": {"pending_restart": True}}, "needs a restart"),
        ({"now": {"pending_restart": True}, "was_pending": True}, ""),
        ({"now": {"pending_restart": True}, "was_pending": True, "was": "out"}, "needs a restart"),
    ],
)
def test_what_an_installer_has_left_unfinished(found: dict[str, Any], words: str) -> None:
    now = {"pending_restart": False, **found.get("now", {})}
    before = {"exchange": {"pending_restart": "was_pending" in found}, "rotation": {"state": found.get("was", "in")}}
    jobs = [{"phase": "none", **found.get("job", {})}]
    assert describe_unfinished(now, before, jobs, found.get("programs", []), found.get("in_use", [])) == words


IN = {"set": "web", "method": "nlb", "state": "in"}
HELD = {**IN, "state": "out", "held": True}
HAS_LEFT = {ROTATION: IN, LEFT: True}


def run_on_pool(first: Any, second: Any, keys: Any = None, **run: Any) -> Any:
    """Return a run on two members with these variables. ``keys``: of their turns."""
    results = {"ex1": first, "ex2": second}
    usual = {"role": "exchange2003_frontend", "set": "web", "mates": list(results), "updates": ["sp2"]}
    turns = {name: turn(name, 0, **usual | (keys or {})) for name in results}
    facts = {name: {"rotation": variables[ROTATION]} for name, variables in results.items()}
    return seen_by(plan={"turns": turns, "load_balanced": {"web": list(results)}}, facts=facts, results=results, **run)


LEFT_OUT = {
    "both have left": (HAS_LEFT, HAS_LEFT, {}, True),
    "one could not leave": (HAS_LEFT, {ROTATION: IN}, {}, False),
    "an earlier run has drained one": ({ROTATION: IN}, {ROTATION: HELD}, {}, True),
    "this run has returned it": ({ROTATION: IN}, {ROTATION: HELD}, {"ex2": DONE}, False),
    "one is updated": (HAS_LEFT | {UPDATED: True}, HAS_LEFT, {}, True),
    "both are": (HAS_LEFT | {UPDATED: True}, HAS_LEFT | {UPDATED: True}, {}, False),
    "its return was considered": (HAS_LEFT, HAS_LEFT | {READING: {"member": OLD}}, {}, False),
    "no balancer": (HAS_LEFT | {ROTATION: {**IN, "method": "none"}}, HAS_LEFT, {}, False),
    "no lock": (HAS_LEFT, HAS_LEFT, {"run": {"locked": []}}, False),
    "no turn": (HAS_LEFT, HAS_LEFT, {"name": "idle"}, False),
    "no pool": (HAS_LEFT, HAS_LEFT, {"keys": {"set": None}}, False),
    "another role": (HAS_LEFT, HAS_LEFT, {"keys": {"role": "exchange_dag"}}, False),
}


@pytest.mark.parametrize(("first", "second", "run", "is_out"), LEFT_OUT.values(), ids=LEFT_OUT)
def test_when_the_return_of_a_pool_is_considered(first: Any, second: Any, run: Any, is_out: bool) -> None:
    assert is_left_out(run_on_pool(first, second, **run)) is is_out


@pytest.mark.parametrize(
    ("found", "joins"),
    [(IN, True), (HELD, True), ({**HELD, "held": False}, False), ({**HELD, "by_administrator": True}, False)],
    ids=["by-this-run", "by-an-earlier-run", "no-state-file", "by-an-administrator"],
)
def test_only_a_member_that_a_run_has_taken_out_joins(found: Any, joins: bool) -> None:
    unchanged = HAS_LEFT | {READING: {"member": OLD}}
    decision = pool_return(run_on_pool(unchanged, unchanged | {ROTATION: found}))
    assert decision["joining"] == (["ex1", "ex2"] if joins else ["ex1"])
