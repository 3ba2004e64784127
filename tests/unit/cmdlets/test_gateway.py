# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Error pages of a gateway before Exchange's remote shell, whether a cmdlet has been carried out or not."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost, Unreachable
from ansible_collections.mailops.exchange.tests.unit.cmdlets.lab_shell import DRAIN, endpoint

from ...support.estates.exchange_site import ADMIN, Site, served
from ...support.sessions.reverse_proxy import Front

PAGES = {
    "empty": b"",
    "html": b"<html><body><h1>Bad Gateway</h1><br></body></html>",
    "xml": b"<html><body><h1>Bad Gateway</h1></body></html>",
}


class Gateway(Front):
    """Front that passes everything on, except for the next responses.

    ``instead`` has status and page for each of them, or None to pass it on.
    """

    def __init__(self, site: Site) -> None:
        super().__init__((site.addresses["ex1"], site.http))
        self.instead: list[tuple[int, bytes] | None] = []

    def _message(self, source: Any, heard: Callable[[bytes], None]) -> bytes:
        came = super()._message(source, heard)
        if not came.startswith(b"HTTP/") or not self.instead:
            return came
        instead = self.instead.pop(0)
        if instead is None:
            return came
        status, page = instead
        kind = b"Content-Type: text/html\r\n"
        return b"HTTP/1.1 %d Sorry\r\n%sContent-Length: %d\r\n\r\n%s" % (status, kind, len(page), page)


@pytest.fixture
def site() -> Iterator[Site]:
    with served() as running:
        yield running


def through(gateway: Gateway, site: Site) -> ExchangeShell:
    return ExchangeShell(RemoteShell([replace(endpoint(site), address="127.0.0.1", port=gateway.port)]))


@pytest.mark.ci
@pytest.mark.parametrize(
    ("status", "page"), [(500, "empty"), (502, "xml"), (503, "html"), (503, "xml"), (504, "empty"), (504, "html")]
)
def test_an_answer_of_a_gateway_is_none(site: Site, status: int, page: str) -> None:
    with Gateway(site) as gateway, through(gateway, site) as opened:
        opened.ask("Get-ExchangeServer", Identity="ex1")
        gateway.instead = [(status, PAGES[page])]
        with pytest.raises(ConnectionLost):
            opened.change("Set-ServerComponentState", Identity="ex2", **DRAIN)
        assert opened.mutated, "it is not run again"
        assert site.endpoints["ex1"].shells.calls.number == 2, "it is not run again"
        opened.ask("Get-ExchangeServer", Identity="ex1")
        gateway.instead = [(status, PAGES[page])]
        assert len(opened.ask("Get-ExchangeServer")) == 3, "a question is asked again"


@pytest.mark.parametrize("page", PAGES)
@pytest.mark.parametrize(
    ("status", "text"), [(404, "no Exchange remote PowerShell"), (503, "application pool is stopped")]
)
def test_a_missing_endpoint_is_reported_whatever_the_error_page_says(
    site: Site, status: int, text: str, page: str
) -> None:
    with Gateway(site) as gateway, through(gateway, site) as opened:
        gateway.instead = [(status, PAGES[page])]
        with pytest.raises(Unreachable, match=text):
            opened.ask("Get-ExchangeServer")
        assert not opened.mutated


def test_a_wrong_port_is_reported_in_remote_shell_terms(site: Site) -> None:
    """There is a web site on the port, or TLS is used only by one side."""
    with Gateway(site) as gateway:
        gateway.instead = [(200, PAGES["html"])]
        for way in ({"address": "127.0.0.1", "port": gateway.port}, {"port": site.https}, {"scheme": "https"}):
            with (
                ExchangeShell(RemoteShell([replace(endpoint(site), **way)])) as opened,
                pytest.raises(Unreachable) as told,
            ):
                opened.ask("Get-ExchangeServer")
            assert "443 with scheme: https" in told.value.remedy


def test_a_shell_that_nobody_heard_of_is_deleted(site: Site) -> None:
    """Exchange opens the shell after the gateway has given up, and a wait for Exchange may mean many retries."""
    shells = site.endpoints["ex1"].shells
    with Gateway(site) as gateway:
        with through(gateway, site) as opened:
            # First come two responses of the logon, then one to the deletion of the previous shell.
            for before in (2, 3, 3):
                gateway.instead = [*[None] * before, (504, PAGES["html"])]
                with pytest.raises(Unreachable):
                    opened.ask("Get-ExchangeServer")
                assert shells.open_shells(ADMIN) == 1
        assert shells.open_shells(ADMIN) == 0
