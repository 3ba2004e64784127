# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A front end that ties each client to one server by cookies, as Exchange does: the client returns them."""

from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import Clock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Connection, Endpoint

from ...support.estates.exchange_site import ADMIN, PASSWORD, served
from ...support.sessions.reverse_proxy import Front


class Tying(Front):
    """Front that sets ``cookie`` with every response."""

    cookie = ""

    def _message(self, source: Any, heard: Callable[[bytes], None]) -> bytes:
        message = super()._message(source, heard)
        head, end, body = message.partition(b"\r\n")
        return head + f"\r\nSet-Cookie: {self.cookie}".encode() + end + body if head.startswith(b"HTTP/") else message


@pytest.mark.parametrize(
    ("cookie", "comes"),
    [
        ("MS-WSMAN=AAAA; path=/powershell; HttpOnly", True),
        ("MS-WSMAN=AAAA; path=/", True),
        ("MS-WSMAN=AAAA; path=/PowerShell; secure", False),  # this cookie is only for https
        ("MS-WSMAN=AAAA; path=/owa", False),
        ("MS-WSMAN=AAAA; path=/power", False),
    ],
)
def test_cookies_come_back(cookie: str, comes: bool) -> None:
    with served() as site, Tying((site.addresses["ex1"], site.http)) as front:
        front.cookie = cookie
        endpoint = Endpoint("127.0.0.1", front.port, path="PowerShell", user=ADMIN, password=PASSWORD, auth="ntlm")
        connection = Connection(endpoint, Clock())
        connection.send_request(connection.identify)
        assert (b"Cookie: MS-WSMAN=AAAA\r\n" in front.heard) is comes
        front.heard.clear()
        connection.log_off()
        connection.send_request(connection.identify)
        connection.log_off()
        first = bytes(front.heard).partition(b"\r\n\r\n")[0]
        assert (b"Cookie: MS-WSMAN=AAAA" in first) is comes
