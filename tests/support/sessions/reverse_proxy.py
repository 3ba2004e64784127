# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A web server in front of a service, like a load balancer: it passes requests on, or redirects its clients."""

import socket
import ssl
import threading
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import Any

REASONS = {
    301: "Moved Permanently",
    302: "Found",
    303: "See Other",
    307: "Temporary Redirect",
    308: "Permanent Redirect",
}


class Front:
    """Server on a loopback address, with TLS if there is a ``certificate``.

    ``behind`` are address and port to which requests are passed on. ``redirect`` are the status and the address of its
    own response, once it has passed on ``passing`` requests.
    """

    def __init__(self, behind: tuple[str, int] | None = None, certificate: Path | None = None) -> None:
        self.behind = behind
        self.redirect: tuple[int, str] | None = None
        self.passing = 0
        self.heard = bytearray()
        """All data that clients have sent to this server."""
        self.connections = 0
        self._context: ssl.SSLContext | None = None
        if certificate is not None:
            self._context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            self._context.load_cert_chain(certificate)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.port = self._listener.getsockname()[1]

    def __enter__(self) -> Front:
        threading.Thread(target=self._accept, daemon=True).start()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        with suppress(OSError):
            self._listener.shutdown(socket.SHUT_RDWR)
        self._listener.close()

    def _accept(self) -> None:
        with suppress(OSError):
            while True:
                client = self._listener.accept()[0]
                self.connections += 1
                threading.Thread(target=self._serve, args=(client,), daemon=True).start()

    def _serve(self, client: Any) -> None:
        """Serve one connection, with its own connection to the service, because a logon is valid for one connection."""
        with suppress(OSError, EOFError):
            if self._context is not None:
                client = self._context.wrap_socket(client, server_side=True)
            with client:
                behind = socket.create_connection(self.behind) if self.behind else None
                while True:
                    request = self._message(client, self.heard.extend)
                    if self.redirect and self.passing <= 0:
                        client.sendall(self._elsewhere(*self.redirect))
                    elif behind is not None:
                        self.passing -= 1
                        behind.sendall(request)
                        client.sendall(self._message(behind, lambda data: None))

    def _elsewhere(self, status: int, address: str) -> bytes:
        head = (
            f"HTTP/1.1 {status} {REASONS[status]}\r\nServer: front\r\nLocation: {address}\r\nContent-Length: 0\r\n\r\n"
        )
        return head.encode("latin-1")

    def _message(self, source: Any, heard: Callable[[bytes], None]) -> bytes:
        """Return a request or a response with its body."""
        data, length = b"", 0
        while b"\r\n\r\n" not in data or len(data) < length:
            piece = source.recv(65536)
            if not piece:
                raise EOFError
            heard(piece)
            data += piece
            head, end, _body = data.partition(b"\r\n\r\n")
            if end:
                named = [line for line in head.lower().split(b"\r\n") if line.startswith(b"content-length:")]
                length = len(head + end) + int(named[0].partition(b":")[2] if named else 0)
        return data
