# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A proxy that changes the responses of an SMB server."""

import socket
import threading
from contextlib import suppress

from ansible_collections.mailops.exchange.tests.lab.foreign_programs.samba import ADDRESS


class Between:
    """A proxy between a session and the host that changes the host's answers, or cuts the connection."""

    def __init__(self, port: int, old: bytes = b"", new: bytes = b"", cut_after: int = 0) -> None:
        self._target, self._old, self._new, self._cut_after = port, old, new, cut_after
        self._sockets: list[socket.socket] = []

    def __enter__(self) -> int:
        self._listener = socket.create_server((ADDRESS, 0))
        threading.Thread(target=self._accept, daemon=True).start()
        number: int = self._listener.getsockname()[1]
        return number

    def __exit__(self, *unused: object) -> None:
        for each in (self._listener, *self._sockets):
            each.close()

    def _accept(self) -> None:
        while True:
            try:
                client, unused = self._listener.accept()
                server = socket.create_connection((ADDRESS, self._target))
            except OSError:
                return
            del unused
            self._sockets += [client, server]
            threading.Thread(target=self._pump, args=(client, server, False), daemon=True).start()
            threading.Thread(target=self._pump, args=(server, client, True), daemon=True).start()

    def _pass(self, data: bytes, changeable: bool) -> bytes:
        """Return what is passed on of a piece of data."""
        return data.replace(self._old, self._new) if changeable and self._old else data

    def _pump(self, source: socket.socket, target: socket.socket, answers: bool) -> None:
        passed = 0
        try:
            while data := source.recv(65536):
                data = self._pass(data, answers)
                target.sendall(data)
                passed += len(data)
                if self._cut_after and passed > self._cut_after:
                    break
        except OSError:
            pass
        for each in (source, target):
            with suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)
