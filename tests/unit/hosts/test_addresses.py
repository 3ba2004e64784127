# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses as people write them: IPv6 with and without brackets, with a zone, and with a port."""

import socket
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import addresses, diagnosis
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import NO_DNS, NO_SUCH_NAME, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint, WinrmSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import session as rpc

PORTS = {"ldaps": 636, "ldap": 389}


@pytest.mark.parametrize(
    ("written", "meant", "shown"),
    [
        ("mbx1.contoso.example", "mbx1.contoso.example", "mbx1.contoso.example:5985"),
        ("192.0.2.7", "192.0.2.7", "192.0.2.7:5985"),
        ("2001:db8::7", "2001:db8::7", "[2001:db8::7]:5985"),
        ("[2001:db8::7]", "2001:db8::7", "[2001:db8::7]:5985"),
        (" [fe80::7%25eth0] ", "fe80::7%eth0", "[fe80::7%eth0]:5985"),
        ("fe80::7%eth0", "fe80::7%eth0", "[fe80::7%eth0]:5985"),
        ("[no address]", "[no address]", "[no address]:5985"),
    ],
)
def test_an_address_is_read_and_shown(written: str, meant: str, shown: str) -> None:
    assert addresses.without_brackets(written) == meant
    assert addresses.format_address(addresses.without_brackets(written), 5985) == shown


@pytest.mark.parametrize(
    ("uri", "found"),
    [
        ("ldaps://dc1.contoso.example", ("ldaps", "dc1.contoso.example", 636)),
        ("LDAP://DC1:3268/", ("ldap", "dc1", 3268)),
        ("ldaps://[2001:db8::7]", ("ldaps", "2001:db8::7", 636)),
        ("ldaps://[2001:db8::7]:3269", ("ldaps", "2001:db8::7", 3269)),
        ("ldaps://2001:db8::7", ("ldaps", "2001:db8::7", 636)),
        ("ldaps://2001:db8::7:636", ("ldaps", "2001:db8::7", 636)),
        ("ldap://2001:db8::389", ("ldap", "2001:db8::389", 389)),
        ("ldaps://2001:db8:0:0:0:0:0:7:3636", ("ldaps", "2001:db8:0:0:0:0:0:7", 3636)),
        ("ldaps://fe80::7%eth0", ("ldaps", "fe80::7%eth0", 636)),
        ("ldaps://[fe80::7%25eth0]:3636", ("ldaps", "fe80::7%eth0", 3636)),
    ],
)
def test_an_address_of_a_directory(uri: str, found: tuple[str, str, int]) -> None:
    assert addresses.split(uri, PORTS) == found


@pytest.mark.parametrize("uri", ["dc1", "https://dc1", "ldaps://", "ldaps://dc1/x", "ldaps://dc1:x", "ldaps://a@dc1"])
def test_an_invalid_directory_address_is_refused(uri: str) -> None:
    with pytest.raises(ValueError, match=r"must|no host name|[Pp]ort"):
        addresses.split(uri, PORTS)


def test_a_path_of_windows_has_no_colon() -> None:
    assert addresses.for_unc_path("fe80::7%4") == "fe80--7s4.ipv6-literal.net"
    assert addresses.for_unc_path("mbx1") == "mbx1"


def test_the_doctor_shows_an_address_in_brackets() -> None:
    assert diagnosis.resolve("::1")[0].seen == "[::1] is an address"


def test_winrm_asks_for_an_address_with_its_zone(monkeypatch: pytest.MonkeyPatch) -> None:
    """The sign before the zone is written differently in a URL than for the operating system."""
    asked: list[Any] = []

    def resolved(host: str, *unused: Any, **options: Any) -> Any:
        asked.append(host)
        raise socket.gaierror(socket.EAI_NONAME, "not here")

    monkeypatch.setattr(socket, "getaddrinfo", resolved)
    with pytest.raises(Unreachable):
        WinrmSession(Endpoint("fe80::7%eth0", user="a", password="b")).run("ver", changes=False)
    assert {*asked} == {"fe80::7%eth0"}


@pytest.mark.parametrize("channel", ["winrm", "rpc"])
@pytest.mark.parametrize(("number", "why"), [(socket.EAI_AGAIN, NO_DNS), (socket.EAI_NONAME, NO_SUCH_NAME)])
def test_a_silent_dns_server_is_told_from_an_unknown_name(
    monkeypatch: pytest.MonkeyPatch, channel: str, number: int, why: str
) -> None:
    def resolved(*unused: Any, **options: Any) -> Any:
        raise socket.gaierror(number, "not here")

    monkeypatch.setattr(socket, "getaddrinfo", resolved)
    session_class, endpoint_class = {"winrm": (WinrmSession, Endpoint), "rpc": (rpc.RpcSession, rpc.Endpoint)}[channel]
    with pytest.raises(Unreachable) as caught:
        session_class(endpoint_class("ex1.contoso.example", user="a", password="b")).boot_time()
    assert caught.value.why == why
    assert caught.value.message.endswith("the name ex1.contoso.example does not resolve")
    assert caught.value.remedy.startswith("set ansible_host")
