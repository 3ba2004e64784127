# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that redirect their clients: neither a logon nor a message follows, and the error names the other address."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.diagnosis import identify
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint, WinrmSession
from ansible_collections.mailops.exchange.tests.support.services.certificate_authority import Authority

from ...support.estates.exchange_site import ADMIN, PASSWORD, Site, served
from ...support.sessions.reverse_proxy import Front
from ...support.sessions.winrm_lab import begin

STATUSES = (301, 302, 303, 307, 308)


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    running = begin(tmp_path_factory.mktemp("lab"))
    yield running
    running.stop()


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with served() as running:
        yield running


@pytest.fixture(scope="module")
def certificate(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("tls") / "server.pem"
    path.write_bytes(Authority().server())
    return path


def to_host(front: Front, lab: Lab, **options: Any) -> WinrmSession:
    user = f"{lab.world.prefix}\\exadmin"
    return WinrmSession(
        Endpoint("127.0.0.1", front.port, user=user, password=lab.password("exadmin"), **options), host="n1"
    )


def to_exchange(front: Front, **options: Any) -> ExchangeShell:
    settings = {"path": "PowerShell", "user": ADMIN, "password": PASSWORD, "auth": "ntlm", **options}
    return ExchangeShell(RemoteShell([Endpoint("127.0.0.1", front.port, **settings)]))


def behind(lab: Lab) -> tuple[str, int]:
    host = lab.world.hosts["n1"]
    return host.address, host.port


def refused(ask: Callable[[], Any], elsewhere: Front) -> Unreachable:
    """Return the error for a redirect, and check that it was not followed."""
    with pytest.raises(Unreachable) as caught:
        ask()
    assert elsewhere.connections == 0
    assert bytes(elsewhere.heard) == b""
    return caught.value


@pytest.mark.parametrize("passing", [0, 1, 4])
@pytest.mark.parametrize("status", STATUSES)
def test_no_logon_to_a_host_goes_elsewhere(lab: Lab, status: int, passing: int) -> None:
    """The redirect may be the first response, that to the logon, or one within a session."""
    with Front(behind(lab)) as front, Front(behind(lab)) as elsewhere:
        front.redirect, front.passing = (status, f"http://127.0.0.1:{elsewhere.port}/wsman"), passing
        with to_host(front, lab) as session:
            error = refused(lambda: [session.run("ver", changes=False) for _again in range(4)], elsewhere)
            front.redirect = None  # the session behind it can now be closed
    assert error.message == (
        f"n1 (http://127.0.0.1:{front.port}/wsman) redirects to http://127.0.0.1:{elsewhere.port}/wsman"
        f" (HTTP status {status}), and no logon is sent to another address"
    )
    assert "ansible_host" in error.remedy


@pytest.mark.ci
@pytest.mark.parametrize("passing", [0, 1, 4, 6])
@pytest.mark.parametrize("status", STATUSES)
def test_no_logon_to_exchange_goes_elsewhere(site: Site, status: int, passing: int) -> None:
    service = site.addresses["ex1"], site.http
    with Front(service) as front, Front(service) as elsewhere:
        front.redirect, front.passing = (status, f"http://127.0.0.1:{elsewhere.port}/PowerShell"), passing
        with to_exchange(front) as opened:
            error = refused(lambda: [opened.ask("Get-ExchangeServer") for _again in range(4)], elsewhere)
            front.redirect = None
    assert f"to http://127.0.0.1:{elsewhere.port}/PowerShell (HTTP status {status})" in error.message
    assert "PowerShell virtual directory" in error.remedy


@pytest.mark.parametrize("auth", ["ntlm", "basic"])
def test_a_redirect_from_https_to_http_is_refused(lab: Lab, certificate: Path, auth: str) -> None:
    with Front(certificate=certificate) as front, Front(behind(lab)) as elsewhere:
        front.redirect = 307, f"http://127.0.0.1:{elsewhere.port}/wsman"
        options: dict[str, Any] = {"scheme": "https", "cert_validation": False, "auth": auth}
        with to_host(front, lab, **options) as session:
            refused(lambda: session.run("ver", changes=False), elsewhere)
        with to_exchange(front, **options) as opened:
            refused(lambda: opened.ask("Get-ExchangeServer"), elsewhere)


def test_a_front_that_passes_requests_on_is_none_the_worse(lab: Lab, site: Site) -> None:
    with Front(behind(lab)) as front, to_host(front, lab) as session:
        assert session.run("hostname", changes=False).stdout.strip().lower() == "n1"
    with Front((site.addresses["ex1"], site.http)) as front, to_exchange(front) as opened:
        assert len(opened.ask("Get-ExchangeServer")) == 3


@pytest.mark.parametrize(
    ("address", "told"),
    [
        ("https://admin:hunter2@{there}/owa/?token=hunter2#hunter2", "https://{there}/owa/"),
        ("/owa", "http://{here}/owa"),
        ("//{there}", "http://{there}"),
        ("http://{there}/x\x1b[31m\x07\xc3\xa4 y", "http://{there}/x[31my"),
        ("http://{there}x/", "an address that cannot be read"),
        ("http://{there}/" + 500 * "x", "http://{there}/" + 79 * "x" + " ..."),
    ],
)
def test_a_redirect_target_is_sanitized_before_it_is_reported(lab: Lab, address: str, told: str) -> None:
    with Front() as front, Front() as elsewhere:
        places = {"here": f"127.0.0.1:{front.port}", "there": f"127.0.0.1:{elsewhere.port}"}
        front.redirect = 302, address.format(**places)
        with to_host(front, lab) as session:
            error = refused(lambda: session.run("ver", changes=False), elsewhere)
            assert f" to {told.format(**places)} (HTTP status 302)" in error.message
            seen = identify(session.endpoint, "n1")
    assert seen.result == "failed"
    assert seen.seen == error.message
    assert seen.remedy == error.remedy
