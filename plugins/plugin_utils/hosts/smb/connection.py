# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files of a host or a file server by SMB 2 or 3, encrypted if the server can do that, otherwise signed."""

import logging
import socket
import threading
import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from .. import libraries
from ..errors import Refused
from ..sockets import reachable_address
from ..winrm.kerberos_errors import cause
from .errors import NoSmb2, NoTicket, SmbStatus

IMPORT_ERROR: ImportError | None = None
try:
    from smbprotocol.connection import Connection
    from smbprotocol.exceptions import SMBAuthenticationError, SMBException, SMBResponseException
    from smbprotocol.header import NtStatus
    from smbprotocol.open import CreateDisposition, Open
    from smbprotocol.session import Session
    from smbprotocol.transport import Tcp
    from smbprotocol.tree import TreeConnect
except ImportError as error:  # require() reports it, when a connection is opened
    IMPORT_ERROR = error
    Connection = Tcp = object

PROBLEM = libraries.problem("smbprotocol", IMPORT_ERROR)

PORT = 445
_SILENCE_SECONDS = 60
"""Seconds after which a server that does not respond, or accepts no data, is given up."""
_MAX_PIECE_BYTES = 2**20
"""Most bytes that are read or written at once."""
_IMPERSONATION = 2
_ANY_SHARING = 7
_READ_SHARING = 1
# Access masks, attributes and options [V, MS-SMB2 2.2.13].
_READ = 0x120089
_WRITE = 0x120196
_READ_ATTRIBUTES = 0x80
_FOLDER_ATTRIBUTE = 0x10
_NORMAL_ATTRIBUTE = 0x80
_IS_FOLDER = 0x1
_IS_FILE = 0x40


def require() -> None:
    """Raise Refused if smbprotocol is missing, or in a release that does not work."""
    if PROBLEM:
        raise Refused(PROBLEM, remedy=libraries.install_remedy("smbprotocol"))


class SmbConnection:
    """A connection that is logged on.

    Responses of the server with an error raise SmbStatus, and everything that breaks the connection raises OSError.
    """

    def __init__(
        self,
        address: str,
        port: int,
        name: str,
        user: str | None,
        password: str | None,
        protocol: str,
        timeout: int = 30,
    ) -> None:
        """Connect and log on. ``name``: full name of the server, as Kerberos knows it. ``protocol``: kerberos or ntlm.

        ``timeout``: seconds for the connection. Raises NoTicket if Kerberos refuses the logon.
        """
        require()
        # The library logs a traceback when a connection breaks; the caller gets an exception for that.
        logging.getLogger("smbprotocol").setLevel(logging.CRITICAL)
        self._name = name
        self._shares: dict[str, TreeConnect] = {}
        address = reachable_address(address, port, timeout)
        self._connection = _CheckedConnection(uuid.uuid4(), address, port, require_signing=True)
        try:
            try:
                self._connection.connect(timeout=timeout)
            except (SMBException, ValueError) as error:
                raise NoSmb2(str(error)) from error
            with _translate_errors():
                encrypted = bool(self._connection.supports_encryption)
                self._session = Session(self._connection, user, password, encrypted, name, protocol)
                self._session.connect()
        except BaseException:
            self.close()
            raise

    def connect_share(self, share: str) -> TreeConnect:
        """Connect to a share, once."""
        if share not in self._shares:
            tree = TreeConnect(self._session, f"\\\\{self._name}\\{share}")
            with _translate_errors():
                tree.connect()
            self._shares[share] = tree
        return self._shares[share]

    def make_folder(self, share: str, path: str) -> None:
        """Create a folder if it does not exist."""
        file = Open(self.connect_share(share), path)
        with _translate_errors():
            file.create(
                _IMPERSONATION,
                _READ_ATTRIBUTES,
                _FOLDER_ATTRIBUTE,
                _ANY_SHARING,
                CreateDisposition.FILE_OPEN_IF,
                _IS_FOLDER,
            )
            file.close()

    def open_to_read(self, share: str, path: str) -> Open:
        """Open a file or a folder. ``end_of_file`` is its size."""
        file = Open(self.connect_share(share), path)
        with _translate_errors():
            file.create(_IMPERSONATION, _READ, 0, _ANY_SHARING, CreateDisposition.FILE_OPEN, 0)
        return file

    def open_to_write(self, share: str, path: str, *, replace: bool) -> Open:
        """Open or create a file, which others can read meanwhile. ``replace``: without its earlier content."""
        file = Open(self.connect_share(share), path)
        disposition = CreateDisposition.FILE_OVERWRITE_IF if replace else CreateDisposition.FILE_OPEN_IF
        with _translate_errors():
            file.create(_IMPERSONATION, _WRITE, _NORMAL_ATTRIBUTE, _READ_SHARING, disposition, _IS_FILE)
        return file

    @property
    def piece(self) -> int:
        """Most bytes that the server accepts at once; Windows Server 2008 R2 takes 64 kB by default."""
        return min(_MAX_PIECE_BYTES, int(self._connection.max_write_size), int(self._connection.max_read_size))

    def read(self, file: Open, offset: int, size: int) -> bytes:
        """Return up to so many bytes of a file, from this offset on."""
        with _translate_errors():
            return bytes(file.read(offset, min(size, self.piece)))

    def write(self, file: Open, data: bytes, offset: int) -> None:
        """Write a piece of a file."""
        with _translate_errors():
            file.write(data, offset)

    def close_file(self, file: Open) -> None:
        """Close a file, after which all of its data has been accepted."""
        with _translate_errors():
            file.close()

    def close(self) -> None:
        """Log off and disconnect. Never raises."""
        with suppress(Exception):
            self._connection.disconnect(timeout=5)


class _CheckedConnection(Connection):  # type: ignore[misc]  # the library has no types
    """Connection that refuses unsigned responses, and does not wait for a response forever."""

    def verify_signature(self, header: Any, session_id: int, force: bool = False) -> None:
        """Check the signature of a response that is not encrypted.

        The library checks only signatures that a response claims to have, so an attacker could remove them. The
        notice that a response will take a while has none [V, MS-SMB2 3.2.5.1.3].
        """
        if self.session_table and header["status"].get_value() != NtStatus.STATUS_PENDING:
            session_id = next(iter(self.session_table))
            force = True
        super().verify_signature(header, session_id, force)

    def receive(
        self, request: Any, wait: bool = True, timeout: int | None = None, resolve_symlinks: bool = True
    ) -> Any:
        """Wait for a response. A server can ask for patience again and again, so the connection ends after a while.

        Links are not followed, because they could lead to another user's file.
        """
        timer = threading.Timer(_SILENCE_SECONDS, self.transport.close)
        timer.daemon = True
        timer.start()
        try:
            return super().receive(request, wait, timeout or _SILENCE_SECONDS, resolve_symlinks=False)
        finally:
            timer.cancel()

    @property
    def transport(self) -> Any:
        """The TCP connection."""
        return self._transport

    @transport.setter
    def transport(self, given: Any) -> None:
        self._transport = given and _LimitedTcp(given.server, given.port, given.timeout)


class _LimitedTcp(Tcp):  # type: ignore[misc]  # the library has no types
    """TCP connection that fails if the server accepts no more data, or announces more than SMB allows."""

    def connect(self) -> None:
        """Connect."""
        super().connect()
        self._sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, _SILENCE_SECONDS * 1000)

    def _recv(self, length: int, timeout: float) -> Any:
        if length > self.MAX_SIZE:
            raise SMBException(f"a response of {length} bytes is too long")
        return super()._recv(length, timeout)


@contextmanager
def _translate_errors() -> Iterator[None]:
    """Raise the library's errors as ours."""
    try:
        yield
    except SMBResponseException as error:
        raise SmbStatus(error.status) from None
    except SMBAuthenticationError as error:
        raise NoTicket(error.__cause__ if isinstance(error.__cause__, Exception) else error) from None
    except (SMBException, ValueError) as error:
        raise OSError(str(error)) from error
    except Exception as error:
        # Kerberos' own errors come through if the domain refuses the password.
        if cause(error) is None:
            raise
        raise NoTicket(error) from None
