# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module nlb_info: the state of a front-end of the lab in its pool."""

import pytest

from ansible_collections.mailops.exchange.plugins.action import nlb_info, nlb_node
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import machine, pool_session
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeSession, on, run
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import both_timeouts, failing, responds_late


def test_a_front_end_is_read_as_the_plan_takes_it() -> None:
    result = on(pool_session(), nlb_info.ActionModule, {"set": "web"})
    assert result["rotation"] == {"set": "web", "method": "nlb", "state": "in", "held": False}
    assert result["balancing"]["state"] == "converged"
    assert result["changed"] is False


def test_check_mode_sends_only_the_query() -> None:
    session = pool_session()
    assert on(session, nlb_info.ActionModule, {"set": "web"}, check=True)["rotation"]["state"] == "in"
    assert "wlbs query" in " ".join(session.lines)
    assert session.changes == []


def test_without_a_set_nothing_is_said_about_one() -> None:
    result = on(pool_session("mbx1"), nlb_info.ActionModule, {})
    assert result["rotation"] is None
    assert result["balancing"] is None
    assert result["failed"] is False
    assert on(pool_session("mbx1"), nlb_info.ActionModule, {"method": "nlb"})["failed"]


@pytest.mark.parametrize("method", ["auto", "nlb"])
def test_a_set_without_network_load_balancing_is_refused(method: str) -> None:
    result = on(pool_session("mbx1"), nlb_info.ActionModule, {"set": "web", "method": method})
    assert result["failed"]
    assert "mailops_exchange_rotation: hook" in result["remedy"]


@pytest.mark.parametrize(("method", "state"), [("hook", None), ("none", "in")])
def test_other_methods_ask_nobody(method: str, state: str | None) -> None:
    session = FakeSession()
    result = run(nlb_info.ActionModule, {"set": "web", "method": method}, session)
    assert result["rotation"] == {"set": "web", "method": method, "state": state}
    assert session.sent == []
    assert run(nlb_info.ActionModule, {"method": method}, session)["rotation"] is None


@both_timeouts
def test_a_host_that_is_starting_is_waited_for(timeout: int, in_time: bool) -> None:
    session = pool_session()
    responds_late(machine(session))

    assert ("rotation" in on(session, nlb_info.ActionModule, {"set": "web", "reach_timeout": timeout})) is in_time


@pytest.mark.parametrize("command", ["wlbs query", "wmic"])
def test_one_of_its_two_sources_may_fail(command: str) -> None:
    with failing(command):
        assert on(pool_session(), nlb_info.ActionModule, {"set": "web"})["rotation"]["state"] == "in"


def test_a_failed_query_is_no_state() -> None:
    with failing("wlbs query"), failing("wmic"):
        result = on(pool_session(), nlb_info.ActionModule, {"set": "web"})

    assert result["rotation"]["state"] == "unknown"


@pytest.mark.ci
def test_a_server_that_a_task_has_taken_out_is_held() -> None:
    session = pool_session()
    on(session, nlb_node.ActionModule, {"state": "out"})
    result = on(session, nlb_info.ActionModule, {"set": "web"})
    assert result["rotation"] == {"set": "web", "method": "nlb", "state": "out", "held": True, "by_administrator": True}
    assert result["balancing"]["held"] is True
    assert result["balancing"]["clusters"][0]["starts_with_windows"] is False
