# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Web access to a server after an update."""

import ssl
from contextlib import closing
from http.client import HTTPConnection, HTTPSConnection, RemoteDisconnected
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.hashes import SHA1

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world

from ...support.estates.world_builder import install
from .exchange_shell import Shell, estate


def site(**certificate: Any) -> Shell:
    written = {"auth_certificate": certificate} if certificate else {}
    return Shell(make_world(estate(hosts={"ex1": {"product": "2019"}}, **written)))


def dead(shell: Shell) -> Any:
    return shell.world.referee.report()["final"]["ex1"]["protocols_down"]


def stored(shell: Shell) -> dict[str, x509.Certificate]:
    """Return the certificates of the server by their thumbprints."""
    read = [x509.load_der_x509_certificate(row["RawData"]) for row in shell("Get-ExchangeCertificate")]
    return {each.fingerprint(SHA1()).hex().upper(): each for each in read}


def events(shell: Shell) -> list[int]:
    found = shell.world.hosts["ex1"].events
    return [event.id for event in found if event.source == "MSExchange Front End HTTPS Proxy"]


@pytest.mark.parametrize(
    ("certificate", "refuse"), [({}, []), ({"ends": -168}, ["ecp", "owa"]), ({"missing": True}, ["ecp", "owa"])]
)
def test_they_need_the_certificate_after_an_update(certificate: dict[str, Any], refuse: list[str]) -> None:
    shell = site(**certificate)
    assert dead(shell) == []
    updated(shell)
    assert dead(shell) == refuse
    assert bool(events(shell)) == bool(refuse)


def test_what_the_cmdlets_tell() -> None:
    shell = site(ends=-168)
    named = shell("Get-AuthConfig")[0]["CurrentCertificateThumbprint"]
    ended = shell.organization.now - stored(shell)[named].not_valid_after_utc
    assert ended.total_seconds() == pytest.approx(7 * 86400, abs=5)
    shell = site(missing=True)
    named = shell("Get-AuthConfig")[0]["CurrentCertificateThumbprint"]
    assert len(named) == 40
    assert named not in stored(shell)


def updated(shell: Shell) -> None:
    install(shell.world, "ex1", "exchange2019-cu15-kb5128896")
    shell.world.hosts["ex1"].shutdown()
    shell.passes(1800)


@pytest.mark.parametrize("lost", [True, "key"])
def test_a_deleted_certificate_kills_the_back_end_with_the_next_restart(lost: bool | str) -> None:
    with Lab(estate(hosts={"ex1": {"product": "2019", "lost_certificate": lost}})) as lab:
        host = lab.world.hosts["ex1"]

        def ask() -> int:
            with closing(HTTPConnection(host.address, lab.exchange_port)) as connection:
                connection.request("POST", "/PowerShell")
                return connection.getresponse().status

        def dead() -> list[str]:
            found: list[str] = lab.world.referee.report()["final"]["ex1"]["protocols_down"]
            return found

        assert ask() == 401
        assert dead() == []
        host.shutdown()
        lab.world.clock.sleep(1800)
        assert ask() == 500
        assert "owa" in dead()


def test_the_health_pages_of_a_server() -> None:
    """The pages are requested as a load balancer does it, with TLS and without."""
    hosts = {"ex1": {"product": "2019", "protocols": {"owa": 500}}}
    with Lab(estate(hosts=hosts)) as lab:
        address, organization = lab.world.hosts["ex1"].address, next(iter(lab.organizations.values()))
        trusted = ssl.create_default_context(cadata=lab.authority.pem)

        def ask(path: str, *, secure: bool = True) -> tuple[int, str]:
            port = lab.web_port if secure else lab.exchange_port
            made = HTTPSConnection(address, port, context=trusted) if secure else HTTPConnection(address, port)
            with closing(made) as connection:
                connection.request("GET", path)
                answer = connection.getresponse()
                return answer.status, answer.read().decode()

        good = (200, "200 OK<br/>EX1.contoso.example")
        assert ask("/owa/healthcheck.htm") == ask("/EWS/healthcheck.htm", secure=False) == good
        assert ask("/owa/")[0] == ask("/other/healthcheck.htm")[0] == 404
        with lab.world.clock.lock:
            install(lab.world, "ex1", "exchange2019-cu15-kb5128896")
        assert ask("/owa/healthcheck.htm") == (500, "")
        assert ask("/Microsoft-Server-ActiveSync/healthcheck.htm") == good
        assert lab.world.referee.report()["final"]["ex1"]["protocols_down"] == ["owa"]
        organization.servers["ex1"].ask("ServerWideOffline", "Maintenance", "Inactive")
        with pytest.raises((ConnectionError, RemoteDisconnected)):
            ask("/ews/healthcheck.htm")
        assert not lab.trouble


def test_errors_after_the_restart() -> None:
    hosts = {"ex1": {"product": "2019", "event_errors": ["MSExchangeTransport 1000", "ASP.NET 4.0 1309"]}}
    shell = Shell(make_world(estate(hosts=hosts)))
    before = [*shell.world.hosts["ex1"].events]
    updated(shell)
    errors = [event for event in shell.world.hosts["ex1"].events[len(before) :] if event.kind == "error"]
    usual = {(event.source, event.id) for event in before if event.kind == "error"}
    new = [(event.source, event.id) for event in errors]
    assert {("Microsoft-Windows-TPM-WMI", 1801), ("MSExchange Common", 4999)} <= usual <= {*new}
    assert [each for each in new if each not in usual] == [("MSExchangeTransport", 1000), ("ASP.NET 4.0", 1309)]


def test_older_servers_have_none() -> None:
    with pytest.raises(AssertionError, match="auth_certificate: no server has one"):
        estate(update="exchange2003-sp2", hosts={"mbx1": {"product": "2003"}}, auth_certificate={"ends": 1})
