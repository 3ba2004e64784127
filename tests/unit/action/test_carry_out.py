# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Several modules with one logon: each works as it does alone, and starts without any state of the previous one."""

from __future__ import annotations

import json
from types import SimpleNamespace
from typing import Any

import pytest

from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.mailops.exchange.plugins.action.carry_out import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.cmdlets import shell_for

from ...support.sessions.action_runner import FakeSession, make, run

SHELL = {
    "cmdlets": "remote",
    "servers": ["ex2"],
    "user": "u",
    "password": "p",
    "transport": "negotiate",
    "scheme": None,
    "port": None,
}


def link(**options: Any) -> Any:
    """Return the connection as it is at the start of a loop's item."""
    made = connection_loader.get("mailops.exchange.winrm", PlayContext())
    variables = {"inventory_hostname": "ex1", "ansible_user": "u", "ansible_password": "p", **options}
    made.set_options(var_options=variables)
    made.lasting = True
    return made


def test_the_result_is_that_of_the_module() -> None:
    session = FakeSession()
    alone = run(ActionModule, {"module": "server_check", "options": {"web_port": 0, "servers": []}}, session)
    assert "look" in alone
    assert not alone["failed"]
    assert session.sent


@pytest.mark.parametrize(
    "arguments",
    [
        {"module": "server_chek", "options": {"password": "hunter2"}},
        {"module": "server_check", "options": {"pasword": "hunter2"}},
        {"module": "server_check", "options": ["hunter2"]},
        {"module": "server_check", "password": "hunter2"},
        {},
    ],
)
def test_invalid_input_is_reported_without_secrets(arguments: dict[str, Any]) -> None:
    session = FakeSession()
    result = run(ActionModule, arguments, session)
    assert result["failed"]
    assert "cannot run as written" in result["msg"]
    assert not session.sent
    assert "hunter2" not in json.dumps(result)


def test_the_defaults_of_a_play_are_those_of_the_module() -> None:
    action = make(ActionModule, {"module": "exchange_info", "options": {"step": None}})
    name = "mailops.exchange.exchange_info"
    action._task.module_defaults = [{name: {"database_timeout": 1}}, {name: {"database_timeout": "{{ 3 }}"}}, {"x": {}}]
    action._templar = SimpleNamespace(template=lambda value: {**value, "database_timeout": 3})
    assert action._module_defaults(name) == {"database_timeout": 3}
    assert action._module_defaults("mailops.exchange.server_check") == {}


def test_an_item_that_another_host_carries_out_ends_the_connection_of_the_one_before() -> None:
    sessions = [FakeSession(), FakeSession()]
    for session in sessions:
        run(ActionModule, {"module": "server_check", "options": {"web_port": 0, "servers": []}}, session)
    assert sessions[0].closed > sessions[1].closed


def test_the_next_item_has_the_same_session_and_nothing_of_the_last_one() -> None:
    connection = link()
    with connection.open_session(read_only=False) as first:
        first.mutated = True
        first.prefetched["ver"] = []
    with connection.open_session(read_only=False) as second:
        assert second is first
        assert connection.connected
        assert not second.mutated
        assert not second.prefetched
    assert connection.open_session(read_only=True) is not first
    connection.close()
    assert connection.open_session(read_only=False) is not first


def test_another_host_or_account_has_a_session_of_its_own() -> None:
    connection = link()
    first = connection.open_session(read_only=False)
    connection.set_options(var_options={"inventory_hostname": "ex2", "ansible_user": "u", "ansible_password": "p"})
    assert connection.open_session(read_only=False) is not first


def test_the_cmdlets_are_asked_by_the_same_shell() -> None:
    connection = link()
    session = connection.open_session(read_only=False)
    usual = {**SHELL, "ca_file": None, "validate_certs": True, "timeout": 600}
    with shell_for(session, usual, print) as first:
        first.warnings.append("of the first")
    with shell_for(session, {**usual, "timeout": 60}, print) as second:
        assert second is first
        assert second.warnings == []
    with shell_for(session, {**usual, "user": "another"}, print) as other:
        assert other is not first, "no other one is open meanwhile"
        assert list(session.companions.values()) == [other], "no other one is open meanwhile"
    session.close()
    assert not session.companions
