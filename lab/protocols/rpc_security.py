# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Authentication of calls themselves ([MS-RPCE] 2.2.2.11): NTLM, bare or in SPNEGO, up to sealed calls."""

import struct

from .ntlmssp import Acceptor
from .rpc_interface import RpcFault
from .smb_status import NtError
lazy from .smb_server import SmbServer

SPNEGO = 9
NTLM = 10
INTEGRITY = 5
PRIVACY = 6
ACCESS_DENIED = 5
#: Length of the verifier's header, and of a signature.
HEAD = 8
SIGNATURE = 16
#: Offset of the stub in a request and in a response.
_STUB = 24


class Security:
    """The protection that a pipe's client has negotiated; none by default."""

    def __init__(self, server: SmbServer) -> None:
        self._server = server
        self._context: Acceptor | None = None
        self._kind = self._level = self._number = 0

    @property
    def room(self) -> int:
        """Bytes that the verifier takes in a packet of a response, including padding."""
        return HEAD + SIGNATURE + 16 if self._protects else 0

    @property
    def _protects(self) -> bool:
        return self._level in (INTEGRITY, PRIVACY) and self._context is not None

    def step(self, packet: bytes, length: int) -> bytes | None:
        """Continue the logon that a packet carries. Return the response token, or None if the logon is refused."""
        if length <= 0 or len(packet) < length + HEAD:
            return b""
        self._kind, self._level, _unused, _unused_too, self._number = struct.unpack_from(
            "<BBBBI", packet, len(packet) - length - HEAD
        )
        if self._kind not in (SPNEGO, NTLM):
            return None
        if self._context is None or self._context.complete:
            self._context = Acceptor(self._server.accounts, self._server.host)
        try:
            return self._context.step(packet[-length:])
        except NtError:
            self._context = None
            return None

    def verifier(self, token: bytes, padding: int = 0) -> bytes:
        """Return a verifier with its header."""
        return struct.pack("<BBBBI", self._kind, self._level, padding, 0, self._number) + token

    def open(self, packet: bytes, length: int) -> bytes:
        """Return a request without its verifier. Raises RpcFault if it is not signed or sealed as negotiated."""
        if not self._protects:
            return packet[: len(packet) - length - HEAD] if length else packet
        if not length or self._context is None or not self._context.complete or not self._context.protects:
            raise RpcFault(ACCESS_DENIED)
        token = packet[-length:]
        head = packet[-length - HEAD : -length]
        body = packet[:_STUB]
        stub = packet[_STUB : -length - HEAD]
        if self._level == PRIVACY:
            stub = self._context.decrypt(stub)
        if self._context.sign(body + stub + head, "Client") != token:
            raise RpcFault(ACCESS_DENIED)
        return body + stub[: len(stub) - head[2]]

    def seal(self, packet: bytes) -> bytes:
        """Return a packet of a response with its verifier, signed or sealed as negotiated."""
        if not self._protects or self._context is None:
            return packet
        padding = -(len(packet) - _STUB) % 16
        packet += bytes(padding)
        whole = len(packet) + HEAD + SIGNATURE
        packet = packet[:8] + struct.pack("<HH", whole, SIGNATURE) + packet[12:]
        head = self.verifier(b"", padding)
        body = packet[:_STUB]
        stub = packet[_STUB:]
        # Seal the stub before signing its plain text, because both use the same cipher stream.
        sent = self._context.encrypt(stub) if self._level == PRIVACY else stub
        return body + sent + head + self._context.sign(body + stub + head)
