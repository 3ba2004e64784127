# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pages that show without a logon whether clients can reach a server over the web.

Since Exchange 2013 each protocol has a health page, which load balancers read. It returns ``200 OK`` while the
protocol is healthy, and is unavailable while its component is out of service [V, Microsoft's posts on load balancing].

A front-end of Exchange 2000 or 2003 has only the start of Outlook Web Access.
"""

import http.client
import socket
import ssl
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor

from ...dag.client_cover import WEB_SERVICES
from ...hosts.sockets import LimitedTlsSocket, connect

PAGES = {name: service.title for name, service in WEB_SERVICES.items()}
"""Folder of the page -> name of the clients that need it."""
WEB_ACCESS = "exchange"
"""The folder of Outlook Web Access on such a front-end."""
MAILBOX_PAGES = ("owa", "mapi", "rpc")
"""The server of a user's active database takes part in these, whichever server a load balancer has chosen."""
SECONDS = 15
"""Timeout for a page, in real seconds."""
_NO_ANSWER = "no answer"
"""Beginning of the reason if there is no response. State files keep the reasons, so their form has to stay."""
_REFUSALS = (http.client.UNAUTHORIZED, http.client.FORBIDDEN)


def check_pages(address: str, port: int) -> dict[str, str]:
    """Return page -> why it is unhealthy, or "" if it is healthy."""
    with ThreadPoolExecutor(len(PAGES)) as threads:
        return dict(zip(PAGES, threads.map(lambda name: _check_page(address, port, name), PAGES), strict=True))


def check_web_access(address: str, port: int) -> dict[str, str]:
    """Return the same for a front-end, over plain HTTP, because these servers have only old TLS.

    A broken one answers 503 before it asks for a logon [V, KB 305030, KB 823159], or 404 if IIS has lost its mappings
    [V, KB 298513]. A working one asks for a logon, redirects to its form, or demands SSL with 403 [V, KB 839913].
    """
    reason = _request(lambda: connect(address, port, SECONDS), address, port, f"/{WEB_ACCESS}")
    return {WEB_ACCESS: "" if is_refusal(reason) else reason}


def are_silent(pages: Mapping[str, str]) -> bool:
    """Return whether no page has responded. ``pages``: the result of ``check_pages``."""
    return all(reason.startswith(_NO_ANSWER) for reason in pages.values())


def is_error(reason: str) -> bool:
    """Return whether a page has answered with an error. No answer, or a redirection, is none.

    Nor are 401 and 403: they refuse the control node, and say nothing about users.
    """
    status = reason.partition(" ")[0]
    return status.isdigit() and int(status) >= http.client.BAD_REQUEST and int(status) not in _REFUSALS


def is_refusal(reason: str) -> bool:
    """Return whether a page has turned the control node away, or has sent it elsewhere."""
    return reason.partition(" ")[0].isdigit() and not is_error(reason)


def is_internal_error(reason: str) -> bool:
    """Return whether a page has answered 500. A site that turns a protocol off causes other answers, such as 503."""
    return reason.partition(" ")[0] == "500"


def certificate(address: str, port: int) -> bytes | None:
    """Return the certificate that clients get there, or None if there is no response."""
    try:
        with _connect(address, port) as secured:
            return secured.getpeercert(binary_form=True)
    except OSError:
        return None


def _connect(address: str, port: int) -> ssl.SSLSocket:
    """Connect, and accept any certificate: nothing secret is sent, and clients use another name."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.sslsocket_class = LimitedTlsSocket
    with connect(address, port, SECONDS) as plain:
        return context.wrap_socket(plain, server_hostname=address)


def _check_page(address: str, port: int, name: str) -> str:
    return _request(lambda: _connect(address, port), address, port, f"/{name}/healthcheck.htm")


def _request(open_socket: Callable[[], socket.socket], address: str, port: int, path: str) -> str:
    try:
        with open_socket() as opened:
            connection = http.client.HTTPConnection(address, port)
            connection.default_port = (
                http.client.HTTPS_PORT if isinstance(opened, ssl.SSLSocket) else http.client.HTTP_PORT
            )
            connection.sock = opened
            connection.request("GET", path)
            # The status says everything, so the page itself is not read.
            answer = connection.getresponse()
    except (OSError, http.client.HTTPException) as error:
        return f"{_NO_ANSWER} ({' '.join(str(error).split()) or type(error).__name__})"
    return "" if answer.status == http.client.OK else f"{answer.status} {answer.reason}".strip()


def describe_pages(pages: Iterable[str]) -> str:
    """Return the names of the pages' clients."""
    return ", ".join(PAGES[name] for name in pages)
