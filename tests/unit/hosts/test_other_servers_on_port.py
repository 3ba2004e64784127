# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Other servers on the port of WinRM: a web site, a gateway, or a load balancer that forgets logons."""

import gzip
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest
import requests

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.lockout_guard import try_on_one_host_first
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost, NotTried, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.http_session import prepare
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint, WinrmSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession

from ...support.sessions.reverse_proxy import Front
from ...support.sessions.winrm_lab import TODAY, begin

SITE = "<!DOCTYPE html><html><head><meta charset=utf-8><title>Welcome</title><body><p>It works!"
#: A page like those of HAProxy, which are well-formed XML.
PAGE = "<html><body><h1>Sorry</h1>\nNothing here.\n</body></html>"


class Stranger(Front):
    """Front that sends a page of its own: ``redirect`` has status and text, ``times`` is the number of responses."""

    times = -1
    headers, encoding = "Content-Type: text/html", "latin-1"

    def _elsewhere(self, status: int, page: str) -> bytes:
        self.times -= 1
        if not self.times:
            self.redirect = None
        asks = "WWW-Authenticate: Negotiate\r\nWWW-Authenticate: NTLM\r\n" if status == 401 else ""
        body = page.encode(self.encoding)
        return f"HTTP/1.1 {status} Any\r\n{self.headers}\r\n{asks}Content-Length: {len(body)}\r\n\r\n".encode() + body


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    running = begin(tmp_path_factory.mktemp("lab"), system=TODAY)
    yield running
    running.stop()


def behind(lab: Lab) -> tuple[str, int]:
    return lab.world.hosts["n1"].address, lab.world.hosts["n1"].port


def to_host(front: Front, lab: Lab, kind: type[WinrmSession] = WinrmSession) -> WinrmSession:
    user = f"{lab.world.prefix}\\exadmin"
    return kind(Endpoint("127.0.0.1", front.port, user=user, password=lab.password("exadmin")), host="n1")


@pytest.mark.parametrize("page", [SITE, PAGE], ids=["site", "page"])
@pytest.mark.parametrize(
    ("status", "told"),
    [(200, "responds like a website and does not ask for a logon"), (404, "HTTP status 404"), (502, "HTTP status 502")],
)
def test_a_web_site_is_reported_as_a_web_site(lab: Lab, status: int, told: str, page: str) -> None:
    with Stranger() as front:
        front.redirect = (status, page)
        with to_host(front, lab, WindowsSession) as session:
            for ask in (session.boot_time, lambda: session.run("ver", changes=False)):
                with pytest.raises(Unreachable) as caught:
                    ask()
                assert told in caught.value.message
                assert "check what is listening there, or correct ansible_port" in caught.value.remedy


def test_a_page_in_the_midst_of_a_session(lab: Lab) -> None:
    """The request is retried. If that fails, too, the error has the status."""
    with Stranger(behind(lab)) as front, to_host(front, lab, WindowsSession) as session:
        session.boot_time()
        front.redirect, front.times, front.passing = (502, PAGE), 1, 0
        assert session.boot_time()
        front.redirect, front.times = (502, PAGE), 2
        with pytest.raises(Unreachable, match="HTTP status 502"):
            session.boot_time()
        assert session.boot_time()


def test_a_logon_that_was_forgotten_is_made_again(lab: Lab) -> None:
    with Stranger(behind(lab)) as front, to_host(front, lab) as session:
        session.run("ver", changes=False)
        front.redirect, front.times, front.passing = (401, ""), 1, 0
        assert session.run("md C:\\again& exit 7", changes=True).exit_code == 7
        assert session.run("echo x", changes=False).stdout == "x\n"
    made = [entry for entry in lab.world.journal.entries if "md C:\\again" in entry["call"]]
    assert len(made) == 1


@pytest.mark.parametrize(
    ("kind", "encoding", "root"),
    [
        ("text/html", "ascii", "Envelope"),
        ("multipart/mixed", "ascii", "Envelope"),
        ("application/soap+xml; charset=utf-16", "utf-16", "Envelope"),
        ("application/soap+xml", "ascii", "Other"),
    ],
)
def test_a_fault_in_the_clear_does_not_say_that_nothing_was_begun(
    lab: Lab, kind: str, encoding: str, root: str
) -> None:
    """Somebody on the way could send it after the host has begun, and the command would be sent again."""
    fault = (
        '<s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope"><s:Body><s:Fault><s:Reason><s:Text>gone</s:Text>'
        '</s:Reason><s:Detail><f:WSManFault xmlns:f="http://schemas.microsoft.com/wbem/wsman/1/wsmanfault"'
        ' Code="2150858843" Machine="n1"/></s:Detail></s:Fault></s:Body></s:Envelope>'
    )
    with Stranger(behind(lab)) as front, to_host(front, lab) as session:
        session.run("ver", changes=False)
        front.headers, front.encoding = f"Content-Type: {kind}", encoding
        front.redirect, front.times, front.passing = (500, fault.replace("Envelope", root)), 1, 0
        with pytest.raises(ConnectionLost):
            session.run("md C:\\twice", changes=True)
    assert not [entry for entry in lab.world.journal.entries if "md C:\\twice" in entry["call"]]


def test_a_compressed_response_is_not_unpacked() -> None:
    """The limit for a response counts the bytes that arrive."""
    packed = gzip.compress(bytes(2**20))
    with Stranger() as front, requests.Session() as http:
        front.headers, front.redirect = "Content-Encoding: gzip", (200, packed.decode("latin-1"))
        http.trust_env = False
        prepare(http, tls=False)
        assert len(http.post(f"http://127.0.0.1:{front.port}/wsman", timeout=5).content) == len(packed)
    assert b"gzip" not in front.heard


@pytest.mark.parametrize("status", [400, 502])
def test_an_error_of_a_gateway_does_not_prove_a_password(lab: Lab, tmp_path: Path, status: int) -> None:
    """It comes in place of the response to the logon. Two refusals still end the attempts."""
    told = []
    with Stranger(behind(lab)) as front:
        way = Endpoint("127.0.0.1", front.port, user=f"{lab.world.prefix}\\exadmin", password="mistyped")
        front.redirect, front.times, front.passing = (status, PAGE), 1, 1
        for host in ("ex1", "ex2", "ex3", "ex4"):
            trying = partial(try_on_one_host_first, tmp_path, way.user, way.password, host)
            with WinrmSession(replace(way, trying=trying)) as session, pytest.raises(Unreachable) as caught:
                session.run("ver", changes=False)
            told.append(caught.value)
    assert isinstance(told[-1], NotTried), told
