# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module nlb_node: a front-end of the lab leaves its pool, and joins it again."""

from contextlib import nullcontext

import pytest

from ansible_collections.mailops.exchange.lab.programs.nlb import CONTROL
from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.plugins.action import nlb_info, nlb_node
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import in_our_role, pool_session
from ansible_collections.mailops.exchange.tests.support.estates.modern import unchanged
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeSession, on, run
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    LATE,
    both_timeouts,
    failing,
    intercepted,
    take_short_steps,
    takes_effect_late,
)

STEP = {
    "index": 3,
    "host": "fe1",
    "cluster": None,
    "step": "leave_rotation",
    "object": "web",
    "phase": "leave",
    "before": {"rotation": "in"},
    "after": {"rotation": "out"},
}


def test_out_and_in_again() -> None:
    session = pool_session()
    left = on(session, nlb_node.ActionModule, {"state": "out", "step": STEP})
    assert left["changed"]
    assert left["after"] == {"rotation": "out"}
    assert left["step"]["step"] == "leave_rotation"
    assert left["diff"] == {"before": {"rotation": "in"}, "after": {"rotation": "out"}}
    assert not on(session, nlb_node.ActionModule, {"state": "out"})["changed"]
    joined = on(session, nlb_node.ActionModule, {"state": "in", "timeout": 300})
    assert joined["changed"]
    assert joined["msg"] == "The server is in the rotation."
    assert [line for line in session.changes if line.startswith("wlbs")] == [
        "wlbs drainstop",
        "wlbs suspend",
        "wlbs resume",
        "wlbs start",
    ]
    assert joined["before"] == {"rotation": "out"}
    assert joined["after"] == {"rotation": "in"}
    assert not on(session, nlb_node.ActionModule, {"state": "in"})["changed"]


def test_the_message_says_when_connections_were_ended() -> None:
    result = on(pool_session(), nlb_node.ActionModule, {"state": "out", "timeout": 30})
    assert result["forced"]
    assert result["msg"].endswith("The drain timed out, and the remaining connections were closed.")


def test_check_mode_answers_from_the_plan_or_from_the_host_and_changes_nothing() -> None:
    session = pool_session()
    planned = on(session, nlb_node.ActionModule, {"state": "out", "step": STEP}, check=True)
    assert planned["changed"]
    assert session.lines == []
    seen = on(session, nlb_node.ActionModule, {"state": "out"}, check=True)
    assert seen["changed"]
    assert seen["after"] == {"rotation": "out"}
    assert not on(session, nlb_node.ActionModule, {"state": "in"}, check=True)["changed"]
    assert session.changes == []
    wrong = on(session, nlb_node.ActionModule, {"state": "in", "step": STEP}, check=True)
    assert wrong["failed"]
    assert "rotation = out" in wrong["msg"]


@pytest.mark.parametrize(
    ("state", "found", "changed"), [("out", "in", True), ("out", "out", False), ("in", "draining", True)]
)
def test_the_operators_balancer_is_believed(state: str, found: str, changed: bool) -> None:
    session = FakeSession()
    arguments = {"state": state, "method": "hook", "found": found, "said": state}
    result = run(nlb_node.ActionModule, arguments, session)
    assert result["changed"] == changed
    assert result["before"] == {"rotation": found}
    assert result["after"] == {"rotation": state}
    assert session.sent == []


@pytest.mark.parametrize(("state", "words"), [("out", "out of its"), ("in", "in its")])
def test_the_operators_balancer_that_did_not_do_it_is_a_failure(state: str, words: str) -> None:
    result = run(nlb_node.ActionModule, {"state": state, "method": "hook", "found": "in", "said": "draining"})
    assert result["failed"]
    assert words in result["msg"]
    assert "draining" in result["msg"]
    assert result["remedy"]


def test_a_hook_must_report_the_pool_state_of_the_host() -> None:
    assert "missing: found, said" in run(nlb_node.ActionModule, {"state": "out", "method": "hook"})["msg"]


@both_timeouts
def test_the_last_connection_is_waited_for(timeout: int, in_time: bool) -> None:
    result = on(pool_session(), nlb_node.ActionModule, {"state": "out", "timeout": timeout})

    assert result["failed"] is False
    assert result["forced"] == (not in_time)


@both_timeouts
def test_a_pool_that_converges_late_is_waited_for(monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool) -> None:
    session = pool_session()
    on(session, nlb_node.ActionModule, {"state": "out"})
    monkeypatch.setitem(table("balancing"), "converging", LATE)
    take_short_steps(session.world)

    result = on(session, nlb_node.ActionModule, {"state": "in", "timeout": timeout})

    assert result["failed"] is not in_time, result["msg"]


@pytest.mark.parametrize(
    ("before", "state", "command"),
    [
        ("in", "out", "reg add"),
        ("in", "out", "wlbs stop"),
        ("out", "in", "reg add"),
        ("out", "in", "wlbs resume"),
        ("out", "in", "wlbs start"),
    ],
)
def test_a_failed_command_fails_the_task(before: str, state: str, command: str) -> None:
    session = pool_session()
    on(session, nlb_node.ActionModule, {"state": before})

    with failing(command):
        result = on(session, nlb_node.ActionModule, {"state": state, "timeout": 60})

    assert result["failed"]


@pytest.mark.parametrize(("command", "forced"), [("wlbs drainstop", True), ("wlbs suspend", False)])
def test_a_server_leaves_the_rotation_without_one_of_its_commands(command: str, forced: bool) -> None:
    session = pool_session()

    with failing(command):
        result = on(session, nlb_node.ActionModule, {"state": "out", "timeout": 900})

    assert result["failed"] is False
    assert result["forced"] == forced
    assert not session.world.balancing.nlb(session.world.hosts["fe1"]).in_rotation


def test_a_forced_stop_that_takes_effect_late_is_waited_for(monkeypatch: pytest.MonkeyPatch) -> None:
    session = pool_session()
    balancing = session.world.balancing
    member = balancing.nlb(session.world.hosts["fe1"])
    states = []
    monkeypatch.setitem(CONTROL, "stop", lambda pool, *arguments: pool.stop(*arguments))

    with (
        takes_effect_late(session.world, balancing, "stop", seconds=20),
        intercepted("wlbs suspend", lambda call: states.append(member.state)),
    ):
        result = on(session, nlb_node.ActionModule, {"state": "out", "timeout": 10})

    assert result["failed"] is False
    assert result["forced"] is True
    assert states == ["stopped"]


@pytest.mark.ci
@pytest.mark.parametrize(
    ("is_run", "was_out", "by_administrator"), [(True, False, False), (True, True, True), (False, False, True)]
)
def test_who_took_it_out_is_saved_until_it_is_as_before(is_run: bool, was_out: bool, by_administrator: bool) -> None:
    session = pool_session()
    before = on(session, nlb_info.ActionModule, {})["balancing"]
    if was_out:
        session.run("wlbs stop", changes=True)
    with in_our_role() if is_run else nullcontext():
        assert on(session, nlb_node.ActionModule, {"state": "out"})["changed"]
    out = on(session, nlb_info.ActionModule, {"set": "web"})
    assert ("by_administrator" in out["rotation"]) is by_administrator
    assert not out["balancing"]["clusters"][0]["starts_with_windows"]
    on(session, nlb_node.ActionModule, {"state": "in"})
    assert on(session, nlb_info.ActionModule, {})["balancing"] == before


@pytest.mark.ci
@pytest.mark.parametrize("state", ["out", "in"])
def test_a_missing_or_unreadable_balancer_is_refused(state: str) -> None:
    assert "is not set up" in on(pool_session("mbx1"), nlb_node.ActionModule, {"state": state})["msg"]
    session = pool_session()
    with failing("wlbs query"), failing("wmic"), unchanged(session.world):
        assert "cannot be read" in on(session, nlb_node.ActionModule, {"state": state})["msg"]
