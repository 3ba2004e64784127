# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The distinction of realms from other names, by a DNS server on the loopback network and Kerberos' configuration."""

import socket
from collections.abc import Iterator
from pathlib import Path

import dns.resolver
import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import realms

from ...support.services.name_server import name_server

SERVICES = {
    "_kerberos._tcp.contoso.example": "dc1.contoso.example",
    "_ldap._tcp.dc._msdcs.contoso.example": "DC1.Contoso.example",
    "_ldap._tcp.contoso.example": "ldap.contoso.example",
}


@pytest.fixture(autouse=True)
def resolver(monkeypatch: pytest.MonkeyPatch) -> Iterator[dns.resolver.Resolver]:
    """Use only this DNS server during a test."""
    with name_server(SERVICES) as port:
        resolver = dns.resolver.Resolver(configure=False)
        resolver.nameservers, resolver.port = ["127.0.0.1"], port
        monkeypatch.setattr(dns.resolver, "default_resolver", resolver)
        realms.is_in_dns.cache_clear()
        yield resolver
        realms.is_in_dns.cache_clear()


def test_dns_tells_a_domain_from_a_suffix(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / "krb5.conf").write_text(
        "[realms]\n FABRIKAM.TEST = {\n  kdc = dc1.fabrikam.test\n }\n", encoding="utf-8"
    )
    monkeypatch.setenv(realms.VARIABLE, f"{tmp_path}/none:{tmp_path}/krb5.conf")
    assert [realms.is_realm(each) for each in ("contoso.example", "mail.example", "fabrikam.test")] == [
        True,
        False,
        True,
    ]


def test_dns_lists_the_controllers_of_a_domain(
    monkeypatch: pytest.MonkeyPatch, resolver: dns.resolver.Resolver
) -> None:
    assert realms.read_controllers("contoso.example") == {"dc1.contoso.example"}
    assert realms.read_controllers("fabrikam.test") == set()
    monkeypatch.setattr(realms, "_DNS_SECONDS", 0.2)
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as silent:
        silent.bind(("127.0.0.1", 0))
        resolver.port = silent.getsockname()[1]
        assert realms.read_controllers("contoso.example") == set()
