# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""TCP connections to the address of a name that responds, and with an end to each response.

A name may have addresses at which nobody responds, for example that of a replication network. Python tries them one
after the other, each until its timeout. And its timeout for a response begins again with each piece of it.
"""

import errno
import math
import selectors
import socket
import ssl
import time
from collections.abc import Iterator
from contextlib import ExitStack
from typing import TYPE_CHECKING, Any

from . import rehearsal

_TIMEOUT_FACTOR = 10
"""A response may take this many times the timeout for a piece."""
_MAX_RESPONSE_BYTES = 64 << 20
"""Most bytes of a response."""


class _LimitedResponses(socket.socket if TYPE_CHECKING else object):  # type: ignore[misc]
    """Fails if a response does not end. A response begins with the data that was sent last."""

    _deadline = math.inf
    _bytes_left = _MAX_RESPONSE_BYTES

    def expect_response(self) -> None:
        """Begin to count."""
        self._deadline = time.monotonic() + _TIMEOUT_FACTOR * (self.gettimeout() or math.inf)
        self._bytes_left = _MAX_RESPONSE_BYTES

    def sendall(self, *arguments: Any) -> None:
        """Send a request, or a part of it."""
        self.expect_response()
        super().sendall(*arguments)

    def recv_into(self, *arguments: Any) -> int:
        """Receive a piece, as every file object of a socket does."""
        count: int = super().recv_into(*arguments)
        self._bytes_left -= count
        if self._bytes_left < 0 or time.monotonic() > self._deadline:
            raise TimeoutError("the response does not end")
        return count


class LimitedSocket(_LimitedResponses, socket.socket):
    """TCP connection on which each response ends."""


class LimitedTlsSocket(_LimitedResponses, ssl.SSLSocket):
    """The same over TLS, for ``SSLContext.sslsocket_class``."""


def connect(name: str, port: int, timeout: float) -> LimitedSocket:
    """Connect to the address of a name that responds first. ``timeout``: also for each piece of a response."""
    return limit_responses(socket.create_connection((reachable_address(name, port, timeout), port), timeout))


def limit_responses(connection: socket.socket) -> LimitedSocket:
    """Return a connection as one on which each response ends. The given object can no longer be used."""
    timeout = connection.gettimeout()
    limited = LimitedSocket(fileno=connection.detach())
    limited.settimeout(timeout)
    limited.expect_response()
    return limited


def reachable_address(name: str, port: int, timeout: float) -> str:
    """Return the address of a name that accepts a connection first, or the name if it has only one, or none accepts.

    Every connection to a server asks this first. Raises OSError for one that would leave the lab of a rehearsal.
    """
    name = rehearsal.route(name, port)
    try:
        addresses = socket.getaddrinfo(name, port, type=socket.SOCK_STREAM)
    except OSError, UnicodeError:
        return name
    if len(addresses) < 2:
        return name
    return next((address for address, problem in try_all_addresses(name, port, timeout) if not problem), name)


def try_all_addresses(name: str, port: int, timeout: float) -> Iterator[tuple[str, int]]:
    """Connect to all addresses of a name at the same time. Yield each as soon as it responds, with its error number.

    The number is 0 if the address accepts the connection. Addresses that do not respond come last, with ETIMEDOUT.
    """
    try:
        name = rehearsal.route(name, port)
    except ConnectionRefusedError:
        yield name, errno.ECONNREFUSED
        return

    with ExitStack() as opened, selectors.DefaultSelector() as selector:
        for family, kind, protocol, _canonical, socket_address in socket.getaddrinfo(
            name, port, type=socket.SOCK_STREAM
        ):
            address = str(socket_address[0])
            try:
                connection = opened.enter_context(socket.socket(family, kind, protocol))
            except OSError as error:
                yield address, error.errno or errno.EAFNOSUPPORT
                continue
            connection.setblocking(False)
            problem = connection.connect_ex(socket_address)
            if problem == errno.EINPROGRESS:
                selector.register(connection, selectors.EVENT_WRITE, (address, connection))
            else:
                yield address, problem

        deadline = time.monotonic() + timeout
        while selector.get_map() and (seconds_left := deadline - time.monotonic()) > 0:
            for key, _events in selector.select(seconds_left):
                address, connection = key.data
                selector.unregister(connection)
                yield address, connection.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
        yield from [(key.data[0], errno.ETIMEDOUT) for key in selector.get_map().values()]
