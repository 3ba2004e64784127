# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server's registry chooses neither where the cmdlets' account logs on, nor which server the cmdlets change."""

from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import exchange_info
from ansible_collections.mailops.exchange.plugins.filter.__internal.run import remote_shell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.server_names import KEY, contradiction

from ...support.sessions.action_runner import make

IP = "192.0.2.1"
FULL = "ex1.contoso.example"
SHORT = r"CONTOSO\exadmin"
UPN = "exadmin@contoso.example"
LONG = "exchange-server-01.contoso.example"
NEGOTIATE = {"transport": "negotiate"}


def read(given: str, host: str, address: str, user: str = SHORT, **variables: Any) -> dict[str, Any]:
    """Return the data of a server whose registry has the name ``given``, as the actions return it."""
    action = make(exchange_info.ActionModule, {})
    options = {"remote_addr": address, "remote_user": user}
    action._connection = SimpleNamespace(transport="mailops.exchange.winrm", get_option=options.__getitem__)
    action._templar = SimpleNamespace(template=lambda value: value)
    action._host_name, action._secrets, action._progress_lines = host, [], []
    action._host_variables = action._task_variables = variables
    computer, _, domain = given.partition(".")
    return action.confirm_names({"build": "15.2.1748.10", "computer_name": computer.upper(), "domain": domain or None})


def asked(given: str, host: str, address: str, user: str, shell: dict[str, str], **more: Any) -> str:
    listed = more.pop("listed", None)
    found = read(given, host, address, user, mailops_exchange_shell=shell, **more)
    (server,) = remote_shell([found], listed=listed)["servers"]
    return server


@pytest.mark.parametrize(
    ("given", "host", "address", "user", "by_kerberos", "by_others"),
    [
        (FULL, "ex1", FULL, SHORT, FULL, FULL),
        (FULL, "EX1.Contoso.Example.", IP, SHORT, FULL, FULL),
        (FULL, "mail-a", FULL.upper(), SHORT, FULL, FULL),
        (FULL, "EX1", IP, UPN, FULL, FULL),
        (FULL, "ex1", "ex1", UPN, FULL, FULL),
        ("exchange-server.contoso.example", "a", LONG, SHORT, LONG, LONG),
        # The inventory has no domain, or no name. Only Kerberos needs them, and confirms them.
        (FULL, "ex1", IP, SHORT, FULL, IP),
        (FULL, "mail-a", IP, UPN, FULL, IP),
        (FULL, IP, IP, SHORT, FULL, IP),
        (FULL, "ex1", "[2001:db8::1]", SHORT, FULL, "2001:db8::1"),
        # An alias in DNS, a zone for management, and a disjoint namespace
        (FULL, "a", "mail.contoso.example", SHORT, FULL, "mail.contoso.example"),
        (FULL, "ex1", "ex1.admin.test", SHORT, FULL, "ex1.admin.test"),
        ("ex1.dns.test", "ex1", IP, UPN, "ex1.dns.test", IP),
        ("ex1.dns.test", "ex1", "ex1.dns.test", UPN, "ex1.dns.test", "ex1.dns.test"),
        # The registry is wrong.
        ("ex1.evil.test", "ex1", FULL, UPN, FULL, FULL),
        ("ex1.contoso.evil.test", "ex1", FULL, SHORT, FULL, FULL),
        ("ex1.evil.test", "ex1", IP, SHORT, IP, IP),
        ("127.0.0.1", "ex1", IP, UPN, IP, IP),
        ("ex1.{{ 6 * 7 }}", "ex1", IP, SHORT, IP, IP),
        ("evil/x?.contoso.example", "ex1", IP, UPN, FULL, FULL),
    ],
)
def test_where_the_account_logs_on(
    given: str, host: str, address: str, user: str, by_kerberos: str, by_others: str
) -> None:
    assert asked(given, host, address, user, {}) == by_kerberos
    assert asked(given, host, address, user, NEGOTIATE) == by_others
    assert remote_shell([read(given, host, address, user)], {"transport": "basic"})["servers"] == [by_others]


def test_the_directory_confirms_a_name() -> None:
    listed = {"EX1": {"fqdn": FULL}}
    assert asked(FULL, "mail-a", IP, SHORT, NEGOTIATE, listed=listed) == FULL
    assert (
        asked(FULL, "ex1", IP, SHORT, NEGOTIATE, mailops_exchange_directory={"uri": "ldap://dc.contoso.example"})
        == FULL
    )
    assert asked("ex1.contoso.evil.test", "ex1", IP, SHORT, {}, listed=listed) == FULL
    assert asked("ex1.contoso.evil.test", "ex1", IP, SHORT, NEGOTIATE, listed=listed) == IP


def test_a_malformed_name_is_no_fact() -> None:
    found = read("ex*.{{ 6 * 7 }}", "ex1", IP)
    assert found["computer_name"] == "EX1"
    assert found["domain"] is None
    with pytest.raises(Refused, match=r'calls itself "EX\*", which is not a valid computer name'):
        read("ex*", IP, IP)


@pytest.mark.parametrize(
    ("host", "address", "other", "said"),
    [
        ("ex1", IP, None, "the inventory calls it EX1, which is another server"),
        ("mail-a", FULL, None, "the inventory calls it EX1, which is another server"),
        ("mail-a", IP, "192.0.2.2", "that is the host Ex2 of the inventory"),
        ("mail-a", IP, None, ""),
        ("ex1", "ex2.contoso.example", None, ""),
        # The other host is this one again, or the alias of a third one.
        ("mail-a", IP, IP, ""),
        ("mail-a", IP, "ex7.contoso.example", ""),
    ],
)
def test_a_server_that_calls_itself_ex2(host: str, address: str, other: str | None, said: str) -> None:
    groups = {"exchange_servers": [host, "Ex2"] if other else [host]}
    found = read("ex2.contoso.example", host, address, groups=groups, hostvars={"Ex2": {"ansible_host": other}})
    assert contradiction("EX2", found[KEY], {"EX1", "EX2"}) == (said and f"it calls itself EX2, but {said}")
