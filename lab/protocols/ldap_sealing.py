# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logon by SASL GSS-SPNEGO, whose keys protect all later messages of an LDAP connection ([MS-ADTS] 5.1.1.1.2)."""

import socket

from .connections import Reset
from .logon import Logon
from .ntlm import SpnegoError
from .smb_status import Status

MECHANISM = "GSS-SPNEGO"
#: Length of the signature before a message that NTLM protects.
_SIGNATURE = 16
#: Longest protected message of a client [R].
_MOST = 2**24
#: Why an account is refused -> the error of Win32 in the text of the response [V, widely quoted].
REFUSALS: dict[int, str] = {Status.PASSWORD_EXPIRED: "532", Status.ACCOUNT_LOCKED_OUT: "775"}


class SaslLogon(Logon):
    """A logon whose keys protect messages."""

    @property
    def protects(self) -> bool:
        """True if later messages are signed and sealed."""
        return self._kerberos.complete or self._ntlm.seals

    def wrap(self, data: bytes) -> bytes:
        """Protect a message of the server."""
        if self._kerberos.complete:
            return self._kerberos.wrap(data).data
        sealed = self._ntlm.encrypt(data)
        return self._ntlm.sign(data) + sealed

    def unwrap(self, data: bytes) -> bytes:
        """Return a message of the client. Raises Reset if its signature is wrong."""
        if self._kerberos.complete:
            try:
                return self._kerberos.unwrap(data).data
            except SpnegoError as error:
                raise Reset from error
        plain = self._ntlm.decrypt(data[_SIGNATURE:])
        if self._ntlm.sign(plain, "Client") != data[:_SIGNATURE]:
            raise Reset
        return plain


class SealedConnection:
    """A connection on which each message is protected by the keys of a logon, behind its length."""

    def __init__(self, connection: socket.socket, logon: SaslLogon) -> None:
        self._connection = connection
        self._logon = logon

    def recv(self, size: int) -> bytes:
        """Return the next message, whatever its length, or nothing at the end of the connection."""
        length = int.from_bytes(self._exactly(4), "big")
        if length > _MOST:
            raise Reset
        return self._logon.unwrap(self._exactly(length)) if length else b""

    def _exactly(self, size: int) -> bytes:
        data = b""
        while len(data) < size:
            piece = self._connection.recv(size - len(data))
            if not piece:
                return b""
            data += piece
        return data

    def sendall(self, data: bytes) -> None:
        """Send a message."""
        sealed = self._logon.wrap(data)
        self._connection.sendall(len(sealed).to_bytes(4, "big") + sealed)

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()
