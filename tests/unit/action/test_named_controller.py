# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The domain controller that an Exchange server names for `begin`: DNS must list it for a domain that was typed."""

from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import first_inventory as module
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused

from ...support.sessions.action_runner import FakeConnection, FakeSession

LISTED = {
    "contoso.example": {"dc1.contoso.example", "dc2.contoso.example"},
    "emea.contoso.example": {"dc3.emea.contoso.example"},
}
EX1 = "ex1.contoso.example"
USER = "exadmin@CONTOSO.EXAMPLE"


def controller(monkeypatch: pytest.MonkeyPatch, told: str, server: str, user: str) -> tuple[str, FakeConnection]:
    """Return the controller to log on to, or the refusal, and the connection to the server."""
    monkeypatch.setattr(module, "read_controllers", lambda domain: LISTED.get(domain, set()))
    monkeypatch.setattr(module, "controller_of", lambda session: told)
    action = module.ActionModule.__new__(module.ActionModule)
    action._options, action._connection = {"server": server}, FakeConnection(FakeSession())
    try:
        return action._ask_server_for_controller(user), action._connection
    except Refused as refused:
        assert "-e controller=dc1.contoso.example" in refused.remedy
        return refused.message, action._connection


@pytest.mark.parametrize(
    ("told", "server", "user", "found"),
    [
        ("dc2.contoso.example", EX1, r"CONTOSO\exadmin", "dc2.contoso.example"),
        ("dc2.contoso.example", "192.0.2.1", USER, "dc2.contoso.example"),
        ("dc3.emea.contoso.example", "ex3.emea.contoso.example", USER, "dc3.emea.contoso.example"),
        ("contoso.example", EX1, USER, "dc1.contoso.example"),
        (EX1, EX1, USER, "but DNS does not list it"),
        ("dc3.emea.contoso.example", EX1, USER, "but DNS does not list it"),
        ("{{7*6}}.example", EX1, USER, 'names "((7*6)).example"'),
    ],
)
def test_only_a_listed_controller_is_taken(
    monkeypatch: pytest.MonkeyPatch, told: str, server: str, user: str, found: str
) -> None:
    assert found in controller(monkeypatch, told, server, user)[0]


@pytest.mark.parametrize(
    ("server", "user"), [("ex1", r"CONTOSO\exadmin"), ("192.0.2.1", r"CONTOSO\a.b.c"), ("ex1", "exadmin@mail.example")]
)
def test_without_dns_nobody_logs_on(monkeypatch: pytest.MonkeyPatch, server: str, user: str) -> None:
    said, connection = controller(monkeypatch, "dc1.contoso.example", server, user)
    assert f"DNS lists no domain controller for the domain of {server} or {user}" in said
    assert connection.opened == []


@pytest.mark.parametrize(
    ("typed", "written"),
    [("dc1", "dc1.contoso.example"), ("dc1.contoso.example", "dc1.contoso.example"), ("192.0.2.1", "192.0.2.1")],
)
def test_the_inventory_has_the_name_that_kerberos_knows(typed: str, written: str) -> None:
    """An operator who types an address may have no DNS that knows the names."""
    domains = {"contoso.example": ["dc1.contoso.example", "dc2.contoso.example"], "emea.contoso.example": ["dc3"]}
    directory: Any = SimpleNamespace(uri=f"ldap://{typed}:389", host=typed, servers_to_log_on_to=dict)
    directory.realms = lambda: (domains, USER)
    assert module._read_directory(directory).uri == f"ldap://{written}:389"
