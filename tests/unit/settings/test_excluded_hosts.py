# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers outside of a run: the operator's statements about them, and which of them are front-ends."""

from ansible_collections.mailops.exchange.plugins.filter.__internal.run import (
    describe_excluded_hosts,
    of_hosts,
    remote_shell,
    shell_host,
)


def test_front_ends_by_the_operator_their_set_or_the_directory() -> None:
    variables = {
        "fe1": {"mailops_exchange_front_end": "yes"},
        "fe2": {"mailops_exchange_load_balanced": "web"},
        "fe3.contoso.example": {},
        "mbx1": {"mailops_exchange_front_end": ""},
    }
    servers = {"FE3": {"name": "FE3", "front_end": True}, "MBX1": {"name": "MBX1", "front_end": False}}
    found = describe_excluded_hosts(variables, variables, servers)
    assert found["front_ends"] == {"fe1": True, "fe2": None, "fe3.contoso.example": None, "mbx1": None}
    assert {host for host, name in found["sets"].items() if name} == {"fe2"}
    assert found["named"] == ["fe3.contoso.example"]
    assert found["wanted"] == ["fe1", "fe2", "fe3.contoso.example"]


def test_a_variable_of_several_hosts() -> None:
    assert of_hosts(["a", "b"], {"a": {"found": 1}, "b": {}}, "found", {}) == {"a": 1, "b": {}}


def test_cmdlets_are_asked_of_the_servers_that_have_them() -> None:
    """Exchange 2003 has no remote shell. A setting may be a text, as surveys return it."""
    today = {"build": "15.2.1748.24", "computer_name": "EX1", "domain": "contoso.example"}
    found = [today, {"build": 7638, "computer_name": "OLD"}, {}, None, {**today, "computer_name": "EX2", "domain": ""}]
    found.append({**today, "build": "15.2.2562.17", "computer_name": "NEWEST"})
    usual = {"servers": ["newest.contoso.example", "ex1.contoso.example", "ex2"], "user": "me", "password": "secret"}
    assert remote_shell(found, None, "me", "secret") == usual
    host = {"ansible_connection": "psrp", "ansible_psrp_user": "me", "ansible_password": "secret"}
    assert remote_shell(found, None, "deploy", host=host) == usual
    assert remote_shell(found, '{"user": "other"}', "me", "secret") == {**usual, "user": "other"}
    away = remote_shell(found, {"servers": ["10.1.2.3", "Ex1", "ex2"]}, "me", "secret", ["ex1.contoso.example"])
    assert away["servers"] == ["10.1.2.3", "ex2", "Ex1"]


def test_run_once_queries_use_the_account_of_a_reachable_server() -> None:
    older, edge, today = {"build": 7638}, {"build": "15.2.1748.24", "role": "edge"}, {"build": "15.2.1748.24"}
    found = {"a": None, "b": {"exchange": older}, "c": {"exchange": edge}, "d": {"exchange": today}}
    assert shell_host(found, "a") == "d"
    assert shell_host({"a": {"unreachable": "gone"}}, "a") == "a"
